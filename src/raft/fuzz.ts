/**
 * Fuzzes the Raft core with message loss, duplication, reordering, partitions, crashes that lose unflushed writes, and membership changes.
 * Every step is checked against Raft's safety properties (paper figure 3). Then the cluster is healed and must make progress.
 */
import { DEFAULT_HISTORY, runHistory, type HistoryOptions, type HistoryReport } from './fuzz/history.ts';

export type { HistoryReport } from './fuzz/history.ts';
export { DEFAULT_HISTORY, runHistory } from './fuzz/history.ts';
export { RULE_IDS, type RuleId } from './config.ts';
export type { Property } from './fuzz/oracle.ts';

/** The range of seeds to fuzz, and the options of each history. */
export interface FuzzOptions extends Partial<HistoryOptions> {
  readonly from: number;
  /** The end of the range of seeds, exclusive. */
  readonly to: number;
  /** True to stop at the first history that violates a property. */
  readonly stopAtFirst?: boolean;
  /** Called after each history, to show progress. */
  readonly onHistory?: (report: HistoryReport) => void;
}

/** The failed histories of a fuzzing run, and totals over all histories. */
export interface FuzzReport {
  readonly histories: number;
  readonly broken: readonly HistoryReport[];
  readonly committed: number;
  readonly terms: number;
  readonly confChanges: number;
  readonly snapshots: number;
  readonly reads: number;
  readonly relayed: number;
}

/** Runs one history per seed in `[from, to)`. */
export function fuzz(options: FuzzOptions): FuzzReport {
  const { from, to, stopAtFirst = false, onHistory, ...rest } = options;
  const history: HistoryOptions = { ...DEFAULT_HISTORY, ...rest };
  const failedHistories: HistoryReport[] = [];
  const sums = { histories: 0, committed: 0, terms: 0, confChanges: 0, snapshots: 0, reads: 0, relayed: 0 };
  for (let seed = from; seed < to; seed++) {
    const report = runHistory(seed, history);
    sums.histories++;
    sums.committed += report.committed;
    sums.terms += report.terms;
    sums.confChanges += report.confChanges;
    sums.snapshots += report.snapshots;
    sums.reads += report.reads;
    sums.relayed += report.relayed;
    onHistory?.(report);
    if (report.broken === null) continue;
    failedHistories.push(report);
    if (stopAtFirst) break;
  }
  return { ...sums, broken: failedHistories };
}
