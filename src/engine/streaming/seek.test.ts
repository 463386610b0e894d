// @module-tag long

import { expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { Nemesis } from '../sweep/nemesis/index.ts';
import { engineOf, storyOf } from '../testing.ts';

test('clusters in trouble look the same when the run goes back to them', () => {
  const scenario = storyOf('nemesis-streaming', { seed: 1 });
  const engine = engineOf(scenario);
  const nemesis = new Nemesis(scenario);
  const look = () => [engine.fingerprint, JSON.stringify(engine.frame().streams)];
  const seen = new Map<number, string[]>();
  while (nemesis.nextAt < 12 * US_PER_S) {
    engine.advance(nemesis.nextAt - 1);
    // A seek never ends between two injected faults of the same instant.
    if (engine.at < nemesis.nextAt) seen.set(engine.at, look());
    engine.advance(nemesis.nextAt);
    nemesis.strike(engine);
  }
  expect(engine.keyframeAt).toBeGreaterThan(Math.min(...seen.keys()));
  expect(engine.keyframeAt).toBeLessThan(Math.max(...seen.keys()));
  for (const [at, before] of [...seen].filter((_, i) => i % 2 === 0).reverse()) {
    engine.seek(at);
    expect(look(), `at ${at}`).toEqual(before);
  }
});
