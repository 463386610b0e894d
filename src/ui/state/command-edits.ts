import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { authorshipAfter, authorsOf } from '../../scenario/document/authorship.ts';
import { firstDifferingTime, sortCommands, sameCommand } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { isTestWrite, testWriteOf } from '../../scenario/document/test-write.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import { captionCountBetween } from './hidden-captions.ts';
import type { Commands } from './history.ts';
import type { Planned } from './run-editor.ts';

/** Replaces all of the run's commands. The playhead moves to `at`, if that is given. */
export function setCommands(
  controller: Controller,
  commands: Commands,
  at?: SimTime,
): Promise<Result<true, RefusalReason>> {
  return controller.edit(({ document }) =>
    ok({
      document: { ...document, commands: sortCommands(commands) },
      names: ['commands'],
      ...(at !== undefined && { moment: () => at }),
    }),
  );
}

/** Moves a command to another time, clamped to the run's length. */
export function moveCommand(
  controller: Controller,
  index: number,
  at: SimTime,
): Promise<Result<true, RefusalReason>> {
  const { untilUs } = controller.store.getState();
  const clampedAt = Math.round(Math.min(Math.max(0, at), untilUs));
  return replaceCommand(controller, index, (command) => ok([{ ...command, at: clampedAt }]));
}

/** Replaces a command by the action in `text`, such as `splitRegion region=3`, at time `at`. */
export function editCommand(
  controller: Controller,
  index: number,
  at: SimTime,
  text: string,
): Promise<Result<true, RefusalReason>> {
  return replaceCommand(controller, index, async () => {
    const { parseAction } = await import('../../scenario/actions/parse-action.ts');
    const action = parseAction(text);
    return action.ok ? ok([{ at, ...action.value }]) : action;
  });
}

export function removeCommand(controller: Controller, index: number): Promise<Result<true, RefusalReason>> {
  return replaceCommand(controller, index, () => ok([]));
}

/** Replaces the command at `index` in the list that is shown now. Edits that are still queued may move that command, or remove it. */
async function replaceCommand(
  controller: Controller,
  index: number,
  replace: (command: ScenarioCommand) => Planned<Commands>,
): Promise<Result<true, RefusalReason>> {
  const shownCommands = controller.store.getState().commands;
  const command = shownCommands[index];
  if (command === undefined) return fail(say.timeline.noCommand);
  return controller.edit(async (present, state) => {
    const { hasOwnCaptions } = await import('../../scenario/library/original.ts');
    const { document } = present;
    const { commands } = document;
    const commandIndex =
      commands === shownCommands ? index : commands.findIndex((each) => sameCommand(each, command));
    if (commandIndex < 0) return fail(say.timeline.noCommand);
    const replaced = await replace(command);
    if (!replaced.ok) return replaced;
    const replacements = replaced.value;
    const write = testWriteOf(command, commands);
    const editedCommands = commands
      .toSpliced(commandIndex, 1, ...replacements)
      .filter((each) => each !== write);
    // A test write moves with its command, and is removed if the command is gone or names another Region.
    const movedTestWrites = replacements
      .flatMap(({ at }) => (write === undefined ? [] : { ...write, at: at + write.at - command.at }))
      .filter((each) => each.at <= state.untilUs && isTestWrite(each, replacements));
    const sortedCommands = sortCommands([...editedCommands, ...movedTestWrites]);
    const author = authorsOf(present)[commandIndex];
    const next = author === 'script' ? sortedCommands : continuedBy(replacements[0], sortedCommands);
    // If the user's own captions were written for the former command, mark the edited one as captioned too, so that they stay visible.
    const added = author !== 'click' && hasOwnCaptions(document) ? 'captioned' : 'click';
    return ok({
      document: { ...document, commands: next },
      authorship: authorshipAfter(present, next, added),
      names: [`commands.${commandIndex}`],
      ...(author === 'script' &&
        added === 'click' && {
          hiddenCaptions: captionCountBetween(
            document.beats,
            firstDifferingTime(commands, next),
            state.tracedFrom ?? -1,
            state,
          ),
        }),
    });
  });
}

/** Moves `continueRun` in front of a click that has been moved before it, as if the user had clicked there. */
function continuedBy(click: ScenarioCommand | undefined, commands: Commands): Commands {
  const [index, continuation] = [
    commands.findIndex((each) => each === click),
    commands.findIndex(isContinueRunCommand),
  ];
  if (click === undefined || continuation <= index) return commands;
  return commands.toSpliced(continuation, 1).toSpliced(index, 0, { at: click.at, do: 'continueRun' });
}
