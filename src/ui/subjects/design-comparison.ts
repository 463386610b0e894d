import type { Frame } from '../../model/frame.ts';
import type { SeriesWindow } from '../../model/series.ts';
import type { StreamSummary, RunRangeSummary } from '../../model/summary.ts';
import { hasRedoLog } from '../../scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { FigureValues } from '../../model/figure-table.ts';

/** A run's scenario, frame and summary at one moment. */
export interface MeasuredRun {
  /** The run's scenario, with the commands that the run has now. */
  readonly scenario: ScenarioDoc;
  readonly frame: Frame;
  readonly summary: RunRangeSummary;
}

/** A design's run and its baseline run, measured over the same time range. */
export interface DesignComparison {
  readonly design: PublishedDesignId;
  readonly own: MeasuredRun;
  readonly baseline: (MeasuredRun & { readonly series: SeriesWindow }) | null;
}

/** Identifies one of the compared runs or clusters (a side) by the feature that distinguishes it. The UI strings have a name for each id. */
export type ComparisonSideId =
  | 'with-cdc'
  | 'without-cdc'
  | 'failures'
  | 'no-failures'
  | 'undo'
  | 'undo-alone'
  | 'redo'
  | 'flashback'
  | 'unprepared'
  | 'global'
  | 'database'
  | 'connected'
  | 'view'
  | 'agents'
  | 'leader';

/** One side of a design's comparison, which is one column of its table. */
export interface ComparisonSide extends MeasuredRun {
  /**
   * The feature that distinguishes this side of the comparison. Null for every streaming cluster if two of them have the same checkpoint
   * scope.
   */
  readonly id: ComparisonSideId | null;
  readonly stream: StreamSummary | null;
  readonly figures: FigureValues;
  readonly isBaseline: boolean;
}

/** Returns the sides of a comparison: the run first, then its baseline. Each streaming cluster is a side of its own. */
export function comparisonSidesOf({ design, own, baseline }: DesignComparison): ComparisonSide[] {
  const runs = [
    { ...own, isBaseline: false },
    ...(baseline === null ? [] : [{ ...baseline, isBaseline: true }]),
  ];
  if (design !== 'partial-checkpoints') {
    return runs.map((run) => {
      const id = comparisonSideIdOf(design, run.scenario, run.frame.recovery?.way, run.isBaseline);
      return { ...run, id, stream: null, figures: run.summary.figures };
    });
  }
  const sides = runs.flatMap((run) =>
    run.summary.streams.map((stream) => ({ ...run, stream, figures: stream.figures })),
  );
  const differInScope = new Set(sides.map(({ stream }) => stream.scope)).size === sides.length;
  return sides.map((side) => ({ ...side, id: differInScope ? side.stream.scope : null }));
}

/** Returns the id of a run's side in a design's comparison. `way` is the run's recovery method. */
export function comparisonSideIdOf(
  design: Exclude<PublishedDesignId, 'partial-checkpoints'>,
  scenario: ScenarioDoc,
  way: string | null | undefined,
  isBaseline: boolean,
): ComparisonSideId {
  switch (design) {
    case 'rawkv-cdc':
      return isBaseline ? 'without-cdc' : 'with-cdc';
    case 'ticdc':
      return isBaseline ? 'no-failures' : 'failures';
    case 'follower-replication':
      return scenario.config.replication.mode === 'leader' ? 'leader' : 'agents';
    case 'undo':
      // Such a baseline is another cluster than the run's own, whose redo log slows its sink and so changes what an undo loses.
      return isBaseline && !hasRedoLog(scenario) ? 'undo-alone' : methodOf(scenario, way);
  }
}

/** Returns the disaster recovery method that was used, or else the best one that the scenario has prepared for. */
function methodOf(scenario: ScenarioDoc, way: string | null | undefined): ComparisonSideId {
  if (way === 'undo' || way === 'redo' || way === 'flashback') return way;
  if (hasRedoLog(scenario)) return 'redo';
  return scenario.cluster.changefeeds.some((each) => each.syncpointIntervalUs !== undefined)
    ? 'undo'
    : 'unprepared';
}

/** True if a command has slowed or failed a materialized view; the remaining views are then called "the others". */
export function hasSlowedOrFailedView(sides: readonly ComparisonSide[]): boolean {
  return sides.some(({ stream }) => stream?.views.some(({ isTroubled }) => isTroubled) === true);
}
