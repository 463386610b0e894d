import type { Rng } from '../../base/rng.ts';
import type { PlacementRule } from '../../model/placement/rules.ts';
import type { ClusterSpec, PlacementSpec } from '../../scenario/document/document.ts';
import { pick } from '../random-draws.ts';
import { randomlyIncludedFields } from './random-fields.ts';

/**
 * Draws placement rules: the default rule, and a group that overrides it for some keys with a leader in a given zone, followers, and
 * perhaps a learner.
 */
export function drawPlacementRules({ replicas, stores, splitKeys }: ClusterSpec, rng: Rng): PlacementSpec {
  const keyBound =
    splitKeys.length === 0 ? {} : { [pick(['startKey', 'endKey'], rng)]: pick(splitKeys, rng) };
  const sharedRuleFields = { group: 'app', ...keyBound, locationLabels: ['zone'] };
  const matchAllConstraint = pick<NonNullable<PlacementRule['constraints']>[number]>(
    [
      { key: 'zone', op: 'exists' },
      { key: 'retired', op: 'notExists' },
      { key: 'zone', op: 'notIn', values: ['dr'] },
    ],
    rng,
  );
  const rules: PlacementRule[] = [
    {
      id: 'default',
      role: 'voter',
      count: replicas,
      locationLabels: ['zone'],
      ...randomlyIncludedFields(3, rng, { isolationLevel: 'zone' }),
    },
    {
      ...sharedRuleFields,
      id: 'leader',
      index: 1,
      override: rng.chance(1, 2),
      role: 'leader',
      count: 1,
      constraints: [{ key: 'zone', op: 'in', values: ['az-1', 'az-2'] }],
    },
    {
      ...sharedRuleFields,
      id: 'followers',
      index: 2,
      role: 'follower',
      count: replicas - 1,
      constraints: [matchAllConstraint],
    },
    {
      ...sharedRuleFields,
      id: 'learner',
      index: 3,
      role: 'learner',
      count: Math.min(1, stores.length - replicas),
    },
  ];
  return { rules: rules.filter(({ count }) => count > 0), groups: [{ id: 'app', index: 1, override: true }] };
}
