import { actionStatement } from '../../model/actions/index.ts';
import { blocksUntilUserActs, describeWait, currentWaitsOf } from '../../model/cause.ts';
import type { FigureValues } from '../../model/figure-table.ts';
import type { Outcome } from '../../model/outcome.ts';
import { describeCommandProblems, describeOutcome } from '../../model/describe-outcome.ts';
import {
  buildPointFigures,
  isFigureLowerBound,
  PLOTTED_FIGURES,
  type PlottedFigureId,
  type PointResult,
  type TradeOffPointStatus,
} from '../../model/trade-off.ts';
import { isDisasterDataLoss } from '../../model/verdict.ts';
import type { OutcomeStatement } from '../../model/words/outcome.ts';
import type { TradeOffRemark } from '../../model/words/trade-off.ts';
import type { Refusal } from '../api.ts';

/**
 * The warnings of checks that gave up at their effort limit. They give a trade-off chart's point the status `unjudged`, but make none of
 * its metrics wrong.
 */
const OUT_OF_EFFORT: ReadonlySet<string> = new Set(['unjudged.keys', 'unjudged.old-reads']);

/** Metrics that mean nothing until a checkpoint has begun to advance regularly. Before that they only reflect the length of the run. */
const NEED_A_PERIOD: ReadonlySet<PlottedFigureId> = new Set([
  'medianLagMs',
  'worstLagMs',
  'medianAtRiskMs',
  'rpoMs',
  'rtoMs',
  'othersAgeMs',
]);

/**
 * Converts a run to a point of a trade-off chart. The point keeps only the metrics that its status allows, so that a failure cannot look
 * like a good result.
 */
export function tradeOffPointOf(
  outcome: Outcome,
  refusals: readonly Refusal[],
  measured: FigureValues,
  tooShort: TradeOffRemark | null,
): Omit<PointResult, 'fingerprint'> {
  const gaveUp = outcome.notJudged.filter(({ says }) => OUT_OF_EFFORT.has(says[0]));
  const notJudged = outcome.notJudged.filter((each) => !gaveUp.includes(each));
  const [status, why] = statusOf({ ...outcome, notJudged }, refusals, measured.rtoMs !== null);
  const isMeasured = status === 'ok' || status === 'degraded';
  const kept = (isKept: (id: PlottedFigureId) => boolean) =>
    buildPointFigures((id) => {
      const value = measured[id];
      return isKept(id) && value !== null ? Math.round(value * 1_000) / 1_000 : null;
    });
  const isExact = (id: PlottedFigureId) => isMeasured && (tooShort === null || !NEED_A_PERIOD.has(id));

  if (gaveUp[0] !== undefined && (isMeasured || status === 'unfinished'))
    return { status: 'unjudged', why: [['outcome.not-judged', gaveUp[0].says]], figures: kept(isExact) };
  if (tooShort !== null && isMeasured)
    return {
      status: 'unfinished',
      why: [tooShort, ...why],
      figures: kept((id) => isExact(id) || PLOTTED_FIGURES[id].grows),
    };
  return { status, why, figures: kept((id) => isMeasured || isFigureLowerBound(id, status)) };
}

function statusOf(
  outcome: Outcome,
  refusals: readonly Refusal[],
  isRecovered: boolean,
): [TradeOffPointStatus, PointResult['why']] {
  const { safety, notJudged, service, reads, delivery, damage, result } = outcome;
  if (result === 'broken') return ['broken', [{ is: 'violated', about: safety.violated.join(', ') }]];

  // A changefeed that has not caught up does not give a trade-off chart's point the status `unjudged`: its lag is still a valid lower
  // bound.
  const notJudgedReasons = notJudged.filter(({ says }) => says[0] !== 'unjudged.unfinished');
  const [unjudged] = [
    ...notJudgedReasons.map(({ says }): OutcomeStatement => ['outcome.not-judged', says]),
    ...refusals.map(({ action, reason }): OutcomeStatement => [
      'outcome.not-carried-out',
      actionStatement(action),
      reason,
      false,
    ]),
    ...describeCommandProblems({ ...outcome, discouraged: [] }),
  ];
  // If the run could not be judged because something waits for a person to act, name that wait first, since it is the root cause.
  const blockedWait = currentWaitsOf(outcome).find(({ cause }) => blocksUntilUserActs(cause));
  if (blockedWait !== undefined && notJudgedReasons[0]?.says[0] === 'unjudged.rest' && unjudged !== undefined)
    return ['unjudged', [describeWait(blockedWait), unjudged]];
  if (unjudged !== undefined) return ['unjudged', [unjudged]];

  // Give a run that recovered from a disaster the status `ok`, since the loss and downtime are what such a run is meant to measure.
  if (isRecovered && damage.every(isDisasterDataLoss)) return ['ok', []];

  const hasOpenGap =
    service.gaps.some(({ untilMs }) => untilMs === null) || (reads?.openGaps.length ?? 0) > 0;
  if (
    !isRecovered &&
    (hasOpenGap ||
      notJudged.length > 0 ||
      delivery.some(({ state, cause }) => state === 'behind' || cause !== null))
  ) {
    const [wait] = currentWaitsOf(outcome);
    return ['unfinished', wait === undefined ? describeOutcome(outcome) : [describeWait(wait)]];
  }
  return result === 'degraded' ? ['degraded', describeOutcome(outcome)] : ['ok', []];
}
