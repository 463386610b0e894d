import { expect, test } from 'vitest';
import type { Disruption } from '../../model/disruption.ts';
import type { Frame } from '../../model/frame.ts';
import type { SeriesWindow } from '../../model/series.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { LabelPlacer } from '../base/place-labels.ts';
import { easedLinearScale, linearScale } from '../chart/scales.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  testJournalWindow,
  LOWER_PLOT_BOX,
  textPositionsOf,
  ONE_SECOND_IN_US,
  UPPER_PLOT_BOX,
  testOutcomeWithWaitingWrite,
} from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { appliesInWindow, disruptionsOnPlot, disruptionCauseLabels } from './disruption-labels.ts';
import { placeDisruptionLabels } from './place-disruption-labels.ts';

const FRAME = { azs: [], processes: [] } as Partial<Frame> as Frame;
const down = (process: string) => ['cause.down', process] as const;

function spike(from: number, to: number, says: CauseStatement, isFailure = true): Disruption {
  return {
    of: 'changefeed',
    id: 'cf-1',
    from: from * ONE_SECOND_IN_US,
    to: to * ONE_SECOND_IN_US,
    peak: { at: to * ONE_SECOND_IN_US, us: 3 * ONE_SECOND_IN_US, usualUs: ONE_SECOND_IN_US },
    causes: [{ says, chain: [], from: from * ONE_SECOND_IN_US, us: ONE_SECOND_IN_US, isFailure }],
  };
}

test('a cause that began before the window is labelled only while it fills a good part of it', () => {
  const window = { from: 10 * ONE_SECOND_IN_US, to: 14 * ONE_SECOND_IN_US };
  const applies = (fromS: number, untilS: number) =>
    disruptionCauseLabels([spike(fromS, 14, down('pd-1'))], FRAME).map((label) =>
      appliesInWindow(
        { ...label, cause: { ...label.cause, until: untilS * ONE_SECOND_IN_US } },
        window,
        window.to,
      ),
    );
  expect([applies(2, 4), applies(2, 10.5), applies(2, 12), applies(10.2, 10.5)].flat()).toEqual([
    false,
    false,
    true,
    true,
  ]);
});

test('each root has a label, and one that two costs share at a time is told once', () => {
  const both = spike(1, 3, ['cause.several', [down('pd-1'), ['cause.paused', 'pd-2']]]);
  const labels = disruptionCauseLabels([both, spike(2, 4, down('pd-1')), spike(8, 9, down('pd-1'))], FRAME);
  expect(labels.map(({ words, from }) => [words, from / ONE_SECOND_IN_US])).toEqual([
    ['pd-1 is down', 1],
    ['pd-2 is paused', 1],
    ['pd-1 is down', 8],
  ]);
});

test('data at risk is labelled only where a failure lifts it above its teeth', () => {
  const isLabelled = (cost: Disruption, riskMs: number, spec: object) => {
    const scenario = { cluster: { changefeeds: [{ id: 'cf-1', ...spec }] } };
    const series = {
      t: Float64Array.of(2 * ONE_SECOND_IN_US),
      bucketUs: 1,
      values: { 'data-at-risk': Float64Array.of(riskMs) },
    } as SeriesWindow;
    return (
      disruptionsOnPlot(
        'rpo',
        0,
        { scenario, series, journal: { costs: [cost] } },
        FRAME,
        9 * ONE_SECOND_IN_US,
      ).length > 0
    );
  };
  const [failure, syncpoints] = [spike(1, 3, down('pd-1')), { syncpointIntervalUs: 2 * ONE_SECOND_IN_US }];
  expect([2_900, 4_000].map((ms) => isLabelled(failure, ms, syncpoints))).toEqual([false, true]);
  expect([900, 2_900].map((ms) => isLabelled(failure, ms, { ...syncpoints, redo: {} }))).toEqual([
    false,
    true,
  ]);
  expect(isLabelled(spike(1, 3, ['cause.no-owner'], false), 4_000, syncpoints)).toBe(false);
});

