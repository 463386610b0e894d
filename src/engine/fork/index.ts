import type { Fork, Harm } from '../../model/fork.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { cardsOf } from './cards.ts';
import { choose, pastOf } from './choose.ts';
import { commandsOffCards, schemaCommandsOf, withoutNeedless } from './commands.ts';
import { CONCERNS } from './concerns.ts';
import { historyOf } from './history/index.ts';
import { findNeeds } from './needs.ts';
import { checksOf, originOf } from './origin.ts';
import { retrialsOf } from './retrials.ts';
import { findStep, recordHarm } from './search.ts';
import { witnessesOf } from './witnesses.ts';
import { within, type Work } from './work.ts';

export { findRule, judgeRule } from './rule.ts';
export type { Work } from './work.ts';

export interface Failure {
  /** The scenario of the run with the rule off. */
  readonly scenario: ScenarioDoc;
  /** The id of the rule that is off; null if no rule prevents the violation. */
  readonly rule: string | null;
  readonly harm: Harm;
  /** All violations of the run, up to the one that is explained. */
  readonly violations: readonly Harm[];
}

/** Finds out why a run fails, by running variations of it: the step at which the rule matters, and the commands that the failure needs. */
export function* findFork({ scenario, rule, harm, violations }: Failure): Work<Fork> {
  const origin = originOf(harm, violations);
  const search =
    rule === null ? recordHarm(scenario, origin) : findStep(scenario, rule, checksOf(origin, harm), origin);
  const whole = yield* within([0, 0.5], search);
  const past = pastOf(whole.broken.records, origin);
  const evidence = witnessesOf(origin.says).flatMap((witness) => witness(past));
  const witnessed = schemaCommandsOf(evidence, past, scenario.commands);
  const needed = findNeeds(scenario, origin, witnessed, retrialsOf(scenario, origin));
  const { kept, isProved } = yield* within([0.5, 1], needed);
  const records = withoutNeedless(whole.broken.records, scenario.commands, kept);
  const found = { ...whole, broken: { items: whole.broken.items, leases: whole.broken.leases, records } };
  const drawn = cardsOf(found, choose(found, origin, CONCERNS[rule ?? ''] ?? {}, isProved));
  const needs = {
    all: kept,
    commands: commandsOffCards(drawn.cards, records, scenario.commands, kept),
    isProved,
  };
  return { ...drawn, needs, history: historyOf(whole, drawn, origin), origin, ending: found.ending };
}
