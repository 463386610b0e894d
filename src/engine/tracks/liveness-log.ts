import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessDeadlines } from '../../systems/pd/index.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import { storeIds } from '../servers/stores.ts';
import { StepLog } from './step-log.ts';

type Liveness = 'Up' | 'Disconnected' | 'Down';

export interface LivenessChange {
  readonly at: SimTime;
  readonly store: StoreId;
  readonly state: Exclude<Liveness, 'Up'>;
  /** When a heartbeat made the store Up again; null if none has. */
  readonly upAt: SimTime | null;
}

/**
 * The history of which stores PD considers Up, Disconnected or Down. PD derives that from the age of the last heartbeat, so the trace has
 * no record of it. This log reads PD's deadlines instead, which date each change exactly, however late it is read.
 */
export class LivenessLog {
  private readonly all = new Map<StoreId, StepLog<Liveness>>();
  /** The deadlines that PD had at `readAt`; empty if it had no leader. */
  private deadlines = new Map<StoreId, LivenessDeadlines>();
  private readAt: SimTime = 0;

  get logs(): StepLog<Liveness>[] {
    return [...this.all.values()];
  }

  /** Each time that PD marked a store Disconnected or Down, in order. */
  get changes(): LivenessChange[] {
    return [...this.all]
      .flatMap(([store, log]) => {
        const steps = log.between({ from: 0, to: this.readAt });
        const upAfter = (i: number) =>
          steps.slice(i + 1, i + 3).find(({ value }) => value === 'Up')?.at ?? null;
        return steps.flatMap(({ at, value: state }, i) =>
          state === 'Up' ? [] : { at, store, state, upAt: upAfter(i) },
        );
      })
      .sort((a, b) => a.at - b.at);
  }

  /** Records the changes since the previous call. Call at least once between two heartbeats of a store, and when PD's leader changes. */
  update(world: World): void {
    const { now } = world;
    const before = this.deadlines;
    this.deadlines = deadlinesIn(world);
    for (const store of new Set([...before.keys(), ...this.deadlines.keys()])) {
      const log = this.all.get(store) ?? new StepLog();
      this.all.set(store, log);
      const [known, present] = [before.get(store), this.deadlines.get(store)];
      // Only a heartbeat makes a store Up again. A new PD leader merely assumes that it is, until the deadlines pass once more.
      const heardAt = present?.heardAt ?? -1;
      const isHeard = heardAt >= this.readAt && heardAt !== known?.heardAt;
      if (known !== undefined) notePassed(log, known, isHeard ? heardAt - 1 : now, this.readAt);
      if (isHeard) log.set(heardAt, 'Up');
      // A deadline that has moved into the past, because an operator shortened it, took effect only now.
      if (present !== undefined) notePassed(log, present, now, now);
    }
    this.readAt = now;
  }

  /** Discards everything after `at`. Call `update` afterwards. */
  truncate(at: SimTime): void {
    for (const log of this.all.values()) log.truncate(at);
    if (this.readAt <= at) return;
    this.deadlines = new Map();
    this.readAt = at;
  }
}

/** Records the deadlines that have passed by `until`, each dated no earlier than `earliest`. */
function notePassed(
  log: StepLog<Liveness>,
  { disconnectedAt, downAt }: LivenessDeadlines,
  until: SimTime,
  earliest: SimTime,
): void {
  if (log.last === 'Down') return;
  if (disconnectedAt <= until && disconnectedAt < downAt)
    log.set(Math.max(earliest, disconnectedAt), 'Disconnected');
  if (downAt <= until) log.set(Math.max(earliest, downAt), 'Down');
}

function deadlinesIn(world: World): Map<StoreId, LivenessDeadlines> {
  const leader = pdLeader(world);
  const { serving, state } = pdOf(world, leader);
  const deadlines = new Map<StoreId, LivenessDeadlines>();
  if (!serving || world.process(leader).health !== 'up') return deadlines;
  for (const store of storeIds(world)) {
    const own = state.livenessDeadlinesOf(store);
    if (own !== null) deadlines.set(store, own);
  }
  return deadlines;
}
