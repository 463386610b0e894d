import type { TraceRecord } from './trace.ts';

/** A line of the page's log: a trace record, and the number of similar records that the line represents. */
export interface LogLine {
  readonly record: TraceRecord;
  readonly count: number;
  /** How many further requests or senders, besides that of `record`, the merged records concern. */
  readonly others?: number;
  /** For a deadlock, the names of its transactions in the order of the cycle; null for a workload's transaction, which has no name. */
  readonly txnNames?: readonly (string | null)[];
}

export interface LogWindow {
  /** The log lines, oldest first. */
  readonly lines: readonly LogLine[];
  /** The number of retained trace records that match the log's filter, including those too minor to be listed. */
  readonly matched: number;
  /** True if older records have been discarded, so the search did not cover the whole run. */
  readonly isPartial: boolean;
}
