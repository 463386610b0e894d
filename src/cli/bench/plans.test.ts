// @module-tag long

import { expect, test } from 'vitest';
import { partOf } from '../../../tests/matrix.ts';
import { measurePlanAccuracy, isMoveCountInPlannedRange, isMoveCountWithin10Percent } from './plans.ts';

/**
 * Compares the predictions of a cluster change plan with a simulation of that change (its rehearsal). The simulated PD shares only the
 * fitting of replicas to rules with the planner. The seed chooses the kind of change; `bench plans` tries larger clusters.
 */
test.each([
  [10, 0],
  [30, 1],
  // In a cluster of a few Regions, chance decides how many moves balancing takes.
  [100, 29],
  [100, 30],
  [20, 13],
  [10, 5],
  [20, 15],
  [50, 25],
  [10, 8],
])('the rehearsal of %i Regions (seed %i) does what its plan says @full', (regions, seed) => {
  const found = measurePlanAccuracy(regions, seed);
  expect(found).toMatchObject({ state: 'done', unforeseen: 0 });
  expect(isMoveCountWithin10Percent(found) || isMoveCountInPlannedRange(found), JSON.stringify(found)).toBe(
    true,
  );
  expect(found.tookS).toBeGreaterThanOrEqual(found.leastS);
  expect(found.tookS).toBeLessThan(2 * found.leastS + 20);
});

test.each(partOf([54, 55, 56, 58]))(
  'on sick and unequal stores the bounds of a plan hold (seed %i) @full',
  (seed) => {
    const found = measurePlanAccuracy(30, seed, true);
    expect(found).toMatchObject({ state: found.expected, unforeseen: 0 });
    expect(found.tookS).toBeGreaterThanOrEqual(found.leastS);
    expect(found.ofMostTraffic ?? 0).toBeLessThanOrEqual(1);
  },
);

test('PD copies no replica while it waits to remove surplus ones', () => {
  expect(measurePlanAccuracy(200, 78, true)).toMatchObject({
    change: 'replicas 1',
    planned: 400,
    rehearsed: 400,
    ofMostTraffic: 0,
  });
}, 180_000);
