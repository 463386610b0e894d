import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { TimelineFlag } from '../state/timeline-flags.ts';
import { stripEndTimeOf, layoutStripFlags, timeAtStripX, stripXOf, stripAxis } from './layout-strip.ts';

const axis = stripAxis(441, 10_000_000);
const flag = (at: number, words: string): TimelineFlag => ({
  at,
  words,
  kind: 'command',
  command: 0,
  pending: false,
});
const measure = (words: string) => 6 * words.length;

test('a moment and its place lead to each other, and stop at the ends', () => {
  expect(timeAtStripX(axis, stripXOf(axis, 2_500_000))).toBe(2_500_000);
  expect(stripXOf(axis, 99_000_000)).toBe(axis.track.x + axis.track.w);
  expect([timeAtStripX(axis, -50), timeAtStripX(axis, 9_999)]).toEqual([0, 10_000_000]);
});

test('the strip ends a little after the last command or the newest moment, and not after the run', () => {
  const run = { untilUs: 120_000_000, newest: 2_000_000, commands: [{ at: 7_000_000 }] };
  expect(stripEndTimeOf(run)).toBe(10_000_000);
  expect(stripEndTimeOf({ ...run, newest: 22_000_000 })).toBe(30_000_000);
  expect(stripEndTimeOf({ ...run, newest: 119_000_000 })).toBe(120_000_000);
});

test('a label with no room on its right stands on the left, and one with no room at all is left out', () => {
  const [late] = layoutStripFlags(axis, [flag(9_000_000, 'restart store 3')], measure);
  expect(late?.labelX).toBeLessThan(late?.x ?? 0);
  expect(layoutStripFlags(axis, [flag(5_000_000, 'x'.repeat(60))], measure)).toMatchObject([
    { labelX: null },
  ]);
});

test('no label covers a flag or another label', async () => {
  const flags = fc.array(fc.tuple(fc.nat(10_000_000), fc.string({ minLength: 1, maxLength: 25 })), {
    maxLength: 8,
  });
  await fc.assert(
    fc.property(flags, (given) => {
      const placed = layoutStripFlags(
        axis,
        given.map(([at, words]) => flag(at, words)),
        measure,
      );
      const labels = placed.flatMap(({ flag: { words }, labelX }) =>
        labelX === null ? [] : [{ left: labelX, right: labelX + measure(words) }],
      );
      const all = [...labels, ...placed.map(({ x }) => ({ left: x, right: x + 7 }))];
      expect(
        labels.filter((a) => a.left < 0 || all.some((b) => a !== b && a.left < b.right && b.left < a.right)),
      ).toEqual([]);
    }),
  );
});
