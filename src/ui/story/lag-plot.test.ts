import { describe, expect, test } from 'vitest';
import type { LagCurve } from '../../model/journal.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { easedLinearScale } from '../chart/scales.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  formatSamplesInMs,
  testJournalWindow,
  plotLayersOfKind,
  LOWER_PLOT_BOX,
  ONE_MS_IN_US,
  textPositionsOf,
  testLagPoints,
  firstTooltipLine,
  ONE_SECOND_IN_US,
  testSeries,
} from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { lagPlot, worstLagIn } from './lag-plot.ts';

const words = say.story.chart;
const curve = (...points: [number, number][]): LagCurve => ({
  changefeed: 'cf-1',
  points: testLagPoints(...points),
  checkpoint: null,
});
const checkpoint = (atMs: number, ageMs: number) => ({
  at: atMs * ONE_MS_IN_US,
  ageUs: ageMs * ONE_MS_IN_US,
  ts: TS_ZERO,
});

/** Returns a test lag plot, in which a lag of 0 is at y = 500, and each second is 50 px higher. */
function plotOf(lags: LagCurve[], { state, ...rest }: DeepPartial<PaintContext> = {}) {
  const context = testPaintContext({ state: { journal: testJournalWindow({ lags }), ...state }, ...rest });
  return lagPlot(
    context,
    TEST_TIME_AXIS,
    LOWER_PLOT_BOX,
    easedLinearScale(4 * ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US),
  );
}

test('the worst lag is the highest peak in view, or the present age of the checkpoint', () => {
  const peaks = curve([500, 9_000], [2_000, 1_500], [3_000, 1_000]);
  expect(worstLagIn(peaks, ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US)).toBe(1.5 * ONE_SECOND_IN_US);
  expect(
    worstLagIn({ ...peaks, checkpoint: checkpoint(3_000, 800) }, ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US),
  ).toBe(1.8 * ONE_SECOND_IN_US);
  expect(worstLagIn(undefined, ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US)).toBe(0);
});

test('the area between the curve and zero is filled', () => {
  expect(plotLayersOfKind(plotOf([curve([2_000, 1_000])]), 'area')).toMatchObject([{ base: 0 }]);
});

test('the title is at the top, and on a phone moves down if the curve starts in the upper half', () => {
  const titleAt = (ms: number, isStacked: boolean) => {
    // The curve always ends in the upper half, so only its height at the title can decide.
    const lags = [curve([1_000, ms], [4_000, 4_000])];
    return textPositionsOf(plotOf(lags, { layout: { isStacked } }).notes)[words.lag];
  };
  expect([titleAt(3_000, false), titleAt(1_000, true), titleAt(3_000, true)]).toEqual([
    [110, 316],
    [110, 316],
    [110, 490],
  ]);
});

test('the chosen changefeed has the thick curve, and curves are named after their changefeeds if there are several', () => {
  const [own, other] = [curve([2_000, 1_000]), { ...curve([2_000, 2_000]), changefeed: 'cf-2' }];
  const curvesOf = (...lags: LagCurve[]) =>
    plotLayersOfKind(plotOf(lags), 'curve').map((layer) => [layer.width, firstTooltipLine(layer)]);
  expect(curvesOf(own)).toEqual([[2, expect.stringContaining(words.lag)]]);
  expect(curvesOf(own, other)).toEqual([
    [0.7, expect.stringContaining('cf-2')],
    [2, expect.stringContaining('cf-1')],
  ]);
  expect(plotOf([curve()]).layers).toEqual([]);
});

