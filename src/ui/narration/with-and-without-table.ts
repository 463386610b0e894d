import type { ExperimentState, ExperimentFigures } from '../../model/experiment.ts';
import type { FigureId } from '../../model/figure-table.ts';
import { secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { effectOnMetric } from './effect.ts';
import { formatMetric } from './format-metric.ts';

/**
 * When the runs with and without a click are compared, a write more than this many times slower than the other run's slowest counts as a
 * stall, even before further pairs of runs confirm it.
 */
const STALL_FACTOR = 10;

export interface WithAndWithoutActionRow {
  readonly id?: FigureId;
  /** The id of the changefeed or view whose worst lag the row shows. */
  readonly lagOf?: string | null;
  readonly name: string;
  readonly cells: readonly [withIt: string, withoutIt: string];
  /** True if the row is highlighted, because the difference between its two cells is not due to chance. */
  readonly isLit: boolean;
}

/**
 * Returns the rows of the table that compares the runs with and without a user's click: up to three metrics, measured from the click to the
 * playhead.
 */
export function withAndWithoutActionRows(
  experiment: ExperimentState,
  changefeed: string | null,
): WithAndWithoutActionRow[] {
  return [...writeRows(experiment), ...lagRows(experiment, changefeed)];
}

function writeRows(experiment: ExperimentState): WithAndWithoutActionRow[] {
  const words = say.story.table;
  const { with: a, without: b } = experiment.latest;
  const service = effectOnMetric(experiment, 'withoutService') ?? effectOnMetric(experiment, 'failedWrites');
  const hasWaits = a.waitedWrites + b.waitedWrites > 0;
  const hasFailures = a.failedWrites + b.failedWrites > 0;
  const row = (name: string, id: FigureId, direction: number): WithAndWithoutActionRow => {
    const cells = [formatMetric(id, a[id]), formatMetric(id, b[id])] as const;
    return { id, name, cells, isLit: cells[0] !== cells[1] && ((a[id] ?? 0) - (b[id] ?? 0)) * direction > 0 };
  };
  const direction =
    service === undefined ? Number(stallsAlone(a, b)) - Number(stallsAlone(b, a)) : service.b - service.a;
  const slowest = row(words.slowest, 'slowestWriteMs', hasWaits ? direction : 0);
  if (hasFailures) return [slowest, row(words.failed, 'failedWrites', direction)];
  // While writes still wait, do not compare their number: a blocked client sends no more, so the run that stays down could look better.
  if (b.waitingWrites > 0) return [slowest, row(words.withoutService, 'withoutServiceMs', direction)];
  if (hasWaits) return [slowest, row(words.waited, 'waitedWrites', direction)];
  const latency = effectOnMetric(experiment, 'latency');
  const retriedRow = row(words.retried, 'retriedWrites', 1);
  // If the user's action slowed the test write sent with it, omit the mean latency: that one write would raise the mean, as if the other
  // writes were slower.
  if (experiment.pair.testWrites.length > 0) return [slowest, retriedRow];
  if (latency === undefined || a.meanWriteMs === null || b.meanWriteMs === null) return [slowest, retriedRow];
  // Highlight the row only if it agrees with the measured latency effect. That effect may concern one Region and ends with the measurement,
  // whereas the row covers all writes up to the playhead.
  const cells = [`${a.meanWriteMs.toFixed(2)} ms`, `${b.meanWriteMs.toFixed(2)} ms`] as const;
  const isSameDirection = (a.meanWriteMs - b.meanWriteMs) * (latency.b - latency.a) > 0;
  return [{ name: words.mean, cells, isLit: isSameDirection && cells[0] !== cells[1] }, retriedRow];
}

function stallsAlone(own: ExperimentFigures, other: ExperimentFigures): boolean {
  return (
    own.waitedWrites > 0 && (own.slowestWriteMs ?? 0) > STALL_FACTOR * (other.slowestWriteMs ?? Infinity)
  );
}

function lagRows(experiment: ExperimentState, changefeed: string | null): WithAndWithoutActionRow[] {
  const effect = effectOnMetric(experiment, 'lag', changefeed) ?? effectOnMetric(experiment, 'lag');
  const worstLagOf = ({ lags }: ExperimentFigures) =>
    lags.find(({ id }) => id === (effect?.subject ?? changefeed))?.worstUs;
  const [a, b] = [worstLagOf(experiment.latest.with), worstLagOf(experiment.latest.without)];
  if (a === undefined) return [];
  return [
    {
      name: say.story.table.worstLag,
      lagOf: effect?.subject ?? changefeed,
      cells: [secondsWithTenths(a), b === undefined ? '–' : secondsWithTenths(b)],
      isLit: effect !== undefined,
    },
  ];
}
