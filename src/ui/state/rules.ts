import { isDeepEqual } from '../../base/deep-equal.ts';
import { hasBrokenGuarantee } from '../../model/outcome.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { EXPLAIN_ANY_VIOLATION } from '../../scenario/link/viewpoint.ts';
import { RULES_WITH_FAILING_STORY, RULES_GUARDED_BY_CHECKS, ruleHolds } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import type { UiState } from './store.ts';

const isShownBy = (rule: RuleSpec, story: string): boolean => rule.story === story || rule.alsoIn === story;

/** Returns the first rule that a story is about; null if there is none. */
export function safetyRuleOfStory(story: string): RuleSpec | null {
  return RULES_WITH_FAILING_STORY.find((rule) => isShownBy(rule, story)) ?? null;
}

/**
 * Returns the safety rule for which the page offers to explain what breaks without it; null if there is none. A story is known to show its
 * own rule. For any other run that has a violation, or has a rule switched off, returns `EXPLAIN_ANY_VIOLATION`: further runs must find out which
 * rule matters.
 */
export function ruleToExplain({
  scenario,
  openedFromRule,
  commands,
  ...run
}: Pick<UiState, 'scenario' | 'openedFromRule' | 'commands' | 'marks' | 'shown'>): string | null {
  if (scenario === null) return null;
  const story = libraryDoc(scenario.id);
  const userDisabledRules = scenario.rules.off.filter((id) => story?.rules.off.includes(id) !== true);
  const captionedRule = scenario.beats.findLast(({ picture }) => picture?.rule !== undefined)?.picture?.rule;
  const ownRule =
    userDisabledRules.length === 0 ? safetyRuleOfStory(scenario.id) : ruleById(userDisabledRules.join());
  const isUnchangedStory = isDeepEqual({ ...scenario, commands, rules: story?.rules }, story);
  const isStoryRuleCause =
    ownRule !== null && isShownBy(ownRule, scenario.id) && (isUnchangedStory || !runHasFindings(run));
  const fallback = runHasFindings(run) || userDisabledRules.length > 0 ? EXPLAIN_ANY_VIOLATION : null;
  return (
    ruleRunWasOpenedFrom({ scenario, openedFromRule }) ??
    (isStoryRuleCause ? ownRule.id : (fallback ?? captionedRule ?? null))
  );
}

/** True if the run has a violation or another finding, as far as it has been computed. */
export function runHasFindings({ marks, shown }: Pick<UiState, 'marks' | 'shown'>): boolean {
  return (
    marks.some(({ kind }) => kind === 'violation') || (shown !== null && hasBrokenGuarantee(shown.outcome))
  );
}

/** Returns the safety rule from whose explanation this run was opened; null if there is none, or the user has switched the rule back on. */
export function ruleRunWasOpenedFrom({
  scenario,
  openedFromRule,
}: Pick<UiState, 'scenario' | 'openedFromRule'>): string | null {
  return scenario === null || openedFromRule === null || ruleHolds(scenario.rules, openedFromRule)
    ? null
    : openedFromRule;
}

/** Returns the safety rule with this id, if some check detects its absence; else null. */
export function ruleById(id: string): RuleSpec | null {
  return RULES_GUARDED_BY_CHECKS.find((rule) => rule.id === id) ?? null;
}

/** Returns the next safety rule to break: the next one of the same story, else the first one of the next story, wrapping around at the end. */
export function nextBreakableRule(rule: RuleSpec): RuleSpec {
  const stories = [...new Set(RULES_WITH_FAILING_STORY.map(({ story }) => story))];
  const orderedRules = stories.flatMap((story) =>
    RULES_WITH_FAILING_STORY.filter((each) => each.story === story),
  );
  return orderedRules[orderedRules.findIndex(({ id }) => id === rule.id) + 1] ?? orderedRules[0] ?? rule;
}
