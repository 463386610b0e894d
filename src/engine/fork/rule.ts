import { VIOLATION_GRACE_US } from '../../model/fork.ts';
import type { TimedViolation, PreventingRuleResult } from '../../model/fork.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { withRuleSwitched } from '../../scenario/rules/index.ts';
import { suspectDisabledRules, rulesNeededToPrevent } from './candidates.ts';
import { advanceRuleTrial } from './search.ts';
import { RunWithRuleSwitch } from './trial.ts';
import type { TimeSlicedTask } from './time-slicing.ts';

/** The maximum number of rules to try, since each costs a whole run. */
const CANDIDATES_MAX = 12;

/**
 * Finds the rule whose absence causes a run's first violation, by repeating the run with one disabled rule after another switched on, for
 * at most `CANDIDATES_MAX` rules.
 */
export function* findRuleBehindViolation(scenario: ScenarioDoc): TimeSlicedTask<PreventingRuleResult> {
  const [first] = yield* firstViolations(
    RunWithRuleSwitch.of(scenario, '', false),
    ({ length }) => length > 0,
    0,
  );
  if (first === undefined) return { first: null, rule: null, remaining: [], tried: [], untried: 0 };
  const disabledRules = suspectDisabledRules(scenario.rules, first.check);
  const candidateRules = disabledRules.slice(0, CANDIDATES_MAX);
  const untriedCount = disabledRules.length - candidateRules.length;
  const hasIt = (found: readonly TimedViolation[]) =>
    found.some(({ check, at }) => check === first.check && at <= first.at + VIOLATION_GRACE_US);
  for (const [i, rule] of candidateRules.entries()) {
    const remainingViolations = yield* firstViolations(
      RunWithRuleSwitch.of(scenario, rule, true),
      hasIt,
      (i + 1) / (candidateRules.length + 1),
    );
    if (!hasIt(remainingViolations))
      return {
        first,
        rule,
        remaining: remainingViolations,
        tried: candidateRules.slice(0, i + 1),
        untried: 0,
      };
  }
  const jointRules = yield* rulesNeededToPrevent(candidateRules, function* (ids) {
    const rules = ids.reduce((all, id) => withRuleSwitched(all, id, true), scenario.rules);
    const trial = RunWithRuleSwitch.of({ ...scenario, rules }, '', false);
    return !hasIt(yield* firstViolations(trial, hasIt, candidateRules.length / (candidateRules.length + 1)));
  });
  return {
    first,
    rule: null,
    remaining: [],
    tried: candidateRules,
    untried: untriedCount,
    together: jointRules,
  };
}

/** Runs a scenario with a rule switched on, and returns the checks that still fail. */
export function* rerunWithRuleOn(scenario: ScenarioDoc, rule: string): TimeSlicedTask<PreventingRuleResult> {
  const remainingViolations = yield* firstViolations(
    RunWithRuleSwitch.of(scenario, rule, true),
    () => false,
    0,
  );
  return { first: null, rule, remaining: remainingViolations, tried: [rule], untried: 0 };
}

/** Returns the first violation of each check in a trial, which runs to its end or until `isEnough` holds. */
function* firstViolations(
  trial: RunWithRuleSwitch,
  isEnough: (found: readonly TimedViolation[]) => boolean,
  share: number,
): TimeSlicedTask<TimedViolation[]> {
  const violations: TimedViolation[] = [];
  trial.run.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'check.violated' && !violations.some(({ check }) => check === event.check))
        violations.push({ at, check: event.check, says: event.says });
    },
  });
  yield* advanceRuleTrial(trial, Infinity, () => isEnough(violations), share);
  return violations;
}
