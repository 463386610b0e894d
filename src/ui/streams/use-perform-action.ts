import type { Action } from '../../model/command.ts';
import { applyClickedAction, applyActionKeepingScript } from '../state/apply-click.ts';
import { usePage } from '../state/context.ts';

/** Returns a function that performs an action. An SQL statement also resumes a paused run, since its answer takes simulated time. */
export function usePerformAction(): (action: Action) => void {
  const { controller } = usePage();
  return (action) => {
    if (action.do === 'sql') void controller.playAfter((turn) => applyActionKeepingScript(turn, action));
    else void applyClickedAction(controller, action);
  };
}
