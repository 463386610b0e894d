import { isDeepEqual } from '../../base/deep-equal.ts';
import type { SimTime } from '../../model/time.ts';
import { firstDifferingTime, userAddedPredicate } from '../../scenario/document/commands.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { operationOfTestWrite } from '../../scenario/document/test-write.ts';
import { groupCommandsByUserClick } from '../narration/episode.ts';

export type Commands = readonly ScenarioCommand[];

/** The most changes that can be undone. */
export const UNDO_MAX = 100;
/** The most branches (abandoned lists of commands) that are kept and drawn. */
export const BRANCHES_MAX = 8;

/** A continuation of the run that an edit abandoned. Its commands fully determine it. */
export interface AbandonedBranch {
  readonly commands: Commands;
  /** How far the branch had been computed when it was abandoned. */
  readonly newest: SimTime;
}

/** The user's work after one change. */
export interface Version {
  readonly document: ScenarioDoc;
  /** The scenario that the captions were written for. The document's other commands are the user's. */
  readonly original: OriginalScenario;
  /** Oldest first. None has the document's commands. */
  readonly branches: readonly AbandonedBranch[];
  /** Where the playhead was when the user left this version. */
  readonly leftAt?: SimTime;
  /** The token of the gesture that made this version, compared by identity. */
  readonly gesture?: object | undefined;
}

/** The one home of the user's work. Undo and redo only move through it, and are never recorded. */
export interface History {
  readonly past: readonly Version[];
  readonly present: Version;
  readonly future: readonly Version[];
}

/** A change of the user's work. */
export interface Edit {
  readonly document: ScenarioDoc;
  /** The paths (see `DocumentDifference`) that the user asked to change. The page reports any other difference. */
  readonly names: readonly string[];
  /** By default the original scenario stays. */
  readonly original?: OriginalScenario;
  /** Successive edits with the same token are one step of undo, as are the commands of one click. */
  readonly gesture?: object | undefined;
  /** Returns the moment to show after the edit. By default the playhead stays. */
  readonly moment?: (now: SimTime) => SimTime;
}

/** Returns the history of a document that has just been opened. Each of the user's clicks in it is a step that can be undone. */
export function historyOf(document: ScenarioDoc, original: OriginalScenario): History {
  const { commands } = document;
  const userCommands = commands.filter(userAddedPredicate(original));
  const causeOf = (command: ScenarioCommand) => operationOfTestWrite(command, commands) ?? command;
  const clickCommands = userCommands.filter(
    (command) => !isContinueRunCommand(command) && causeOf(command) === command,
  );
  const clicks = groupCommandsByUserClick(clickCommands, (command) => command).slice(-UNDO_MAX);
  const pastVersions = clicks.map((_, index) => {
    const laterCommands = clicks.slice(index).flat();
    const removedCommands = new Set(
      laterCommands.length === clickCommands.length ? userCommands : laterCommands,
    );
    const keptCommands = commands.filter((command) => !removedCommands.has(causeOf(command)));
    return { document: { ...document, commands: keptCommands }, original, branches: [] };
  });
  return { past: pastVersions, present: { document, original, branches: [] }, future: [] };
}

/** Returns the history after an edit that was made with the playhead at `now`, in a run that was computed up to `newest`. */
export function withEdit(history: History, edit: Edit, now: SimTime, newest: SimTime): History {
  const { past, present } = history;
  const { document, original = present.original, gesture } = edit;
  if (isDeepEqual(document, present.document)) return history;
  const isSameStep = gesture !== undefined && gesture === present.gesture;
  return {
    past: isSameStep ? past : [...past, { ...present, leftAt: now }].slice(-UNDO_MAX),
    present: { document, original, gesture, branches: branchesAfter(present, document, newest) },
    future: [],
  };
}

/** Returns the history one change earlier; null if there is none. */
export function undone({ past, present, future }: History, now: SimTime): History | null {
  const previousVersion = past.at(-1);
  if (previousVersion === undefined) return null;
  return {
    past: past.slice(0, -1),
    present: previousVersion,
    future: [{ ...present, leftAt: now }, ...future],
  };
}

/** Returns the history one change later; null if there is none. */
export function redone({ past, present, future }: History, now: SimTime): History | null {
  const [later, ...rest] = future;
  if (later === undefined) return null;
  return { past: [...past, { ...present, leftAt: now }], present: later, future: rest };
}

/** True if a command or a moment of one document means the same in the other: they have the same cluster and the same timers. */
export function sharesTimeline(a: ScenarioDoc, b: ScenarioDoc): boolean {
  return isDeepEqual([a.cluster, a.config.raft], [b.cluster, b.config.raft]);
}

/** If an edit discards computed time, the old commands become a branch. */
function branchesAfter({ document, branches }: Version, next: ScenarioDoc, newest: SimTime) {
  if (!sharesTimeline(document, next)) return [];
  const { commands } = document;
  const abandonedBranches =
    firstDifferingTime(commands, next.commands) < newest ? [{ commands, newest }] : [];
  return [...branches, ...abandonedBranches]
    .filter((branch) => firstDifferingTime(branch.commands, next.commands) < Infinity)
    .slice(-BRANCHES_MAX);
}

/** Returns the time at which a branch diverges from the present run. */
export function divergenceTimeOf(branch: AbandonedBranch, now: Commands): SimTime {
  return Math.min(branch.newest, firstDifferingTime(branch.commands, now));
}