/**
 * Returns the cause labels of a test plot. In `LOWER_PLOT_BOX`, a peak of 3 s is at y = 450. The label 'pd-1 is down' is 88.5 px wide, with 3 px at
 * each side.
 */
function notesOn(
  costs: Disruption[],
  parts: DeepPartial<PaintContext> = {},
  taken: Rect[] = [],
  box = LOWER_PLOT_BOX,
) {
  const context = testPaintContext({ state: { journal: testJournalWindow({ costs }) }, ...parts });
  context.placer.taken.push(...taken);
  const notes = placeDisruptionLabels(context, TEST_TIME_AXIS, [
    { box, scale: easedLinearScale(4 * ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US), layers: [] },
  ]);
  const dots = notes.shapes.flatMap((shape) => (shape.is === 'circles' ? shape.points : []));
  return {
    ...notes,
    dots,
    boxes: context.placer.taken.slice(taken.length),
    places: textPositionsOf(notes.shapes),
  };
}
const PD_1 = spike(2, 3, down('pd-1'));

test('a spike has its cause in the top row from its start, and a dot; both lead to its waterfall', () => {
  const { places, dots, spots } = notesOn([PD_1]);
  expect(places).toEqual({ 'pd-1 is down': [205, 309] });
  expect(dots).toEqual([{ x: 300, y: 350 }]);
  const lag = { id: 'cf-1', at: 3 * ONE_SECOND_IN_US };
  expect(spots).toEqual([
    { box: { x: 202, y: 302, w: expect.closeTo(88.5), h: 14 }, lag },
    { box: rect(288, 338, 24, 24), lag },
  ]);
});

test('a spike out of view has no label, and a peak has no dot while it rises or is out of view', () => {
  expect(notesOn([spike(0, 0.5, down('pd-1')), spike(6, 7, down('pd-2'))]).shapes).toEqual([]);
  expect(notesOn([spike(2, 4, down('pd-1'))]).dots).toEqual([]);
  for (const at of [0.5 * ONE_SECOND_IN_US, 6 * ONE_SECOND_IN_US])
    expect(notesOn([{ ...PD_1, peak: { at, us: ONE_SECOND_IN_US, usualUs: 0 } }]).spots).toHaveLength(1);
});

test('a label whose place is taken ends with its spike, or else takes the next row', () => {
  const placeBeside = (taken: Rect) =>
    notesOn([spike(2, 2.5, down('pd-1'))], {}, [taken]).places['pd-1 is down'];
  expect(placeBeside(rect(260, 300, 99, 15))).toEqual([164.5, 309]);
  expect(placeBeside(rect(100, 300, 400, 15))).toEqual([205, 324]);
  expect(placeBeside(rect(100, 300, 400, 197))).toBeUndefined();
});

test('a label stays between the peaks of other causes, or is left out', () => {
  const placeBefore = (to: number, cause = 'pd-2') =>
    notesOn([spike(2, 2.2, down('pd-1')), spike(1.2, 1.8, down(cause)), spike(2.3, to, down(cause))]).boxes[0]
      ?.x;
  expect(placeBefore(2.8)).toBeCloseTo(280 - 2 - 88.5);
  expect(placeBefore(2.8, 'pd-1')).toBe(202);
  expect(
    notesOn([spike(2, 2.2, down('pd-1')), spike(1.2, 1.8, down('pd-2')), spike(2.3, 2.7, down('pd-2'))])
      .places,
  ).not.toHaveProperty(['pd-1 is down']);
});

test('failures that count only together are all named, or none is', () => {
  const both = spike(2, 3, ['cause.several', [down('pd-1'), down('pd-2')]]);
  expect(notesOn([both]).places).toEqual({ 'pd-1 is down': [205, 309], 'pd-2 is down': [205, 324] });
  expect(notesOn([both], {}, [rect(100, 317, 400, 200)]).places).toEqual({});
});

test('beside the tide, a label says if it is about another changefeed than the chosen one', () => {
  const wordsOn = (chart: 'latency' | 'lag') =>
    Object.keys(notesOn([PD_1], { changefeed: 'cf-2', layout: { chart } }).places);
  expect(wordsOn('latency')).toEqual([say.story.chart.of('cf-1', 'pd-1 is down')]);
  expect(wordsOn('lag')).toEqual(['pd-1 is down']);
});

