import type { Action } from '../../model/command.ts';
import type { Result } from '../../base/result.ts';
import type { Refused } from '../../worker/protocol.ts';
import type { Controller } from './controller.ts';

/**
 * Carries out an action and ends the story's script with it: what the script had still to do would spoil what the person
 * wants to see. One undo brings both back.
 */
export async function actAlone(controller: Controller, action: Action): Promise<Result<true, Refused>> {
  const { commands, cursor, playing } = controller.store.getState();
  const at = Math.floor(cursor);
  const later = commands.some((command) => command.at > at);
  // Before the engine answers, so that a pause in between counts.
  controller.play();
  const done = later
    ? await controller.rewrite('edit', [...commands.filter((command) => command.at <= at), { at, ...action }])
    : await controller.act(action);
  if (!done.ok && !playing) controller.pause();
  return done;
}
