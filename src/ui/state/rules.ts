import { samePlain } from '../../base/same.ts';
import { hasFindings } from '../../model/outcome.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { WHY } from '../../scenario/link/viewpoint.ts';
import { BREAKABLE_RULES, GUARDED_RULES, holds } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import type { UiState } from './store.ts';

const isShownBy = (rule: RuleSpec, story: string): boolean => rule.story === story || rule.alsoIn === story;

/** The first rule that this story is about; null: it is about none. */
export function ruleOf(story: string): RuleSpec | null {
  return BREAKABLE_RULES.find((rule) => isShownBy(rule, story)) ?? null;
}

/**
 * What the open run offers to explain; null if nothing. A story is known to show its own rule. In any other run that is broken, or
 * lacks a rule, experiments must find out which one matters.
 */
export function ruleFor({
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
  const found = isBroken(run) || switched.length > 0 ? WHY : null;
  return ruleToReturnTo({ scenario, ruleLeft }) ?? (isKnown ? own.id : found);
}

/** As far as the run has been computed. */
export function isBroken({ marks, shown }: Pick<UiState, 'marks' | 'shown'>): boolean {
  return marks.some(({ kind }) => kind === 'violation') || (shown !== null && hasFindings(shown.outcome));
}

/** The rule whose cards have opened this run, unless the visitor has switched it back on since. */
export function ruleToReturnTo({
  scenario,
  ruleLeft,
}: Pick<UiState, 'scenario' | 'ruleLeft'>): string | null {
  return scenario === null || ruleLeft === null || holds(scenario.rules, ruleLeft) ? null : ruleLeft;
}

/** A rule that a check guards. One without a story is broken in the open run. */
export function ruleById(id: string): RuleSpec | null {
  return GUARDED_RULES.find((rule) => rule.id === id) ?? null;
}

/** The next one of the same story, else of the next story; behind the last comes the first. */
export function ruleAfter(rule: RuleSpec): RuleSpec {
  const stories = [...new Set(BREAKABLE_RULES.map(({ story }) => story))];
  const order = stories.flatMap((story) => BREAKABLE_RULES.filter((each) => each.story === story));
  return order[order.findIndex(({ id }) => id === rule.id) + 1] ?? order[0] ?? rule;
}
