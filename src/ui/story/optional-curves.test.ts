import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import {
  testPaintContext,
  formatSamplesInMs,
  ONE_MS_IN_US,
  textPositionsOf,
  ONE_SECOND_IN_US,
  testSeries,
  UPPER_PLOT_BOX,
} from '../chart/testing.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { say } from '../strings/index.ts';
import { addedCurvesLegend, optionalCurveLayers, highestValueOf } from './optional-curves.ts';

const series = testSeries({ 'write-p50': [1, 2, 3, 4, 5], 'write-p99': [9], 'resolved-ts-lag': [700] });
const other = testSeries({ 'write-p99': [6], 'checkpoint-lag': [800] });
const variant = { stage: 'done', sides: { b: { series: other } } } as const;

test('a curve that is switched on is drawn in its own plot, from just before the window to the playhead', () => {
  const context = testPaintContext({ state: { series, seriesOn: ['write-p50', 'resolved-ts-lag'] } });
  const layers = optionalCurveLayers(context, 'latency', 2 * ONE_SECOND_IN_US);
  expect(layers.map(({ samples }) => formatSamplesInMs(samples))).toEqual(['1500:2 2500:3 3500:4']);
  expect(highestValueOf(layers)).toBe(4 * ONE_MS_IN_US);
  expect(layers[0]?.describe?.({ at: 1.5 * ONE_SECOND_IN_US, value: ONE_MS_IN_US })).toContain(
    formatTimeRange({ from: ONE_SECOND_IN_US, to: 2 * ONE_SECOND_IN_US }),
  );
  expect(optionalCurveLayers(context, 'lag', 0).map(({ samples }) => formatSamplesInMs(samples))).toEqual([
    '500:700',
  ]);
});

test('a finished variant adds the 99th percentile of both runs and its own lag, in dashes', () => {
  const drawn = (plot: 'latency' | 'lag') =>
    optionalCurveLayers(testPaintContext({ state: { series, variant } }), plot, 0).map(
      ({ samples, dashes }) => [formatSamplesInMs(samples), dashes],
    );
  expect(drawn('latency')).toEqual([
    ['500:9', []],
    ['500:6', [5, 4]],
  ]);
  expect(drawn('lag')).toEqual([['500:800', [5, 4]]]);
  expect(
    optionalCurveLayers(testPaintContext({ state: { series, variant: { stage: 'running' } } }), 'latency', 0),
  ).toEqual([]);
});

test('the key lists the curves and the variant, as far as the plot has room', () => {
  const context = testPaintContext({ state: { series, variant } });
  const first = { [say.series['write-p99']]: [108, 80] };
  expect(textPositionsOf(addedCurvesLegend(context, 'latency', UPPER_PLOT_BOX, 80))).toEqual({
    ...first,
    [say.latency.variant]: [108, 93],
  });
  expect(textPositionsOf(addedCurvesLegend(context, 'latency', rect(100, 50, 400, 60), 80))).toEqual(first);
  expect(addedCurvesLegend(context, 'lag', UPPER_PLOT_BOX, 80)).toEqual([]);
});
