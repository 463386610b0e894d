import { expect, test } from 'vitest';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  formatSamplesInMs,
  testJournalWindow,
  plotLayersOfKind,
  ONE_MS_IN_US,
  NO_EASING,
  textPositionsOf,
  testLagPoints,
  ONE_SECOND_IN_US,
  testSeries,
  textsOf,
  UPPER_PLOT_BOX,
} from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { designMetricPlot } from './design-plot.ts';

const series = testSeries({ 'checkpoint-lag': [1_000, 2_000] });
const side = (lagMs: number | null, recovery: object | null = null) => ({
  frame: { at: 0, recovery },
  summary: { figures: { lagMs } },
  series: testSeries({ 'checkpoint-lag': [500] }),
});
const compared = (own: ReturnType<typeof side>, baseline: ReturnType<typeof side> | null = null) => ({
  series,
  comparison: { design: 'ticdc', own, baseline } as const,
});

function drawn(parts: DeepPartial<PaintContext>, chart: Parameters<typeof designMetricPlot>[2] = 'lag') {
  const context = testPaintContext({
    ...parts,
    layout: { panels: [UPPER_PLOT_BOX], chart, ...parts.layout },
  });
  const plot = designMetricPlot(context, TEST_TIME_AXIS, chart, NO_EASING);
  const curves = plotLayersOfKind(plot, 'curve').map(
    ({ colour, samples }) => `${colour} ${formatSamplesInMs(samples)}`,
  );
  return { plot, curves, notes: textPositionsOf(plot.notes), parts: context.parts };
}

test('the run’s curve lies on its baseline’s grey one, and each ends in its present figure and name', () => {
  const { curves, notes } = drawn({ state: compared(side(1_500), side(600)) });
  expect(curves).toEqual(['ink3 0:500 4000:600', 'deep 0:1000 1000:2000 4000:1500']);
  // The scale ends at 3 s.
  expect(notes).toMatchObject({
    '1.5 s': [408, 146],
    [say.designs.sides.failures.short]: [408, 164],
    '0.6 s': [408, 206],
    [say.designs.sides['no-failures'].short]: [408, 224],
  });
});

test('a run without a baseline has no name, and one without a present value has no figure', () => {
  const wordsOf = (lagMs: number | null) => Object.keys(drawn({ state: compared(side(lagMs)) }).notes);
  expect(wordsOf(1_500)).toEqual([say.designs.charts.lag.key, '1.5 s', '']);
  expect(wordsOf(null)).toEqual([say.designs.charts.lag.key]);
});

test('what a disaster has cost stays level from the last sample on', () => {
  expect(drawn({ state: compared(side(1_500, {})) }).curves).toEqual([
    'deep 0:1000 1000:2000 1000:1500 4000:1500',
  ]);
});

test('traffic breaks after two buckets without a write, and then has no figure', () => {
  const state = { series: testSeries({ 'cross-zone-bytes': [100, NaN, 200, NaN, NaN, 300] }) };
  const at = (now: number) => drawn({ state, now }, 'cross-zone-traffic');
  expect(at(5 * ONE_SECOND_IN_US).curves).toEqual(['deep 0:0.1 2000:0.2', 'deep 5000:0.3']);
  expect(at(2 * ONE_SECOND_IN_US).notes).toHaveProperty(['200 B']);
  expect(at(4.5 * ONE_SECOND_IN_US).notes).not.toHaveProperty(['200 B']);
});

test('a phone names the baseline in a line that the scale leaves free', () => {
  const grey = say.designs.grey(say.designs.sides['no-failures'].inSentence);
  const state = compared(side(1_500), side(600));
  const phone = drawn({ state, layout: { isStacked: true } });
  expect([phone.notes[grey], phone.plot.padding?.top]).toEqual([[492, 62], 19]);
  expect(drawn({ state }).notes).not.toHaveProperty([grey]);
});

test('without a baseline, the lag without a click is drawn from the click on', () => {
  const lags = [{ changefeed: 'cf-1', points: testLagPoints([1_000, 900], [3_000, 900]), checkpoint: null }];
  const state = {
    episode: { from: 2_000 * ONE_MS_IN_US },
    experiment: { without: testJournalWindow({ lags }) },
  };
  expect(drawn({ state }).curves).toEqual(['ink3 3000:900']);
  expect(drawn({ state }, 'rpo').curves).toEqual([]);
  expect(drawn({ state, narrative: { compares: false } }).curves).toEqual([]);
});

test.each([600, 1_500])(
  'beside a run at 1500 ms, a lesson can point at the baseline’s %d ms and its name',
  (lagMs) => {
    const { plot, parts } = drawn({ state: compared(side(1_500), side(lagMs)) });
    const name = say.designs.sides['no-failures'].short;
    const y = textsOf(plot.notes).find(({ colour }) => colour === 'ink3')?.y ?? NaN;
    // The value's letters are 18.9 px high, and those of the name, 18 px lower, 11.25 px.
    const box = { x: 408, y: y - 9.45, w: 0.55 * Math.max(5 * 21, name.length * 12.5), h: 9.45 + 18 + 5.625 };
    const near = Object.entries(box).map(([key, px]) => [key, expect.closeTo(px)]);
    expect(parts).toEqual([['chart:baseline', Object.fromEntries(near)]]);
  },
);
