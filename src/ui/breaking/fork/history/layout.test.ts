import { describe, expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import { testMessage, ms } from '../../../../model/fork-testing.ts';
import { centre, overlaps as intersect, type Rect } from '../../../base/geometry.ts';
import { LANE_NAMES_WIDTH_PX } from '../../../lanes/diagram-layout.ts';
import { makeTestBar, makeTestRaceHistory, makeTestMark } from '../../testing.ts';
import { labelWidth } from './extents.ts';
import { layoutHistory } from './layout.ts';
import type { LabelledRaceHistory } from './labels.ts';

const WIDTH = 768;
const LONG = 'a label that is wider than one column';
const laidOut = (more: Partial<LabelledRaceHistory>, room = 200) =>
  layoutHistory(makeTestRaceHistory(more), WIDTH, room);
const nth = <T>(all: readonly T[], i = 0) => must(all[i], `element ${i}`);
const bottomOf = ({ y, h }: Rect) => y + h;

const RIVALS = [makeTestBar('store-1', 100, null), makeTestBar('store-2', 200, 300)];
const overlapUntil = (to: number | null, label = 'two leaders') => [
  { bars: [0, 1] as const, from: ms(200), to: to && ms(to), label },
];
const SAVED = [makeTestMark(1, { card: null, label: 'steps down' })];

describe('lanes', () => {
  test('are stacked 4 px apart, and leave 5 px of the room for the green strip', () => {
    const { lanes, height, saved } = laidOut({});
    expect(lanes.map(({ box }) => box)).toEqual([
      { x: 0, y: 0, w: WIDTH, h: 93.5 },
      { x: 0, y: 97.5, w: WIDTH, h: 93.5 },
    ]);
    expect([height, saved]).toEqual([191, null]);
  });

  test("fill the room with the green strip, and with a wider gap for an overlap's label", () => {
    for (const room of [120, 200]) {
      const { lanes, height, saved, gaps } = laidOut(
        { bars: RIVALS, overlaps: overlapUntil(null), saved: SAVED },
        room,
      );
      const [upper, lower, strip] = [nth(lanes).box, nth(lanes, 1).box, must(saved, 'the strip').box];
      expect([lower.y - bottomOf(upper), strip.y - bottomOf(lower)]).toEqual(
        [14, 4].map((px) => expect.closeTo(px) as number),
      );
      expect(gaps).toEqual([bottomOf(upper) + 7]);
      expect(height).toBeCloseTo(room - 4);
      expect(saved?.marks[0]?.dot.y).toBeCloseTo(centre(strip).y);
    }
  });

  test('get a row for each bar that another would cover, and exceed the room rather than go below 21 px a row', () => {
    const { lanes, bars } = laidOut(
      {
        bars: [
          makeTestBar('store-1', 100, 300),
          makeTestBar('store-1', 200, null),
          makeTestBar('store-2', 100, 300),
        ],
      },
      0,
    );
    expect(lanes.map(({ box }) => box.h)).toEqual([47, 26]);
    expect(bars.map(({ box }) => [box.y, box.h])).toEqual([4, 25, 55].map((y) => [y, 18]));
  });

  test('get a row for a mark, unless it sits on a bar', () => {
    const heights = (label: string) =>
      laidOut({ bars: [makeTestBar('store-2', 100, 300)], marks: [makeTestMark(1, { label })] }, 0).lanes.map(
        ({ box }) => box.h,
      );
    expect([heights(''), heights('writes')]).toEqual([
      [26, 26],
      [26, 47],
    ]);
  });
});

test('a bar spans its steps, and knows whether its label is inside', () => {
  const bars = [
    makeTestBar('store-1', 100, 200, { label: 'leads' }),
    makeTestBar('store-2', 100, 200, { label: LONG }),
    makeTestBar('store-1', 300, null, { label: LONG }),
  ];
  const layout = laidOut({ bars });
  expect(nth(layout.bars).box).toMatchObject({ x: layout.steps[0], w: 200, h: 26 });
  expect(layout.bars.map(({ isInside }) => isInside)).toEqual([true, false, false]);
});

test("a mark's dot is at its step, at either end of its pill, and in the row of its bar", () => {
  const bars = [makeTestBar('store-2', 100, 300), makeTestBar('store-2', 200, null)];
  const layout = laidOut({
    bars,
    marks: [
      makeTestMark(0, { label: 'writes' }),
      makeTestMark(1, { bar: 1 }),
      makeTestMark(2, { label: LONG }),
    ],
  });
  expect(layout.marks.map(({ dot }) => dot.x)).toEqual(layout.steps);
  expect(nth(layout.marks, 1).dot.y).toBeCloseTo(centre(nth(layout.bars, 1).box).y);
});

const flight = (way: string, sent: number, arrived: number, label = '') => ({
  ...testMessage('any', way, sent, arrived),
  types: [],
  label,
});

describe('an arrow', () => {
  test('joins the middles of two empty lanes', () => {
    const { flights, lanes, steps } = laidOut({ flights: [flight('store-1>store-2', 100, 200)] });
    const [from, to] = lanes.map(({ box }, i) => ({ x: steps[i], y: centre(box).y }));
    expect(flights).toEqual([{ from, to, isSlow: false, text: null }]);
  });

  test('joins the facing edges of the marks that send and receive it, rather than those of bars', () => {
    const marks = [makeTestMark(0, { label: 'asks' }), makeTestMark(1, { label: 'answers' })];
    const layout = laidOut({ bars: RIVALS, marks, flights: [flight('store-1>store-2', 100, 200)] });
    expect(nth(layout.flights)).toMatchObject({
      from: { y: bottomOf(nth(layout.marks).box) },
      to: { y: nth(layout.marks, 1).box.y },
    });
  });

  test('otherwise ends on the bar that it begins, or on any bar but a fault, or on a fault, and never on an overdue state', () => {
    const all = [
      makeTestBar('store-2', 100, null, { look: 'owed' }),
      makeTestBar('store-2', 100, null, { look: 'fault' }),
      makeTestBar('store-2', 100, null),
      makeTestBar('store-2', 250, null),
    ];
    const landing = (bars: typeof all) => {
      const layout = laidOut({
        bars,
        marks: [makeTestMark(1, { label: LONG })],
        flights: [flight('store-1>store-2', 100, 250)],
      });
      return layout.bars.findIndex(({ box }) => box.y === nth(layout.flights).to.y);
    };
    expect([4, 3, 2, 1].map((count) => landing(all.slice(0, count)))).toEqual([3, 2, 1, -1]);
    expect([
      landing([makeTestBar('store-2', 100, 200)]),
      landing([makeTestBar('store-2', 300, null)]),
    ]).toEqual([-1, -1]);
  });

  test('has its label beside its middle, on the side that it slopes away from', () => {
    for (const [way, side] of [
      ['store-1>store-2', -9],
      ['store-2>store-1', 9],
    ] as const) {
      const { from, to, text, isSlow } = nth(laidOut({ flights: [flight(way, 100, 300, 'late')] }).flights);
      expect(isSlow).toBe(true);
      expect(text?.box).toEqual({
        x: (from.x + to.x) / 2 + 6,
        y: (from.y + to.y) / 2 + side - 7,
        w: labelWidth('late'),
        h: 14,
      });
    }
  });

  test('has its label on the other side if that place is taken, and none if all are', () => {
    const late = flight('store-1>store-2', 100, 300, 'late');
    const { from, to, text } = nth(laidOut({ flights: [late, late] }).flights, 1);
    expect(text?.box).toMatchObject({
      x: (from.x + to.x) / 2 - 6 - labelWidth('late'),
      y: (from.y + to.y) / 2 + 2,
    });
    const boxes = laidOut({ bars: RIVALS, flights: Array.from({ length: 20 }, () => late) }).flights.flatMap(
      (each) => each.text?.box ?? [],
    );
    expect(boxes.length).toBeLessThan(20);
    expect(boxes.filter((a) => boxes.some((b) => a !== b && intersect(a, b)))).toEqual([]);
  });

  test('has its label inside the picture', () => {
    const box = nth(laidOut({ flights: [flight('store-1>store-2', 300, 1300, LONG)] }).flights).text?.box;
    expect(box?.x).toBe(WIDTH - 4 - labelWidth(LONG));
  });
});

describe('an overlap', () => {
  test('is shaded between the middles of its bars, up to its end or to that of the longer bar', () => {
    const shade = (to: number | null) => laidOut({ bars: RIVALS, overlaps: overlapUntil(to) });
    const { bars, steps, overlaps } = shade(300);
    const [top, bottom] = bars.map(({ box }) => centre(box).y) as [number, number];
    expect(nth(overlaps).box).toEqual({ x: steps[1], y: top, w: 200, h: bottom - top });
    expect(nth(shade(null).overlaps).box.w).toBe(216);
  });

  test('has its label in the gap between the lanes, at the first place that no arrow crosses', () => {
    const w = labelWidth('two leaders');
    /** Returns the x offset of an overlap's label in its shading, 200 px wide, when a vertical arrow is drawn at each of `times`. */
    const placed = (...times: number[]) => {
      const flights = times.map((time) => flight('store-1>store-2', time, time));
      const { overlaps, gaps } = laidOut({ bars: RIVALS, overlaps: overlapUntil(300), flights });
      const { box, text } = nth(overlaps);
      expect(centre(must(text, 'a label').box).y).toBeCloseTo(nth(gaps));
      return must(text, 'a label').box.x - box.x;
    };
    expect([
      placed(),
      placed(150),
      placed(210),
      placed(230),
      placed(230, 280),
      placed(180, 230, 280),
    ]).toEqual([16, 16, (200 - w) / 2, 200 - w - 16, -w - 7, 207].map((x) => expect.closeTo(x) as number));
  });

  test('never has its label among the names of the lanes', () => {
    const { overlaps } = laidOut({ bars: RIVALS, overlaps: overlapUntil(300, 'x'.repeat(90)) });
    expect(nth(overlaps).text?.box.x).toBeGreaterThanOrEqual(LANE_NAMES_WIDTH_PX);
  });
});
