import type { Result } from '../../base/result.ts';
import { fail } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { inOrder, isNotIn } from '../../scenario/document/commands.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { Refused } from '../../worker/protocol.ts';
import type { Episode } from '../narration/episode.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import type { Branch } from './versions.ts';

/** What can be done to the commands of a run, each a step that can be taken back. */

export async function undo(controller: Controller): Promise<Result<true, Refused>> {
  const before = controller.store.getState().versions.undo.at(-1);
  return before === undefined
    ? nothing(controller, say.timeline.nothingToUndo)
    : controller.rewrite('undo', before);
}

/** Takes back a group of clicks as one. Where they replaced a story's script, that comes back too. */
export function undoEpisode(
  controller: Controller,
  { commands: group }: Episode,
): Promise<Result<true, Refused>> {
  const { commands, versions } = controller.store.getState();
  const isOther = isNotIn(group);
  const before = versions.undo.findLast((version) => version.every(isOther));
  const isAdded = isNotIn(before ?? []);
  const isNewest = commands.every((command) => command.at <= (group.at(-1)?.at ?? 0) || !isAdded(command));
  return controller.rewrite('edit', before !== undefined && isNewest ? before : commands.filter(isOther));
}

export async function redo(controller: Controller): Promise<Result<true, Refused>> {
  const after = controller.store.getState().versions.redo.at(-1);
  return after === undefined
    ? nothing(controller, say.timeline.nothingToRedo)
    : controller.rewrite('redo', after);
}

/** Goes to a former future; the present one becomes a branch in its place. */
export async function openBranch(controller: Controller, branch: Branch): Promise<Result<true, Refused>> {
  const { branches } = controller.store.getState().versions;
  return branches.includes(branch)
    ? controller.rewrite('branch', branch.commands)
    : fail(say.timeline.noBranch);
}

/** The command does the same at another moment inside the run. */
export function moveCommand(
  controller: Controller,
  index: number,
  at: SimTime,
): Promise<Result<true, Refused>> {
  const { untilUs } = controller.store.getState();
  const moment = Math.round(Math.min(Math.max(0, at), untilUs));
  return replaceCommand(controller, index, (command) => ({ ...command, at: moment }));
}

/** `text` is an action such as `splitRegion region=3`. */
export async function editCommand(
  controller: Controller,
  index: number,
  at: SimTime,
  text: string,
): Promise<Result<true, Refused>> {
  const { parseAction } = await import('../../scenario/actions/parse-action.ts');
  const action = parseAction(text);
  if (!action.ok) return action;
  return replaceCommand(controller, index, () => ({ at, ...action.value }));
}

export async function removeCommand(controller: Controller, index: number): Promise<Result<true, Refused>> {
  const { commands } = controller.store.getState();
  if (commands[index] === undefined) return fail(say.timeline.noCommand);
  return controller.rewrite(
    'edit',
    commands.filter((_, i) => i !== index),
  );
}

async function replaceCommand(
  controller: Controller,
  index: number,
  change: (command: ScenarioCommand) => ScenarioCommand,
): Promise<Result<true, Refused>> {
  const { commands } = controller.store.getState();
  const command = commands[index];
  if (command === undefined) return fail(say.timeline.noCommand);
  return controller.rewrite('edit', inOrder(commands.with(index, change(command))));
}

function nothing(controller: Controller, words: string): Result<true, Refused> {
  controller.toast('info', words);
  return fail(words);
}
