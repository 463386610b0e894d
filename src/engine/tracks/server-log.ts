import { isTargetedBy, targetsOf } from '../../model/fault-targets.ts';
import type { FaultRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { TimeRange } from '../../model/range.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ServerState, ServerTrack, Tracks } from '../../model/tracks.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import type { Run } from '../run/run.ts';
import { captureActor } from '../servers/captures.ts';
import { etcdLeases } from '../servers/etcd.ts';
import { pdOf } from '../servers/pd.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import { LivenessLog } from './liveness-log.ts';
import { limitLogs, StepLog } from './step-log.ts';
import type { Step } from './step-log.ts';

/** The limit on the states and clock jumps that are kept for all servers together. */
const KEPT_MAX = 20_000;

type Identity = Pick<ServerTrack, 'id' | 'process' | 'kind' | 'cluster' | 'az' | 'store'>;

interface ServerHistory {
  readonly identity: Identity;
  readonly states: StepLog<ServerState>;
  /** The wall clock's offset is `offsetUs` at `since`, and then drifts. */
  readonly clock: StepLog<Clock>;
  readonly hybridJumps: StepLog<HybridJump>;
}

interface HybridJump {
  readonly from: Ts;
  readonly to: Ts;
}

interface Clock {
  readonly since: SimTime;
  readonly offsetUs: number;
  readonly driftPpm: number;
}

/** The history of the servers' states and clocks, and of the faults. */
export class ServerLog {
  readonly liveness = new LivenessLog();
  private readonly all = new Map<ProcessId, ServerHistory>();
  private readonly activeFaults = new StepLog<{ readonly faults: readonly FaultRow[] }>();

  /** Records the present state of every server. */
  update({ world, schedule: { faults } }: Run): void {
    const { now } = world;
    const leaseHolders = leaseHoldersOf(world);
    this.activeFaults.set(now, { faults });
    this.liveness.update(world);
    for (const process of world.allProcesses()) {
      const { states, clock, hybridJumps } = this.historyOf(process);
      const hasLease = leaseHolders?.has(process.id) ?? states.last?.capture?.hasLease ?? false;
      states.set(now, {
        health: process.health,
        faults: faults.filter((fault) => names(fault, process)).map(({ says }) => says),
        ...(isStore(process) && { store: storeStateOf(process, world) }),
        ...(process.kind === 'capture' && { capture: captureStateOf(process, hasLease) }),
      });
      const present = clockOf(process, world);
      if (clock.last === undefined || hasChanged(clock.last, present)) clock.set(now, present);
      const jump = isStore(process) ? storeActor(process).hybridClockJump : null;
      // A store's clock starts from zero, which is not a jump.
      if (jump !== null && jump.from !== TS_ZERO) hybridJumps.set(now, jump);
    }
  }

  limit(): void {
    limitLogs([this.activeFaults], KEPT_MAX / 10);
    limitLogs(this.logs(), KEPT_MAX);
    limitLogs(this.liveness.logs, KEPT_MAX / 10);
  }

  /** Discards everything after `at`. */
  truncate(at: SimTime): void {
    for (const log of [this.activeFaults, ...this.logs()]) log.truncate(at);
    this.liveness.truncate(at);
    for (const [id, { states }] of this.all) if (states.length === 0) this.all.delete(id);
  }

  /** Returns the faults that were active in a range. */
  faults(range: TimeRange, until: SimTime): Tracks['faults'] {
    const periods = new Map<string, Tracks['faults'][number]>();
    for (const { faults, to } of this.activeFaults.periods({ ...range, to: until }, until))
      for (const { id, says, since } of faults)
        if (since <= range.to) periods.set(`${id} ${since}`, { from: since, to, says });
    return [...periods.values()];
  }

  tracks(range: TimeRange, until: SimTime): ServerTrack[] {
    return [...this.all.values()].map(({ identity, states, clock, hybridJumps }) => ({
      ...identity,
      states: states.periods(range, until),
      clock: clock.periods(range, until).map((each) => ({
        from: each.from,
        to: each.to,
        fromUs: each.offsetUs,
        toUs: offsetAt(each, each.to),
      })),
      jumps: [
        ...clock.between(range).map(({ at, value }) => ({
          at,
          clock: 'wall' as const,
          byUs: value.offsetUs - offsetAt(clock.valueAt(at - 1) ?? value, at),
        })),
        ...hybridJumps
          .between(range)
          .filter((jump) => !isCatchingUp(jump, states))
          .map(({ at, value }) => ({
            at,
            clock: 'hybrid' as const,
            byUs: (physicalMs(value.to) - physicalMs(value.from)) * US_PER_MS,
          })),
      ]
        .filter(({ byUs }) => Math.abs(byUs) > ROUNDING_US)
        .sort((a, b) => a.at - b.at),
    }));
  }

  private logs(): StepLog<unknown>[] {
    return [...this.all.values()].flatMap(({ states, clock, hybridJumps }) => [states, clock, hybridJumps]);
  }

  private historyOf(process: Process): ServerHistory {
    let history = this.all.get(process.id);
    if (history === undefined) {
      const identity = identityOf(process);
      history = { identity, states: new StepLog(), clock: new StepLog(), hybridJumps: new StepLog() };
      this.all.set(process.id, history);
    }
    return history;
  }
}

/** True if a hybrid clock jumped from a time before its store's restart, which it had read from disk. */
function isCatchingUp({ at, value }: Step<HybridJump>, states: StepLog<ServerState>): boolean {
  const from = Math.min(at, physicalMs(value.from) * US_PER_MS);
  return states.periods({ from, to: at }, at).some(({ health }) => health === 'down');
}

function identityOf(process: Process): Identity {
  const { id, kind, cluster, zone } = process;
  const store = isStore(process) ? storeActor(process).storeId : 0;
  const ref = kind === 'capture' ? `capture:${id}` : `process:${id}`;
  return { id: store === 0 ? ref : `store:${store}`, process: id, kind, cluster, az: zone, store };
}

/** True if a fault other than a clock's is about this server or its zone. */
function names({ says }: FaultRow, { id, zone }: Process): boolean {
  return targetsOf(says).part !== 'clock' && isTargetedBy(says, id, zone);
}

/** Returns the processes that have a lease in etcd; null while etcd is down, when no lease begins or expires. */
function leaseHoldersOf(world: World): Set<ProcessId> | null {
  const { leases, counter } = etcdLeases(world);
  return counter === null ? null : new Set(leases.map(({ owner }) => owner));
}

function storeStateOf(process: Process, world: World): NonNullable<ServerState['store']> {
  const status =
    process.cluster === 'upstream' ? pdOf(world).state.storeStatus(storeActor(process).storeId) : null;
  return { service: status?.state ?? 'Up', evicted: status?.evicted ?? false };
}

function captureStateOf(process: Process, hasLease: boolean): NonNullable<ServerState['capture']> {
  if (process.health === 'down') return { isOwner: false, hasLease, isDrained: false, spans: 0 };
  const actor = captureActor(process);
  const spans = [...actor.tables()].filter(({ state }) => state === 'Replicating').length;
  return { isOwner: actor.isOwner, hasLease, isDrained: actor.isDrained, spans };
}

/** Each drifting fault rounds its part of a clock's offset down to a whole microsecond. */
const ROUNDING_US = 8;

function clockOf(process: Process, world: World): Clock {
  const { now, conditions } = world;
  const driftPpm =
    conditions.clockOffsetUs(process.id, now + US_PER_S) - conditions.clockOffsetUs(process.id, now);
  return { since: now, offsetUs: world.wallOffsetUs(process), driftPpm };
}

function offsetAt({ since, offsetUs, driftPpm }: Clock, at: SimTime): number {
  return offsetUs + Math.round(((at - since) * driftPpm) / US_PER_S);
}

function hasChanged(known: Clock, present: Clock): boolean {
  return (
    known.driftPpm !== present.driftPpm ||
    Math.abs(offsetAt(known, present.since) - present.offsetUs) > ROUNDING_US
  );
}
