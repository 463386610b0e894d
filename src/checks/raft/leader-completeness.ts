import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { PeerLogs } from '../shared/peer-log.ts';
import type { PeerColumn, RegionColumn } from '../shared/region-state-table.ts';
import type { SameTermRange, SameTermRanges } from '../shared/same-term-ranges.ts';

const INFO = {
  id: 'leader-completeness',
  title: 'Leader completeness',
  words:
    'An entry committed in one term is in the log of every leader of a later term, and no two peers commit different entries at the same index.',
  source: 'Raft paper, 5.4',
  noticeable: false,
  kinds: [...PeerLogs.kinds, 'raft.role-changed', 'raft.committed', 'raft.forced'],
} as const satisfies CheckInfo;

/** Log entries `start … end`, all of `term`, that were committed during the term `committedIn`. */
interface Committed {
  readonly start: number;
  end: number;
  readonly term: number;
  readonly committedIn: number;
  /** The previous range of committed entries, which ends before `start` and is never modified again. */
  readonly before: Committed | null;
}

interface RegionState {
  /** The Region's newest range of committed log entries, which links to the older ranges. */
  committed: Committed | null;
  last: number;
  /** The leader of the newest term, null when it stepped down or restarted. */
  leader: { readonly store: StoreId; readonly term: number } | null;
}

/**
 * Checks leader completeness at two moments: at an election (does the new leader have everything committed so far?) and at a commit (does a
 * leader that was elected meanwhile have the entry too?). The second catches an old leader that commits too late.
 */
class LeaderCompleteness extends CheckBase {
  private readonly regions: RegionColumn<RegionState>;
  private readonly commitOf: PeerColumn<number>;
  /** Newest term that each peer was seen in. */
  private readonly termOf: PeerColumn<number>;
  private readonly logs: PeerLogs;

  constructor({ rows, logs }: SharedCheckState) {
    super(INFO);
    this.logs = logs;
    this.regions = rows.byRegion(INFO.id, (region) => ({
      committed: region.committed && { ...region.committed },
      last: region.last,
      leader: region.leader,
    }));
    this.commitOf = rows.byPeer(`${INFO.id} commitOf`);
    this.termOf = rows.byPeer(`${INFO.id} termOf`);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const event = record.event;
    this.logs.observe(record);
    switch (event.kind) {
      case 'raft.role-changed':
        this.onRoleChanged(event, record, report);
        return;
      case 'raft.forced':
        this.regions.delete(event.region);
        return;
      case 'raft.committed':
        this.onCommitted(event, record, report);
        return;
      case 'raft.snapshot-applied': {
        if (event.index > (this.commitOf.get(event.region, event.store) ?? 0)) {
          this.commitOf.set(event.region, event.store, event.index);
        }
        return;
      }
      case 'raft.recovered': {
        const region = this.regionOf(event.region);
        if (region.leader?.store === event.store) region.leader = null;
        this.commitOf.set(event.region, event.store, event.commit);
        this.termOf.set(event.region, event.store, event.term);
        return;
      }
      case 'region.destroyed': {
        const region = this.regionOf(event.region);
        if (region.leader?.store === event.store) region.leader = null;
        this.commitOf.delete(event.region, event.store);
        this.termOf.delete(event.region, event.store);
        return;
      }
    }
  }

  clone(shared: SharedCheckState): LeaderCompleteness {
    const copy = new LeaderCompleteness(shared);
    copy.evaluations = this.evaluations;
    return copy;
  }

  private onRoleChanged(
    event: EventOf<'raft.role-changed'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const region = this.regionOf(event.region);
    this.termOf.set(event.region, event.store, event.term);
    if (event.role !== 'leader') {
      if (region.leader?.store === event.store) region.leader = null;
      return;
    }
    if (region.leader === null || region.leader.term < event.term) {
      region.leader = { store: event.store, term: event.term };
    }
    const log = this.logs.of(event.region, event.store);
    let hasCompared = false;
    for (const run of ascending(region.committed)) {
      if (run.committedIn >= event.term) continue;
      hasCompared = true;
      const missingIndex = firstMissing(log, run);
      if (missingIndex === 0) continue;
      this.evaluations++;
      const entry = [missingIndex, run.term, run.committedIn] as const;
      const leader = [event.region, event.store, event.term] as const;
      const statement = ['leader-completeness.leader-lacks', ...leader, ...entry] as const;
      report(this.violation(record, event.region, event.store, statement));
      return;
    }
    if (hasCompared) this.evaluations++;
  }