test('each plot has the costs of its own quantity', () => {
  const costs = (['changefeed', 'writes', 'reader', 'view'] as const).map((of) => ({
    ...spike(2, 3, down(of)),
    of,
  }));
  const frame = { outcome: testOutcomeWithWaitingWrite(2_000), streams: [{ id: 'x' }] };
  const wordsOn = (box: Rect, layout: DeepPartial<PaintContext['layout']> = {}) =>
    Object.keys(notesOn(costs, { frame, layout }, [], box).places).join();
  expect([wordsOn(LOWER_PLOT_BOX), wordsOn(UPPER_PLOT_BOX)]).toEqual([
    'changefeed is down',
    'writes is down',
  ]);
  expect([UPPER_PLOT_BOX, LOWER_PLOT_BOX].map((box) => wordsOn(box, { showsReads: true }))).toEqual([
    'reader is down',
    '',
  ]);
  expect(wordsOn(UPPER_PLOT_BOX, { chart: 'view-age' })).toBe('view is down');
});

test('an outage is told from the start of its shade, by its failures if it has any, and never by a retry', () => {
  const outage = (...given: Parameters<typeof spike>): Disruption => ({ ...spike(...given), of: 'writes' });
  const describe = (...costs: Disruption[]) =>
    disruptionsOnPlot(
      'latency',
      0,
      { scenario: null, series: null, journal: { costs } },
      { ...FRAME, outcome: testOutcomeWithWaitingWrite(2_000) },
      4 * ONE_SECOND_IN_US,
    ).map(({ from, to }) => [from / ONE_SECOND_IN_US, to / ONE_SECOND_IN_US]);
  const wait = outage(3, 4, ['cause.no-owner'], false);
  expect(describe(outage(1, 3, down('pd-1')), wait)).toEqual([[2, 3]]);
  expect(describe(outage(0, 1, down('pd-1')), wait)).toEqual([[3, 4]]);
  expect(describe(outage(2, 3, ['cause.retrying', 'client-1'], false))).toEqual([]);
});

test('a label that is wider than its plot is shortened', () => {
  expect(Object.keys(notesOn([PD_1], {}, [], { ...LOWER_PLOT_BOX, w: 90 }).places)).toEqual(['pd-1 is do…']);
});

test('a label covers no write: it goes beside the plot’s name or its outage, or is left out', () => {
  const costs = [{ ...spike(2, 3, down('pd-1')), of: 'writes', peak: null } as const];
  const frame = { outcome: testOutcomeWithWaitingWrite(2_000) };
  const context = testPaintContext({ state: { journal: testJournalWindow({ costs }) }, frame });
  // Only the two top rows are free. The writes are in the first at a height of 0.95, and in the second at 0.88.
  const below = rect(100, 85, 400, 200);
  const placeAmong = (heights: number[], fromS: number, ...taken: Rect[]) => {
    const ats = Array.from({ length: 40 }, (_, i) => (fromS + i / 10) * ONE_SECOND_IN_US);
    const samples = ats.flatMap((at) => heights.map((value) => ({ at, value })));
    const layers = [{ is: 'dots', samples, radius: 2, colour: '' }] as const;
    const plot = { box: UPPER_PLOT_BOX, scale: linearScale(1), layers };
    const placer = new LabelPlacer([below, ...taken]);
    placeDisruptionLabels({ ...context, placer }, TEST_TIME_AXIS, [plot]);
    return placer.taken.slice(1 + taken.length).map(({ x, y }) => [Math.round(x), y]);
  };
  expect(placeAmong([0.88], 1)).toEqual([[202, 52]]);
  expect(placeAmong([0.95], 1)).toEqual([[202, 67]]);
  expect(placeAmong([0.88], 1, rect(100, 50, 120, 15))).toEqual([[222, 52]]);
  expect(placeAmong([0.88, 0.95], 2.05)).toEqual([[110, 52]]);
  expect(placeAmong([0.88, 0.95], 1)).toEqual([]);
});
