import type { LayoutRunResult } from '../../model/layouts.ts';
import { LAYOUT_SEEDS, layoutRunIds } from '../../scenario/layouts/runs.ts';
import type { Page } from '../state/page.ts';
import type { LayoutColumn } from './columns.ts';

/**
 * Simulates the compared layouts that are not presets, one seed at a time, so that every table cell gets a first value before any gets a
 * range. `onProgress` is called whenever a run has been added to a column.
 */
export async function playLayouts(
  page: Pick<Page, 'startJobQueue'>,
  columns: readonly LayoutColumn[],
  signal: AbortSignal,
  onProgress: () => void,
): Promise<void> {
  const end = new AbortController();
  const queue = page.startJobQueue(AbortSignal.any([signal, end.signal]));
  const playSeed = async (column: LayoutColumn, seed: number, seedIndex: number) => {
    const { preset, layout, load, problem } = column;
    if (preset !== null || problem !== null) return;
    const runIds = layoutRunIds(layout).filter((run) => (column.known[run]?.length ?? 0) === seedIndex);
    await queue.run(
      runIds,
      (engine, run) => engine.layoutJob({ layout, load, seed, run }),
      (answer, index) => {
        if (answer.ok) add(column, runIds[index] ?? '', answer.value.run);
        else column.problem = answer.error;
        onProgress();
        return answer.ok;
      },
    );
  };
  try {
    for (const [i, seed] of LAYOUT_SEEDS.entries())
      for (const column of columns) await playSeed(column, seed, i);
  } finally {
    end.abort();
  }
}

function add(column: LayoutColumn, id: string, run: LayoutRunResult): void {
  column.known = { ...column.known, [id]: [...(column.known[id] ?? []), run] };
}
