import { expect, test } from 'vitest';
import type { StreamRow } from '../../model/streaming/rows.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  formatSamplesInMs,
  plotLayersOfKind,
  LOWER_PLOT_BOX,
  NO_EASING,
  textPositionsOf,
  ONE_SECOND_IN_US,
  testSeries,
  fromPartial,
  textsOf,
  UPPER_PLOT_BOX,
} from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { UiState } from '../state/store.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { viewAgePlots } from './view-age-plots.ts';

const words = say.designs.charts['view-age'];

/** Returns a test streaming cluster whose materialized views are named a, b, c and so on. */
function cluster(id: string, scope: 'global' | 'view', ...agesS: (number | null)[]) {
  const views = agesS.map((age, i) => ({
    name: 'abcd'.charAt(i),
    ageUs: age === null ? null : age * ONE_SECOND_IN_US,
  }));
  return fromPartial<StreamRow>({ id, params: { scope }, views });
}
const slowed = (...views: string[]) => ({
  commands: views.map((view) => ({ at: 0, do: 'slowView' as const, view })),
});

function plotsOf(streams: StreamRow[], state: DeepPartial<UiState> = {}, isStacked = false) {
  const layout = { panels: [UPPER_PLOT_BOX, LOWER_PLOT_BOX], isStacked };
  return viewAgePlots(testPaintContext({ frame: { streams }, state, layout }), TEST_TIME_AXIS, NO_EASING);
}
/** Returns the texts of the first plot's notes, after the title and the legend. */
const figuresOf = (stream: StreamRow, state?: DeepPartial<UiState>) =>
  textsOf(plotsOf([stream], state)[0]?.notes)
    .slice(2)
    .map((note) => note.words);

test('clusters share the two halves of the chart, the upper one first, and have one scale', () => {
  const plots = plotsOf([cluster('x', 'view', 1), cluster('y', 'view', 5), cluster('z', 'view', 1)]);
  expect(plots.map(({ box }) => [box.y, box.h])).toEqual([
    [50, 98],
    [152, 98],
    [300, 200],
  ]);
  expect(plots.map(({ scale }) => scale.heightOf(6 * ONE_SECOND_IN_US))).toEqual([1, 1, 1]);
});

test('a panel is named after its cluster’s scope, or by its id where scopes repeat', () => {
  const titlesOf = (...streams: StreamRow[]) => plotsOf(streams).map(({ notes }) => textsOf(notes)[0]);
  expect(titlesOf(cluster('x', 'view', 1), cluster('y', 'global', 1))).toMatchObject([
    { words: sentenceCase(say.designs.sides.view.short), colour: 'deep', x: 108, y: 62 },
    { words: sentenceCase(say.designs.sides.global.short), colour: 'warn', x: 108, y: 312 },
  ]);
  expect(titlesOf(cluster('x', 'view', 1), cluster('y', 'view', 1))).toMatchObject([
    { words: 'x' },
    { words: 'y' },
  ]);
});

test('only the first panel has the key, and on a phone leaves a line for the chart’s title', () => {
  const two = [cluster('x', 'view', 1), cluster('y', 'view', 1)];
  expect(plotsOf(two).map(({ notes }) => words.key in textPositionsOf(notes))).toEqual([true, false]);
  expect(plotsOf(two, {}, true).map(({ notes }) => textsOf(notes)[0]?.y)).toEqual([78, 312]);
});

test('a single cluster has its baseline in grey below it, and until then an empty panel', () => {
  const own = [cluster('x', 'view', 1)];
  const baseline = {
    frame: { streams: [cluster('x', 'global', 2)] },
    series: testSeries({ 'age:x/a': [700] }),
  };
  const [, below] = plotsOf(own, { comparison: { own: { frame: { at: 0 } }, baseline } });
  const curves = plotLayersOfKind({ layers: below?.layers ?? [] }, 'curve');
  expect(curves.map(({ colour, samples }) => [colour, formatSamplesInMs(samples)])).toEqual([
    ['ink3', '0:700 4000:2000'],
  ]);
  expect(plotsOf(own)[1]?.layers).toEqual([]);
});

test('a curve is the age of the oldest view at each moment', () => {
  const series = testSeries({ 'age:x/a': [NaN, 300, 900], 'age:x/b': [100, 500, 200] });
  const layers = plotsOf([cluster('x', 'view', 1, 2)], { series }).flatMap((plot) => plot.layers);
  expect(formatSamplesInMs(plotLayersOfKind({ layers }, 'curve')[0]?.samples)).toBe(
    '0:100 1000:500 2000:900 4000:2000',
  );
});

test('a figure speaks for all views only if they commit together', () => {
  expect(figuresOf(cluster('x', 'global', 1, 1), slowed('a'))).toEqual(['1.0 s', 'all 2 views']);
  expect(figuresOf(cluster('x', 'view', 1, 2))).toEqual(['2.0 s', 'oldest of 2']);
  expect(figuresOf(cluster('x', 'view', 1))).toEqual(['1.0 s', 'its view']);
  expect(figuresOf(cluster('x', 'view', null))).toEqual([]);
});

test('slowed views have a figure of their own, which is not given as the age of each', () => {
  const three = cluster('x', 'view', 3, 2, 1);
  expect(figuresOf(three, slowed('a'))).toEqual(['3.0 s', 'a', '2.0 s', 'oldest other']);
  expect(figuresOf(three, slowed('a', 'b'))).toEqual(['3.0 s', 'oldest of 2', '1.0 s', 'the other']);
});
