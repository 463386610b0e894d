import { expect, it } from 'vitest';
import type { MarkRow, SeriesId, SeriesWindow } from '../../model/series.ts';
import { outcomeWith } from '../../model/testing.ts';
import type { Palette } from '../theme/palette.ts';
import { layoutCompare, marksUntil, seriesIn } from './layout-compare.ts';

const IDS: readonly SeriesId[] = [
  'write-p50',
  'write-p99',
  'oldest-waiting',
  'pre-propose-p99',
  'cdc-p50',
  'cdc-p99',
  'resolved-ts-lag',
  'checkpoint-lag',
  'write-qps',
  'read-qps',
];

/** Four buckets of a second, in which the named series has these values. */
function series(
  of: Partial<Record<SeriesId, readonly number[]>>,
  marks: readonly MarkRow[] = [],
): SeriesWindow {
  const values = Object.fromEntries(
    IDS.map((id) => [id, Float64Array.from(of[id] ?? [NaN, NaN, NaN, NaN])]),
  ) as Record<SeriesId, Float64Array>;
  return { bucketUs: 1e6, t: Float64Array.from([0, 1e6, 2e6, 3e6]), values, marks };
}

const report = { outcome: outcomeWith() };

const mark = (at: number, kind: MarkRow['kind']): MarkRow => ({
  at,
  kind,
  says: `${kind} ${at}`,
  command: null,
});

const COLOURS = {} as Palette;

it('draws a plot for what either run has, on a scale that fits both', () => {
  const runs = {
    a: { report, series: series({ 'write-p99': [1, 2, 3, 4] }) },
    b: { report, series: series({ 'write-p99': [10, 20, 30, 20_000], 'cdc-p99': [1, 1, 1, 1] }) },
  };
  expect(seriesIn(runs)).toEqual(['write-p99', 'cdc-p99']);
  const [writes, cdc] = layoutCompare(runs, 4e6, 600, COLOURS).plots.slice(2);
  expect([1, 100_000].map((ms) => writes?.scale.heightOf(ms))).toEqual([0, 1]);
  expect(writes?.layers).toMatchObject([{ samples: { length: 4 } }, { samples: { length: 4 } }]);
  expect(cdc?.layers).toMatchObject([{ samples: [] }, { samples: { length: 4 } }]);
});

it('has a timeline for each run, without what lies beyond the end, and knows what was done last', () => {
  const a = series({}, [mark(1e6, 'command'), mark(2e6, 'caption'), mark(9e6, 'fault')]);
  const b = series({}, [mark(3e6, 'violation')]);
  const { plots } = layoutCompare({ a: { report, series: a }, b: { report, series: b } }, 4e6, 600, COLOURS);
  expect(
    plots.map(({ layers }) => layers.flatMap((layer) => (layer.is === 'mark' ? [layer.at] : []))),
  ).toEqual([[1e6], [3e6]]);
  expect(marksUntil(a, 5e5)).toEqual([]);
  expect(marksUntil(a, 1e6).at(-1)?.at).toBe(1e6);
});
