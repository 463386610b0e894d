import type { ForkExplanation, TimedViolation } from '../../model/fork.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { buildExplanationCards } from './cards.ts';
import { chooseExplainingEvents, recordsBeforeViolation } from './choose.ts';
import { commandsNotInExplanation, ddlCommandIndexesOf, withoutUnneededFaults } from './commands.ts';
import { EVENT_KINDS_BY_RULE } from './rule-events.ts';
import { buildRaceDiagram } from './history/index.ts';
import { minimiseFailingCommands } from './needed-commands.ts';
import { checksThatMustPass, rootViolationOf } from './root-violation.ts';
import { createFailureRerun } from './failure-rerun.ts';
import { findStepWhereRuleMatters, recordRunUntilViolation } from './search.ts';
import { evidenceFindersOf } from './evidence.ts';
import { withProgressRange, type TimeSlicedTask } from './time-slicing.ts';

export { findRuleBehindViolation, rerunWithRuleOn } from './rule.ts';
export type { TimeSlicedTask } from './time-slicing.ts';

export interface ViolationToExplain {
  /** The scenario of the failing run, with the protocol rule off. */
  readonly scenario: ScenarioDoc;
  /** The id of the disabled protocol rule that would have prevented the violation; null if there is none. */
  readonly rule: string | null;
  readonly violation: TimedViolation;
  /** All violations of the run, up to the one that is explained. */
  readonly violations: readonly TimedViolation[];
}

/**
 * Explains a violation by rerunning variations of the run. Finds the simulation step at which the disabled protocol rule matters, and the
 * commands needed to cause the violation.
 */
export function* buildForkExplanation({
  scenario,
  rule,
  violation,
  violations,
}: ViolationToExplain): TimeSlicedTask<ForkExplanation> {
  const rootViolation = rootViolationOf(violation, violations);
  const search =
    rule === null
      ? recordRunUntilViolation(scenario, rootViolation)
      : findStepWhereRuleMatters(scenario, rule, checksThatMustPass(rootViolation, violation), rootViolation);
  const fullSearch = yield* withProgressRange([0, 0.5], search);
  const pastRecords = recordsBeforeViolation(fullSearch.broken.records, rootViolation);
  const evidence = evidenceFindersOf(rootViolation.says).flatMap((finder) => finder(pastRecords));
  const evidenceDdlIndexes = ddlCommandIndexesOf(evidence, pastRecords, scenario.commands);
  const minimiseTask = minimiseFailingCommands(
    scenario,
    rootViolation,
    evidenceDdlIndexes,
    createFailureRerun(scenario, rootViolation),
  );
  const { kept, isProved } = yield* withProgressRange([0.5, 1], minimiseTask);
  const records = withoutUnneededFaults(fullSearch.broken.records, scenario.commands, kept);
  const searchResult = {
    ...fullSearch,
    broken: { items: fullSearch.broken.items, leases: fullSearch.broken.leases, records },
  };
  const explanation = buildExplanationCards(
    searchResult,
    chooseExplainingEvents(searchResult, rootViolation, EVENT_KINDS_BY_RULE[rule ?? ''] ?? {}, isProved),
  );
  const neededCommands = {
    all: kept,
    commands: commandsNotInExplanation(explanation.cards, records, scenario.commands, kept),
    isProved,
  };
  return {
    ...explanation,
    needs: neededCommands,
    history: buildRaceDiagram(fullSearch, explanation, rootViolation),
    origin: rootViolation,
    ending: searchResult.ending,
  };
}