  private onCommitted(event: EventOf<'raft.committed'>, record: TraceRecord, report: ReportViolation): void {
    const region = this.regionOf(event.region);
    const { store, index } = event;
    const log = this.logs.of(event.region, store);
    const previousCommit = this.commitOf.get(event.region, store) ?? 0;
    this.commitOf.set(event.region, store, Math.max(previousCommit, index));
    // A bootstrapped or freshly split Region begins with a committed prefix that nobody appended.
    if (log.last === 0) return;

    this.evaluations++;
    if (log.last < index) {
      const statement = ['leader-completeness.log-too-short', event.region, store, index, log.last] as const;
      report(this.violation(record, event.region, store, statement));
      return;
    }
    const differs = this.firstDifference(region, log, previousCommit + 1, Math.min(index, region.last));
    if (differs !== null) {
      const entry = [differs.index, log.termAt(differs.index), differs.term] as const;
      const statement = ['leader-completeness.other-entry', event.region, store, ...entry] as const;
      report(this.violation(record, event.region, store, statement));
      return;
    }
    if (index <= region.last) return;

    const committedIn = Math.max(event.term, this.termOf.get(event.region, store) ?? 0);
    const addedRanges = log.between(region.last + 1, index);
    region.last = index;
    const leader = region.leader;
    for (const run of addedRanges) {
      extend(region, run, committedIn);
      if (leader === null || leader.store === store || leader.term < committedIn) continue;
      this.evaluations++;
      const missingIndex = firstMissing(this.logs.of(event.region, leader.store), run);
      if (missingIndex === 0) continue;
      const entry = [missingIndex, run.term, committedIn] as const;
      const leaderAndTerm = [leader.store, leader.term] as const;
      const statement = [
        'leader-completeness.leader-misses',
        event.region,
        store,
        ...entry,
        ...leaderAndTerm,
      ] as const;
      report(this.violation(record, event.region, leader.store, statement));
    }
  }

  /**
   * Returns an index in `[from, to]` at which `log` lacks the committed entry, with that entry's term; null if there is none. The newest
   * committed entries are searched first.
   */
  private firstDifference(
    region: RegionState,
    log: SameTermRanges,
    from: number,
    to: number,
  ): { readonly index: number; readonly term: number } | null {
    for (let run = region.committed; run !== null && run.end >= from; run = run.before) {
      const start = Math.max(run.start, from);
      const end = Math.min(run.end, to);
      if (start > end) continue;
      this.evaluations++;
      const index = log.firstOther(start, end, run.term);
      if (index !== 0) return { index, term: run.term };
    }
    return null;
  }

  private regionOf(id: RegionId): RegionState {
    let region = this.regions.get(id);
    if (region === undefined) {
      region = { committed: null, last: 0, leader: null };
      this.regions.set(id, region);
    }
    return region;
  }
}

/**
 * Returns the first index in the entry range `run` that `log` lacks, or 0 if it has them all. A log with neither entries nor a snapshot
 * lacks everything.
 */
function firstMissing(log: SameTermRanges, run: SameTermRange): number {
  return log.last === 0 ? run.start : log.firstOther(run.start, run.end, run.term);
}

function ascending(newest: Committed | null): Committed[] {
  const runs: Committed[] = [];
  for (let run = newest; run !== null; run = run.before) runs.push(run);
  return runs.toReversed();
}

function extend(region: RegionState, { start, end, term }: SameTermRange, committedIn: number): void {
  const tail = region.committed;
  if (tail?.term === term && tail.committedIn === committedIn && tail.end + 1 === start) tail.end = end;
  else region.committed = { start, end, term, committedIn, before: tail };
}

export const leaderCompletenessCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new LeaderCompleteness(shared),
};
