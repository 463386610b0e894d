import { isStoryId } from '../../scenario/library/catalogue.ts';
import { BREAKABLE_RULES, GUARDED_RULES, holds } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import type { UiState } from './store.ts';

/** The first rule that this story is about; null: it is about none. */
export function ruleOf(story: string): RuleSpec | null {
  return BREAKABLE_RULES.find((rule) => rule.story === story) ?? null;
}

/** The rule to break in the open run: one that has been switched off in it, as in the find of a hunt, or else its story's. */
export function ruleFor({
  scenario,
  original,
  ruleLeft,
}: Pick<UiState, 'scenario' | 'original' | 'ruleLeft'>): RuleSpec | null {
  if (scenario === null) return null;
  const { id: story, rules } = scenario;
  const switched = rules.off.find(
    (id) => original?.rules.off.includes(id) === false || !isStoryId(story) || ruleById(id)?.story === story,
  );
  return ruleById(ruleToReturnTo({ scenario, ruleLeft }) ?? switched ?? '') ?? ruleOf(story);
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
