import type { SeriesId } from '../../../model/series.ts';

/** The latency chart and its series. */
export const charts = {
  latency: {
    choose: 'Curves of the chart',
    wholeRun: 'Show the whole run',
    variant: 'dashed: the variant',
    none: '–',
    at: (words: string) => `at ${words}`,
  },
  series: {
    'write-p50': 'write p50',
    'write-p99': 'write p99',
    'oldest-waiting': 'oldest waiting',
    'pre-propose-p99': 'before propose p99',
    'cdc-p50': 'CDC p50',
    'cdc-p99': 'CDC p99',
    'resolved-ts-lag': 'resolved ts lag',
    'checkpoint-lag': 'checkpoint lag',
    'data-at-risk': 'data at risk',
    'cross-zone-bytes': 'cross-zone bytes',
    'write-qps': 'writes/s',
    'read-qps': 'reads/s',
  } satisfies Record<SeriesId, string>,
  seriesLong: {
    'write-p50': 'Write duration, median',
    'write-p99': 'Write duration, 99th percentile',
    'oldest-waiting': 'The age of the oldest write that has had no answer yet',
    'pre-propose-p99': 'Time before a write is proposed: lock, timestamps, encoding; 99th percentile',
    'cdc-p50': 'Upstream write to downstream write, median',
    'cdc-p99': 'Upstream write to downstream write, 99th percentile',
    'resolved-ts-lag': 'Changefeed resolved ts lag',
    'checkpoint-lag': 'Changefeed checkpoint lag',
    'data-at-risk': 'The age of the newest state that a recovery could reach',
    'cross-zone-bytes': 'Bytes between zones for each write',
    'write-qps': 'Writes per second',
    'read-qps': 'Reads per second',
  } satisfies Record<SeriesId, string>,
} as const;
