import type { SimTime } from '../../model/time.ts';
import { authorshipAfter, authorsOf, type AuthoredDocument } from './authorship.ts';
import { isContinueRunCommand } from './continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { operationOfTestWrite } from './test-write.ts';
import { timersInUseOf } from './timers.ts';
import { defaultTriesEnd, incidentHashOf, type KeptTries, type TriesRequest, type Try } from './tries.ts';
import { firstDifferingTime } from './commands.ts';
import { scaleTimeToTimers, withTimers } from './with-timers.ts';

type Commands = readonly ScenarioCommand[];

/** Converts the times of saved remedies to the document's timers, which may have been switched between fast and production since. */
export function triesOnTimersOf(document: ScenarioDoc, tries: KeptTries): KeptTries {
  const { timers } = timersInUseOf(document);
  if (timers === tries.timers) return tries;
  const former = withTimers(document, tries.timers);
  const scale = (at: SimTime) => scaleTimeToTimers(former, timers, at);
  const scaled = (commands: Commands) => withTimers({ ...former, commands }, timers).commands;
  return {
    at: scale(tries.at),
    after: tries.after,
    timers,
    ...(tries.toggled && { toggled: scaled(tries.toggled) }),
    ...(tries.until !== undefined && { until: scale(tries.until) }),
    kept: tries.kept.map((each) => ({ ...each, commands: scaled(each.commands) })),
  };
}

/**
 * Returns the remedy that a document is trying out: the user's commands from the time `at` on, except `continueRun`, which all remedies
 * share.
 */
function commandsOfOpenTry(
  authored: AuthoredDocument,
  { at, after }: Pick<KeptTries, 'at' | 'after'>,
): Commands {
  const { commands } = authored.document;
  const authors = authorsOf(authored);
  const own = commands.filter((command, i) => authors[i] !== 'script' && !isContinueRunCommand(command));
  const causeOf = (command: ScenarioCommand) => operationOfTestWrite(command, commands) ?? command;
  const incident = own.filter((command) => command.at === at).slice(0, after);
  return own.filter((command) => causeOf(command).at >= at && !incident.includes(causeOf(command)));
}

export function haveSameCommands(a: Pick<Try, 'commands'>, b: Pick<Try, 'commands'>): boolean {
  return firstDifferingTime(a.commands, b.commands) === Infinity;
}

/** A document's alternative remedies, ready to be simulated and compared. */
export interface OpenTries {
  readonly tries: KeptTries;
  /** The saved remedies, plus the one that the open document is trying out if that is not among them. */
  readonly all: readonly Try[];
  /** The index in `all` of the remedy that the open document is trying out; −1 if there is none. */
  readonly open: number;
  /** The open document without the commands of the remedy that it is trying out. */
  readonly incident: AuthoredDocument;
  readonly request: TriesRequest;
}

export function openTriesOf(authored: AuthoredDocument, stored: KeptTries): OpenTries {
  const { document } = authored;
  const tries = triesOnTimersOf(document, stored);
  const own = { name: '', commands: commandsOfOpenTry(authored, tries) };
  const isNew = own.commands.length > 0 && !tries.kept.some((each) => haveSameCommands(each, own));
  const all = isNew ? [...tries.kept, own] : tries.kept;
  const scenario = {
    ...document,
    commands: document.commands.filter((each) => !own.commands.includes(each)),
  };
  const lists = all.map(({ commands }) => commands);
  const { at, until = defaultTriesEnd(scenario, at, lists) } = tries;
  const request = { scenario, at, until, tries: lists, toggled: tries.toggled };
  const { searched } = tries;
  const isSearched = searched !== undefined && searched.incidentHash === incidentHashOf(request);
  return {
    tries,
    all,
    open: all.findIndex((each) => haveSameCommands(each, own)),
    incident: { document: scenario, ...authorshipAfter(authored, scenario.commands, 'click') },
    request: isSearched ? { ...request, searched: searched.counts } : request,
  };
}
