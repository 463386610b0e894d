import { endsOf } from '../../hunt/index.ts';
import type { Find, Shrunk } from '../../hunt/index.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';

/** A line of the list that shrinking strikes out. `index` is the place of its first command among those of the find. */
export type StepRow =
  | { readonly is: 'kept' | 'struck'; readonly index: number; readonly command: ScenarioCommand }
  | { readonly is: 'folded'; readonly index: number; readonly count: number };

/** More rows than these do not fit without scrolling. */
const ROWS_MAX = 10;

/** Every command of the find. While the list is too long, its longest stretch of struck commands is folded into one row. */
export function stepRows(
  find: Pick<Find, 'scenario'>,
  { scenario, kept }: Pick<Shrunk, 'scenario' | 'kept'>,
): readonly StepRow[] {
  const stretches: StepRow[][] = [];
  for (const [index, original] of find.scenario.commands.entries()) {
    const command = scenario.commands[kept.indexOf(index)];
    const row: StepRow = {
      is: command === undefined ? 'struck' : 'kept',
      index,
      command: command ?? original,
    };
    const last = stretches.at(-1);
    if (row.is === 'struck' && last?.[0]?.is === 'struck') last.push(row);
    else stretches.push([row]);
  }
  for (const stretch of stretches.toSorted((a, b) => b.length - a.length)) {
    const excess = stretches.flat().length - ROWS_MAX;
    const count = Math.min(stretch.length, excess + 1);
    const first = stretch.at(-count);
    if (count < 2 || first === undefined) break;
    stretch.splice(-count, count, { is: 'folded', index: first.index, count });
  }
  return stretches.flat();
}

/** A command, and how long what it began lasts. */
export interface Lane {
  readonly command: ScenarioCommand;
  /** `end`: nothing ends it. Null: it is over at once. */
  readonly until: SimTime | 'end' | null;
}

const LASTING: ReadonlySet<string> = new Set(['fault', 'kill', 'killAz', 'pause', 'pauseChangefeed']);

/** One lane for each command, but for those that only end another. */
export function lanesOf(commands: readonly ScenarioCommand[]): readonly Lane[] {
  const ends = endsOf(commands);
  return commands
    .map((command, i): Lane => ({ command, until: ends[i]?.at ?? (LASTING.has(command.do) ? 'end' : null) }))
    .filter(({ command }) => !ends.includes(command));
}
