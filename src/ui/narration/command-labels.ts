import { faultStatementOf } from '../../faults/index.ts';
import { actionStatement } from '../../model/actions/index.ts';
import { RAW_IDS, type Names } from '../../model/names.ts';
import type { SimTime } from '../../model/time.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { say, tell } from '../strings/index.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';

type Commands = readonly ScenarioCommand[];

/** Describes a command in plain language: `transfer the leader of Region 2 to store 3`. */
export function describeCommand(command: ScenarioCommand, names: Names): string {
  return tell(actionStatement(command), names);
}

/**
 * Like `describeCommand`, but a fault and its heal are described by what the fault does, not by its id. `all` is searched for the fault that a heal
 * ends.
 */
export function commandLabel(command: ScenarioCommand, all: Commands, names: Names): string {
  if (command.do === 'heal') {
    const fault = all.findLast(
      (each) => each.do === 'fault' && each.id === command.id && each.at <= command.at,
    );
    if (fault !== undefined) return say.offers.healed(commandLabel(fault, all, names));
  }
  if (command.do !== 'fault') return renamed(command, names) ?? describeCommand(command, names);
  return tell(faultStatementOf(command) ?? actionStatement(command), names);
}

/** Returns the page's own wording for a few commands; else null. The engine's wording is part of a run's trace, and must not change. */
function renamed(command: ScenarioCommand, names: Names): string | null {
  const words = say.commands;
  if (command.do === 'transferLeader') return words.moveLeader(command.region, command.store);
  if (command.do === 'pause') return words.freeze(names.process(command.process));
  return command.do === 'killAz' || command.do === 'restartAz'
    ? words[command.do](names.zone(command.az))
    : null;
}

/** True if {@link commandLabel} has better wording for the command than the run's own text. */
export function hasCustomLabel(command: ScenarioCommand): boolean {
  return command.do === 'fault' || command.do === 'heal' || renamed(command, RAW_IDS) !== null;
}

/** Returns the label of a button that plays from one moment to another: the first command in that range, if there is one. */
export function playButtonLabel(commands: Commands, from: SimTime, to: SimTime, names: Names): string {
  const next = commands.find(
    (command) =>
      command.at > from &&
      command.at <= to &&
      !isContinueRunCommand(command) &&
      !isTestWrite(command, commands),
  );
  return next === undefined ? say.lesson.go : commandLabel(next, commands, names);
}
