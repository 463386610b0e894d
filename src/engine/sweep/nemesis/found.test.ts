import { expect, test } from 'vitest';
import { US_PER_S } from '../../../model/time.ts';
import { variantOf } from '../../recovery/testing.ts';
import { engineOf } from '../../testing.ts';

/** What the nemesis has found, each made as small as possible: a story, its script, the seconds to play, and settings. */
const FOUND: Readonly<Record<string, readonly [string, readonly string[], number, (readonly string[])?]>> = {
  'a leader that hears late of its own transfer is not said to linger': [
    'txn-bank',
    [
      ...[2, 3].map(
        (store) =>
          `1s fault id=f${store} fault=slow-link from=store-${store} to=store-1 ways=one addUs=300ms`,
      ),
      '1s transferLeader region=1 store=2',
    ],
    2.5,
    ['workload[0].thinkUs=5ms', 'workload[0].accounts=40', 'workload[0].sumPercent=0'],
  ],
};

test.each(Object.entries(FOUND))('%s', (_, [story, script, seconds, set]) => {
  const engine = engineOf(
    variantOf(
      story,
      script.map((line) => `at=${line}`),
      set,
    ),
    false,
  );
  engine.advance(seconds * US_PER_S);
  expect([engine.violations, engine.refusals]).toEqual([[], []]);
});
