import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { outcomeWith } from '../../model/testing.ts';
import { libraryDoc } from '../library/index.ts';
import { endsTooSoonAfterDivergence } from './divergence.ts';
import type { ScenarioDoc } from './document.ts';
import { recoveryHorizonUs } from './observation.ts';
import { withTimers } from './with-timers.ts';

const horizonS = (scenario: ScenarioDoc, process = 'store-1') =>
  recoveryHorizonUs(scenario, [{ at: 0, do: 'kill', process }]) / 1_000_000;

test('a command is followed for as long as the run’s timers need, at any speed', () => {
  const fast = must(libraryDoc('a-store-dies'), 'the story');
  const production = withTimers(fast, 'real');
  expect(
    [0.01, 100].flatMap((rate) => [fast, production].map((each) => horizonS({ ...each, rate }))),
  ).toEqual([8, 60, 8, 60]);
  const ticdc = { ...fast.config.ticdc, sessionTtlUs: 30_000_000 };
  expect(horizonS({ ...fast, config: { ...fast.config, ticdc } })).toBe(60);
});

test('a comparison that ends before a fault can be noticed is too soon', () => {
  const fast = { ...must(libraryDoc('a-store-dies'), 'the story'), commands: [] };
  const isTooSoon = (scenario: ScenarioDoc) =>
    endsTooSoonAfterDivergence(
      scenario,
      { ...scenario, commands: [{ at: 0, do: 'pause', process: 'pd-1' }] },
      outcomeWith({ atMs: 5_000, atRest: false }),
    );
  expect([fast, withTimers(fast, 'real')].map(isTooSoon)).toEqual([false, true]);
});

test('the views of a dead compute node are followed past its timeout', () => {
  const story = must(libraryDoc('ckpt-whole-way'), 'the story');
  const { id, nodeTimeoutUs } = must(story.cluster.streaming?.[0], 'a streaming cluster');
  expect([horizonS(story), horizonS(story, `${id}-compute-1`)]).toEqual([12, 12 + nodeTimeoutUs / 1_000_000]);
});
