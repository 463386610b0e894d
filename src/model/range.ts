import type { CommitScope } from './streaming/spec.ts';
import type { SimTime } from './time.ts';

/** A range of simulated time. Both ends are included. */
export interface TimeRange {
  readonly from: SimTime;
  readonly to: SimTime;
}

/** The shortest time range that can be selected in the chart. */
export const RANGE_MIN_US = 1_000;

/** With fewer values than this, the 99th percentile is the maximum. */
export const P99_MIN_COUNT = 100;

/** The metrics of a time range. A metric is null if there was nothing to measure. Percentiles are within 1 % of the exact value. */
export interface RangeFigures extends TimeRange {
  /** The writes that were answered in the range. A transaction is one write from its first attempt to its last, even if that is aborted. */
  readonly answered: number;
  /** The attempts of transactions that a conflict, a deadlock or a rollback aborted in the range. */
  readonly abortedAttempts: number;
  /** The writes that failed or timed out in the range. */
  readonly failed: number;
  /** The writes that at the end of the range had been waiting for longer than the cluster's network distances explain. */
  readonly waiting: number;
  /** Answered writes per second. */
  readonly writesPerS: number | null;
  /** Answered gets and reads of `reads` workloads per second. The reads of other transactions do not count. */
  readonly readsPerS: number | null;
  /**
   * The number of latencies behind the median and the p99: answered writes, waiting ones with their age, and those that failed after a
   * wait.
   */
  readonly latencyCount: number;
  readonly writeP50Ms: number | null;
  readonly writeP99Ms: number | null;
  /** How many raw writes reached the downstream cluster in the range. */
  readonly cdcCount: number;
  /** The p99 of the time from a write upstream until the downstream cluster has it. */
  readonly cdcP99Ms: number | null;
  /** The median and the worst lag of whichever changefeed is furthest behind at each moment, with the wait for its first checkpoint. */
  readonly medianLagMs: number | null;
  readonly worstLagMs: number | null;
  /** The worst lag excluding each changefeed's start-up, as trade-offs and comparisons report it. Absent if equal to `worstLagMs`. */
  readonly worstLagOnceStartedMs?: number;
  /** The median and the worst time span of data that a disaster would have lost. */
  readonly medianAtRiskMs: number | null;
  readonly worstAtRiskMs: number | null;
  /** Bytes between zones for each answered write. */
  readonly crossZoneBytes: number | null;
  /** For each streaming cluster, the median over its views of their worst age, and the worst age of any. */
  readonly streams: readonly {
    readonly id: string;
    readonly scope: CommitScope;
    readonly medianAgeMs: number | null;
    readonly worstAgeMs: number | null;
  }[];
  /** False if the range is so old that its counts are only known in blocks of about a thousand. */
  readonly isExact: boolean;
}

/** The metrics of a selected time range, and of the range before it. */
export interface RangeTable {
  /** The selected time range, cut off at the time that the page shows if that is inside it. */
  readonly selected: RangeFigures;
  /** The range before the selected one: equally long, unless cut off at time 0. Null if the selected range starts at time 0. */
  readonly before: RangeFigures | null;
}

/**
 * Returns the range that ends 1 µs before the given one and starts `to − from` earlier, cut off at time 0. Null if the given range starts
 * at time 0.
 */
export function precedingTimeRange({ from, to }: TimeRange): TimeRange | null {
  return from === 0 ? null : { from: Math.max(0, from - (to - from)), to: from - 1 };
}
