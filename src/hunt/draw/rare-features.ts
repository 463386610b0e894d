import type { Rng } from '../../base/rng.ts';
import { RAW_RESOLVED_TS } from '../../model/settings/cdc.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ChangefeedSpec, ClusterSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { validate } from '../../scenario/document/validate.ts';
import { pick } from '../random-draws.ts';
import { drawPlacementRules } from './placement.ts';
import type { RandomScenarioOutline } from './outlines.ts';

type Rarity = (cluster: ClusterSpec, plot: RandomScenarioOutline, rng: Rng) => Partial<ClusterSpec>;

/**
 * Builds a rare variation of random scenarios that changes their changefeeds. It leaves alone scenarios with a recovery, materialized views
 * or two-way replication, which need their changefeed from start to end.
 */
function ofChangefeed(draw: (rng: Rng) => Partial<ChangefeedSpec>): Rarity {
  return ({ changefeeds }, { ending, target }, rng) =>
    ending !== undefined || target === 'views' || target === 'both-ways'
      ? {}
      : { changefeeds: changefeeds.map((each) => ({ ...each, ...draw(rng) })) };
}

const RARE_FEATURES: readonly Rarity[] = [
  (cluster, _, rng) => ({ placement: drawPlacementRules(cluster, rng) }),
  // Stores with mixed generations of the resolved ts, as during a rolling upgrade.
  ({ stores }, _, rng) => ({
    stores: stores.map((store) => ({ ...store, rawResolvedTs: pick(RAW_RESOLVED_TS, rng) })),
  }),
  ({ stores, replicas }) =>
    stores.length > replicas + 1
      ? { stores: stores.map((store, i) => (i === 0 ? { ...store, offline: true } : store)) }
      : {},
  ofChangefeed(() => ({ after: 'workload' })),
  ofChangefeed(() => ({ after: 'first-puts' })),
  ofChangefeed((rng) => ({ targetTs: rng.between(1_000, 4_000) * US_PER_MS })),
];

const ONE_IN = 10;

/** Randomly adds rare features that fit only some clusters. Each is kept only if the scenario stays valid. */
export function withRareFeatures(scenario: ScenarioDoc, plot: RandomScenarioOutline, rng: Rng): ScenarioDoc {
  return RARE_FEATURES.reduce((before, rarity) => {
    if (!rng.chance(1, ONE_IN)) return before;
    const scenarioWithFeature = {
      ...before,
      cluster: { ...before.cluster, ...rarity(before.cluster, plot, rng) },
    };
    return validate(scenarioWithFeature) === null ? scenarioWithFeature : before;
  }, scenario);
}
