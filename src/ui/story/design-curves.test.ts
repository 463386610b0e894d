import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import { linearScale } from '../chart/scales.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  formatSamplesInMs,
  plotLayersOfKind,
  ONE_MS_IN_US,
  NO_EASING,
  textPositionsOf,
  ONE_SECOND_IN_US,
  testSeries,
  UPPER_PLOT_BOX,
} from '../chart/testing.ts';
import { seriesSamples, curveEndLabels, curveLayers, valueAxisFor } from './design-curves.ts';
import type { DesignMetricCurve } from './design-curves.ts';

const endingAt = (value: number, words = String(value)): DesignMetricCurve => ({
  samples: [{ at: 4 * ONE_SECOND_IN_US, value }],
  figure: { words, meaning: '' },
  colour: 'deep',
  isFilled: false,
  describe: String,
});

test('a column has what was measured from one bucket before the window up to the playhead', () => {
  const series = testSeries({ 'data-at-risk': [1, 2, Number.NaN, 4, 5] });
  expect(
    formatSamplesInMs(
      seriesSamples(series, 'data-at-risk', 2 * ONE_SECOND_IN_US, 3 * ONE_SECOND_IN_US, ONE_MS_IN_US),
    ),
  ).toBe('1000:2 3000:4');
  expect(seriesSamples(series, 'checkpoint-lag', 0, 3 * ONE_SECOND_IN_US, ONE_MS_IN_US)).toEqual([]);
  expect(seriesSamples(null, 'data-at-risk', 0, 3 * ONE_SECOND_IN_US, ONE_MS_IN_US)).toEqual([]);
});

test('the scale ends at a round value 15 % above all curves, and has no tick at its edges', () => {
  const scaleOf = (...values: number[]) => {
    const curves = values.map((value) => endingAt(value));
    return valueAxisFor(testPaintContext(), UPPER_PLOT_BOX, curves, { least: 10, label: String }, NO_EASING)
      .scale;
  };
  expect([scaleOf(1).heightOf(15), scaleOf(28, 12).heightOf(40)]).toEqual([1, 1]);
  expect(scaleOf(28).ticks(4)).toEqual([10, 20, 30]);
});

test('a curve breaks at its gaps, is filled if asked, and ends in a dot', () => {
  const samples = [1, 2, 4].map((at) => ({ at: at * ONE_SECOND_IN_US, value: ONE_MS_IN_US }));
  const layers = curveLayers([{ ...endingAt(1), samples, gapUs: 1.5 * ONE_SECOND_IN_US, isFilled: true }]);
  const drawn = (kind: 'curve' | 'area' | 'dots') =>
    plotLayersOfKind({ layers }, kind).map((each) => formatSamplesInMs(each.samples));
  expect(drawn('curve')).toEqual(['1000:1 2000:1', '4000:1']);
  expect(drawn('area')).toEqual(drawn('curve'));
  expect(drawn('dots')).toEqual(['4000:1']);
});

test('figures stand at the ends of their curves, 42 px apart and inside the plot, as many as fit', () => {
  const heightsOf = (curves: DesignMetricCurve[], box = UPPER_PLOT_BOX, top = 0) => {
    const values = { box, scale: linearScale(200), padding: { top, bottom: 0 } };
    const places = Object.entries(
      textPositionsOf(curveEndLabels(testPaintContext(), TEST_TIME_AXIS, values, curves)),
    );
    return Object.fromEntries(places.flatMap(([words, [, y]]) => (words === '' ? [] : [[words, y]])));
  };
  expect(heightsOf([endingAt(50), endingAt(150)])).toEqual({ 150: 96, 50: 196 });
  expect(heightsOf([endingAt(140), endingAt(150)])).toEqual({ 150: 96, 140: 138 });
  expect(heightsOf([endingAt(0), endingAt(1)])).toEqual({ 1: 178.6, 0: 220.6 });
  expect(heightsOf([endingAt(200)], UPPER_PLOT_BOX, 20)).toEqual({ 200: 84 });
  expect(heightsOf([endingAt(0), endingAt(200)], rect(100, 50, 400, 80))).toEqual({ 200: 64 });
  expect(
    heightsOf([
      { ...endingAt(1), figure: null },
      { ...endingAt(2), samples: [] },
    ]),
  ).toEqual({});
});
