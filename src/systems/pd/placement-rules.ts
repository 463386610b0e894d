import type { ZoneId } from '../../model/ids.ts';
import type { Isolation, RulesByKeyRange } from '../../model/placement/rules.ts';
import { defaultRule, isDefaultRule, leaderZoneRules } from '../../model/placement/rules.ts';
import type { StoreFacts } from './store-book.ts';

/** Where a cluster's replicas are to be. Frozen. */
export interface Placement {
  /** All rules; absent: PD makes the default rule. */
  readonly rules?: RulesByKeyRange | undefined;
  /** Of that default rule. */
  readonly isolation: Isolation;
  readonly leaderZone?: ZoneId | undefined;
}

export const BY_ZONE: Placement = { isolation: { locationLabels: ['zone'] } };

/** The rules that hold now. `changed`: max-replicas was set while the cluster ran; until then a given default rule has its own count. */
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
  const usual = defaultRule(maxReplicas, isolation);
  if (leaderZone === undefined) return [{ startKey: '', rules: [usual] }];
  const staying = stores.filter(({ state, leaving }) => state !== 'down' && !leaving);
  return [{ startKey: '', rules: leaderZoneRules(leaderZone, usual, staying) }];
}

/** Whether max-replicas has a rule to change (pd: server/server.go). */
export function followsMaxReplicas({ rules }: Placement): boolean {
  return rules === undefined || rules.some((range) => range.rules.some(isDefaultRule));
}
