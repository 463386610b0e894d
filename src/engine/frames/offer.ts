import type { Action } from '../../model/command.ts';
import type { OfferedAction } from '../../model/inspection.ts';
import { impossible } from '../actions/index.ts';
import type { Run } from '../run/run.ts';

/**
 * Builds an action that the inspector offers, with the reason if it is refused now. `words` is for scripts: the page has its own text, in
 * `ui/offers/`.
 */
export function offer(words: string, action: Action, run: Run): OfferedAction {
  return { words, action, impossible: impossible(action, run.conductor.situation(run.scenario, run.world)) };
}
