import type { Result } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import { isImported } from '../../scenario/document/imported.ts';
import type { Refused } from '../../worker/protocol.ts';
import type { Controller } from './controller.ts';
import { isExamining } from './tools.ts';

/**
 * Carries out what a visitor clicked. With the dock closed this ends the story's script, which would spoil the answer, and plays the run.
 * One undo brings the script back. An imported cluster keeps its script, which is the operator's plan.
 */
export async function actAlone(controller: Controller, action: Action): Promise<Result<true, Refused>> {
  const { scenario, playing } = controller.store.getState();
  if (isExamining(controller.store.getState())) return controller.act(action);
  const acted = controller.act(action, isImported(scenario) ? 'added' : 'alone');
  // Before the engine answers, so that a pause in between counts.
  controller.play();
  const done = await acted;
  if (!done.ok && !playing) controller.pause();
  return done;
}
