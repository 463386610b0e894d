import { storeProcessIn } from '../../model/ids.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import { RegionTable } from '../../model/region-table.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange, Region } from '../../model/region.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf } from '../../model/trace.ts';
import type { RegionTrackEvent } from '../../model/tracks.ts';
import { compareStrings } from '../../base/compare.ts';
import type { World } from '../../sim/world.ts';
import type { StoreActor } from '../../systems/tikv/index.ts';
import { isStoreDeclaredFailed } from '../servers/pd.ts';
import { isStore, storeActor } from '../servers/stores.ts';
import { limitLogs, StepLog } from './step-log.ts';

/** The limits on what is kept for all Regions together. Each amounts to a few MB. */
const KEPT_MAX = { leaders: 50_000, events: 40_000, ranges: 20_000, endedRegions: 2_000 };

export interface RegionRange extends KeyRange {
  readonly id: RegionId;
  readonly version: number;
}

/** A Region's leader and the term that it won. Both are 0 while the Region has no leader. */
export interface Leader {
  readonly store: StoreId;
  readonly term: number;
}

const NO_LEADER: Leader = { store: 0, term: 0 };

export interface RegionHistory {
  readonly id: RegionId;
  readonly bornAt: SimTime;
  readonly splitFrom: RegionId | null;
  end: { readonly at: SimTime; readonly mergedInto: RegionId } | null;
  readonly ranges: StepLog<RegionRange>;
  readonly leaders: StepLog<Leader>;
  readonly events: StepLog<RegionTrackEvent>;
}

/**
 * The history of the upstream Regions. Leaders come from the trace records themselves. For a key range, a record only says that it may have
 * changed, and `update` then reads it from the stores. The log has no state besides the history itself, so it can be truncated anywhere.
 */
export class RegionLog {
  /** The current Regions in key order. The list is replaced, never mutated. */
  current: readonly RegionRange[] = [];
  private readonly all = new Map<RegionId, RegionHistory>();
  /** The events of Regions that were created in the present step, and so have no history yet. */
  private readonly early: RegionTrackEvent[] = [];
  private areRangesStale = true;

  get isStale(): boolean {
    return this.areRangesStale;
  }

  /** Returns the Regions that existed at some time in a range, in no particular order. */
  during({ from, to }: TimeRange): RegionHistory[] {
    return [...this.all.values()].filter(({ bornAt, end }) => bornAt <= to && (end?.at ?? Infinity) >= from);
  }

  /** Returns the elections that were won in a range, in order of time. */
  elections(range: TimeRange): (Leader & { readonly at: SimTime; readonly region: RegionId })[] {
    return this.during(range)
      .flatMap(({ id: region, leaders }) =>
        leaders
          .between(range)
          .flatMap(({ at, value }) => (value.store === 0 ? [] : { ...value, at, region })),
      )
      .sort((a, b) => a.at - b.at);
  }

  /** Returns the stores that led a Region in a range, in order. If it had no leader at first, the list begins with the one that it had lost. */
  leadersDuring(region: RegionId, range: TimeRange): StoreId[] {
    const leaders = this.all.get(region)?.leaders;
    const periods = leaders?.periods(range, range.to) ?? [];
    const lost = periods[0]?.store === 0 ? leaders?.valueAt(periods[0].from - 1) : undefined;
    return [lost ?? NO_LEADER, ...periods].flatMap(({ store }) => (store === 0 ? [] : store));
  }

  noteEvent(at: SimTime, event: RegionTrackEvent): void {
    const history = this.all.get(event.region);
    if (history !== undefined) history.events.add(at, event);
    else if (this.areRangesStale) this.early.push(event);
  }

  noteRange({ region, version }: EventOf<'region.updated'>): void {
    this.areRangesStale ||= version > (this.all.get(region)?.ranges.last?.version ?? -1);
  }

  noteRole(at: SimTime, { region, store, term, role }: EventOf<'raft.role-changed'>): void {
    const history = this.all.get(region);
    if (role !== 'leader') endLeadership(history, store, at);
    // A partitioned leader does not know that it has been replaced, so the highest term counts.
    else if (history?.end === null && term >= (history.leaders.last?.term ?? 0))
      history.leaders.set(at, { store, term });
  }

  noteDestroyed(at: SimTime, { region, store }: EventOf<'region.destroyed'>): void {
    endLeadership(this.all.get(region), store, at);
  }

  noteCrash(at: SimTime, process: ProcessId): void {
    for (const history of this.all.values()) {
      const store = history.leaders.last?.store ?? 0;
      if (process === storeProcessIn('upstream', store)) endLeadership(history, store, at);
    }
  }

