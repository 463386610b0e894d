import { expect, test } from 'vitest';
import { laterFrameTimes, VIDEO_FRAMES_MAX } from './video.ts';

const PLAN = { from: 0, to: 250_001, rate: 1 };

test('a film ends at its last moment, and follows slow motion but neither waits nor fast-forwards', () => {
  expect(laterFrameTimes(PLAN, [])).toEqual([100_000, 200_000, 250_001]);
  const pace = [
    { from: 0, to: 100_000, rate: 10 },
    { from: 150_000, to: 152_000, rate: 0.01 },
    { from: 200_000, to: Number.MAX_SAFE_INTEGER, rate: 0 },
  ];
  expect(laterFrameTimes(PLAN, pace)).toEqual([100_000, 150_000, 151_000, 152_000, 250_001]);
});

test('counting stops when a film is too long', () => {
  expect(laterFrameTimes({ from: 0, to: 3_600_000_000, rate: 0.001 }, [])).toHaveLength(VIDEO_FRAMES_MAX);
});
