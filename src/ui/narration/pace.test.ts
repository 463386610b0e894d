import { expect, test } from 'vitest';
import { advancePlayhead, slowMotionForSteps, STEP_DISPLAY_US } from './pace.ts';

test('slow motion gives each step its time, and no long frame skips one', () => {
  const steps = [900, 3_100, 1_000_000].map((at) => ({ words: '', at }));
  const pace = slowMotionForSteps(0, steps, 0.25);
  const reached: number[] = [];
  for (let [at, viewerUs] = [0, 0]; at < 1_000_000; viewerUs += 100_000) {
    at = advancePlayhead(pace, at, 100_000, 0.25);
    if (at === 900 || at === 3_100) reached.push(viewerUs + 100_000);
  }
  expect(reached.map((us) => Math.round(us / STEP_DISPLAY_US))).toEqual([1, 2]);
});
