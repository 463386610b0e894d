import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { sortCommands, absentCommandPredicate, sameCommand } from '../../scenario/document/commands.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { isTestWrite, testWriteOf } from '../../scenario/document/test-write.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import type { AbandonedBranch, Commands } from './edit-history.ts';

/** Undoes the last change to the run's commands. Every edit in this file is one step of undo. */

export function undo(controller: Controller): Promise<Result<true, RefusalReason>> {
  return controller.rewrite('undo', ({ versions }) =>
    lastOf(versions.undo, controller, say.timeline.nothingToUndo),
  );
}

/** Undoes a group of clicks at once. If the clicks replaced a story's script, the script comes back too. */
export function undoCommandEpisode(
  controller: Controller,
  { commands: clicked }: CommandEpisode,
): Promise<Result<true, RefusalReason>> {
  return controller.rewrite('edit', ({ commands, versions }) => {
    const group = sortCommands([...clicked, ...clicked.flatMap((each) => testWriteOf(each, commands) ?? [])]);
    const isOther = absentCommandPredicate(group);
    if (commands.every(isOther)) return fail(say.timeline.noCommand);
    const before = versions.undo.findLast((version) => version.every(isOther));
    const isAdded = absentCommandPredicate(before ?? []);
    const isNewest = commands.every((command) => command.at <= (group.at(-1)?.at ?? 0) || !isAdded(command));
    return ok(before !== undefined && isNewest ? before : commands.filter(isOther));
  });
}

export function redo(controller: Controller): Promise<Result<true, RefusalReason>> {
  return controller.rewrite('redo', ({ versions }) =>
    lastOf(versions.redo, controller, say.timeline.nothingToRedo),
  );
}

/** Switches to a branch, a list of commands that was abandoned earlier. The present commands become a branch in its place. */
export function switchToAbandonedBranch(
  controller: Controller,
  branch: AbandonedBranch,
): Promise<Result<true, RefusalReason>> {
  return controller.rewrite('branch', ({ versions }) =>
    versions.branches.includes(branch) ? ok(branch.commands) : fail(say.timeline.noBranch),
  );
}

/** Moves a command to another time, clamped to the run's length. */
export function moveCommand(
  controller: Controller,
  index: number,
  at: SimTime,
): Promise<Result<true, RefusalReason>> {
  const { untilUs } = controller.store.getState();
  const moment = Math.round(Math.min(Math.max(0, at), untilUs));
  return replaceCommand(controller, index, (command) => [{ ...command, at: moment }]);
}

/** Replaces a command by the action in `text`, such as `splitRegion region=3`, at time `at`. */
export async function editCommand(
  controller: Controller,
  index: number,
  at: SimTime,
  text: string,
): Promise<Result<true, RefusalReason>> {
  const { parseAction } = await import('../../scenario/actions/parse-action.ts');
  const action = parseAction(text);
  if (!action.ok) return action;
  return replaceCommand(controller, index, () => [{ at, ...action.value }]);
}

export function removeCommand(controller: Controller, index: number): Promise<Result<true, RefusalReason>> {
  return replaceCommand(controller, index, () => []);
}

/** Replaces the command at `index` in the list that is shown now. Edits that are still queued may move that command, or remove it. */
async function replaceCommand(
  controller: Controller,
  index: number,
  replace: (command: ScenarioCommand) => Commands,
): Promise<Result<true, RefusalReason>> {
  const shown = controller.store.getState().commands;
  const command = shown[index];
  if (command === undefined) return fail(say.timeline.noCommand);
  return controller.rewrite('edit', ({ commands, untilUs }) => {
    const place = commands === shown ? index : commands.findIndex((each) => sameCommand(each, command));
    if (place < 0) return fail(say.timeline.noCommand);
    const replaced = replace(command);
    const write = testWriteOf(command, commands);
    const edited = commands.toSpliced(place, 1, ...replaced).filter((each) => each !== write);
    // A test write moves with its command, and is removed if the command is gone or names another Region.
    const moved = replaced
      .flatMap(({ at }) => (write === undefined ? [] : { ...write, at: at + write.at - command.at }))
      .filter((each) => each.at <= untilUs && isTestWrite(each, replaced));
    return ok(sortCommands([...edited, ...moved]));
  });
}

function lastOf(versions: readonly Commands[], controller: Controller, ifNone: string): Result<Commands> {
  const last = versions.at(-1);
  if (last !== undefined) return ok(last);
  controller.toast('info', ifNone);
  return fail(ifNone);
}
