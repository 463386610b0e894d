import type { Action } from '../../model/command.ts';
import { actAlone, actInScript } from '../state/act-alone.ts';
import { usePage } from '../state/context.ts';

/** Carries an action out. A statement is answered only as time goes on, so it starts a paused run. */
export function useAct(): (action: Action) => void {
  const { controller } = usePage();
  return (action) => {
    if (action.do === 'sql') void controller.playAfter(actInScript(controller, action));
    else void actAlone(controller, action);
  };
}
