import type { RegionId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation, Violation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteTriples } from '../shared/copy-on-write.ts';
import { PeerLogs } from '../shared/peer-log.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'log-matching',
  title: 'Log matching',
  words:
    'If two logs of a Region have an entry with the same index and term, that entry holds the same command in both, and all earlier entries are identical. No log on disk has a gap.',
  source: 'Raft paper, 5.3',
  noticeable: false,
  kinds: [...PeerLogs.kinds, 'raft.forced'],
} as const satisfies CheckInfo;

/** The content of the log entry at an index and term: the digest of its command, and the term of the entry before it (0 if not known). */
interface Entry {
  readonly term: number;
  readonly digest: number;
  readonly before: number;
}

interface Gap {
  /** The index of the first entry after a gap in a peer's Raft log. */
  readonly from: number;
  readonly violation: Violation;
}

/**
 * Checks Raft's log matching. If each pair of index and term has only one command and one preceding term, then by induction equal pairs
 * mean equal prefixes. So one table of entries per Region is enough; of each peer's log only the terms are needed.
 */
class LogMatching extends CheckBase {
  /** For each log index, the entry of the newest term seen there: its term, its digest and the term before it. */
  private readonly newest: RegionColumn<CopyOnWriteTriples>;
  /** For each log index, the entries of older terms seen there. Such conflicts are rare. */
  private readonly others: RegionColumn<Map<number, readonly Entry[]>>;
  /** The lowest index any peer ever appended, before which there are only snapshots. */
  private readonly first: RegionColumn<number>;
  /**
   * For each peer whose Raft log has a gap, that gap. It is not a violation yet: the snapshot that fills it may still be being written to
   * disk.
   */
  private gaps = new Map<string, Gap>();
  private readonly logs: PeerLogs;

  constructor({ rows, logs }: SharedCheckState) {
    super(INFO);
    this.logs = logs;
    this.newest = rows.byRegion(`${INFO.id} newest`, (newest) => newest.clone());
    this.others = rows.byRegion(`${INFO.id} others`, (others) => new Map(others));
    this.first = rows.byRegion(`${INFO.id} first`);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.logs.observe(record);
    if (record.event.kind === 'raft.appended') this.onAppended(record.event, record, report);
    else if (record.event.kind === 'raft.forced') {
      this.newest.delete(record.event.region);
      this.others.delete(record.event.region);
    } else if (this.gaps.size > 0) this.settleGap(record.event, report);
  }

  /**
   * Decides a pending gap in a peer's log: a snapshot that covers it closes it, a crash discards it, and it is reported once the entries
   * after it are on disk.
   */
  private settleGap(
    event: Exclude<CheckedRecord<typeof INFO>['event'], { kind: 'raft.appended' | 'raft.forced' }>,
    report: ReportViolation,
  ): void {
    const name = `${event.region}@${event.store}`;
    const gap = this.gaps.get(name);
    if (gap === undefined || event.kind === 'raft.log-compacted') return;
    if (event.kind === 'raft.persisted') {
      if (event.index < gap.from) return;
      report(gap.violation);
    } else if (event.kind === 'raft.snapshot-applied' && event.index < gap.from - 1) return;
    this.gaps.delete(name);
  }

  clone(shared: SharedCheckState): LogMatching {
    const copy = new LogMatching(shared);
    copy.evaluations = this.evaluations;
    copy.gaps = new Map(this.gaps);
    return copy;
  }

  private onAppended(event: EventOf<'raft.appended'>, record: TraceRecord, report: ReportViolation): void {
    const { from, terms, digests, store } = event;
    const log = this.logs.of(event.region, store);
    const first = this.first.get(event.region) ?? from;
    // If the trace has shown no entry or snapshot of this peer yet, its first append must not start after the Region's first index.
    const next = log.formerLast === 0 ? first : log.formerLast + 1;
    this.evaluations++;
    if (from > next) {
      const statement = ['log-matching.gap', event.region, store, from, next - 1] as const;
      this.gaps.set(`${event.region}@${store}`, {
        from,
        violation: this.violation(record, event.region, store, statement),
      });
    }
    if (from <= first) this.first.set(event.region, from);

    let previousTerm = log.termAt(from - 1);
    for (let i = 0; i < terms.length; i++) {
      const term = terms[i] as number;
      const entry: Entry = { term, digest: (digests[i] as number) | 0, before: previousTerm };
      const knownEntry = this.compare(event.region, from + i, entry);
      if (knownEntry !== null) {
        const entryDetails = [event.region, store, from + i, term] as const;
        const statement: ViolationStatement =
          knownEntry.digest === entry.digest
            ? ['log-matching.other-past', ...entryDetails, previousTerm, knownEntry.before]
            : ['log-matching.other-command', ...entryDetails];
        report(this.violation(record, event.region, store, statement));
      }
      previousTerm = term;
    }
  }

  /** Records an entry. Returns the different entry that another log has at the same index and term, or null if there is none. */
  private compare(region: RegionId, index: number, entry: Entry): Entry | null {
    const newest = this.newest.get(region) ?? this.newest.set(region, new CopyOnWriteTriples());
    const term = newest.get(index, 0);
    if (term === 0) {
      newest.set(index, entry.term, entry.digest, entry.before);
      return null;
    }
    let knownEntry: Entry | undefined;
    if (term === entry.term) {
      knownEntry = { term, digest: newest.get(index, 1), before: newest.get(index, 2) };
      if (knownEntry.before === 0 && entry.before !== 0)
        newest.set(index, term, knownEntry.digest, entry.before);
    } else {
      const others = this.others.get(region) ?? this.others.set(region, new Map());
      const entriesAtIndex = others.get(index) ?? [];
      knownEntry = entriesAtIndex.find((other) => other.term === entry.term);
      if (knownEntry === undefined && entry.term > term) {
        others.set(index, [
          ...entriesAtIndex,
          { term, digest: newest.get(index, 1), before: newest.get(index, 2) },
        ]);
        newest.set(index, entry.term, entry.digest, entry.before);
      } else if (knownEntry === undefined) {
        others.set(index, [...entriesAtIndex, entry]);
      }
    }
    if (knownEntry === undefined) return null;
    this.evaluations++;
    const samePast = knownEntry.before === 0 || entry.before === 0 || knownEntry.before === entry.before;
    return knownEntry.digest === entry.digest && samePast ? null : knownEntry;
  }
}

export const logMatchingCheck: CheckSpec = { ...INFO, create: (shared) => new LogMatching(shared) };
