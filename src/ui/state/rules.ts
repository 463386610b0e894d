import { samePlain } from '../../base/same.ts';
import { hasFindings } from '../../model/outcome.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { WHY_IT_BROKE } from '../../scenario/link/viewpoint.ts';
import { BREAKABLE_RULES, GUARDED_RULES, ruleHolds } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import type { UiState } from './store.ts';

const isShownBy = (rule: RuleSpec, story: string): boolean => rule.story === story || rule.alsoIn === story;

/** Returns the first rule that a story is about; null if there is none. */
export function ruleOf(story: string): RuleSpec | null {
  return BREAKABLE_RULES.find((rule) => isShownBy(rule, story)) ?? null;
}

/**
 * Returns the safety rule for which the page offers to explain what breaks without it; null if there is none. A story is known to show its
 * own rule. For any other run that has a violation, or has a rule switched off, returns `WHY_IT_BROKE`: further runs must find out which
 * rule matters.
 */
export function ruleToExplain({
  scenario,
  ruleLeft,
  commands,
  ...run
}: Pick<UiState, 'scenario' | 'ruleLeft' | 'commands' | 'marks' | 'shown'>): string | null {
  if (scenario === null) return null;
  const story = libraryDoc(scenario.id);
  const switched = scenario.rules.off.filter((id) => story?.rules.off.includes(id) !== true);
  const own = switched.length === 0 ? ruleOf(scenario.id) : ruleById(switched.join());
  const isStory = samePlain({ ...scenario, commands, rules: story?.rules }, story);
  const isKnown = own !== null && isShownBy(own, scenario.id) && (isStory || !isBroken(run));
  const found = isBroken(run) || switched.length > 0 ? WHY_IT_BROKE : null;
  return ruleToReturnTo({ scenario, ruleLeft }) ?? (isKnown ? own.id : found);
}

/** True if the run has a violation or another finding, as far as it has been computed. */
export function isBroken({ marks, shown }: Pick<UiState, 'marks' | 'shown'>): boolean {
  return marks.some(({ kind }) => kind === 'violation') || (shown !== null && hasFindings(shown.outcome));
}

/** Returns the rule from whose explanation this run was opened; null if there is none, or the user has switched the rule back on. */
export function ruleToReturnTo({
  scenario,
  ruleLeft,
}: Pick<UiState, 'scenario' | 'ruleLeft'>): string | null {
  return scenario === null || ruleLeft === null || ruleHolds(scenario.rules, ruleLeft) ? null : ruleLeft;
}

/** Returns the safety rule with this id, if some check detects its absence; else null. */
export function ruleById(id: string): RuleSpec | null {
  return GUARDED_RULES.find((rule) => rule.id === id) ?? null;
}

/** Returns the next rule of the same story, else the first of the next story, wrapping around at the end. */
export function ruleAfter(rule: RuleSpec): RuleSpec {
  const stories = [...new Set(BREAKABLE_RULES.map(({ story }) => story))];
  const order = stories.flatMap((story) => BREAKABLE_RULES.filter((each) => each.story === story));
  return order[order.findIndex(({ id }) => id === rule.id) + 1] ?? order[0] ?? rule;
}
