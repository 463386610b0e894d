import { compareStrings } from '../../base/compare.ts';
import type { KeyRange } from '../region.ts';
import type { LabelConstraint, Labelled } from './labels.ts';
import { labelOf, meetsConstraints } from './labels.ts';

export const RULE_ROLES = ['leader', 'voter', 'follower', 'learner'] as const;

/** How far apart a Region's replicas should be placed (`locationLabels`), and must be (`isolationLevel`). */
export interface Isolation {
  /** The labels over which replicas are spread, from the largest unit to the smallest, such as zone, rack, host. */
  readonly locationLabels?: readonly string[];
  /** One of `locationLabels`. No two replicas are placed in the same such unit, even if a replica is then missing. */
  readonly isolationLevel?: string;
}

/** A placement rule requires a number of replicas with a given role on stores that meet its constraints (pd: pkg/schedule/placement/rule.go). */
export interface PlacementRule extends Isolation {
  /** The rule's group. Absent: `pd`. */
  readonly group?: string;
  /** The rule's name within its group. */
  readonly id: string;
  /** The rule's order within its group; absent: 0. */
  readonly index?: number;
  /** Whether the rule replaces the rules before it in its group. */
  readonly override?: boolean;
  /** The first user key to which the rule applies. Absent: the beginning of the key space. */
  readonly startKey?: string;
  /** The user key before which the rule ends. Absent: the end of the key space. */
  readonly endKey?: string;
  /** The role of the rule's replicas. A `voter` can be either the leader or a follower. */
  readonly role: (typeof RULE_ROLES)[number];
  /** How many replicas the rule asks for. */
  readonly count: number;
  /** Conditions on a store's labels, all of which must hold. */
  readonly constraints?: readonly LabelConstraint[];
}

export interface RuleGroup {
  /** The group's name, as its rules give it in `group`. */
  readonly id: string;
  /** The group's order among all rule groups; absent: 0. */
  readonly index?: number;
  /** Whether the group replaces the groups before it, in the ranges where it has a rule. */
  readonly override?: boolean;
}

/** The key space in ascending ranges, each with the placement rules that apply to it, in their order. The first range begins at `''`. */
export type RulesByKeyRange = readonly {
  readonly startKey: string;
  readonly rules: readonly PlacementRule[];
}[];

export function ruleGroupOf(rule: PlacementRule): string {
  return rule.group ?? 'pd';
}

/** Returns a rule's name as PD writes it, such as `pd/default`. */
export function ruleName(rule: PlacementRule): string {
  return `${ruleGroupOf(rule)}/${rule.id}`;
}

/** The rule that PD makes of max-replicas, location-labels and isolation-level. */
export function defaultRule(count: number, isolation: Isolation = {}): PlacementRule {
  return { ...isolation, id: 'default', role: 'voter', count };
}

/** True for PD's default rule over the whole key space, whose count is max-replicas. */
export function isDefaultRule(rule: PlacementRule): boolean {
  return ruleName(rule) === 'pd/default' && (rule.startKey ?? '') === '' && (rule.endKey ?? '') === '';
}

/**
 * Returns placement rules that keep the leader in one zone, with the voters spread as under the default rule. PD isolates replicas only
 * within a rule, so the number of voters in that zone must be given explicitly. `stores` are those that can hold replicas.
 */
export function leaderZoneRules(
  zone: string,
  usual: PlacementRule,
  stores: readonly Labelled[],
): readonly PlacementRule[] {
  const replicasInZone = evenShareOf(zone, usual, stores, 'first');
  if (replicasInZone === 0) return [usual];
  const inZone = limitedToZone(usual, 'in', zone);
  const rules: PlacementRule[] = [
    { id: 'leader', role: 'leader', count: 1, constraints: inZone.constraints },
    { ...inZone, id: 'leader-zone', count: replicasInZone - 1 },
    { ...limitedToZone(usual, 'notIn', zone), id: 'other-zones', count: usual.count - replicasInZone },
  ];
  return rules.filter(({ count }) => count > 0);
}

