import type { Result } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import { runExtensionModeOf } from './continuation.ts';
import type { Controller } from './controller.ts';
import { seekToMessageFlight } from './messages.ts';
import type { UiState } from './store.ts';
import { isInDetailMode } from './tools.ts';

interface ClickOptions {
  /** Further actions of the same click. They happen at the same time, and are one step of Undo with it. */
  readonly also?: readonly Action[] | undefined;
  readonly sendsTestWrite?: boolean;
  readonly gesture?: object | undefined;
  /** The page's state at the time of the click, if that was earlier. */
  readonly clickedIn?: UiState;
}

/**
 * Carries out an action that the user clicked. With the tool panel closed, this drops the story's remaining scripted commands, which would
 * confound the result, and plays the run. One undo brings them back. An imported cluster keeps its scripted commands, which are the
 * operator's plan.
 */
export async function applyClickedAction(
  controller: Controller,
  action: Action,
  {
    also = [],
    sendsTestWrite = false,
    gesture = {},
    clickedIn = controller.store.getState(),
  }: ClickOptions = {},
): Promise<Result<true, RefusalReason>> {
  const isDetailed = isInDetailMode(clickedIn);
  const keeps = isDetailed || isImportedScenario(clickedIn.scenario) ? 'script' : 'nothing';
  const continues = runExtensionModeOf(clickedIn);
  const act = async (target: Controller) => {
    if ('message' in action) seekToMessageFlight(target, action.message, clickedIn);
    const [result] = await Promise.all([
      target.act(action, { keeps, continues, sendsTestWrite }, gesture),
      ...also.map((each) => target.act(each, { keeps: 'script', continues }, gesture)),
    ]);
    return result;
  };
  return isDetailed ? act(controller) : controller.playAfter(act);
}

/** Adds a user's action to the run's commands, keeps the scripted ones, and does not start playback. */
export function applyActionKeepingScript(
  controller: Controller,
  action: Action,
): Promise<Result<true, RefusalReason>> {
  return controller.act(action, {
    keeps: 'script',
    continues: runExtensionModeOf(controller.store.getState()),
  });
}
