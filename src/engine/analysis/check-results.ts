import type { TargetBacklog, KeyComparison, TargetComparison, Violation } from '../../checks/index.ts';
import type { ImportedRegionCounts } from '../../model/imported-counts.ts';
import type { AlertGauge, AlertRow, CheckRow, SinkBacklogRow, TablesRow } from '../../model/frame.ts';
import type { Recoverability } from '../../model/recovery.ts';
import type { RecoveryReport } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import { violationEvent } from './check-runner.ts';
import { DeltaEncodedLists } from './delta-lists.ts';

/** The results of the checks at one position of the trace. */
export interface CheckResults {
  readonly checks: readonly CheckRow[];
  readonly caveats: readonly Caveat[];
  /** The commands that gave up a guarantee before a check's first violation. */
  readonly possibleCauses: readonly CausingCommand[];
  /** How the downstream cluster's data compares with the upstream's; null if there is nothing to compare. */
  readonly comparison: KeyComparison | null;
  /** How the data that changefeeds wrote to other systems compares with the upstream's. */
  readonly targets: readonly TargetComparison[];
  readonly arrivals: readonly TargetBacklog[];
  readonly backlogs: readonly SinkBacklogRow[];
  readonly tables: Omit<TablesRow, 'submitted'> | null;
  readonly alerts: readonly AlertRow[];
  readonly alertGauges: readonly AlertGauge[];
  /** What a disaster or switchover has cost so far; null if there was none. */
  readonly recovery: RecoveryReport | null;
  readonly recoverability: Recoverability | null;
  /** Why the most recent recovery tool gave up; null if none did. */
  readonly gaveUp: RecoveryToolError | null;
  readonly isRecoveringUnsafely: boolean;
  readonly counts: ImportedRegionCounts | null;
}

const EMPTY_RESULTS: Omit<CheckResults, 'checks'> = {
  caveats: [],
  possibleCauses: [],
  comparison: null,
  targets: [],
  arrivals: [],
  backlogs: [],
  gaveUp: null,
  isRecoveringUnsafely: false,
  tables: null,
  alerts: [],
  alertGauges: [],
  recovery: null,
  recoverability: null,
  counts: null,
};

/** The check results of a run that has no checks. */
export const NO_CHECK_RESULTS: CheckResults = { ...EMPTY_RESULTS, checks: [] };

interface RecordViolations {
  /** The index of the record that revealed the violations. */
  readonly n: number;
  readonly violations: readonly Violation[];
}

interface Stood {
  /** The number of records that had been checked at this point. */
  readonly length: number;
  readonly at: SimTime;
  readonly totals: Omit<CheckResults, 'checks'>;
}

/**
 * The violations and check results of a run, by position in the trace. Replays and frames of the past read them instead of running the
 * checks again.
 */
export class CheckResultLog {
  private recordViolations: RecordViolations[] = [];
  private stood: Stood[] = [];
  /**
   * For each entry of the saved check results (`stood`), a list of every check's number of evaluations, followed by every check's number of
   * violations.
   */
  private counts = new DeltaEncodedLists();
  private titles: readonly Pick<CheckRow, 'id' | 'title' | 'noticeable'>[] = [];

  noteViolations(n: number, violations: readonly Violation[]): void {
    this.recordViolations.push({ n, violations });
  }

  recordCheckResults(length: number, at: SimTime, { checks: rows, ...totals }: CheckResults): void {
    if (this.titles.length === 0)
      this.titles = rows.map(({ id, title, noticeable }) => ({ id, title, noticeable }));
    if (this.stood[this.stood.length - 1]?.length === length) this.keep(this.stood.length - 1);
    this.stood.push({ length, at, totals });
    const evaluations = rows.map((row) => row.evaluations);
    this.counts.push([...evaluations, ...rows.map((row) => row.violations)]);
  }

  /** Returns the violation events that were traced right after record `n` because of it. */
  violationEventsOf(n: number): readonly TraceEvent[] {
    if (this.recordViolations.length === 0) return NO_EVENTS;
    const entry = this.recordViolations[placeBefore(this.recordViolations, (each) => each.n <= n)];
    return entry?.n === n ? entry.violations.map(violationEvent) : NO_EVENTS;
  }

  /** Returns the violations revealed by the first `length` records. */
  violations(length: number): readonly Violation[] {
    return this.recordViolations.flatMap(({ n, violations }) => (n < length ? violations : []));
  }

  /** Returns the check results as they were last recorded within the first `length` trace records. */
  checkResults(length: number): CheckResults {
    const place = placeBefore(this.stood, (each) => each.length <= length);
    const counts = place < 0 ? [] : this.counts.at(place);
    const { titles } = this;
    const checks = titles.map((title, i) => ({
      ...title,
      evaluations: counts[i] ?? 0,
      violations: counts[titles.length + i] ?? 0,
    }));
    return { checks, ...(this.stood[place]?.totals ?? EMPTY_RESULTS) };
  }

  /** Returns the latest check results noted at or before the time `at`. */
  checkResultsAt(at: SimTime): CheckResults {
    return this.checkResults(this.stood[placeBefore(this.stood, (each) => each.at <= at)]?.length ?? 0);
  }

  /** Discards the findings of the records from index `length` on. */
  truncate(length: number): void {
    this.recordViolations = this.recordViolations.slice(
      0,
      1 + placeBefore(this.recordViolations, (each) => each.n < length),
    );
    this.keep(1 + placeBefore(this.stood, (each) => each.length <= length));
  }

  /** Discards all check results but the newest, for a run that never seeks back. */
  forgetOldResults(): void {
    const newestIndex = this.stood.length - 1;
    const stood = this.stood[newestIndex];
    if (newestIndex < 1 || stood === undefined) return;
    const counts = this.counts.at(newestIndex);
    this.keep(0);
    this.stood.push(stood);
    this.counts.push(counts);
  }

  /** Keeps only the first `count` check results. */
  private keep(count: number): void {
    this.stood.length = count;
    this.counts.truncate(count);
  }
}

/** Binary search: the index of the last element for which `isBefore` holds, or −1. `isBefore` must hold for a prefix of the list. */
function placeBefore<T>(list: readonly T[], isBefore: (element: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (isBefore(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

const NO_EVENTS: readonly TraceEvent[] = [];
