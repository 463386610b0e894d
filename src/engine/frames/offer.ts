import type { Action } from '../../model/command.ts';
import type { OfferedAction } from '../../model/inspection.ts';
import { whyImpossible, whyRefusedFromUser } from '../actions/index.ts';
import type { Run } from '../run/run.ts';

/**
 * Builds an action that the inspector offers, with the reason if `whyImpossible` refuses the action now. `words` is for scripts: the page
 * has its own text, in `ui/offers/`.
 */
export function offerAction(words: string, action: Action, run: Run): OfferedAction {
  const at = run.conductor.situation(run.scenario, run.world);
  return { words, action, impossible: whyImpossible(action, at) ?? whyRefusedFromUser(action, at) };
}
