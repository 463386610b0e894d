import { isDeepEqual } from '../../base/deep-equal.ts';
import type { SimTime } from '../../model/time.ts';
import {
  authorshipAfter,
  authorshipFrom,
  authorsOf,
  formerIndexes,
} from '../../scenario/document/authorship.ts';
import type { AuthoredDocument, Authorship } from '../../scenario/document/authorship.ts';
import { groupCommandsByUserClick } from '../../scenario/document/clicks.ts';
import { absentCommandPredicate, type OriginalScenario } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import { skippedWaitsOf, type SkippedWait } from '../../scenario/document/load-pause.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { operationOfTestWrite } from '../../scenario/document/test-write.ts';
import type { KeptTries } from '../../scenario/document/tries.ts';

export type Commands = readonly ScenarioCommand[];

/** The most changes that can be undone. */
export const UNDO_MAX = 100;

/** The user's work after one change. */
export interface Version extends AuthoredDocument {
  /** Where the playhead was when the user left this version. */
  readonly leftAt?: SimTime;
  /** The token of the gesture that made this version, compared by identity. */
  readonly gesture?: object | undefined;
  /** Set if leaving this version removed remedies from the What if? comparison: the remedies that Undo or Redo restores with it. */
  readonly triesOnReturn?: KeptTries | null | undefined;
}

/** The one home of the user's work. Undo and redo only move through it, and are never recorded. */
export interface History {
  /** Identifies this history, so that unsaved text is not shared with another run of the same story. */
  readonly id: string;
  /** True if the oldest versions have been dropped from `past`. */
  readonly isCut: boolean;
  readonly past: readonly Version[];
  readonly present: Version;
  readonly future: readonly Version[];
  /** The remedies that are compared in What if?. They belong to no version, so that undoing an action does not remove them. */
  readonly tries?: KeptTries | undefined;
}

/** A change of the user's work. */
export interface Edit {
  readonly document: ScenarioDoc;
  /** The paths (see `DocumentDifference`) that the user asked to change. The page reports any other difference. */
  readonly names: readonly string[];
  /** Which commands the user added, and which are the scenario's own. By default each keeps its author, and new ones are the user's. */
  readonly authorship?: Authorship;
  /** How many of a story's captions the edit hides, which the page reports too. */
  readonly hiddenCaptions?: number;
  /** Successive edits with the same token are one step of undo, as are the commands of one click. */
  readonly gesture?: object | undefined;
  /** The remedies to compare in What if? after the edit; null for none. By default they stay. */
  readonly tries?: KeptTries | null;
  /** True if the edit removes remedies from the What if? comparison. The edit then becomes an undo step, so that they can be restored. */
  readonly dropsTries?: boolean;
  /** Returns the moment to show after the edit. By default the playhead stays. */
  readonly moment?: (now: SimTime) => SimTime;
}

/** Returns the paths of a built-in scenario's scripted commands. They are not the user's work, so a click may drop them without a notice. */
export function builtInScriptPaths(
  { document, clicks }: AuthoredDocument,
  original: OriginalScenario | null,
): string[] {
  if (original?.isBuiltIn !== true) return [];
  const isUsers = absentCommandPredicate(original.commands);
  return document.commands.flatMap((command, index) =>
    clicks.includes(index) || isUsers(command) ? [] : `commands.${index}`,
  );
}

/** Returns the undo history of a newly opened document. Each action that the user added can be undone, unless captions describe it. */
export function historyOf(opened: AuthoredDocument): History {
  const { document } = opened;
  const { commands } = document;
  const authors = authorsOf(opened);
  const userCommands = commands.filter((_, index) => authors[index] === 'click');
  // The command that resumes the load after a skip belongs to the click that paused it, like a test write to its action.
  const pauseBefore = new Map<ScenarioCommand, ScenarioCommand>(
    skippedWaitsOf({ ...document, commands: userCommands }).map(({ commands: [pause, resume] }) => [
      resume,
      pause,
    ]),
  );
  const causeOf = (command: ScenarioCommand) =>
    pauseBefore.get(command) ?? operationOfTestWrite(command, commands) ?? command;
  const clickCommands = userCommands.filter(
    (command) => !isContinueRunCommand(command) && causeOf(command) === command,
  );
  const allClicks = groupCommandsByUserClick(clickCommands, (command) => command);
  const clicks = allClicks.slice(-UNDO_MAX);
  const pastVersions = clicks.map((_, index) => {
    const laterCommands = clicks.slice(index).flat();
    const removedCommands = new Set(
      laterCommands.length === clickCommands.length ? userCommands : laterCommands,
    );
    const isKept = commands.map((command) => !removedCommands.has(causeOf(command)));
    return {
      document: { ...document, commands: commands.filter((_command, i) => isKept[i]) },
      ...authorshipFrom(authors.filter((_author, i) => isKept[i])),
    };
  });
  return {
    id: Math.random().toString(36),
    isCut: clicks.length < allClicks.length,
    past: pastVersions,
    present: { document, ...authorshipFrom(authors) },
    future: [],
  };
}

