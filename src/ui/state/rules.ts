import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { BREAKABLE_RULES } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';

/** The first rule that this story is about; null: it is about none. */
export function ruleOf(story: string): RuleSpec | null {
  return BREAKABLE_RULES.find((rule) => rule.story === story) ?? null;
}

/** The rule to break in the open run: one that has been switched off in it, as in the find of a hunt, or else its story's. */
export function ruleFor({
  scenario,
  original,
}: {
  readonly scenario: ScenarioDoc | null;
  readonly original: ScenarioDoc | null;
}): RuleSpec | null {
  const switched = scenario?.rules.off.find((id) => original?.rules.off.includes(id) === false);
  return ruleById(switched ?? '') ?? ruleOf(scenario?.id ?? '');
}

export function ruleById(id: string): RuleSpec | null {
  return BREAKABLE_RULES.find((rule) => rule.id === id) ?? null;
}

/** The next one of the same story, else of the next story; behind the last comes the first. */
export function ruleAfter(rule: RuleSpec): RuleSpec {
  const stories = [...new Set(BREAKABLE_RULES.map(({ story }) => story))];
  const order = stories.flatMap((story) => BREAKABLE_RULES.filter((each) => each.story === story));
  return order[order.findIndex(({ id }) => id === rule.id) + 1] ?? order[0] ?? rule;
}
