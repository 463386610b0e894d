import { expect, test } from 'vitest';
import { TS_ZERO } from '../../model/ts.ts';
import { inflateRect, rect } from '../base/geometry.ts';
import {
  TEST_TIME_AXIS,
  TEST_PALETTE,
  testPaintContext,
  testJournalWindow,
  LOWER_PLOT_BOX,
  testLagPoints,
  recordingCanvas,
  ONE_SECOND_IN_US,
  fromPartial,
  UPPER_PLOT_BOX,
  testWriteRow,
} from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { StageRenderState } from '../stage/render-state.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { StagePainter } from './painter.ts';

const HEADER = rect(0, 10, 80, 20);

/** Paints the chart alone at 4 s. A write of 3 ms is at y = 150, and each millisecond is 33 px higher. */
function painted(
  given: DeepPartial<UiState> = {},
  parts: DeepPartial<StageRenderState['layout']> = {},
  painter = new StagePainter(),
  wallMs = 0,
) {
  const { state, layout, narrative, changefeed, frame } = testPaintContext({
    state: {
      cursor: 4 * ONE_SECOND_IN_US,
      heldWindow: TEST_TIME_AXIS.window,
      journal: testJournalWindow(),
      ...given,
    },
    layout: { hasPresent: false, header: HEADER, bands: [], tide: null, ...parts },
  });
  const { ctx, calls } = recordingCanvas();
  painter.paint(
    ctx,
    { ...state, frame },
    TEST_PALETTE,
    fromPartial({ layout, narrative, changefeed }),
    wallMs,
  );
  return { painter, words: calls.flatMap(({ name, args }) => (name === 'fillText' ? [args[0]] : [])) };
}
const lagging = (ms: number) => ({
  journal: testJournalWindow({
    lags: [{ changefeed: 'cf-1', points: testLagPoints([2_000, ms]), checkpoint: null }],
  }),
});

test('the layout decides which plots are painted', () => {
  const { latency, lag } = say.story.chart;
  const titlesOf = (layout: DeepPartial<StageRenderState['layout']>) =>
    painted({}, layout).words.filter((words) => words === latency || words === lag);
  expect([titlesOf({}), titlesOf({ lag: null })]).toEqual([[lag], []]);
  expect(titlesOf({ chart: 'rpo', panels: [LOWER_PLOT_BOX] })).toEqual([latency]);
  expect(titlesOf({ chart: 'rpo', panels: [LOWER_PLOT_BOX], latency: { ...UPPER_PLOT_BOX, h: 0 } })).toEqual(
    [],
  );
  expect(titlesOf({ chart: 'view-age', panels: [UPPER_PLOT_BOX, LOWER_PLOT_BOX] })).toEqual([]);
  expect(painted({}, { hasChart: false }).words).toEqual([]);
});

test('the pointer finds the nearest write within 6 px, or on a phone within 12 px', () => {
  const writes = [testWriteRow(1_997, 3, 'a'), testWriteRow(2_037, 3, 'b'), testWriteRow(4_500, 3, 'future')];
  const state = { journal: testJournalWindow({ writes }) };
  const { painter } = painted(state);
  expect([201, 203, 212].map((x) => painter.writeAt({ x, y: 150 })?.key)).toEqual(['a', 'b', undefined]);
  expect(painter.writeAt({ x: 400, y: 250 })).toBeUndefined();
  expect(painted(state, { isStacked: true }).painter.writeAt({ x: 212, y: 150 })?.key).toBe('b');
  expect(new StagePainter().writeAt({ x: 200, y: 150 })).toBeUndefined();
});

test('a write is not found from outside its plot', () => {
  const { painter } = painted({
    journal: testJournalWindow({ writes: [testWriteRow(1_994, 6), testWriteRow(3_000, 0)] }),
  });
  const isFound = (x: number, y: number) => painter.writeAt({ x, y }) !== undefined;
  expect([isFound(200, 51), isFound(200, 49)]).toEqual([true, false]);
  expect([isFound(300, 249), isFound(300, 251)]).toEqual([true, false]);
});

test('the readout is that of a write, or else of a line', () => {
  const journal = testJournalWindow({
    writes: [testWriteRow(1_997, 3, 'apple')],
    slowest: testLagPoints([2_000, 3], [2_500, 3]),
  });
  const { painter } = painted({ journal });
  expect(painter.readoutAt({ x: 202, y: 152 })).toEqual({
    x: 200,
    y: 150,
    words: expect.stringContaining('apple'),
  });
  expect(painter.readoutAt({ x: 245, y: 155 })).toMatchObject({ x: 250, y: 150 });
  expect(painter.readoutAt({ x: 245, y: 200 })).toBeNull();
});

test('the lag’s plot is tall enough for the peak lag, and covers at least 2 s until the first checkpoint', () => {
  const isAt = (state: DeepPartial<UiState>, y: number) =>
    painted(state).painter.readoutAt({ x: 200, y })?.y === y;
  expect([isAt(lagging(4_000), 340), isAt(lagging(750), 350)]).toEqual([true, true]);
  const checkpoint = { at: 4 * ONE_SECOND_IN_US, ageUs: 0, ts: TS_ZERO };
  const journal = testJournalWindow({
    lags: [{ changefeed: 'cf-1', points: testLagPoints([2_000, 500]), checkpoint }],
  });
  expect(isAt({ journal }, 450)).toBe(true);
});

test('a scale follows its goal smoothly only during play, and unless motion is reduced', () => {
  const secondPicture = (state: DeepPartial<UiState>) => {
    const { painter } = painted({ ...state, ...lagging(750) }, {}, undefined, 1_000);
    painted({ ...state, ...lagging(2_000) }, {}, painter, 1_110);
    return [367, 301].flatMap((y) => painter.readoutAt({ x: 200, y })?.y ?? []).map(Math.round);
  };
  // The lag axis eases from a range of 1 s to 3 s, and is at 2 s after one half-life.
  expect(secondPicture({ playing: true })).toEqual([300]);
  expect(secondPicture({ playing: false })).toEqual([367]);
  expect(secondPicture({ playing: true, reducedMotion: true })).toEqual([367]);
});

test('a lesson can point at each part that has room, with a ring 7 px inside it', () => {
  const partsOf = (layout: DeepPartial<StageRenderState['layout']>) =>
    Object.fromEntries(painted({}, layout).painter.parts);
  expect(
    partsOf({
      bands: [{ box: rect(0, 30, 80, 20) }, { box: rect(0, 50, 80, 40) }],
      tide: rect(0, 90, 80, 0),
    }),
  ).toEqual({
    'stage:regions': inflateRect(HEADER, -7),
    'stage:zones': inflateRect(rect(0, 30, 80, 60), 4 - 7),
    'stage:chart': inflateRect(UPPER_PLOT_BOX, -7),
    'stage:lag': inflateRect(LOWER_PLOT_BOX, -7),
  });
  expect(partsOf({ chart: 'rpo', panels: [UPPER_PLOT_BOX] })['stage:lag']).toEqual(
    inflateRect(UPPER_PLOT_BOX, -7),
  );
  expect(Object.keys(partsOf({ hasChart: false }))).toEqual(['stage:regions']);
});
