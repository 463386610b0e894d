import { expect, test } from 'vitest';
import { type ProgressSample, secondsLeft, withSample } from './time-left.ts';

const leftAfter = (...points: readonly (readonly [seconds: number, percent: number])[]) =>
  secondsLeft(
    points.reduce<ProgressSample[]>(
      (samples, [seconds, percent]) => withSample(samples, { ms: seconds * 1_000, share: percent / 100 }),
      [],
    ),
  );

test('the time left follows the recent pace', () => {
  expect(leftAfter([0, 0], [2, 25])).toBe(6);
  expect(leftAfter([0, 0], [100, 25], [110, 50])).toBe(20);
});

test('there is no estimate at first, at a standstill, or when another computation begins', () => {
  expect(leftAfter([0, 0], [0.2, 10])).toBeNull();
  expect(leftAfter([0, 0], [1, 0.01])).toBeNull();
  expect(leftAfter([0, 10], [5, 10])).toBeNull();
  expect(leftAfter([0, 0], [2, 50], [3, 5])).toBeNull();
});
