import { statementOf } from '../../model/actions/index.ts';
import { tellWait, waitsOf } from '../../model/cause.ts';
import type { FigureValues } from '../../model/figure-table.ts';
import type { Outcome } from '../../model/outcome.ts';
import { tellCommands, tellOutcome } from '../../model/tell-outcome.ts';
import { figuresBy, PLOTTED, type PointResult, type PointStatus } from '../../model/trade-off.ts';
import { isOfDisaster } from '../../model/verdict.ts';
import type { OutcomeStatement } from '../../model/words/outcome.ts';
import type { Refusal } from '../api.ts';

/** A run as a point of a trade-off. It keeps only the figures that its status allows, so that a failure cannot look like a good result. */
export function judgePoint(
  outcome: Outcome,
  refusals: readonly Refusal[],
  measured: FigureValues,
): Omit<PointResult, 'fingerprint'> {
  const [status, why] = statusOf(outcome, refusals, measured.rtoMs !== null);
  const figures = figuresBy((id) => {
    const value = measured[id];
    const isKept = status === 'ok' || status === 'degraded' || (status === 'unfinished' && PLOTTED[id].grows);
    return isKept && value !== null ? Math.round(value * 1_000) / 1_000 : null;
  });
  return { status, why, figures };
}

function statusOf(
  outcome: Outcome,
  refusals: readonly Refusal[],
  isRecovered: boolean,
): [PointStatus, PointResult['why']] {
  const { safety, notJudged, service, reads, delivery, damage, result } = outcome;
  if (result === 'broken') return ['broken', [{ is: 'violated', about: safety.violated.join(', ') }]];

  // A changefeed that is still behind has a lower bound of its lag.
  const doubts = notJudged.filter(({ says }) => says[0] !== 'unjudged.unfinished');
  const [unjudged] = [
    ...doubts.map(({ says }): OutcomeStatement => ['outcome.not-judged', says]),
    ...refusals.map(({ action, reason }): OutcomeStatement => [
      'outcome.not-carried-out',
      statementOf(action),
      reason,
      false,
    ]),
    ...tellCommands({ ...outcome, discouraged: [] }),
  ];
  if (unjudged !== undefined) return ['unjudged', [unjudged]];

  // The loss and the downtime of a disaster are what such a run measures.
  if (isRecovered && damage.every(isOfDisaster)) return ['ok', []];

  const hasOpenGap =
    service.gaps.some(({ untilMs }) => untilMs === null) || (reads?.openGaps.length ?? 0) > 0;
  if (
    !isRecovered &&
    (hasOpenGap ||
      notJudged.length > 0 ||
      delivery.some(({ state, cause }) => state === 'behind' || cause !== null))
  ) {
    const [wait] = waitsOf(outcome);
    return ['unfinished', wait === undefined ? tellOutcome(outcome) : [tellWait(wait)]];
  }
  return result === 'degraded' ? ['degraded', tellOutcome(outcome)] : ['ok', []];
}
