import type { SimTime } from '../../model/time.ts';
import { firstDifferingTime } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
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

/** The edit history of the run's commands: the undo and redo stacks, and the abandoned branches. */
export interface EditHistory {
  /** The undo stack of command lists, oldest first. */
  readonly undo: readonly Commands[];
  /** The redo stack of command lists, with the next one to redo last. */
  readonly redo: readonly Commands[];
  /** The command lists that the user has abandoned by editing, oldest first. None equals the present run's commands. */
  readonly branches: readonly AbandonedBranch[];
}

export const EMPTY_EDIT_HISTORY: EditHistory = { undo: [], redo: [], branches: [] };

export type EditKind = 'edit' | 'undo' | 'redo' | 'branch';

/**
 * Returns the edit history after the commands have changed to `now`. If the change discards computed time, the old commands are kept as a
 * branch. An undo keeps no branch, since it can be redone.
 */
export function historyAfterEdit(
  versions: EditHistory,
  step: EditKind,
  former: AbandonedBranch,
  now: Commands,
): EditHistory {
  const { undo, redo } = versions;
  const lost = firstDifferingTime(former.commands, now) < former.newest;
  const kept = (step === 'edit' || step === 'branch') && lost ? [former] : [];
  const branches = [
    ...versions.branches.filter((branch) => !isSame(branch.commands, former.commands)),
    ...kept,
  ]
    .filter((branch) => !isSame(branch.commands, now))
    .slice(-BRANCHES_MAX);
  if (step === 'edit' && undo.length > 0 && addsToClick(former.commands, now))
    return { undo, redo: [], branches };
  switch (step) {
    case 'edit':
    case 'branch':
      return { undo: [...undo, former.commands].slice(-UNDO_MAX), redo: [], branches };
    case 'undo':
      return { undo: undo.slice(0, -1), redo: [...redo, former.commands], branches };
    case 'redo':
      return { undo: [...undo, former.commands], redo: redo.slice(0, -1), branches };
  }
}

/** True if the change only adds a command to an existing click, so that one undo takes back the whole click. */
function addsToClick(former: Commands, now: Commands): boolean {
  const clicks = (commands: Commands) => groupCommandsByUserClick(commands, (command) => command).length;
  return now.length === former.length + 1 && clicks(now) === clicks(former);
}

/** Returns the time at which a branch diverges from the present run. */
export function divergenceTimeOf(branch: AbandonedBranch, now: Commands): SimTime {
  return Math.min(branch.newest, firstDifferingTime(branch.commands, now));
}

/** Returns a branch's first command, from the divergence on, that the present run lacks; null if the branch only lacks commands itself. */
export function firstBranchCommand(branch: AbandonedBranch, now: Commands): ScenarioCommand | null {
  const fork = firstDifferingTime(branch.commands, now);
  const known = new Set(now.map((command) => JSON.stringify(command)));
  return (
    branch.commands.find(
      (command) =>
        command.at >= fork && !isContinueRunCommand(command) && !known.has(JSON.stringify(command)),
    ) ?? null
  );
}

function isSame(a: Commands, b: Commands): boolean {
  return firstDifferingTime(a, b) === Infinity;
}
