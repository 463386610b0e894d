import { describe, expect, it } from 'vitest';
import type { SeriesId, SeriesWindow } from '../../model/series.ts';
import { layoutChart, rateAt } from './layout-chart.ts';
import { bucketAt, valueAt } from './series.ts';

const N = Number.NaN;
const none = () => Float64Array.from([N, N, N, N]);
const values: Record<SeriesId, Float64Array> = {
  'write-p50': Float64Array.from([2, N, 4, 8]),
  'write-p99': none(),
  'pre-propose-p99': none(),
  'oldest-waiting': none(),
  'cdc-p50': none(),
  'cdc-p99': none(),
  'resolved-ts-lag': none(),
  'checkpoint-lag': none(),
  'write-qps': none(),
  'read-qps': none(),
};
const series: SeriesWindow = {
  bucketUs: 1_000_000,
  t: Float64Array.from([0, 1e6, 2e6, 3e6]),
  values,
  marks: [
    { at: 1_000_000, kind: 'command', says: 'split Region 1', command: null },
    { at: 1_100_000, kind: 'fault', says: 'kill store-1', command: null },
    { at: 2_000_000, kind: 'caption', says: 'a caption', command: null },
  ],
};
const input = {
  series,
  from: 0,
  to: 10_000_000,
  off: [],
  width: 500,
  height: 240,
  measure: (words: string) => words.length * 6,
};

describe('layoutChart', () => {
  it('puts every command and fault on the axis and its label where no other is', () => {
    const { marks } = layoutChart(input);
    expect(marks.map(({ mark, label }) => [mark.says, label?.row])).toEqual([
      ['split Region 1', 1],
      ['kill store-1', 0],
    ]);
  });

  it('leaves a label out rather than letting it overlap, and keeps the line', () => {
    const crowded = {
      ...series,
      marks: Array.from({ length: 12 }, (_, i) => ({
        at: 1e6 + i,
        kind: 'command' as const,
        command: null,
        says: 'merge Region 12 into 13',
      })),
    };
    const { marks } = layoutChart({ ...input, series: crowded });
    expect(marks).toHaveLength(12);
    expect(marks.filter((mark) => mark.label !== null)).toHaveLength(2);
  });

  it('draws only what is switched on', () => {
    expect(layoutChart({ ...input, off: ['write-p50'] }).lines.map((line) => line.id)).not.toContain(
      'write-p50',
    );
  });
});

describe('valueAt', () => {
  it('gives the value of a moment, or the last one before it', () => {
    expect(valueAt(series, 'write-p50', 2_500_000)).toBe(4);
    expect(valueAt(series, 'write-p50', 1_500_000)).toBe(2);
    expect(valueAt(series, 'cdc-p50', 1_500_000)).toBeNaN();
    expect(bucketAt(series, 99e6)).toBeNull();
  });
});

describe('rateAt', () => {
  const tenths: SeriesWindow = {
    bucketUs: 100_000,
    t: Float64Array.from({ length: 20 }, (_, i) => i * 100_000),
    values: { ...values, 'write-qps': Float64Array.from({ length: 20 }, (_, i) => (i < 10 ? 100 : i * 2)) },
    marks: [],
  };

  it('is the mean of the whole buckets of the last second', () => {
    expect(rateAt(tenths, 'write-qps', 1_000_000, true)).toBe(100);
    // Buckets 10 to 19: 20, 22 … 38.
    expect(rateAt(tenths, 'write-qps', 2_000_000, true)).toBe(29);
    // Buckets longer than that: the last whole one.
    expect(rateAt({ ...tenths, bucketUs: 4_000_000 }, 'write-qps', 47_000_000, true)).toBe(20);
  });

  it('leaves out the bucket that is not over, and says nothing before one is', () => {
    expect(rateAt(tenths, 'write-qps', 2_018_000, true)).toBe(29);
    expect(rateAt(tenths, 'write-qps', 1_150_000, true)).toBe((9 * 100 + 20) / 10);
    expect(rateAt(tenths, 'write-qps', 99_999, true)).toBeNaN();
    expect(rateAt({ ...tenths, t: new Float64Array() }, 'write-qps', 2_000_000, true)).toBeNaN();
  });

  it('falls to nothing once nothing more is measured, unless the series only lags behind', () => {
    expect(rateAt(tenths, 'write-qps', 2_500_000, true)).toBe((30 + 32 + 34 + 36 + 38) / 10);
    expect(rateAt(tenths, 'write-qps', 4_000_000, true)).toBe(0);
    expect(rateAt(tenths, 'write-qps', 4_000_000, false)).toBe(29);
  });
});