/** Returns the history after an edit that was made with the playhead at `now`. */
export function withEdit(former: History, edit: Edit, now: SimTime): History {
  const history = edit.tries === undefined ? former : { ...former, tries: edit.tries ?? undefined };
  const { past, present } = history;
  const triesOnReturn = edit.dropsTries === true ? former.tries : undefined;
  const { gesture, authorship } = edit;
  const keepsCaptioned = isDeepEqual((authorship ?? present).captioned, present.captioned);
  if (triesOnReturn === undefined && keepsCaptioned && isDeepEqual(edit.document, present.document))
    return history;
  const { clicks, captioned } = authorship ?? authorshipAfter(present, edit.document.commands, 'click');
  const document = sharingCommands(edit.document, present.document.commands);
  const isSameStep = gesture !== undefined && gesture === present.gesture && triesOnReturn === undefined;
  const steps = isSameStep
    ? past
    : [...past, { ...present, leftAt: now, ...(triesOnReturn && { triesOnReturn }) }];
  return {
    ...history,
    isCut: history.isCut || steps.length > UNDO_MAX,
    past: steps.slice(-UNDO_MAX),
    present: { document, clicks, captioned, gesture },
    future: [],
  };
}

/**
 * Replaces the worker's copies of unchanged commands with the former objects, so that the versions of a history share them in memory and in
 * storage.
 */
function sharingCommands(document: ScenarioDoc, former: Commands): ScenarioDoc {
  if (document.commands === former) return document;
  const indexes = formerIndexes(former, document.commands);
  return {
    ...document,
    commands: document.commands.map((command, i) => former[indexes[i] ?? -1] ?? command),
  };
}

/** Returns the history one change earlier; null if there is none. */
export function undone(history: History, now: SimTime): History | null {
  const previous = history.past.at(-1);
  if (previous === undefined) return null;
  const { left, ...moved } = movedTo(previous, history, now);
  return { ...history, ...moved, past: history.past.slice(0, -1), future: [left, ...history.future] };
}

/** Returns the history one change later; null if there is none. */
export function redone(history: History, now: SimTime): History | null {
  const [later, ...future] = history.future;
  if (later === undefined) return null;
  const { left, ...moved } = movedTo(later, history, now);
  return { ...history, ...moved, past: [...history.past, left], future };
}

function movedTo(version: Version, { present, tries }: History, now: SimTime) {
  const { triesOnReturn, ...next } = version;
  const left = { ...present, leftAt: now };
  return triesOnReturn === undefined
    ? { present: version, left }
    : { present: next, tries: triesOnReturn ?? undefined, left: { ...left, triesOnReturn: tries ?? null } };
}

export function hasSteps({ past, future }: History): boolean {
  return past.length + future.length > 0;
}

/**
 * Returns where the playhead goes when Undo or Redo leads from one version to another; null if it stays. Undoing a skip returns to its start,
 * because otherwise the whole skipped stretch would be simulated again under load. Redoing it skips again.
 */
export function momentAfterMove(from: Version, to: Version): ((now: SimTime) => SimTime) | null {
  const { document, leftAt } = to;
  if (!sharesTimeline(document, from.document)) return leftAt === undefined ? null : () => leftAt;
  const removedSkip = skipOnlyIn(from.document, document);
  if (removedSkip !== undefined) return (now) => Math.min(now, removedSkip.from);
  return leftAt === undefined || skipOnlyIn(document, from.document) === undefined ? null : () => leftAt;
}

function skipOnlyIn(document: ScenarioDoc, other: ScenarioDoc): SkippedWait | undefined {
  const isAbsent = absentCommandPredicate(other.commands);
  return skippedWaitsOf(document).find(({ commands }) => commands.every(isAbsent));
}

/** True if a command or a moment of one document means the same in the other: they have the same cluster and the same timers. */
function sharesTimeline(a: ScenarioDoc, b: ScenarioDoc): boolean {
  return isDeepEqual([a.cluster, a.config.raft], [b.cluster, b.config.raft]);
}