/** Returns how many of a rule's replicas `zone` gets when they are assigned to zones round-robin, with `zone` first or last. */
export function evenShareOf(
  zone: string,
  rule: PlacementRule,
  stores: readonly Labelled[],
  turn: 'first' | 'last',
): number {
  const capacityByZone = new Map([[zone, 0]]);
  for (const store of stores.filter((each) => meetsConstraints(each, rule.constraints))) {
    const name = labelOf(store, 'zone');
    capacityByZone.set(name, rule.isolationLevel === 'zone' ? 1 : (capacityByZone.get(name) ?? 0) + 1);
  }
  const turns = turn === 'first' ? [...capacityByZone] : [...capacityByZone].reverse();
  let share = 0;
  for (let round = 0, replicasLeft = rule.count; round < rule.count; round++)
    for (const [name, size] of turns) if (size > round && replicasLeft-- > 0 && name === zone) share++;
  return share;
}

/** Returns `rule` with an added label constraint: its stores must be in `zone`, or outside it. */
export function limitedToZone(rule: PlacementRule, op: 'in' | 'notIn', zone: string) {
  return { ...rule, constraints: [...(rule.constraints ?? []), { key: 'zone', op, values: [zone] }] };
}

/** Sorts rules by group and index, cuts the key space at their bounds and drops what is overridden (pd: pkg/schedule/placement/rule_list.go). */
export function buildRuleList(
  rules: readonly PlacementRule[],
  groups: readonly RuleGroup[] = [],
): RulesByKeyRange {
  const byId = new Map(groups.map((group) => [group.id, group]));
  const groupIndex = (rule: PlacementRule): number => byId.get(ruleGroupOf(rule))?.index ?? 0;
  const sortedRules = rules.toSorted(
    (a, b) =>
      groupIndex(a) - groupIndex(b) ||
      compareStrings(ruleGroupOf(a), ruleGroupOf(b)) ||
      (a.index ?? 0) - (b.index ?? 0) ||
      compareStrings(a.id, b.id),
  );
  const bounds = new Set(['', ...rules.flatMap(({ startKey = '', endKey = '' }) => [startKey, endKey])]);
  const ruleRanges = [...bounds]
    .sort(compareStrings)
    .map((startKey) => ({ startKey, rules: [] as PlacementRule[] }));
  for (const rule of sortedRules) {
    const { startKey = '', endKey = '' } = rule;
    const group = ruleGroupOf(rule);
    const overridesGroups = byId.get(group)?.override === true;
    const survivesOverride = (earlier: PlacementRule): boolean =>
      ruleGroupOf(earlier) === group ? rule.override !== true : !overridesGroups;
    for (let index = indexOf(ruleRanges, startKey); ; index++) {
      const range = ruleRanges[index];
      if (range === undefined || (endKey !== '' && range.startKey >= endKey)) break;
      range.rules = [...range.rules.filter(survivesOverride), rule];
    }
  }
  return ruleRanges;
}

/** Returns the rules that apply to a Region's range; none if the range crosses a rule's boundary, where PD must split it first. */
export function rulesForRange(list: RulesByKeyRange, range: KeyRange): readonly PlacementRule[] {
  const index = indexOf(list, range.startKey);
  const next = list[index + 1];
  return next !== undefined && isBeforeEnd(next.startKey, range) ? [] : (list[index]?.rules ?? []);
}

/** Returns the start and end keys of placement rules that lie inside a key range. */
export function ruleBoundsIn(list: RulesByKeyRange, range: KeyRange): string[] {
  const bounds: string[] = [];
  for (let index = indexOf(list, range.startKey) + 1; ; index++) {
    const key = list[index]?.startKey;
    if (key === undefined || !isBeforeEnd(key, range)) return bounds;
    bounds.push(key);
  }
}

/** How many replicas the rules ask for. */
export function replicaCountOf(rules: readonly PlacementRule[]): number {
  return rules.reduce((sum, { count }) => sum + count, 0);
}

/** Whether PD may hand the leadership to a replica on this store. */
export function allowsLeader(rules: readonly PlacementRule[], store: Labelled): boolean {
  return rules.some(
    ({ role, constraints }) =>
      (role === 'leader' || role === 'voter') && meetsConstraints(store, constraints),
  );
}

function isBeforeEnd(key: string, { endKey }: KeyRange): boolean {
  return endKey === '' || key < endKey;
}

/** Returns the index of the range in `list` that holds `key`. */
function indexOf(list: RulesByKeyRange, key: string): number {
  let [low, high] = [0, list.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((list[middle]?.startKey ?? '') <= key) low = middle;
    else high = middle - 1;
  }
  return low;
}
