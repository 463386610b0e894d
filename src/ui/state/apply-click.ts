import type { Result } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import { userAddedPredicate, absentCommandPredicate } from '../../scenario/document/commands.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import { runExtensionModeOf } from './continuation.ts';
import type { Controller } from './controller.ts';
import { seekToMessageFlight } from './messages.ts';
import { isLandingScreen } from './landing-screen.ts';
import type { UiState } from './store.ts';
import { isInDetailMode } from './tools.ts';

/**
 * Carries out an action that the user clicked. With the tool panel closed, this drops the story's remaining scripted commands, which would
 * confound the result, and plays the run. One undo brings them back. An imported cluster keeps its scripted commands, which are the
 * operator's plan.
 */
export async function applyClickedAction(
  controller: Controller,
  action: Action,
  sendsTestWrite = false,
): Promise<Result<true, RefusalReason>> {
  const before = controller.store.getState();
  if ('message' in action) seekToMessageFlight(controller, action.message);
  if (isInDetailMode(before)) return applyActionKeepingScript(controller, action, sendsTestWrite);
  const acted = controller.act(action, {
    keeps: isImportedScenario(before.scenario) ? 'script' : 'nothing',
    continues: runExtensionModeOf(before),
    sendsTestWrite,
  });
  const done = await controller.playAfter(acted);
  if (done.ok) tellIfScriptStopped(controller, before);
  return done;
}

/** Carries out several actions as one click. All are queued before playback resumes, so they happen at the same moment. */
export async function applyClickedActions(
  controller: Controller,
  action: Action,
  also: readonly Action[] = [],
  sendsTestWrite = false,
): Promise<void> {
  await Promise.all([
    applyClickedAction(controller, action, sendsTestWrite),
    ...also.map((each) => applyActionKeepingScript(controller, each)),
  ]);
}

/** Adds a user's action to the run's commands, keeps the scripted ones, and does not start playback. */
export function applyActionKeepingScript(
  controller: Controller,
  action: Action,
  sendsTestWrite = false,
): Promise<Result<true, RefusalReason>> {
  return controller.act(action, {
    keeps: 'script',
    continues: runExtensionModeOf(controller.store.getState()),
    sendsTestWrite,
  });
}

function tellIfScriptStopped(controller: Controller, before: UiState): void {
  const { commands, original } = controller.store.getState();
  const dropped = before.commands.filter(absentCommandPredicate(commands));
  if (dropped.every(userAddedPredicate(original)) || isLandingScreen(before)) return;
  controller.toast('info', say.story.scriptStopped);
}
