import type { RuleSet } from '../../model/config.ts';
import { RULES_GUARDED_BY_CHECKS, ruleHolds } from '../../scenario/rules/index.ts';
import type { TimeSlicedTask } from './time-slicing.ts';

/**
 * Returns the protocol rules that are off, likeliest cause of a violation of `check` first. Any rule changes the timing, and may avoid a
 * race by chance. So the rules that this check guards go first, and among equals those that were switched off precede those that are off by
 * default.
 */
export function suspectDisabledRules(rules: RuleSet, check: string): string[] {
  const rank = ({ id, guards }: (typeof RULES_GUARDED_BY_CHECKS)[number]) =>
    (guards.includes(check) ? 0 : 2) + (rules.off.includes(id) ? 0 : 1);
  return RULES_GUARDED_BY_CHECKS.filter(({ id }) => !ruleHolds(rules, id))
    .sort((a, b) => rank(a) - rank(b))
    .map(({ id }) => id);
}

/**
 * Returns the rules that only together prevent a violation, out of `rules` that each fail to prevent it alone. Empty if the violation
 * occurs even with all of them on.
 */
export function* rulesNeededToPrevent(
  rules: readonly string[],
  prevents: (rules: readonly string[]) => TimeSlicedTask<boolean>,
): TimeSlicedTask<readonly string[]> {
  if (rules.length < 2 || !(yield* prevents(rules))) return [];
  let neededRules = rules;
  for (const id of rules.toReversed()) {
    const otherRules = neededRules.filter((each) => each !== id);
    if (otherRules.length > 1 && (yield* prevents(otherRules))) neededRules = otherRules;
  }
  return neededRules;
}
