import type { Fork, Harm } from '../../model/fork.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { cardsOf } from './cards.ts';
import { choose } from './choose.ts';
import { CONCERNS } from './concerns.ts';
import { checksOf, originOf } from './origin.ts';
import { findStep, type Work } from './search.ts';

export type { Work } from './search.ts';

export interface Failure {
  /** A run without the rule. */
  readonly scenario: ScenarioDoc;
  readonly rule: string;
  readonly harm: Harm;
  /** All of the run, up to the harm. */
  readonly violations: readonly Harm[];
}

/** Finds by experiment why a run fails without a rule. */
export function* findFork({ scenario, rule, harm, violations }: Failure): Work<Fork> {
  const origin = originOf(harm, violations);
  const found = yield* findStep(scenario, rule, checksOf(origin, harm), origin.at);
  return { ...cardsOf(found, choose(found, origin, CONCERNS[rule] ?? {})), origin, ending: found.ending };
}
