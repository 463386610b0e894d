import { ok } from '../../base/result.ts';
import { authorshipAfter } from '../../scenario/document/authorship.ts';
import { sameCommand, sortCommands } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { incidentCommandsOf } from '../../scenario/document/incident.ts';
import { openTriesOf, type OpenTries } from '../../scenario/document/kept-tries.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import type { Try } from '../../scenario/document/tries.ts';
import type { Controller } from './controller.ts';
import type { Commands } from './history.ts';
import { editTries, ownCommandsOf, switchingTo } from './tries.ts';

/**
 * A command's role when remedies are compared. `incident`: part of the failure. `routine`: also in the healthy baseline run. `remedy`: the
 * first command of every compared remedy.
 */
export type CommandRole = 'incident' | 'routine' | 'remedy';

export interface CommandWithRole {
  readonly command: ScenarioCommand;
  readonly role: CommandRole;
  /** The roles that the user can choose for this command, including its present one. */
  readonly choices: readonly CommandRole[];
}

/** Returns the commands that the runs of all compared remedies have in common, in the order of their times. */
export function commandRolesOf({ request, incident, all }: OpenTries): CommandWithRole[] {
  const { scenario, at, until, toggled } = request;
  const ofIncident = new Set(incidentCommandsOf(scenario, toggled));
  const own = new Set(ownCommandsOf(incident));
  const roles = scenario.commands
    .filter(
      (each) => each.at <= until && !isContinueRunCommand(each) && !isTestWrite(each, scenario.commands),
    )
    .map((command): CommandWithRole => ({
      command,
      role: ofIncident.has(command) ? 'incident' : 'routine',
      choices:
        own.has(command) && command.at <= at ? ['incident', 'routine', 'remedy'] : ['incident', 'routine'],
    }));
  const [first] = all[0]?.commands ?? [];
  const leadsAll =
    first !== undefined &&
    all.every(({ commands: [start, next] }) => start && next && sameCommand(start, first));
  if (leadsAll) roles.push({ command: first, role: 'remedy', choices: ['incident', 'remedy'] });
  return roles.toSorted((a, b) => a.command.at - b.command.at);
}

/** Changes a command's role. A change to or from `remedy` moves the time at which the compared runs diverge to the command's other side. */
export function setCommandRole(
  controller: Controller,
  { command, role }: CommandWithRole,
  next: CommandRole,
) {
  return editTries(controller, (open, { document }) => {
    const { tries, all, incident } = open;
    const { commands } = incident.document;
    if (role === 'remedy') {
      const kept = all.map((each) => ({ ...each, commands: each.commands.slice(1) }));
      return branchedAnew(open, sortCommands([...commands, command]), kept);
    }
    if (next === 'remedy') {
      const own = ownCommandsOf(incident).filter(({ at }) => at <= tries.at);
      const moved = own.slice(own.findIndex((each) => sameCommand(each, command)));
      const kept = (all.length === 0 ? [{ name: '', commands: [] }] : all).map((each) => ({
        ...each,
        commands: [...moved, ...each.commands],
      }));
      return branchedAnew(
        open,
        commands.filter((each) => !moved.includes(each)),
        kept,
      );
    }
    const { toggled: former = [], ...rest } = tries;
    const others = former.filter((each) => !sameCommand(each, command));
    const toggled = others.length < former.length ? others : sortCommands([...former, command]);
    return ok({ document, names: [], tries: { ...rest, ...(toggled.length > 0 && { toggled }) } });
  });
}

/** Returns the edit after which the compared runs share the commands `common`, and diverge at the first command of any remedy in `kept`. */
function branchedAnew({ tries, incident }: OpenTries, common: Commands, kept: readonly Try[]) {
  const authored = {
    document: { ...incident.document, commands: common },
    ...authorshipAfter(incident, common, 'click'),
  };
  const at = Math.min(...kept.flatMap(({ commands }) => commands.map((command) => command.at)));
  const after = ownCommandsOf(authored).filter((command) => command.at === at).length;
  const edit = switchingTo([], openTriesOf(authored, { ...tries, at, after, kept }));
  return edit.ok ? ok({ ...edit.value, dropsTries: true }) : edit;
}
