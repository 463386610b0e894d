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
    if (rules !== undefined) return expectedError(path, 'none beside cluster.placement.rules', leaderZone);
    if (
      !stores.some(
        (each) => each.az === leaderZone && each.learners !== true && meetsConstraints(withZoneLabel(each)),
      )
    )
      return expectedError(path, 'a zone with a store that can lead', leaderZone);
  }
  for (const [i, { labels = {} }] of stores.entries()) {
    const path = ['cluster', 'stores', i, 'labels'];
    const keys = Object.keys(labels);
    const wrong = keys.find((key) => !LABEL_TEXT.test(key) || key.toLowerCase() === 'zone');
    if (wrong !== undefined)
      return expectedError(path, 'labels such as host, and no zone, since az is that label', wrong);
    if (keys.length > LIMITS.labels)
      return expectedError(path, `at most ${LIMITS.labels} labels`, keys.length);
  }
  const twice = firstDuplicate(groups.map(({ id }) => id));
  if (twice >= 0)
    return expectedError([...PLACEMENT, 'groups', twice, 'id'], 'an id of its own', groups[twice]?.id);
  if (rules === undefined) return validateLevel(PLACEMENT, isolationOf(cluster)) ?? validateRanges(cluster);
  if ((placement.locationLabels ?? placement.isolationLevel) !== undefined)
    return `${pathText(PLACEMENT)}: expected locationLabels and isolationLevel in each rule, not beside the rules`;
  const again = firstDuplicate(rules.map(ruleName));
  for (const [i, rule] of rules.entries()) {
    const path = [...PLACEMENT, 'rules', i];
    const problem =
      i === again
        ? expectedError([...path, 'id'], 'an id of its own in its group', rule.id)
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
  const empty = constraints.findIndex(
    ({ op, values }) => values === undefined && (op === 'in' || op === 'notIn'),
  );
  return empty < 0
    ? validateLevel(path, rule)
    : `${pathText([...path, 'constraints', empty])}: expected values for in and notIn`;
}

function validateRanges(cluster: ClusterSpec): string | null {
  const list = initialPlacementRules(cluster) ?? [];
  const stores = storesWithCities(cluster)
    .filter(({ learners }) => learners !== true)
    .map(withZoneLabel);
  const path = cluster.placement?.rules === undefined ? ['cluster', 'replicas'] : [...PLACEMENT, 'rules'];
  const bounds = new Set([...cluster.splitKeys.map(encodeRawKey), ...list.map(({ startKey }) => startKey)]);
  if (list.length > 1 && cluster.regions === undefined && bounds.size > LIMITS.regions)
    return expectedError(
      path,
      `at most ${LIMITS.regions} Regions between their keys and splitKeys`,
      bounds.size,
    );
  for (const { startKey, rules } of list) {
    const range =
      list.length === 1 ? '' : ` for the keys from ${JSON.stringify(startKey && decodeRawKey(startKey))} on`;
    const wanted = (what: string, got: number) => expectedError(path, what + range, got);
    const count = (role: string): number => replicaCountOf(rules.filter((rule) => rule.role === role));
    if (count('leader') > 1) return wanted('at most one leader', count('leader'));
    if (count('leader') + count('voter') === 0) return wanted('at least one leader or voter', 0);
    if (replicaCountOf(rules) > LIMITS.ruleReplicas)
      return wanted(`at most ${LIMITS.ruleReplicas} replicas`, replicaCountOf(rules));
    for (const rule of rules) {
      const allowed = stores.filter((store) => meetsConstraints(store, rule.constraints));
      if (rule.role !== 'learner' && allowed.some(isTiFlash))
        return expectedError(
          path,
          `the role learner in ${ruleName(rule)}, which TiFlash stores meet`,
          rule.role,
        );
    }
    // Skip this check if the document lists its Regions: like those of a real cluster, they may violate the placement rules.
    if (cluster.regions !== undefined) continue;
    const placed = placeRegion(rules, stores);
    const short = placed.find(({ store }) => store === null)?.rule;
    if (short === undefined) continue;
    const found = placed.filter(({ rule, store }) => rule === short && store !== null).length;
    return wanted(`stores whose labels allow the ${short.count} replicas of rule ${ruleName(short)}`, found);
  }
  return null;
}
