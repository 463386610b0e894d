import { ok, type Result } from '../../base/result.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { setScenarioFields } from '../document/set-fields.ts';
import { withRuleSwitched } from './index.ts';
import type { RuleSpec } from './rule.ts';

/**
 * True if a scenario is one of the rule's stories, has the rule switched off, or has a caption about it. A rule without a story matches any
 * scenario.
 */
export function isScenarioForRule(rule: RuleSpec, { id, rules, beats }: ScenarioDoc): boolean {
  return (
    [id, ''].includes(rule.story) ||
    rule.alsoIn === id ||
    rules.off.includes(rule.id) ||
    beats.some(({ picture }) => picture?.rule === rule.id)
  );
}

/** Returns the scenario with the rule on and with it off. Both get the rule's `given` settings and its `provoke` commands. */
export function withAndWithoutRule(
  rule: RuleSpec,
  scenario: ScenarioDoc,
): Result<{ readonly safe: ScenarioDoc; readonly broken: ScenarioDoc }> {
  const updatedScenario = rule.given === undefined ? ok(scenario) : setScenarioFields(scenario, rule.given);
  if (!updatedScenario.ok) return updatedScenario;
  const { commands } = updatedScenario.value;
  const provokingCommands = (rule.provoke ?? []).filter(
    (wanted) => !commands.some((each) => each.at === wanted.at && each.do === wanted.do),
  );
  const scenarioWithRule = (on: boolean): ScenarioDoc => ({
    ...updatedScenario.value,
    rules: withRuleSwitched(updatedScenario.value.rules, rule.id, on),
    commands:
      provokingCommands.length === 0
        ? commands
        : [...commands, ...provokingCommands].sort((a, b) => a.at - b.at),
    stopOnViolation: false,
  });
  return ok({ safe: scenarioWithRule(true), broken: scenarioWithRule(false) });
}
