import { findFault } from '../../faults/index.ts';
import { statementOf } from '../../model/actions/index.ts';
import { formatMoment, type SimTime } from '../../model/time.ts';
import { isContinuation } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { say, tell } from '../strings/index.ts';
import type { Branch, Commands } from './versions.ts';
import { firstOwn } from './versions.ts';

/** A command as people read it: `transfer the leader of Region 2 to store 3`. */
export function wordsOf(command: ScenarioCommand): string {
  return tell(statementOf(command));
}

/** The same, but a fault and its end are named by what the fault does, not by its id. `all` has the fault that a heal ends. */
export function stepWords(command: ScenarioCommand, all: Commands): string {
  if (command.do === 'heal') {
    const fault = all.findLast(
      (each) => each.do === 'fault' && each.id === command.id && each.at <= command.at,
    );
    if (fault !== undefined) return say.offers.healed(stepWords(fault, all));
  }
  if (command.do !== 'fault') return renamed(command) ?? wordsOf(command);
  const kind = findFault(command.fault);
  if (!kind.ok) return wordsOf(command);
  const params = kind.value.check(command.with);
  return params.ok ? tell(kind.value.says(params.value)) : wordsOf(command);
}

/** The stage has its own name for these. The engine's words are part of a run's trace, and stay. */
function renamed(command: ScenarioCommand): string | null {
  const words = say.commands;
  if (command.do === 'transferLeader') return words.moveLeader(command.region, command.store);
  if (command.do === 'pause') return words.freeze(command.process);
  return command.do === 'killAz' || command.do === 'restartAz' ? words[command.do](command.az) : null;
}

/** {@link stepWords} says it better than the run does. */
export function hasOwnWords(command: ScenarioCommand): boolean {
  return command.do === 'fault' || command.do === 'heal' || renamed(command) !== null;
}

/** The label of a button that plays from one moment to another: the first command on its way, if there is one. */
export function buttonWords(commands: Commands, from: SimTime, to: SimTime): string {
  const next = commands.find((command) => command.at > from && command.at <= to && !isContinuation(command));
  return next === undefined ? say.lesson.go : stepWords(next, commands);
}

/** What a branch does that the present run does not. */
export function branchWords(branch: Branch, now: Commands): string {
  const own = firstOwn(branch, now);
  return own === null
    ? say.timeline.branchWithout
    : say.timeline.branchWith(stepWords(own, branch.commands), formatMoment(own.at));
}
