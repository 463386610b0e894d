import { expect, test } from 'vitest';
import { testMessage, ms } from '../../../../model/fork-testing.ts';
import { makeTestBar, makeTestRaceHistory } from '../../testing.ts';
import type { LabelledRaceHistory } from './labels.ts';
import { columnTimeScale } from './time-columns.ts';

/** Returns a time axis on which the steps at 100, 200 and 300 ms are at 100, 200 and 300 px. */
function axis(more: Partial<LabelledRaceHistory> = {}) {
  const xOf = columnTimeScale(makeTestRaceHistory(more), 50, [100, 200, 300], 400);
  return (time: number, lane?: string) => xOf(ms(time), lane);
}

test('each step is at its column, and time runs evenly between two steps with nothing else', () => {
  const x = axis();
  expect([100, 125, 200, 290, 300].map((time) => x(time))).toEqual([100, 125, 200, 290, 300]);
});

test('a twentieth of the history precedes the first step, a second follows the last, and the rest is at the edges', () => {
  const x = axis();
  expect([0, 90, 95, 800, 1300, 9000].map((time) => x(time))).toEqual([50, 50, 75, 350, 400, 400]);
});

test('a short gap between the ends of bars gets more than its share of a column, and less than a long one', () => {
  const x = axis({ bars: [makeTestBar('store-1', 102, null), makeTestBar('store-1', 0, 250)] });
  expect(x(102)).toBeGreaterThan(105);
  expect(x(102)).toBeLessThan(120);
  expect(x(250)).toBeCloseTo(250);
  const xs = [100, 101, 102, 150, 199, 200].map((time) => x(time));
  expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b));
});

test('a message that was sent before the first step starts inside the picture', () => {
  const x = axis({ flights: [{ ...testMessage('any', 'store-1>store-2', 20, 200), types: [], label: '' }] });
  expect(x(20)).toBeGreaterThan(50);
  expect(x(20)).toBeLessThan(100);
});

test('of two steps at one time, each lane takes its own', () => {
  const x = axis({
    moments: makeTestRaceHistory().moments.map((each, i) => (i === 1 ? { ...each, at: ms(100) } : each)),
  });
  expect([x(100, 'store-1'), x(100, 'store-2'), x(200)]).toEqual([100, 200, 250]);
});
