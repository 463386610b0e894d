import { must } from '../../base/assert.ts';
import { currentWaitsOf, type WaiterWithCause } from '../../model/cause.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { Gap, Outcome, ReadGap } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { regionsHoldingBack } from '../causes/changefeed.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { slowWritesCause } from '../causes/slow-writes.ts';
import { RunRecorder } from '../history/run-recorder.ts';
import { mayChangeShortage } from '../outcome/shortages.ts';
import type { WriteEvent } from '../outcome/service.ts';
import type { Run, RunObserver } from '../run/run.ts';
import { pdRegionOfKey } from '../servers/pd.ts';
import { upstreamStores } from '../servers/regions.ts';
import { storeProcess } from '../servers/stores.ts';
import { RecordedRun } from '../tries/recorded-run.ts';
import { fromMs } from './numbers.ts';
import { outagesOf, type WriteOutage } from './outages.ts';
import { StoreLivenessLog } from './store-liveness.ts';

/** A period in which every search found the same cause for the same waiter. */
export interface WaitPeriod extends WaiterWithCause {
  readonly from: SimTime;
  to: SimTime;
  /** The blocked Regions, each with its leader if the cause is at that store. */
  readonly regions: Map<RegionId, StoreId | null>;
  readonly captures: Set<ProcessId>;
  /** The Regions whose leader was at the cause, each with whether a write has been sent to it since the cause began. */
  readonly exposed: Map<RegionId, boolean>;
}

/** A period in which Regions lacked a replica, dated by the events that began and ended it instead of by the samples that noticed them. */
export interface Shortage {
  readonly from: SimTime;
  until: SimTime | null;
  /** The most Regions that lacked a replica at one time. */
  regions: number;
  isRebuilt: boolean;
}

const KEPT_KINDS: ReadonlySet<TraceKind> = new Set([
  ...(['command.applied', 'command.refused', 'fault.began', 'fault.healed', 'check.violated'] as const),
  ...(['process.crashed', 'raft.role-changed', 'changefeed.state-changed'] as const),
  ...([
    'pd.elected',
    'pd.stepped-down',
    'pd.store-state',
    'pd.unsafe-recovery',
    'pd.operator-finished',
  ] as const),
  ...(['capture.session-lost', 'etcd.lease-expired', 'capture.registered', 'owner.elected'] as const),
  ...([
    'recovery.began',
    'recovery.refused',
    'recovery.failed',
    'recovery.ended',
    'recovery.served',
  ] as const),
  ...(['stream.restarting', 'stream.moved', 'stream.log-lost'] as const),
]);
/** The most trace records kept of each kind, and the most periods of waits. */
const KEPT_MAX = 20_000;

/** Watches a run from its start, and keeps what an incident report needs and the run itself forgets. */
export class IncidentRecorder implements RunObserver {
  readonly recorded: RecordedRun;
  /** The notable trace records. Of Raft's role changes, only those to leader are kept. */
  readonly records: TraceRecord[] = [];
  readonly waits: WaitPeriod[] = [];
  /** The same record of the past that the page's chart and Timeline read. */
  readonly past: RunRecorder;
  readonly liveness = new StoreLivenessLog();
  /** The run's replica shortages, in the order of `run.watch.shortages`. */
  readonly shortages: Shortage[] = [];
  /** The outages of readers, by reader and start. */
  readonly readGaps = new Map<string, ReadGap>();
  /** The outcome at the latest search for causes. */
  outcome: Outcome;
  private readonly endedGaps = new Map<string, Gap>();
  private readonly counts = new Map<TraceKind, number>();
  /** Each Region's leaders so far, the latest last. */
  private readonly leaders = new Map<RegionId, { readonly store: StoreId; readonly since: SimTime }[]>();
  private readonly writtenAt = new Map<RegionId, SimTime>();
  private open = new Map<string, WaitPeriod>();
  private slowdown: { readonly at: SimTime; readonly wait: WaiterWithCause | null } | null = null;
  private replicasChangedAt: SimTime = 0;
  private searchedAt: SimTime = 0;
  private changedAt: SimTime = -Infinity;

  constructor(run: Run) {
    // This observer comes first, so that the health sample of `recorded` lists the waits that it has just found.
    run.observe(this);
    this.recorded = new RecordedRun(run, undefined, () => this.outcome);
    this.past = new RunRecorder(run, this.recorded.meter);
    run.observe(this.past);
    this.outcome = this.recorded.outcome();
    for (const { store } of upstreamStores(run.world))
      for (const { isLeader, region } of store.replicas())
        if (isLeader) this.noteLeader(region.id, store.storeId, 0);
  }

  onRecord(record: TraceRecord): void {
    if (mayChangeShortage(record.event)) this.replicasChangedAt = record.at;
    if (KEPT_KINDS.has(record.event.kind)) this.note(record);
  }

  onWrite(event: WriteEvent): void {
    if (event.is !== 'began') return;
    const region = pdRegionOfKey(encodeRawKey(event.key), 'upstream', this.recorded.run.world);
    if (region !== null) this.writtenAt.set(region.id, event.at);
  }

  onSample(run: Run): void {
    this.noteShortage();
    this.liveness.sample(run);
    if (this.isSearchDue) this.search();
  }

  /** The periods in which writes were unavailable, in order. */
  get outages(): WriteOutage[] {
    return outagesOf([
      ...this.endedGaps.values(),
      ...this.outcome.service.gaps.filter(({ untilMs }) => untilMs === null),
    ]);
  }

