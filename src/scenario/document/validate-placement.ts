import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { placeRegion } from '../../model/placement/choose.ts';
import { isTiFlash, LABEL_TEXT, meetsConstraints } from '../../model/placement/labels.ts';
import type { Isolation, PlacementRule } from '../../model/placement/rules.ts';
import { replicaCountOf, ruleName } from '../../model/placement/rules.ts';
import type { ClusterSpec } from './document.ts';
import { LIMITS } from './limits.ts';
import type { Path } from './path-text.ts';
import { expectedError, firstDuplicate, pathText } from './path-text.ts';
import { initialPlacementRules, isolationOf, withZoneLabel } from './placement.ts';
import { storesWithCities } from './cities.ts';

const PLACEMENT = ['cluster', 'placement'];

/** Returns why PD would refuse the placement rules, or why no initial placement satisfies them; null if they are valid. */
export function validatePlacement(cluster: ClusterSpec): string | null {
  const { placement = {}, leaderAz: leaderZone, stores } = cluster;
  const { rules, groups = [] } = placement;
  if (leaderZone !== undefined) {
    const path = ['cluster', 'leaderAz'];
    if (rules !== undefined)
      return expectedError(path, 'none together with cluster.placement.rules', leaderZone);
    if (
      !stores.some(
        (each) => each.az === leaderZone && each.learners !== true && meetsConstraints(withZoneLabel(each)),
      )
    )
      return expectedError(path, 'a zone with a store that can have leaders', leaderZone);
  }
  for (const [i, { labels = {} }] of stores.entries()) {
    const path = ['cluster', 'stores', i, 'labels'];
    const keys = Object.keys(labels);
    const invalidLabelKey = keys.find((key) => !LABEL_TEXT.test(key) || key.toLowerCase() === 'zone');
    if (invalidLabelKey !== undefined)
      return expectedError(path, 'labels such as host, and no zone, since az is that label', invalidLabelKey);
    if (keys.length > LIMITS.labels)
      return expectedError(path, `at most ${LIMITS.labels} labels`, keys.length);
  }
  const duplicateIndex = firstDuplicate(groups.map(({ id }) => id));
  if (duplicateIndex >= 0)
    return expectedError(
      [...PLACEMENT, 'groups', duplicateIndex, 'id'],
      'a unique ID',
      groups[duplicateIndex]?.id,
    );
  if (rules === undefined) return validateLevel(PLACEMENT, isolationOf(cluster)) ?? validateRanges(cluster);
  if ((placement.locationLabels ?? placement.isolationLevel) !== undefined)
    return `${pathText(PLACEMENT)}: expected locationLabels and isolationLevel in each rule, not next to the rules`;
  const duplicateRuleIndex = firstDuplicate(rules.map(ruleName));
  for (const [i, rule] of rules.entries()) {
    const path = [...PLACEMENT, 'rules', i];
    const problem =
      i === duplicateRuleIndex
        ? expectedError([...path, 'id'], 'a unique ID within its group', rule.id)
        : validateRule(path, rule);
    if (problem !== null) return problem;
  }
  return validateRanges(cluster);
}

function validateLevel(path: Path, { locationLabels = [], isolationLevel = '' }: Isolation): string | null {
  return isolationLevel === '' || locationLabels.includes(isolationLevel)
    ? null
    : expectedError([...path, 'isolationLevel'], 'one of its locationLabels', isolationLevel);
}

function validateRule(path: Path, rule: PlacementRule): string | null {
  const { startKey = '', endKey = '', constraints = [] } = rule;
  if (startKey !== '' && endKey !== '' && encodeRawKey(endKey) <= encodeRawKey(startKey))
    return expectedError([...path, 'endKey'], `a key after ${JSON.stringify(startKey)}, or ""`, endKey);
  const emptyConstraintIndex = constraints.findIndex(
    ({ op, values }) => values === undefined && (op === 'in' || op === 'notIn'),
  );
  return emptyConstraintIndex < 0
    ? validateLevel(path, rule)
    : `${pathText([...path, 'constraints', emptyConstraintIndex])}: expected values for in and notIn`;
}

function validateRanges(cluster: ClusterSpec): string | null {
  const ruleRanges = initialPlacementRules(cluster) ?? [];
  const stores = storesWithCities(cluster)
    .filter(({ learners }) => learners !== true)
    .map(withZoneLabel);
  const path = cluster.placement?.rules === undefined ? ['cluster', 'replicas'] : [...PLACEMENT, 'rules'];
  const bounds = new Set([
    ...cluster.splitKeys.map(encodeRawKey),
    ...ruleRanges.map(({ startKey }) => startKey),
  ]);
  if (ruleRanges.length > 1 && cluster.regions === undefined && bounds.size > LIMITS.regions)
    return expectedError(
      path,
      `at most ${LIMITS.regions} Regions between their keys and splitKeys`,
      bounds.size,
    );
  for (const { startKey, rules } of ruleRanges) {
    const range =
      ruleRanges.length === 1
        ? ''
        : ` for the keys starting at ${JSON.stringify(startKey && decodeRawKey(startKey))}`;
    const errorExpecting = (what: string, got: number) => expectedError(path, what + range, got);
    const count = (role: string): number => replicaCountOf(rules.filter((rule) => rule.role === role));
    if (count('leader') > 1) return errorExpecting('at most one leader', count('leader'));
    if (count('leader') + count('voter') === 0) return errorExpecting('at least one leader or voter', 0);
    if (replicaCountOf(rules) > LIMITS.ruleReplicas)
      return errorExpecting(`at most ${LIMITS.ruleReplicas} replicas`, replicaCountOf(rules));
    for (const rule of rules) {
      const allowedStores = stores.filter((store) => meetsConstraints(store, rule.constraints));
      if (rule.role !== 'learner' && allowedStores.some(isTiFlash))
        return expectedError(
          path,
          `the role learner in ${ruleName(rule)}, which TiFlash stores match`,
          rule.role,
        );
    }
    // Skip this check if the document lists its Regions: like those of a real cluster, they may violate the placement rules.
    if (cluster.regions !== undefined) continue;
    const placedReplicas = placeRegion(rules, stores);
    const unsatisfiedRule = placedReplicas.find(({ store }) => store === null)?.rule;
    if (unsatisfiedRule === undefined) continue;
    const placedCount = placedReplicas.filter(
      ({ rule, store }) => rule === unsatisfiedRule && store !== null,
    ).length;
    return errorExpecting(
      `stores whose labels allow the ${unsatisfiedRule.count} replicas of rule ${ruleName(unsatisfiedRule)}`,
      placedCount,
    );
  }
  return null;
}
