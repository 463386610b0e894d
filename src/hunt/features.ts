import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { OptionalSystemFeature, RuleSpec } from '../scenario/rules/rule.ts';
import { hasReadWorkloads } from '../scenario/workloads/traits.ts';

const FEATURE_PREDICATES: Readonly<Record<OptionalSystemFeature, (scenario: ScenarioDoc) => boolean>> = {
  hlc: ({ config }) => config.causalTs.generation === 'hlc',
  // In follower replication, an agent relays entries within its zone, so some zone must have two stores.
  relay: ({ config, cluster: { stores } }) =>
    config.replication.mode !== 'leader' && new Set(stores.map(({ az }) => az)).size < stores.length,
  readers: hasReadWorkloads,
  redo: ({ cluster }) => cluster.changefeeds.some(({ redo }) => redo !== undefined),
  syncpoints: ({ cluster }) =>
    cluster.changefeeds.some(({ syncpointIntervalUs }) => syncpointIntervalUs !== undefined),
};

/**
 * True if at least one of these protocol rules can apply to the scenario, because it needs no optional feature or one that the scenario
 * has. Also true if no rules are given.
 */
export function canRulesApplyToScenario(rules: readonly RuleSpec[], scenario: ScenarioDoc): boolean {
  return (
    rules.length === 0 ||
    rules.some(({ needs }) => needs === undefined || FEATURE_PREDICATES[needs](scenario))
  );
}