  /** Finds what is waiting now, and why. Call it at the end of the run, since the last sample may be earlier. */
  search(): void {
    const { run } = this.recorded;
    const { now } = run.world;
    const ctx = new CauseSearchContext(run);
    this.outcome = this.recorded.outcome(ctx);
    this.searchedAt = now;
    const { service, reads } = this.outcome;
    for (const gap of service.gaps)
      if (gap.untilMs !== null)
        this.endedGaps.set(`${gap.fromMs} ${gap.untilMs} ${gap.startKey} ${gap.zone}`, gap);
    for (const gap of [...(reads?.openGaps ?? []), ...(reads?.longestGap ? [reads.longestGap] : [])])
      this.readGaps.set(`${gap.reader} ${gap.fromMs}`, gap);
    const waits = currentWaitsOf(this.outcome).filter(({ what }) => what[0] !== 'waiter.command');
    const slowdown = service.waits.length === 0 ? this.slowdownNow(ctx) : null;
    const before = this.open;
    this.open = new Map();
    for (const wait of slowdown === null ? waits : [...waits, slowdown]) this.noteWait(wait, before, ctx);
    if (this.open.size !== before.size) this.changedAt = now;
  }

  /** A search visits every Region, so it runs at each sample only while the causes are changing. */
  private get isSearchDue(): boolean {
    const { world, watch } = this.recorded.run;
    const { electionUs } = watch.thresholds;
    return (
      world.now - this.changedAt < HOLD_ELECTIONS * electionUs ||
      world.now - this.searchedAt >= electionUs / 2
    );
  }

  private noteShortage(): void {
    const { shortages } = this.recorded.run.watch;
    const sampled = shortages.at(-1);
    if (sampled === undefined) return;
    if (this.shortages.length < shortages.length) {
      const crash = this.records.findLast(
        ({ event }) => event.kind === 'command.applied' || event.kind === 'process.crashed',
      );
      this.shortages.push({ from: crash?.at ?? sampled.since, until: null, regions: 0, isRebuilt: false });
    }
    const own = must(this.shortages.at(-1), 'a shortage');
    own.regions = Math.max(own.regions, sampled.regions);
    own.isRebuilt = sampled.isRepaired;
    if (sampled.until !== null) own.until ??= this.replicasChangedAt;
  }

  private slowdownNow(ctx: CauseSearchContext): WaiterWithCause | null {
    const { world, watch } = ctx.run;
    if (this.slowdown === null || world.now - this.slowdown.at >= watch.thresholds.electionUs / 2)
      this.slowdown = { at: world.now, wait: slowWritesCause(ctx) };
    return this.slowdown.wait;
  }

  private noteWait(
    wait: WaiterWithCause,
    before: ReadonlyMap<string, WaitPeriod>,
    ctx: CauseSearchContext,
  ): void {
    const { what, cause } = wait;
    const { now } = ctx.world;
    const key = `${what[0] === 'waiter.writes' ? what[0] : what.join()} ${cause.says.join()} ${cause.end}`;
    const known = this.open.get(key) ?? before.get(key);
    const period = known ?? {
      ...wait,
      from: now,
      to: now,
      regions: new Map(),
      captures: new Set(),
      exposed: new Map(),
    };
    this.open.set(key, period);
    period.to = now;
    const add = (region: RegionId) => {
      if (!period.regions.has(region)) period.regions.set(region, this.blamedLeader(region, wait));
    };
    if (what[0] === 'waiter.writes' && typeof what[1] !== 'number') for (const region of what[1]) add(region);
    if (what[0] === 'waiter.writes') this.noteExposedRegions(period);
    if (known !== undefined) return;
    this.changedAt = now;
    if (this.waits.length < KEPT_MAX) this.waits.push(period);
    for (const { region, capture } of what[0] === 'waiter.changefeed'
      ? regionsHoldingBack(what[1], cause, ctx)
      : []) {
      add(region);
      period.captures.add(capture);
    }
  }

  private noteExposedRegions({ cause, exposed }: WaitPeriod): void {
    for (const [region, leaders] of this.leaders)
      if (cause.who.includes(storeProcess(must(leaders.at(-1), 'a leader').store, this.recorded.run.world)))
        exposed.set(region, (this.writtenAt.get(region) ?? -1) >= fromMs(cause.sinceMs));
  }

  /** Returns the store at the root of a wait that has been the Region's leader since that cause began; null if there is none. */
  private blamedLeader(region: RegionId, { cause }: WaiterWithCause): StoreId | null {
    const leaders = this.leaders.get(region) ?? [];
    const recent = leaders.filter((_, i) => (leaders[i + 1]?.since ?? Infinity) >= fromMs(cause.sinceMs));
    return (
      recent.findLast(({ store }) => cause.who.includes(storeProcess(store, this.recorded.run.world)))
        ?.store ?? null
    );
  }

  private note(record: TraceRecord): void {
    const { at, event } = record;
    if (event.kind === 'command.applied') this.changedAt = at;
    if (event.kind === 'raft.role-changed') {
      if (event.role !== 'leader') return;
      this.noteLeader(event.region, event.store, at);
    }
    const count = this.counts.get(event.kind) ?? 0;
    this.counts.set(event.kind, count + 1);
    if (count < KEPT_MAX) this.records.push(record);
  }

  private noteLeader(region: RegionId, store: StoreId, since: SimTime): void {
    this.leaders.set(region, [...(this.leaders.get(region) ?? []), { store, since }]);
  }
}
