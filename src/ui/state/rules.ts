import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { RULES } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';

/** Rules that a story can show broken. */
const SHOWN: readonly RuleSpec[] = RULES.filter(({ story, guards }) => story !== '' && guards.length > 0);

/** The first rule that this story is about; null: it is about none. */
export function ruleOf(story: string): RuleSpec | null {
  return SHOWN.find((rule) => rule.story === story) ?? null;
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
  return SHOWN.find((rule) => rule.id === id) ?? null;
}

/** The next one of the same story, else of the next story; behind the last comes the first. */
export function ruleAfter(rule: RuleSpec): RuleSpec {
  const same = SHOWN.filter(({ story }) => story === rule.story);
  const next = same[same.indexOf(rule) + 1];
  if (next !== undefined) return next;
  const place = SHOWN.indexOf(rule);
  const told = new Set(SHOWN.slice(0, place + 1).map(({ story }) => story));
  return SHOWN.slice(place).find(({ story }) => !told.has(story)) ?? SHOWN[0] ?? rule;
}
