import type { Result } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import { runExtensionModeOf } from './continuation.ts';
import type { Controller } from './controller.ts';
import { seekToMessageFlight } from './messages.ts';
import { isInDetailMode } from './tools.ts';

/**
 * Carries out an action that the user clicked. With the tool panel closed, this drops the story's remaining scripted commands, which would
 * confound the result, and plays the run. One undo brings them back. An imported cluster keeps its scripted commands, which are the
 * operator's plan.
 */
export function applyClickedAction(
  controller: Controller,
  action: Action,
  sendsTestWrite = false,
  gesture?: object,
): Promise<Result<true, RefusalReason>> {
  const state = controller.store.getState();
  if ('message' in action) seekToMessageFlight(controller, action.message);
  if (isInDetailMode(state)) return applyActionKeepingScript(controller, action, sendsTestWrite, gesture);
  const keeps = isImportedScenario(state.scenario) ? 'script' : 'nothing';
  const click = { keeps, continues: runExtensionModeOf(state), sendsTestWrite } as const;
  return controller.playAfter(controller.act(action, click, gesture));
}

/** Carries out several actions as one click. All are queued before playback resumes, so they happen at the same moment. */
export async function applyClickedActions(
  controller: Controller,
  action: Action,
  also: readonly Action[] = [],
  sendsTestWrite = false,
  gesture: object = {},
): Promise<void> {
  await Promise.all([
    applyClickedAction(controller, action, sendsTestWrite, gesture),
    ...also.map((each) => applyActionKeepingScript(controller, each, false, gesture)),
  ]);
}

/** Adds a user's action to the run's commands, keeps the scripted ones, and does not start playback. */
export function applyActionKeepingScript(
  controller: Controller,
  action: Action,
  sendsTestWrite = false,
  gesture?: object,
): Promise<Result<true, RefusalReason>> {
  const continues = runExtensionModeOf(controller.store.getState());
  return controller.act(action, { keeps: 'script', continues, sendsTestWrite }, gesture);
}
