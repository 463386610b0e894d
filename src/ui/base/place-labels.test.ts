import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { overlaps, rect, type Rect } from './geometry.ts';
import { LabelPlacer, SETTLE_MS, slideInto, stackRows, type Label } from './place-labels.ts';

/** A label whose letters are 10 px wide, and which may start at each of `xs`. */
const labelAt = (...xs: number[]): Label => ({
  id: 'a',
  texts: ['long', 'ab'],
  boxesOf: (words) => xs.map((x) => rect(x, 0, 10 * words.length, 10)),
  bounds: rect(0, 0, 90, 10),
});

test('a label tries its places, then a shorter text, and else is left out', () => {
  const placer = new LabelPlacer();
  const placed = [1, 2, 3, 4].map(() => placer.place(labelAt(0, 60, 30, 40)));
  expect(placed.map((each) => each && `${each.words} ${each.box.x}`)).toEqual([
    'long 0',
    'long 40',
    null,
    null,
  ]);
  expect(new LabelPlacer([rect(25, 0, 5, 5)]).place(labelAt(0))?.words).toBe('ab');
});

test('in playback a label gives way at once, and returns only when its place has stayed free', () => {
  let placer = new LabelPlacer();
  const xAfter = (elapsedMs: number | null, ...taken: Rect[]) =>
    (placer = placer.next(taken, elapsedMs)).place(labelAt(0, 50))?.box.x;
  const [first, both, step] = [rect(0, 0, 9, 9), rect(0, 0, 90, 9), 0.6 * SETTLE_MS];
  expect([xAfter(step), xAfter(step, first), xAfter(step), xAfter(step, first)]).toEqual([0, 50, 50, 50]);
  expect([xAfter(step), xAfter(step)]).toEqual([50, 0]);
  expect([xAfter(step, both), xAfter(step), xAfter(null)]).toEqual([undefined, undefined, 0]);
});

test('at any size and in any frame, no label leaves its bounds or covers anything, and a still picture omits none that has room', async () => {
  const length = fc.integer({ min: -20, max: 200 });
  const box = fc.record({ x: length, y: length, w: fc.nat(60), h: fc.nat(30) });
  const boxes = fc.array(box, { maxLength: 4 });
  const bounds = fc.record({ x: fc.nat(40), y: fc.nat(40), w: length, h: length });
  const label = fc.record({ id: fc.constantFrom('a', 'b', 'c'), boxes, bounds, avoids: boxes });
  const frames = fc.array(fc.tuple(boxes, fc.option(fc.nat(SETTLE_MS)), fc.array(label, { minLength: 8 })));
  await fc.assert(
    fc.property(frames, (all) => {
      let placer = new LabelPlacer();
      for (const [taken, elapsedMs, labels] of all) {
        placer = placer.next(taken, elapsedMs);
        for (const each of labels) {
          const { x, y, w, h } = each.bounds;
          const isRight = (at: Rect) =>
            Math.min(at.x - x, at.y - y, x + w - at.x - at.w, y + h - at.y - at.h) >= 0 &&
            ![...taken, ...each.avoids].some((other) => overlaps(at, other));
          const places = each.boxes.map((at) => slideInto(at, each.bounds));
          const placed = placer.place({ ...each, texts: [''], boxesOf: () => places });
          const isWrong = placed === null ? elapsedMs === null && places.some(isRight) : !isRight(placed.box);
          expect(isWrong).toBe(false);
          if (placed !== null) taken.push(placed.box);
        }
      }
    }),
  );
});

test('rows keep their order and distance, between the top and the bottom', () => {
  const stacked = (...ys: number[]) =>
    stackRows(
      ys.map((y) => ({ y })),
      10,
      0,
      50,
    ).map(({ y }) => y);
  expect([stacked(-5, 30), stacked(20, 15), stacked(60, 60)]).toEqual([
    [0, 30],
    [20, 30],
    [40, 50],
  ]);
});
