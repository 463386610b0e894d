import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { SimTime } from '../../../model/time.ts';
import { isNotIn, sameCommand } from '../../document/commands.ts';
import type { ScenarioCommand } from '../../document/document.ts';

type Commands = readonly ScenarioCommand[];

/** A button of a Your turn stop. Its label names its next act. */
export type Switch = { readonly label: string } & (Toggle | Push | Replay);

/** Stays pressed until it is pressed again. */
interface Toggle {
  /** Its label while it is pressed. */
  readonly offLabel: string;
  readonly on: readonly Action[];
  readonly off: readonly Action[];
}

/** Acts at each press. `past` has the commands so far. It is disabled while it has no actions. */
interface Push {
  readonly does: (frame: Frame, past: Commands) => readonly Action[];
}

/** Plays again from the stop, with these commands ahead. It is for a choice that cannot be taken back, such as a disaster. */
interface Replay {
  readonly replays: Commands;
}

export function killSwitch(name: string, process: ProcessId): Switch {
  return {
    label: `Kill ${name}`,
    offLabel: `Restart ${name}`,
    on: [{ do: 'kill', process }],
    off: [{ do: 'restart', process }],
  };
}

export function labelsOf(each: Switch): string[] {
  return 'on' in each ? [each.label, each.offLabel] : [each.label];
}

/** The run's commands say whether a switch is pressed, so the two cannot disagree. Undefined for one that never stays pressed. */
export function isPressed(each: Switch, commands: Commands, now: SimTime): boolean | undefined {
  if ('does' in each) return undefined;
  if ('replays' in each) return !each.replays.some(isNotIn(commands));
  const lastOf = (actions: readonly Action[]) =>
    upTo(now, commands).findLastIndex((command) =>
      actions.some((action) => sameCommand({ ...action, at: command.at }, command)),
    );
  return lastOf(each.on) > lastOf(each.off);
}

export function actionsOf(
  each: Exclude<Switch, Replay>,
  frame: Frame,
  commands: Commands,
): readonly Action[] {
  if ('does' in each) return each.does(frame, upTo(frame.at, commands));
  return isPressed(each, commands, frame.at) === true ? each.off : each.on;
}

export function replayedCommands({ replays }: Replay, script: Commands, stopAt: SimTime): Commands {
  return [...upTo(stopAt, script), ...replays];
}

export function upTo(moment: SimTime, commands: Commands): Commands {
  return commands.filter(({ at }) => at <= moment);
}