describe('after a click at 2 s', () => {
  const spike = curve([1_500, 3_000], [2_000, 2_000], [2_500, 2_400], [3_000, 2_000], [3_500, 1_600]);
  const clicked = (withMs: number, lags = [curve([1_000, 1_000], [3_000, 1_000])]) => ({
    episode: { from: 2 * ONE_SECOND_IN_US },
    experiment: {
      closedAt: 3 * ONE_SECOND_IN_US,
      without: testJournalWindow({ to: 3 * ONE_SECOND_IN_US, lags }),
      effects: [{ figure: 'lag', subject: 'cf-1', a: 1_000, b: withMs }] as const,
    },
  });
  const dashedIn = (parts: DeepPartial<PaintContext>) =>
    plotLayersOfKind(plotOf([spike], parts), 'curve').flatMap(({ dashes, samples }) =>
      dashes ? formatSamplesInMs(samples) : [],
    );

  test('the lag without it is dashed from then on, if the story compares and the other run has the changefeed', () => {
    expect(dashedIn({ state: clicked(2_400) })).toEqual(['2000:1000 3000:1000']);
    expect(dashedIn({ state: clicked(2_400), narrative: { compares: false } })).toEqual([]);
    expect(dashedIn({ state: clicked(2_400, []) })).toEqual([]);
  });

  test('a variant of Compare takes its place', () => {
    const variant = {
      stage: 'done',
      sides: { b: { series: testSeries({ 'checkpoint-lag': [800] }) } },
    } as const;
    expect(dashedIn({ state: { ...clicked(2_400), variant } })).toEqual([]);
  });

  test('what it added to the lag is filled, as far as the other run has come', () => {
    const filledTo = (withMs: number) =>
      plotLayersOfKind(plotOf([spike], { state: clicked(withMs) }), 'area').flatMap(({ base }) =>
        typeof base === 'number' ? [] : formatSamplesInMs(base),
      );
    expect([2_400, 900].map(filledTo)).toEqual([['2000:2000 2500:2400 3000:2000'], []]);
  });

  test('the highest point since then is labelled, once the curve is 10 px clear of it', () => {
    const labelsOf = (lags: LagCurve) => plotLayersOfKind(plotOf([lags], { state: clicked(2_400) }), 'label');
    expect(labelsOf(spike)).toMatchObject([
      {
        words: '2.4 s',
        sample: { at: 2.5 * ONE_SECOND_IN_US, value: 2.4 * ONE_SECOND_IN_US },
        offset: { y: -8 },
      },
    ]);
    expect(labelsOf(curve([2_500, 2_400], [3_000, 2_300]))).toEqual([]);
    expect(plotLayersOfKind(plotOf([spike], { state: clicked(900) }), 'label')).toEqual([]);
  });
});

describe('the figure', () => {
  const notesOf = (ageMs: number, peakMs: number, playing = false) => {
    const lags = [{ ...curve([3_900, peakMs]), checkpoint: checkpoint(3_900, ageMs) }];
    return plotOf(lags, { lagUs: 1.2 * ONE_SECOND_IN_US, state: { playing } }).notes;
  };
  const heightOf = (...given: Parameters<typeof notesOf>) => textPositionsOf(notesOf(...given))['1.2 s']?.[1];

  test('stands beside the dot that ends the curve, and stays inside the plot', () => {
    expect(notesOf(900, 1_000)).toContainEqual(expect.objectContaining({ points: [{ x: 400, y: 450 }] }));
    expect(textPositionsOf(notesOf(900, 1_000))).toMatchObject({
      '1.2 s': [408, 446],
      [words.behind]: [408, 464],
    });
    expect([heightOf(0, 0), heightOf(3_900, 4_000)]).toEqual([470.6, 314]);
  });

  test('rests at the last peak during play, if the checkpoint’s steps are small', () => {
    expect([heightOf(1_700, 2_000), heightOf(1_700, 2_000, true), heightOf(900, 2_000, true)]).toEqual([
      406, 396, 446,
    ]);
  });

  test('is what a disaster has lost once the changefeed has ended, and otherwise absent', () => {
    const recovery = { rpoMs: 1_500, way: null };
    const notes = textPositionsOf(plotOf([curve()], { frame: { recovery } }).notes);
    expect(notes).toMatchObject({ '1.5 s': [408, 396], [words.missing]: [408, 414] });
    expect(Object.keys(textPositionsOf(plotOf([curve()], { lagUs: ONE_SECOND_IN_US }).notes))).toEqual([
      words.lag,
    ]);
  });
});
