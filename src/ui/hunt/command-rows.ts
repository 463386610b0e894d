import { faultEndingCommands } from '../../hunt/index.ts';
import type { FailingTrial, ShrunkRun } from '../../hunt/index.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';

/**
 * A row in the list of a failing run's commands: kept, struck out by shrinking, or several struck ones folded. `index` is that of its first
 * command in the unshrunk run.
 */
export type ShrunkCommandRow =
  | { readonly is: 'kept' | 'struck'; readonly index: number; readonly command: ScenarioCommand }
  | { readonly is: 'folded'; readonly index: number; readonly count: number };

/** The most rows that the list of commands can show without scrolling. */
const ROWS_MAX = 10;

/**
 * Returns a row for each command of the failing run; those that shrinking removed are struck out. If the list is too long, just enough
 * struck rows are collapsed, from the end of their longest sequence.
 */
export function shrunkCommandRows(
  find: Pick<FailingTrial, 'scenario'>,
  { scenario, kept }: Pick<ShrunkRun, 'scenario' | 'kept'>,
): readonly ShrunkCommandRow[] {
  const rows = find.scenario.commands.map((original, index) => {
    const command = scenario.commands[kept.indexOf(index)];
    return { is: command === undefined ? 'struck' : 'kept', index, command: command ?? original } as const;
  });
  const rowGroups: ShrunkCommandRow[][] = [];
  // Shrinking also moves the commands that it keeps, so the original order may no longer be that of the times shown.
  for (const row of rows.toSorted((a, b) => a.command.at - b.command.at)) {
    const last = rowGroups.at(-1);
    if (row.is === 'struck' && last?.[0]?.is === 'struck') last.push(row);
    else rowGroups.push([row]);
  }
  for (const stretch of rowGroups.toSorted((a, b) => b.length - a.length)) {
    const excessRows = rowGroups.flat().length - ROWS_MAX;
    const count = Math.min(stretch.length, excessRows + 1);
    const first = stretch.at(-count);
    if (count < 2 || first === undefined) break;
    stretch.splice(-count, count, { is: 'folded', index: first.index, count });
  }
  return rowGroups.flat();
}

/** A command of the failing run, and the time until which its effect lasts. */
export interface CommandLane {
  readonly command: ScenarioCommand;
  /** When the command's effect ends: `end` if no later command ends it, null if the effect has no duration. */
  readonly until: SimTime | 'end' | null;
}

const LASTING_ACTIONS: ReadonlySet<string> = new Set([
  'fault',
  'kill',
  'terminate',
  'killAz',
  'pause',
  'pauseChangefeed',
]);

/** Returns a lane for each command, except for commands that end the effect of another. */
export function commandEffectLanes(commands: readonly ScenarioCommand[]): readonly CommandLane[] {
  const endingCommands = faultEndingCommands(commands);
  return commands
    .map((command, i): CommandLane => ({
      command,
      until: endingCommands[i]?.at ?? (LASTING_ACTIONS.has(command.do) ? 'end' : null),
    }))
    .filter(({ command }) => !endingCommands.includes(command));
}
