import type { SimTime } from '../../model/time.ts';
import { isAlwaysFault, isBetweenFlaps, isRestartOf, isSameFault, undoes } from '../actions/inverse.ts';
import { authorsOf, type AuthoredDocument } from './authorship.ts';
import type { ScenarioCommand } from './document.ts';
import { incidentCommandsOf } from './incident.ts';

/**
 * Returns the commands with which a scenario's script responds to its own incident after `at`. A comparison of mitigations leaves them out,
 * or doing nothing would recover through them. It keeps the user's commands, routine ones, later faults with their ends, and a fault that
 * keeps recurring.
 */
export function laterFixesOf(authored: AuthoredDocument, at: SimTime): ScenarioCommand[] {
  const { commands, rules } = authored.document;
  const incident = incidentCommandsOf(authored.document);
  // Without a safety rule, a restart or a leader transfer may be what exposes the violation, so leaving it out would hide one.
  if (rules.off.length > 0) return [];
  if (!incident.some((command) => command.at <= at) || isBetweenFlaps(commands, at)) return [];
  const later = incident.filter((command) => command.at > at);
  const faults = later.filter((command) => isLaterFault(command, incident));
  const ends = faults.flatMap(
    (fault) => later.find((each) => each.at >= fault.at && undoes(each, fault)) ?? [],
  );
  const recurs = (fix: ScenarioCommand) =>
    faults.some(
      (fault) =>
        fault.at >= fix.at &&
        incident.some((past) => past.at <= at && undoes(fix, past) && isSameFault(past, fault)),
    );
  const authors = authorsOf(authored);
  return later.filter(
    (command) =>
      authors[commands.indexOf(command)] === 'script' &&
      !faults.includes(command) &&
      !ends.includes(command) &&
      !recurs(command),
  );
}

/** True if a command is a further fault. A stop that is followed by a restart is an operator's attempt instead, unless it is a crash loop. */
function isLaterFault(command: ScenarioCommand, incident: readonly ScenarioCommand[]): boolean {
  if (isAlwaysFault(command)) return true;
  if (command.do !== 'kill') return false;
  const isRepeated = incident.some((other) => other.at < command.at && isSameFault(other, command));
  return isRepeated || !incident.some((other) => other.at >= command.at && isRestartOf(command, other));
}
