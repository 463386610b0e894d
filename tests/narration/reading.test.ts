// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { advancePlayhead } from '../../src/ui/narration/pace.ts';
import { isStoryOver, storyProgressAt, fastForwardRanges } from '../../src/ui/narration/reading.ts';
import { watchDurationUs } from './watch-duration.ts';

const S = 1_000_000;
const scenario = {
  ...must(libraryDoc('hlc-transfer'), 'a story'),
  rate: 0.1,
  untilUs: 60 * S,
  commands: [{ at: 20 * S, do: 'resignPd' as const }],
  beats: [0, 40].map((seconds) => ({ id: `at-${seconds}`, on: { at: seconds * S }, caption: 'Short.' })),
};

test('the playhead hurries between what is told, and slows down before each', () => {
  const reached = new Map<number, number>();
  let [now, viewerUs] = [0, 0];
  while (!isStoryOver(scenario, storyProgressAt(scenario, [], now), now)) {
    now = advancePlayhead(
      fastForwardRanges(scenario, storyProgressAt(scenario, [], now)),
      now,
      10_000,
      scenario.rate,
    );
    viewerUs += 10_000;
    for (const moment of [20, 40])
      if (now >= moment * S && !reached.has(moment)) reached.set(moment, viewerUs / S);
  }
  // In real seconds: 3 to read the caption and 3 until the command; 2 to watch the command and 3 until the next caption; 3 to read that
  // caption.
  expect([reached.get(20), reached.get(40), viewerUs / S].map((seconds) => Math.round(seconds ?? 0))).toEqual(
    [6, 11, 14],
  );
  expect(watchDurationUs(scenario, [], scenario.untilUs) / S).toBeCloseTo(viewerUs / S, 0);
});

test('a run that ends by itself is not over before, and one that awaits an event hurries less', () => {
  const draining = { ...scenario, stopWhenDrained: true };
  expect(isStoryOver(draining, storyProgressAt(draining, [], 50 * S), 50 * S)).toBe(false);
  const waiting = {
    ...scenario,
    beats: [{ id: 'led', on: { kind: 'ts.led' as const, nth: 1 }, caption: 'Led.' }],
  };
  expect(fastForwardRanges(waiting, storyProgressAt(waiting, [], S))[0]?.rate).toBeCloseTo(1.6);
});
