import { describe, expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { ms } from '../../../../model/fork-testing.ts';
import { LANE_NAMES_WIDTH_PX } from '../../../lanes/diagram-layout.ts';
import { makeTestBar, makeTestRaceHistory, makeTestMark } from '../../testing.ts';
import {
  layoutHorizontalExtents,
  EARLIER_BARS_MARGIN_PX,
  packRows,
  labelWidth,
  type HorizontalExtent,
} from './extents.ts';
import type { LabelledBar, LabelledRaceHistory, LabelledMark } from './labels.ts';

/** Three columns of 200 px. Each step is 20 px into its column. */
const WIDTH = LANE_NAMES_WIDTH_PX + EARLIER_BARS_MARGIN_PX + 600;
const [X1, X2, X3] = [0, 200, 400].map((x) => LANE_NAMES_WIDTH_PX + EARLIER_BARS_MARGIN_PX + x + 20) as [
  number,
  number,
  number,
];
const SHORT = 'four';
const LONG = 'a label that is wider than one column';

const extents = (more: Partial<LabelledRaceHistory>) =>
  layoutHorizontalExtents(makeTestRaceHistory(more), WIDTH);
const barExtent = (bar: LabelledBar, ...marks: LabelledMark[]) =>
  must(extents({ bars: [bar], marks }).barExtents[0], 'a bar');
const span = (left: number, label: string) => [
  expect.closeTo(left) as number,
  expect.closeTo(left + labelWidth(label)) as number,
];

test('the steps share the width equally, and the axis ends short of the edge', () => {
  const { steps, xOf } = extents({});
  expect(steps).toEqual([X1, X2, X3]);
  expect([xOf(0), xOf(ms(9000))]).toEqual([LANE_NAMES_WIDTH_PX, WIDTH - 24]);
});

describe('a bar', () => {
  test('spans its times, reaches past the violation if it is open, and is at least 3 px wide', () => {
    expect(barExtent(makeTestBar('store-1', 100, 200)).shape).toEqual([X1, X2]);
    expect(barExtent(makeTestBar('store-1', 100, null)).shape).toEqual([X1, X3 + 16]);
    expect(barExtent(makeTestBar('store-1', 100, 100)).shape).toEqual([X1, X1 + 3]);
    expect(
      extents({ end: ms(800), bars: [makeTestBar('store-1', 100, null)] }).barExtents[0]?.shape[1],
    ).toBeGreaterThan(X3 + 50);
  });

  test('has its label inside, 7 px from its start or from the dot there', () => {
    const bar = makeTestBar('store-1', 100, 200, { label: SHORT });
    expect(barExtent(bar).text).toEqual(span(X1 + 7, SHORT));
    expect(barExtent(bar, makeTestMark(0, { bar: 0 })).text).toEqual(span(X1 + 17, SHORT));
    expect(barExtent(bar, makeTestMark(0, { bar: 1 }), makeTestMark(1, { bar: 0 })).text).toEqual(
      span(X1 + 7, SHORT),
    );
  });

  test('takes a little less than its length, so that the next may follow without a gap, and more for its dots', () => {
    const bar = makeTestBar('store-1', 100, 200, { label: SHORT });
    expect(barExtent(bar).reach).toEqual([X1 + 2, X2 - 2]);
    expect(barExtent(bar, makeTestMark(0, { bar: 0 }), makeTestMark(1, { bar: 0 })).reach).toEqual([
      X1 - 8,
      X2 + 8,
    ]);
  });

  test('has a label after it that does not fit between its dots', () => {
    const snug = makeTestBar('store-1', 100, 200, { label: 'x'.repeat(26) });
    expect(barExtent(snug).text[0]).toBe(X1 + 7);
    expect(barExtent(snug, makeTestMark(0, { bar: 0 })).text[0]).toBe(X2 + 10);
    const { text, reach } = barExtent(snug, makeTestMark(1, { bar: 0 }));
    expect(text).toEqual(span(X2 + 20, snug.label));
    expect(reach[1]).toBeCloseTo(text[1] + 7);
    expect(barExtent({ ...snug, label: 'x'.repeat(28) }).text[0]).toBe(X2 + 10);
  });

  test('has its label before it at the right edge', () => {
    const { text, reach } = barExtent(
      makeTestBar('store-1', 300, null, { label: LONG }),
      makeTestMark(2, { bar: 0 }),
    );
    expect(text).toEqual(span(X3 - 17 - labelWidth(LONG), LONG));
    expect(reach[0]).toBeCloseTo(text[0] - 4);
  });
});

describe('a mark', () => {
  const markExtent = (mark: LabelledMark) => must(extents({ marks: [mark] }).markExtents[0], 'a mark');

  test('is a dot without a label, and otherwise a pill that begins with the dot', () => {
    expect(markExtent(makeTestMark(0))).toMatchObject({
      shape: [X1 - 10, X1 + 10],
      reach: [X1 - 13, X1 + 13],
    });
    expect(markExtent(makeTestMark(0, { label: SHORT }))).toMatchObject({
      shape: [X1 - 10, X1 + 24 + labelWidth(SHORT)],
      text: span(X1 + 15, SHORT),
    });
  });

  test('ends with its dot where the pill would cross the right edge', () => {
    const left = X3 - 24 - labelWidth(LONG);
    expect(markExtent(makeTestMark(2, { label: LONG }))).toMatchObject({
      shape: [left, X3 + 10],
      text: span(left + 9, LONG),
    });
    expect(markExtent(makeTestMark(2, { label: 'x'.repeat(22) })).shape[0]).toBe(X3 - 10);
  });

  test.each<[string, LabelledBar, Partial<LabelledMark>, number | null]>([
    ['sits on a bar of its lane', makeTestBar('store-2', 100, 300), {}, 0],
    ['sits on the bar that it ends', makeTestBar('store-2', 100, 200), {}, 0],
    ['sits on a bar whose label is after it', makeTestBar('store-2', 199, 201, { label: LONG }), {}, 0],
    ['stays off a bar of another lane', makeTestBar('store-1', 100, 300), {}, null],
    ['stays off a fault', makeTestBar('store-2', 100, 300, { look: 'fault' }), {}, null],
    ['stays off an earlier bar', makeTestBar('store-2', 100, 150), {}, null],
    ['stays off a later bar', makeTestBar('store-2', 250, 300), {}, null],
    ["stays off a bar's label", makeTestBar('store-2', 100, 300, { label: LONG }), {}, null],
    [
      "keeps its distance from a bar's label",
      makeTestBar('store-2', 100, 300, { label: 'x'.repeat(27) }),
      {},
      null,
    ],
    ['stays off every bar if it has a label', makeTestBar('store-2', 100, 300), { label: SHORT }, null],
  ])('%s', (_, bar, mark, host) => {
    expect(extents({ bars: [bar], marks: [makeTestMark(1, mark)] }).hosted[0]?.bar).toBe(host);
  });

  test("of the run with the rule is never left of the rule's step", () => {
    const saved = [100, 250].map((time) => makeTestMark(0, { card: null, at: ms(time) }));
    expect(extents({ saved }).savedExtents.map(({ shape }) => shape[0] + 10)).toEqual([X2, X2 + 100]);
  });
});

describe('rows', () => {
  function packed(...spans: (readonly [number, number])[]) {
    const all = spans.map((shape): HorizontalExtent => ({ shape, text: shape, reach: shape }));
    const rows = new Map<HorizontalExtent, number>();
    return { count: packRows(rows, all), rows: all.map((each) => rows.get(each)) };
  }

  test('are filled from the top, wherever there is room', () => {
    expect(packed([10, 20], [15, 30], [18, 19], [25, 40], [0, 5])).toEqual({
      count: 3,
      rows: [0, 1, 2, 0, 0],
    });
    expect(packed().count).toBe(1);
  });

  test('keep a bar in the row of the one that it continues', () => {
    expect(packed([0, 10], [5, 20], [20, 30]).rows).toEqual([0, 1, 1]);
  });
});
