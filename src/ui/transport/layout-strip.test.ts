import { expect, test } from 'vitest';
import type { TimelineFlag } from '../state/timeline-flags.ts';
import { stripEndTimeOf, layoutStripFlags, timeAtStripX, stripAxis } from './layout-strip.ts';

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
  expect(timeAtStripX(axis, axis.xOf(2_500_000))).toBe(2_500_000);
  expect(axis.xOf(99_000_000)).toBe(axis.track.x + axis.track.w);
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
  expect(late?.textX).toBeLessThan(late?.x ?? 0);
  expect(layoutStripFlags(axis, [flag(5_000_000, 'x'.repeat(60))], measure)).toMatchObject([{ text: '' }]);
});

test('a violation gets its label before a command, and a command that is still to come gets one last', () => {
  const named = (first: Partial<TimelineFlag>, second: Partial<TimelineFlag>) =>
    layoutStripFlags(
      axis,
      [
        { ...flag(1_000_000, 'x'.repeat(30)), ...first },
        { ...flag(8_000_000, 'y'.repeat(30)), ...second },
      ],
      measure,
    ).map(({ text }) => text !== '');
  expect(named({}, {})).toEqual([false, true]);
  expect(named({ kind: 'violation' }, {})).toEqual([true, false]);
  expect(named({}, { pending: true })).toEqual([true, false]);
});
