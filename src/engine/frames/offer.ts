import type { Action } from '../../model/command.ts';
import type { OfferedAction } from '../../model/inspection.ts';
import { whyActionIsImpossible, whyUserActionIsRefused } from '../actions/index.ts';
import type { Run } from '../run/run.ts';

/**
 * Builds an action that the inspector offers, with the reason if `whyActionIsImpossible` refuses the action now. `words` is for scripts: the page
 * has its own text, in `ui/offers/`.
 */
export function buildOfferedAction(words: string, action: Action, run: Run): OfferedAction {
  const state = run.schedule.preconditionState(run.scenario, run.world);
  return {
    words,
    action,
    impossible: whyActionIsImpossible(action, state) ?? whyUserActionIsRefused(action, state),
  };
}
