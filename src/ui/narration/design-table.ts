import { P99_MIN_COUNT } from '../../model/range.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { say } from '../strings/index.ts';
import { comparisonSidesOf } from '../subjects/design-comparison.ts';
import type { DesignComparison, ComparisonSide } from '../subjects/design-comparison.ts';
import type { FigureId } from '../../model/figure-table.ts';
import { formatMetric } from './format-metric.ts';

/** A row of a design's table: one metric, with a cell for each compared side. */
export interface DesignComparisonRow {
  readonly id?: FigureId;
  readonly name: string;
  readonly cells: readonly string[];
}

export function comparisonSideName({ id, stream }: ComparisonSide, form: 'short' | 'inSentence'): string {
  if (id !== null) return say.designs.sides[id][form];
  return form === 'short' ? (stream?.id ?? '') : say.designs.cluster(stream?.id ?? '');
}

/**
 * Returns the compared runs or clusters in the order of the table's columns. Baselines come last, because the first column is emphasised. A
 * streaming cluster with global checkpoints counts as a baseline.
 */
export function designComparisonColumns(compared: DesignComparison): ComparisonSide[] {
  const isAlternative = ({ isBaseline, stream }: ComparisonSide) => isBaseline || stream?.scope === 'global';
  return comparisonSidesOf(compared).toSorted((a, b) => Number(isAlternative(a)) - Number(isAlternative(b)));
}

/** Returns the three rows of the table under a design's chart: what the design gains, and what that costs. */
export function designComparisonRows(
  design: PublishedDesignId,
  sides: readonly ComparisonSide[],
): DesignComparisonRow[] {
  const words = say.designs.rows;
  const row = (name: string, id: FigureId) => ({
    id,
    name,
    cells: sides.map(({ figures }) => formatMetric(id, figures[id])),
  });
  // If writes have failed, show their number: the latency of the remaining writes would look healthy.
  const writes = sides.some(({ figures }) => figures.failedWrites > 0)
    ? row(say.story.table.failed, 'failedWrites')
    : row(nameOfP99(sides), 'writeP99Ms');
  const medianLag = row(words.usualLag, 'medianLagMs');
  const crossZone = row(words.crossZone, 'crossZoneBytes');
  switch (design) {
    case 'rawkv-cdc':
      return [writes, crossZone, row(words.cdcP99, 'cdcP99Ms')];
    case 'ticdc':
      return [row(words.worstLag, 'worstLagMs'), medianLag, writes];
    case 'follower-replication':
      return [crossZone, row(words.replicaLag, 'replicaLagP50Ms'), writes];
    case 'undo':
      return [row(nameOfLoss(sides), 'atRiskMs'), row(words.rto, 'rtoMs'), medianLag];
    case 'partial-checkpoints':
      return [viewsRow(sides), row(nameOfAge(sides), 'othersAgeMs'), row(words.logKept, 'logKeptBytes')];
  }
}

function nameOfP99([own]: readonly ComparisonSide[]): string {
  const writes = own?.figures.writes ?? 0;
  const words = say.designs.rows;
  return writes > 0 && writes < P99_MIN_COUNT ? words.fewWrites(writes) : words.writeP99;
}

function nameOfLoss([own]: readonly ComparisonSide[]): string {
  const words = say.designs.rows;
  if (own === undefined || own.frame.recovery === null) return words.atRisk;
  return own.figures.rpoMs === null ? words.wouldLose : words.rpo;
}

/**
 * Returns the label of the table row that shows the age of materialized views. The label names the views that are left out of that age,
 * which may differ from those counted in the row above.
 */
function nameOfAge(sides: readonly ComparisonSide[]): string {
  const words = say.designs.rows;
  const troubledViews = sides
    .flatMap(({ stream }) => stream?.views ?? [])
    .filter(({ isTroubled }) => isTroubled);
  return troubledViews.length === 0
    ? words.worstAge
    : words.othersAge([...new Set(troubledViews.map(({ name }) => name))]);
}

function viewsRow(sides: readonly ComparisonSide[]): DesignComparisonRow {
  const words = say.designs.rows;
  const hasRestarts = sides.some(({ stream }) => (stream?.restarted.length ?? 0) > 0);
  return {
    name: hasRestarts ? words.restarted : words.fellBehind,
    cells: sides.map(({ stream, frame }) => {
      if (stream === null || (stream.views.length === 0 && !hasRestarts)) return '–';
      // A materialized view that is being delayed right now counts as behind too, because its card already shows the delay.
      const currentViews = frame.streams.find(({ id }) => id === stream.id)?.views ?? [];
      const behind = stream.views.filter(
        ({ name, fellBehind }) =>
          fellBehind || currentViews.some((view) => view.name === name && view.cause !== undefined),
      );
      // A view that has never committed has no age, and so is not among `stream.views`. It can be restarted all the same.
      return hasRestarts
        ? words.of(stream.restarted.length, Math.max(stream.views.length, currentViews.length))
        : words.of(behind.length, stream.views.length);
    }),
  };
}
