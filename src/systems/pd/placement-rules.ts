import type { ZoneId } from '../../model/ids.ts';
import type { LeaderZone } from '../../model/placement/leader-zones.ts';
import { withLeaderZones } from '../../model/placement/leader-zones.ts';
import type { Isolation, RulesByKeyRange } from '../../model/placement/rules.ts';
import { defaultRule, isDefaultRule, leaderZoneRules } from '../../model/placement/rules.ts';
import type { StoreFacts } from './store-stats.ts';

/** The immutable placement configuration of a cluster's replicas. */
export interface Placement {
  /** All placement rules. If absent, PD builds the default rule. */
  readonly rules?: RulesByKeyRange | undefined;
  /** The isolation settings of the default rule that PD builds. */
  readonly isolation: Isolation;
  readonly leaderZone?: ZoneId | undefined;
}

export const BY_ZONE: Placement = { isolation: { locationLabels: ['zone'] } };

/**
 * Returns the current placement rules. If the configured rules include the default rule, it keeps its own replica count until max-replicas
 * is set at run time, which `changed` indicates.
 */
export function rulesNow(
  { rules, isolation, leaderZone }: Placement,
  maxReplicas: number,
  changed: boolean,
  stores: readonly StoreFacts[],
): RulesByKeyRange {
  if (rules !== undefined)
    return !changed
      ? rules
      : rules.map((range) => ({
          ...range,
          rules: range.rules.map((rule) => (isDefaultRule(rule) ? { ...rule, count: maxReplicas } : rule)),
        }));
  const baseRule = defaultRule(maxReplicas, isolation);
  if (leaderZone === undefined) return [{ startKey: '', rules: [baseRule] }];
  return [{ startKey: '', rules: leaderZoneRules(leaderZone, baseRule, stayingStores(stores)) }];
}

/** Returns the rules with the leaders' zones that were set at run time. */
export function rulesWithLeaderZones(
  list: RulesByKeyRange,
  zones: readonly LeaderZone[],
  stores: readonly StoreFacts[],
): RulesByKeyRange {
  if (zones.length === 0) return list;
  const staying = stayingStores(stores);
  return list.map((range) => ({ ...range, rules: withLeaderZones(range.rules, zones, staying).rules }));
}

function stayingStores(stores: readonly StoreFacts[]): readonly StoreFacts[] {
  return stores.filter(({ state, leaving }) => state !== 'down' && !leaving);
}

/** True if there is a default rule, whose count max-replicas sets (pd: server/server.go). */
export function followsMaxReplicas({ rules }: Placement): boolean {
  return rules === undefined || rules.some((range) => range.rules.some(isDefaultRule));
}
