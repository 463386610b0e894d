import type { Labelled } from './labels.ts';
import { isolationScore, meetsConstraints } from './labels.ts';
import type { PlacementRule } from './rules.ts';

/** A replica of a Region, with the labels of its store. */
export interface Replica extends Labelled {
  readonly role: 'leader' | 'follower' | 'learner';
}

export interface RuleFit<R extends Replica> {
  readonly rule: PlacementRule;
  /** The replicas assigned to the rule, at most as many as its count. */
  readonly replicas: readonly R[];
  /** The assigned replicas that are on a suitable store, but have the wrong role. */
  readonly wrongRole: readonly R[];
  readonly isolation: number;
}

export interface RegionFit<R extends Replica> {
  /** The assignment of replicas to each placement rule, in the order of the rules. */
  readonly fits: readonly RuleFit<R>[];
  /** The replicas that no rule needs. */
  readonly orphans: readonly R[];
}

/**
 * Assigns a Region's replicas to its placement rules (pd: pkg/schedule/placement/fit.go). Earlier rules have priority, and within a rule
 * the count matters first, then the roles, then the isolation. On a tie the earlier replicas win: PD lists the healthy ones first.
 */
export function fitRegion<R extends Replica>(
  replicas: readonly R[],
  rules: readonly PlacementRule[],
): RegionFit<R> {
  const [only] = rules;
  // Fast path: with one rule that takes every replica, there is nothing to choose.
  if (
    only !== undefined &&
    rules.length === 1 &&
    replicas.length <= only.count &&
    replicas.every((each) => meetsConstraints(each, only.constraints))
  )
    return { fits: [fitOf(only, replicas)], orphans: [] };
  // Memoise the best assignment for the remaining placement rules, because many choices leave them the same replicas.
  const fitCache = new Map<number, RegionFit<R>>();
  const fitFrom = (index: number, free: readonly R[]): RegionFit<R> => {
    const rule = rules[index];
    if (rule === undefined) return { fits: [], orphans: free };
    const key = free.reduce((bits, each) => bits | (1 << replicas.indexOf(each)), 0) * rules.length + index;
    let bestFit = fitCache.get(key);
    if (bestFit !== undefined) return bestFit;
    const candidates = free.filter((each) => meetsConstraints(each, rule.constraints));
    for (const subset of subsets(candidates, Math.min(rule.count, candidates.length))) {
      const ruleFit = fitOf(rule, subset);
      if (bestFit !== undefined && compareFits([ruleFit], bestFit.fits) < 0) continue;
      const remainingFit = fitFrom(
        index + 1,
        free.filter((each) => !subset.includes(each)),
      );
      const fits = [ruleFit, ...remainingFit.fits];
      if (bestFit === undefined || compareFits(fits, bestFit.fits) > 0)
        bestFit = { fits, orphans: remainingFit.orphans };
    }
    bestFit ??= { fits: [], orphans: free };
    fitCache.set(key, bestFit);
    return bestFit;
  };
  return fitFrom(0, replicas);
}

/** True if the rule has all its replicas, each in the right role. */
export function isRuleSatisfied({ rule, replicas, wrongRole }: RuleFit<Replica>): boolean {
  return replicas.length === rule.count && wrongRole.length === 0;
}

/** True if every rule is satisfied and no replica is left over. */
export function areAllRulesSatisfied({ fits, orphans }: RegionFit<Replica>): boolean {
  return fits.length > 0 && fits.every(isRuleSatisfied) && orphans.length === 0;
}

export function ruleFitOf<R extends Replica>({ fits }: RegionFit<R>, replica: R): RuleFit<R> | undefined {
  return fits.find(({ replicas }) => replicas.includes(replica));
}

/**
 * True if the Region fits its rules no worse with `to` in place of `from`. Balancing checks this before it moves a replica to another
 * store, or the leadership to another replica.
 */
export function mayReplaceReplica<R extends Replica>(fit: RegionFit<R>, from: R, to: Labelled): boolean {
  const ruleFit = ruleFitOf(fit, from);
  if (ruleFit === undefined) return false;
  const { role, constraints, locationLabels } = ruleFit.rule;
  if (fit.fits.some(({ rule, replicas }) => rule.role === role && replicas.some((each) => each === to)))
    return true;
  const replicasAfterMove = ruleFit.replicas.map((each) => (each === from ? to : each));
  return (
    meetsConstraints(to, constraints) &&
    isolationScore(replicasAfterMove, locationLabels) >= ruleFit.isolation
  );
}

function fitOf<R extends Replica>(rule: PlacementRule, replicas: readonly R[]): RuleFit<R> {
  const wrongRole = replicas.filter(({ role }) =>
    rule.role === 'voter' ? role === 'learner' : role !== rule.role,
  );
  return { rule, replicas, wrongRole, isolation: isolationScore(replicas, rule.locationLabels) };
}

/** Compares two assignments of replicas by the first placement rule in which they differ; positive if `a` is better. */
function compareFits(a: readonly RuleFit<Replica>[], b: readonly RuleFit<Replica>[]): number {
  for (const [i, x] of a.entries()) {
    const y = b[i] ?? x;
    const order =
      x.replicas.length - y.replicas.length ||
      y.wrongRole.length - x.wrongRole.length ||
      x.isolation - y.isolation;
    if (order !== 0) return order;
  }
  return 0;
}

/** Returns all subsets of the given size, starting with those that lack the last item. */
function subsets<T>(items: readonly T[], size: number): (readonly T[])[] {
  if (size === 0) return [[]];
  if (size === items.length) return [items];
  const [others, last] = [items.slice(0, -1), items.slice(-1)];
  return [...subsets(others, size), ...subsets(others, size - 1).map((some) => [...some, ...last])];
}
