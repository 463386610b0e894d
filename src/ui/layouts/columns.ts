import { sum } from 'd3-array';
import { useEffect, useMemo, useReducer } from 'react';
import type { LayoutWorkload } from '../../model/layouts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { FinishedLayoutRuns } from '../../scenario/layouts/cells.ts';
import { settingsIgnoredByLayout } from '../../scenario/layouts/ignored-settings.ts';
import { reduceToLayout } from '../../scenario/layouts/layout.ts';
import { presetLayout } from '../../scenario/layouts/presets.ts';
import type { LayoutsRequest, PresetId } from '../../scenario/layouts/presets.ts';
import { LAYOUT_SEEDS, layoutRunIds } from '../../scenario/layouts/runs.ts';
import { usePage } from '../state/context.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import { playLayouts } from './play.ts';

/** A column of the comparison: one cluster layout under one load, with the results of its runs so far. */
export interface LayoutColumn {
  readonly preset: PresetId | null;
  readonly layout: ScenarioDoc;
  readonly load: LayoutWorkload;
  /** The settings of the source scenario that the comparison of layouts ignores. */
  readonly dropped: readonly string[];
  known: FinishedLayoutRuns;
  /** Why the layout cannot be run; null if it can. */
  problem: string | null;
}

const RECORDED = import.meta.glob<FinishedLayoutRuns>('./recorded/*.json', { import: 'default' });

/** A cache of columns and their results. It outlives the screen, so the user can watch a cell's run and come back. */
const columnCache = new Map<string, LayoutColumn>();

function columnFor(choice: PresetId | ScenarioDoc, load: LayoutWorkload): LayoutColumn {
  const isPreset = typeof choice === 'string';
  const layoutResult = isPreset
    ? ({ ok: true, value: presetLayout(choice) } as const)
    : reduceToLayout(choice);
  const layout = layoutResult.ok ? layoutResult.value : (choice as ScenarioDoc);
  const ignoredSettings = isPreset ? [] : settingsIgnoredByLayout(choice, layout);
  const key = `${load} ${ignoredSettings.join()} ${isPreset ? choice : JSON.stringify(omitDefaults(layout))}`;
  const column = columnCache.get(key) ?? {
    preset: isPreset ? choice : null,
    layout,
    load,
    dropped: ignoredSettings,
    known: {},
    problem: layoutResult.ok ? null : layoutResult.error,
  };
  columnCache.set(key, column);
  return column;
}

/** Returns a column for each requested layout. Presets load recorded results; other layouts are run by workers while the screen is open, unless `isStopped`. */
export function useLayoutColumns({ of, load }: LayoutsRequest, isStopped: boolean): readonly LayoutColumn[] {
  const page = usePage();
  const columns = useMemo(() => of.map((choice) => columnFor(choice, load)), [of, load]);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const job = new AbortController();
    const distinctColumns = [...new Set(columns)];
    const pendingJobs = [
      ...distinctColumns.map((column) => fetchRecorded(column).then(redraw)),
      playLayouts(page, isStopped ? [] : distinctColumns, job.signal, redraw),
    ];
    Promise.all(pendingJobs).catch(page.crashed);
    return () => job.abort();
  }, [page, columns, isStopped]);
  return columns;
}

/** Returns how many of the runs that workers play for these columns have finished, and how many there are in all. */
export function countRuns(columns: readonly LayoutColumn[]): { done: number; all: number } {
  const finished = [...new Set(columns)]
    .filter(({ preset, problem }) => preset === null && problem === null)
    .flatMap(({ layout, known }) => layoutRunIds(layout).map((run) => known[run]?.length ?? 0));
  return { done: sum(finished), all: finished.length * LAYOUT_SEEDS.length };
}

async function fetchRecorded(column: LayoutColumn): Promise<void> {
  if (column.preset !== null)
    column.known = (await RECORDED[`./recorded/${column.preset}.${column.load}.json`]?.()) ?? {};
}
