// @module-tag long

import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';

test.each([
  ['watchable', 1],
  ['real', 10],
] as const)('on %s timers only the crash is drawn as a stuck changefeed', (timers, factor) => {
  const scenario = withTimers(storyOf('a-store-dies'), timers);
  const engine = engineOf(scenario);
  const looksStuck = (seconds: number) => {
    engine.seek(Math.round(seconds * factor * US_PER_S));
    const frame = engine.frame();
    return {
      tide: frame.regions.some(({ isLate }) => isLate),
      span: frame.captures.some(({ spans }) => spans.some(({ isLate }) => isLate)),
    };
  };
  // The steps do not divide a turn of the resolved ts, so they meet every phase of it.
  for (let seconds = 2.5; seconds < 3.7; seconds += 0.037)
    expect(looksStuck(seconds), `${seconds}`).toEqual({ tide: false, span: false });
  expect(looksStuck(4.6).span).toBe(true);
  expect(looksStuck(6.3)).toEqual({ tide: false, span: false });
});
