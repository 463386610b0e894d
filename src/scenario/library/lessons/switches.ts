import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { SimTime } from '../../../model/time.ts';
import { absentCommandPredicate, sameCommand } from '../../document/commands.ts';
import type { ScenarioCommand } from '../../document/document.ts';

type Commands = readonly ScenarioCommand[];

/** A button in the interactive part of a lesson ("Your turn"). Its label says what the next press does. */
export type ExerciseButton = { readonly label: string } & (Toggle | Push | Replay);

/** A lesson's button that acts at the playhead, instead of replaying the run. */
export type ToggleOrPushButton = Exclude<ExerciseButton, Replay>;

/** A button that stays pressed until it is pressed again. */
interface Toggle {
  /** The button's label while it is pressed. */
  readonly offLabel: string;
  readonly on: readonly Action[];
  readonly off: readonly Action[];
}

/**
 * A lesson's button that performs the actions returned by `does` at each press, and is disabled while there are none. `past` has the run's
 * commands so far.
 */
interface Push {
  readonly does: (frame: Frame, past: Commands) => readonly Action[];
}

/**
 * A button that replays the run from the lesson's current caption with these commands. It is for a choice that cannot be undone, such as a
 * disaster.
 */
interface Replay {
  readonly replays: Commands;
}

export function killRestartButton(name: string, process: ProcessId): ExerciseButton {
  return {
    label: `Kill ${name}`,
    offLabel: `Restart ${name}`,
    on: [{ do: 'kill', process }],
    off: [{ do: 'restart', process }],
  };
}

export function buttonLabelsOf(each: ExerciseButton): string[] {
  return 'on' in each ? [each.label, each.offLabel] : [each.label];
}

/**
 * True if a lesson's toggle button is on. This is derived from the run's commands, so that button and run cannot disagree. Undefined for a
 * plain push button.
 */
export function isPressed(each: ExerciseButton, commands: Commands, now: SimTime): boolean | undefined {
  if ('does' in each) return undefined;
  if ('replays' in each) return !each.replays.some(absentCommandPredicate(commands));
  const lastOf = (actions: readonly Action[]) =>
    commandsUpTo(now, commands).findLastIndex((command) =>
      actions.some((action) => sameCommand({ ...action, at: command.at }, command)),
    );
  return lastOf(each.on) > lastOf(each.off);
}

export function actionsOfButtonPress(
  each: ToggleOrPushButton,
  frame: Frame,
  commands: Commands,
): readonly Action[] {
  if ('does' in each) return each.does(frame, commandsUpTo(frame.at, commands));
  return isPressed(each, commands, frame.at) === true ? each.off : each.on;
}

export function replayedCommands({ replays }: Replay, script: Commands, stopAt: SimTime): Commands {
  return [...commandsUpTo(stopAt, script), ...replays];
}

export function commandsUpTo(moment: SimTime, commands: Commands): Commands {
  return commands.filter(({ at }) => at <= moment);
}
