import type { OutageProgressPoint } from './imported-counts.ts';
import type { SimTime } from './time.ts';
import type { TimeAxisMarkStatement } from './words/marks.ts';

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
  | 'short-regions'
  | 'write-qps'
  | 'read-qps';

/** The id of the chart series for a materialized view's age: `age:cluster/view`. */
export type ViewAgeSeriesId = `age:${string}`;
export type ChartLineId = SeriesId | ViewAgeSeriesId;
/** The id of the chart series for a read client's latency, or its time without an answer: `read:ID`. */
export type ReadSeriesId = `read:${string}`;

/** Columns for charts: one value per bucket of simulated time; NaN where a bucket has no data. */
export interface SeriesWindow {
  readonly bucketUs: number;
  /** Start of each bucket, µs. */
  readonly t: Float64Array;
  /** The values of each series: milliseconds (lags and latencies), Regions, operations per second, or bytes per write in the last second. */
  readonly values: Readonly<Record<ChartLineId | ReadSeriesId, Float64Array>>;
  /**
   * For a cluster imported from a real one: the number of unavailable Regions and of finished maintenance steps over time. Covers the whole
   * run, whatever the chart's window.
   */
  readonly census?: readonly OutageProgressPoint[];
  /** The commands and faults to mark on the chart's time axis. */
  readonly marks: readonly TimeAxisMark[];
}

export interface TimeAxisMark {
  readonly at: SimTime;
  readonly kind: 'command' | 'fault' | 'heal' | 'refused' | 'violation' | 'outage' | 'caption' | 'drained';
  /** The text of a mark on the chart's time axis: plain text for a caption, otherwise a translatable message. */
  readonly says: string | TimeAxisMarkStatement;
  /** The index of the scenario's command that caused this mark on the time axis; null if no command did. */
  readonly command: number | null;
  /** The id of the caption, if this mark on the time axis is one. */
  readonly beat?: string;
}
