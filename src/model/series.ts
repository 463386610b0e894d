import type { CountPoint } from './imported-counts.ts';
import type { SimTime } from './time.ts';
import type { MarkStatement } from './words/marks.ts';

export type SeriesId =
  | 'write-p50'
  | 'write-p99'
  | 'oldest-waiting'
  | 'pre-propose-p99'
  | 'cdc-p50'
  | 'cdc-p99'
  | 'resolved-ts-lag'
  | 'checkpoint-lag'
  | 'data-at-risk'
  | 'cross-zone-bytes'
  | 'write-qps'
  | 'read-qps';

/** The age of a materialized view: `age:cluster/view`. */
export type AgeId = `age:${string}`;
export type LineId = SeriesId | AgeId;
/** The latency of a reader, or how long it has gone without an answer: `read:ID`. */
export type ReadId = `read:${string}`;

/** Columns for charts: one value per bucket of simulated time; NaN where a bucket has no data. */
export interface SeriesWindow {
  readonly bucketUs: number;
  /** Start of each bucket, µs. */
  readonly t: Float64Array;
  /** Milliseconds (lags and latencies), operations per second, or bytes for each write of the last second. */
  readonly values: Readonly<Record<LineId | ReadId, Float64Array>>;
  /** Of an imported cluster: its counts over the whole run, whatever the window. */
  readonly census?: readonly CountPoint[];
  /** Commands and faults on the same axis. */
  readonly marks: readonly MarkRow[];
}

export interface MarkRow {
  readonly at: SimTime;
  readonly kind: 'command' | 'fault' | 'heal' | 'refused' | 'violation' | 'outage' | 'caption' | 'drained';
  /** A caption is plain text from the document; other marks are statements. */
  readonly says: string | MarkStatement;
  /** The index of its command in the document; null if no command caused it. */
  readonly command: number | null;
  /** The id of a caption. */
  readonly beat?: string;
}
