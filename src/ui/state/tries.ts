import { fail, ok, type Result } from '../../base/result.ts';
import { TRIES_MAX, type TriesReport } from '../../model/tries.ts';
import { isRestartOf } from '../../scenario/actions/inverse.ts';
import { authorshipAfter, authorsOf, type AuthoredDocument } from '../../scenario/document/authorship.ts';
import { groupCommandsByUserClick } from '../../scenario/document/clicks.ts';
import { sameCommand, sortCommands } from '../../scenario/document/commands.ts';
import { interactiveEndTime, isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { incidentCommandsOf, suggestedTogglesOf } from '../../scenario/document/incident.ts';
import {
  haveSameCommands,
  openTriesOf,
  triesOnTimersOf,
  type OpenTries,
} from '../../scenario/document/kept-tries.ts';
import { laterFixesOf } from '../../scenario/document/later-fixes.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import { timersInUseOf } from '../../scenario/document/timers.ts';
import {
  explicitEnd,
  incidentHashOf,
  type KeptTries,
  type TriesRequest,
  type Try,
} from '../../scenario/document/tries.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import type { Controller } from './controller.ts';
import type { Commands, Edit, History, Version } from './history.ts';
import { showTool } from './tools.ts';
import { momentOf } from './viewpoint.ts';

type Done = Promise<Result<true, RefusalReason>>;

/** Saves the user's latest actions as one remedy to compare, and rewinds to before them, so that the user can try another. */
export async function trySomethingElse(controller: Controller): Done {
  controller.pause();
  showTool(controller, 'tries');
  const result = await controller.edit((present, state) => {
    const tries = state.history && triesAfterAction(state.history, momentOf(state));
    return tries === null ? fail(say.timeline.noCommand) : switchingTo([], openTriesOf(present, tries));
  });
  return told(controller, result);
}

/** Plays one remedy on the screen, from the time at which the remedies diverge. Empty `commands` play the incident with no remedy. */
export async function openTry(controller: Controller, commands: Commands): Done {
  return told(
    controller,
    await controller.playAfter((turn) => editTries(turn, (open) => switchingTo(commands, open))),
  );
}

export async function renameTry(controller: Controller, renamed: Try): Done {
  const result = await editTries(controller, ({ tries, all }, { document }) => {
    const kept = all.map((each) => (haveSameCommands(each, renamed) ? renamed : each));
    return withinLimit({ document, names: [], tries: { ...tries, kept } });
  });
  return told(controller, result);
}

/** Removes a remedy from the comparison, and from the run on the screen if it is there. Removing the last remedy ends the comparison. */
export function removeTry(controller: Controller, removed: Try): Done {
  return editTries(controller, ({ tries, all, open, incident }, present) => {
    const kept = all.filter((each) => !haveSameCommands(each, removed));
    const { document, ...authorship } =
      all.findIndex((each) => haveSameCommands(each, removed)) === open ? incident : present;
    return ok({
      document,
      authorship,
      names: ['commands'],
      tries: kept.length === 0 ? null : { ...tries, kept },
      dropsTries: true,
    });
  });
}

/** Doubles the time for which each compared remedy is simulated. */
export function lengthenTries(controller: Controller): Done {
  return editTries(controller, ({ tries, request: { at, until } }, { document }) =>
    ok({ document, names: [], tries: { ...tries, until: Math.min(LIMITS.untilUs, 2 * until - at) } }),
  );
}

/**
 * Replaces the remedies to compare. The user's commands up to `wanted.at` become the incident, and later ones an additional remedy. With
 * `endsScript`, all of the script's later commands are dropped, and otherwise only its later fixes.
 */
export function setTries(
  controller: Controller,
  wanted: Pick<KeptTries, 'at' | 'until' | 'kept'>,
  endsScript = false,
): Done {
  controller.pause();
  showTool(controller, 'tries');
  return controller.edit((present, { history }) => {
    const { document } = present;
    const { at } = wanted;
    const toggled =
      (history?.tries && triesOnTimersOf(document, history.tries).toggled) ??
      suggestedTogglesOf(document, at);
    const fixes = laterFixesOf(present, at);
    const authors = authorsOf(present);
    const commands = endsScript
      ? document.commands.filter((each, i) => each.at <= at || authors[i] !== 'script')
      : document.commands.filter((each) => !fixes.includes(each));
    const after = ownCommandsOf(present).filter((command) => command.at === at).length;
    const authored = { document: { ...document, commands }, ...authorshipAfter(present, commands, 'click') };
    const edit = switchingTo(
      [],
      openTriesOf(authored, {
        ...wanted,
        after,
        timers: timersInUseOf(document).timers,
        ...(toggled && { toggled }),
      }),
    );
    return edit.ok ? ok({ ...edit.value, dropsTries: true }) : edit;
  });
}

/**
 * Saves the mitigations that a search has found, up to `TRIES_MAX`, with its counts. The runs keep their end time, since the mitigations
 * were judged up to that time.
 */
export function addFoundTries(controller: Controller, asked: TriesRequest, report: TriesReport): Done {
  const added = report.tries.flatMap(({ commands }) => (commands.length === 0 ? [] : [commands]));
  const searched = report.search && {
    searched: { counts: report.search, incidentHash: incidentHashOf(asked) },
  };
  return editTries(controller, ({ tries, all, request }, { document }) => {
    const isNew = (each: Try) => !all.some((other) => haveSameCommands(each, other));
    const kept = [...all, ...added.map((commands) => ({ name: '', commands })).filter(isNew)].slice(
      0,
      TRIES_MAX,
    );
    const end = explicitEnd({ ...request, tries: kept.map(({ commands }) => commands) });
    return ok({ document, names: [], tries: { ...tries, ...end, ...searched, kept } });
  });
}

/** Returns the user's commands, except `continueRun`, which lengthens the run for all remedies and so belongs to none. */
export function ownCommandsOf(version: AuthoredDocument): Commands {
  const authors = authorsOf(version);
  return version.document.commands.filter(
    (command, i) => authors[i] !== 'script' && !isContinueRunCommand(command),
  );
}

export function editTries(
  controller: Controller,
  plan: (open: OpenTries, present: Version) => Result<Edit>,
): Done {
  return controller.edit((present, { history }) =>
    history?.tries === undefined
      ? fail(say.timeline.noCommand)
      : plan(openTriesOf(present, history.tries), present),
  );
}

/**
 * Returns the edit that switches the run on the screen to another remedy, `commands`. The user's present remedy is saved in the list of
 * alternatives to compare. The run is lengthened if it would end before the runs of those alternatives do.
 */
export function switchingTo(commands: Commands, { tries, all, incident, request }: OpenTries): Result<Edit> {
  const next = sortCommands([...incident.document.commands, ...commands]);
  const untilUs =
    interactiveEndTime(incident.document) < request.until ? request.until : incident.document.untilUs;
  return withinLimit({
    document: { ...incident.document, commands: next, untilUs },
    names: ['commands', 'untilUs'],
    authorship: authorshipAfter(incident, next, 'click'),
    tries: { ...tries, kept: all },
    moment: () => tries.at,
  });
}

function withinLimit(edit: Edit & { tries: KeptTries }): Result<Edit> {
  return edit.tries.kept.length > TRIES_MAX ? fail(say.timeline.triesFull(TRIES_MAX)) : ok(edit);
}

function told(controller: Controller, result: Awaited<Done>): Awaited<Done> {
  if (!result.ok && result.error === say.timeline.triesFull(TRIES_MAX))
    controller.toast('problem', result.error);
  return result;
}

/**
 * Returns the user's kill just before `restart` if the two form one remedy; null if the kill is the run's first failure, and so the
 * incident itself.
 */
function stopBeforeRestart(
  restart: ScenarioCommand,
  own: Commands,
  scenario: ScenarioDoc,
): ScenarioCommand | null {
  const stop = own[own.indexOf(restart) - 1];
  if (stop === undefined || !isRestartOf(stop, restart)) return null;
  return scenario.rules.off.length > 0 || incidentCommandsOf(scenario).indexOf(stop) > 0 ? stop : null;
}

/**
 * Returns the set of compared remedies to which the user's latest action belongs. A new set diverges at the last action up to the playhead.
 * An existing set keeps its time of divergence, unless the user has just acted before that time.
 */
function triesAfterAction({ past, present, future, tries }: History, now: number): KeptTries | null {
  const { commands } = present.document;
  const own = ownCommandsOf(present);
  const clicks = groupCommandsByUserClick(
    own.filter((command) => !isTestWrite(command, commands)),
    (command) => command,
  );
  const [last] =
    clicks.findLast(([command]) => command !== undefined && command.at <= now) ?? clicks[0] ?? [];
  if (last === undefined) return tries ?? null;
  const first = stopBeforeRestart(last, own, present.document) ?? last;
  const after = own.filter(({ at }) => at === first.at).indexOf(first);
  const branchPoint = { at: first.at, after, timers: timersInUseOf(present.document).timers };
  if (tries === undefined) return { ...branchPoint, kept: [] };
  const { tries: current } = openTriesOf(present, tries);
  const previous = past.at(-1);
  const isSame = (command: ScenarioCommand) => sameCommand(command, last);
  const isNew =
    future.length === 0 && previous?.leftAt !== undefined && !previous.document.commands.some(isSame);
  return isNew && first.at < current.at ? { ...current, ...branchPoint } : current;
}
