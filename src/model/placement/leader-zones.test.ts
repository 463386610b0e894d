import { expect, test } from 'vitest';
import type { LeaderZone } from './leader-zones.ts';
import { withLeaderZones } from './leader-zones.ts';
import type { PlacementRule } from './rules.ts';
import { defaultRule, limitedToZone } from './rules.ts';

/** Applies a leader zone to `given`, and returns the resulting rules as text. Each letter of `zones` is one store's zone. */
function rewritten(given: readonly PlacementRule[], zones: string, zone: string, where: LeaderZone['where']) {
  const stores = zones.split('').map((each) => ({ labels: { zone: each } }));
  const { rules, obstacle } = withLeaderZones(given, [{ zone, where }], stores);
  const textOf = ({ count, role, constraints = [] }: PlacementRule) =>
    [count, role, ...constraints.map(({ op, values }) => `${op} ${String(values)}`)].join(' ');
  return obstacle ?? rules.map(textOf).join(', ');
}

const THREE = [defaultRule(3)];
const ISOLATED = [defaultRule(3, { locationLabels: ['zone'], isolationLevel: 'zone' })];
const inZone = (role: PlacementRule['role'], count: number, zone: string) =>
  limitedToZone({ id: role, role, count }, 'in', zone);
const LED_IN_A = [inZone('leader', 1, 'a'), inZone('voter', 1, 'a'), inZone('voter', 1, 'b')];

test.each([
  [THREE, 'abc', 'c', 'in', '1 leader in c, 2 voter notIn c'],
  [THREE, 'abc', 'c', 'out', '2 voter notIn c, 1 follower in c'],
  [[defaultRule(5)], 'aabbc', 'a', 'out', '3 voter notIn a, 2 follower in a'],
  [[defaultRule(1)], 'abc', 'a', 'out', '1 voter notIn a'],
  [THREE, 'abcd', 'd', 'out', '2 voter notIn d, 1 follower'],
  [ISOLATED, 'abcd', 'd', 'out', '3 voter notIn d'],
  [LED_IN_A, 'aab', 'a', 'out', '2 follower in a, 1 voter in b'],
  [LED_IN_A, 'aab', 'b', 'out', '1 leader in a, 1 voter in a, 1 follower in b'],
  [LED_IN_A, 'aab', 'b', 'in', '1 leader in b in b, 2 voter in a'],
  [THREE, 'aaa', 'a', 'out', 'no-voter'],
  [THREE, 'abc', 'z', 'in', 'no-store'],
  [[inZone('voter', 1, 'a'), inZone('learner', 1, 'b')], 'ab', 'b', 'in', 'no-store'],
] as const)('rules for a zone’s leaders, case %#', (rules, zones, zone, where, expected) => {
  expect(rewritten(rules, zones, zone, where)).toBe(expected);
});