  update(world: World): void {
    this.readRanges(world);
    for (const event of this.early.splice(0)) this.all.get(event.region)?.events.add(world.now, event);
    this.areRangesStale = false;
  }

  limit(): void {
    const ended = [...this.all.values()].filter(({ end }) => end !== null);
    for (const { id } of ended.slice(0, -KEPT_MAX.endedRegions)) this.all.delete(id);
    for (const log of ['leaders', 'events', 'ranges'] as const)
      limitLogs(
        [...this.all.values()].map((history) => history[log]),
        KEPT_MAX[log],
      );
  }

  /** Discards everything after `at`. Call `update` afterwards, which restores the present state if `limit` has dropped it. */
  truncate(at: SimTime): void {
    for (const history of this.all.values()) {
      for (const log of [history.ranges, history.leaders, history.events]) log.truncate(at);
      if (history.end !== null && history.end.at > at) history.end = null;
      if (history.ranges.length === 0) this.all.delete(history.id);
    }
    this.listCurrent();
    this.areRangesStale = true;
  }

  private readRanges(world: World): void {
    const { now } = world;
    const table = newestRegions(world);
    const before = this.current;
    const running = storesWhere(world, (process) => world.process(process).health !== 'down');
    for (const { id, startKey, endKey } of before) {
      // A Region that has lost every replica stays until another takes over its keys.
      const [heir] = table.byId(id) === null ? table.scan(startKey, endKey, 1) : [];
      const history = this.all.get(id);
      if (heir === undefined || history === undefined) continue;
      history.end = { at: now, mergedInto: heir.region.id };
      // The merge itself may have destroyed the leader, which does not begin a period without one.
      if (history.bornAt < now) history.leaders.truncate(now - 1);
    }
    for (const { region } of table.all()) {
      const { id, startKey, endKey, epoch } = region;
      let history = this.all.get(id);
      if (history === undefined) {
        const parent = before.find(
          (range) => rangeContains(range, startKey) && table.byId(range.id) !== null,
        );
        const logs = {
          ranges: new StepLog<never>(),
          leaders: new StepLog<never>(),
          events: new StepLog<never>(),
        };
        history = { id, bornAt: now, splitFrom: parent?.id ?? null, end: null, ...logs };
        this.all.set(id, history);
      }
      if (history.leaders.length === 0 || history.end !== null)
        history.leaders.set(now, leaderOf(id, running));
      if (history.ranges.last?.version === epoch.version && history.end === null) continue;
      // Unsafe recovery can bring back a Region whose merge was lost.
      history.end = null;
      history.ranges.set(now, { id, startKey, endKey, version: epoch.version });
    }
    this.listCurrent();
  }

  private listCurrent(): void {
    this.current = [...this.all.values()]
      .flatMap(({ end, ranges }) => (end === null ? (ranges.last ?? []) : []))
      .sort((a, b) => compareStrings(a.startKey, b.startKey));
  }
}

function storesWhere(world: World, counts: (process: string) => boolean): StoreActor[] {
  return [...world.allProcesses()]
    .filter((process) => isStore(process) && process.cluster === 'upstream' && counts(process.id))
    .map(storeActor);
}

/** Returns each key's Region at the newest epoch that any store has applied. */
function newestRegions(world: World): RegionTable<{ readonly region: Region }> {
  const newest = new Map<RegionId, Region>();
  for (const store of storesWhere(world, (process) => !isStoreDeclaredFailed(process, world)))
    for (const { region, initialized } of store.replicas())
      if (initialized && region.epoch.version > (newest.get(region.id)?.epoch.version ?? -1))
        newest.set(region.id, region);
  const table = new RegionTable<{ readonly region: Region }>();
  for (const region of newest.values()) table.upsert({ region });
  return table;
}

function endLeadership(history: RegionHistory | undefined, store: StoreId, at: SimTime): void {
  if (history?.end === null && history.leaders.last?.store === store) history.leaders.set(at, NO_LEADER);
}

/**
 * Returns the leader with which a Region's history begins. It reads the role and term that each replica last traced, because the Raft core
 * can already be in a later term.
 */
function leaderOf(region: RegionId, stores: readonly StoreActor[]): Leader {
  let leader = NO_LEADER;
  for (const store of stores) {
    const replica = store.replica(region);
    if (replica?.isLeader === true && replica.term > leader.term)
      leader = { store: store.storeId, term: replica.term };
  }
  return leader;
}
