import type { SeriesId } from '../../../model/series.ts';

/** Formats counts with their noun, such as `25 and 31 writes`. Returns an empty list if there are no counts. */
const formatCounts = (counts: readonly number[], noun: string) =>
  counts.length === 0 ? [] : [`${counts.join(' and ')} ${noun}${counts.join() === '1' ? '' : 's'}`];

/** English strings for the latency chart and its series. */

export const latency = {
  choose: 'Chart series',
  wholeRun: 'Show the whole run',
  variant: 'dashed: the variant',
  at: (words: string) => `at ${words}`,
} as const;

export const range = {
  table: 'Metrics for the range',
  heads: 'Selected vs. before',
  selected: 'Selected',
  inView: 'In view',
  select: 'Select this range',
  hint: 'or drag over the chart',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  clear: 'Clear the range',
  ahead: (interval: string) => `Go to the selected range, ${interval}`,
  rows: {
    writes: 'Writes · per second',
    unanswered: 'Failed · still waiting',
    aborted: 'Attempts aborted',
    latency: 'Median · p99',
    reads: 'Reads per second',
    cdc: 'CDC p99 · peak lag',
    startLag: 'Lag during startup',
    atRisk: 'At risk: median · peak',
    viewAge: (cluster: string | null) => `${cluster ?? 'Views'}: median · oldest`,
  },
  few: (writes: readonly number[], changes: readonly number[]) =>
    `The slowest of only ${[...formatCounts(writes, 'write'), ...formatCounts(changes, 'change')].join(', ')}`,
  approximate: 'Approximate: older writes are aggregated in blocks of 1,024',
  reading: (name: string, value: string) => `${value} · ${name}`,
  otherRun: (name: string) => `${name}, in the other run`,
  slowest: 'slowest write',
  rowRate: (rows: string) => `${rows} rows/s over the last second`,
  lastSeconds: (seconds: 1 | 2) => `Over the last ${seconds === 1 ? 'second' : 'two seconds'}`,
  perWrite: (size: string) => `${size} per write over 1 s`,
  write: {
    answered: '',
    waiting: 'still waiting',
    failed: 'failed',
    aborted: 'aborted',
    unknown: 'outcome unknown',
    attempts: (count: number) => `${count} attempts`,
    sent: (moment: string, retries: number) =>
      `sent at ${moment} · ${retries === 0 ? 'no' : retries} ${retries === 1 ? 'retry' : 'retries'}`,
  },
} as const;

export const series = {
  'write-p50': 'write p50',
  'write-p99': 'write p99',
  'oldest-waiting': 'oldest waiting',
  'pre-propose-p99': 'before propose p99',
  'cdc-p50': 'CDC p50',
  'cdc-p99': 'CDC p99',
  'resolved-ts-lag': 'resolved ts lag',
  'checkpoint-lag': 'checkpoint lag',
  'data-at-risk': 'data at risk',
  'cross-zone-bytes': 'cross-AZ bytes',
  'short-regions': 'under-replicated Regions',
  'write-qps': 'writes/s',
  'read-qps': 'reads/s',
} satisfies Record<SeriesId, string>;

export const seriesLong = {
  'write-p50': 'Write duration, median',
  'write-p99': 'Write duration, 99th percentile',
  'oldest-waiting': 'Age of the oldest write that is still waiting for a response',
  'pre-propose-p99': 'Time before a write is proposed: lock, timestamps, encoding; 99th percentile',
  'cdc-p50': 'Upstream write to downstream write, median',
  'cdc-p99': 'Upstream write to downstream write, 99th percentile',
  'resolved-ts-lag': 'Changefeed resolved ts lag',
  'checkpoint-lag': 'Changefeed checkpoint lag',
  'data-at-risk': 'Age of the latest state that could be recovered',
  'cross-zone-bytes': 'Cross-AZ bytes per write',
  'short-regions': 'Regions with fewer voters on running stores than their placement rules require',
  'write-qps': 'Writes per second',
  'read-qps': 'Reads per second',
} satisfies Record<SeriesId, string>;
