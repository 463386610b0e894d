import { isDeepEqual } from '../../base/deep-equal.ts';
import {
  flatCurveReasonOf,
  unplottedLowerBoundFigures,
  isSignificantDifference,
  isFigureLowerBound,
  type PlottedFigureId,
  type TradeOffStatusReason,
  type PointResult,
  type TradeOffPointStatus,
} from '../../model/trade-off.ts';
import type { TradeOffRemark } from '../../model/words/trade-off.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { publishedDesignOf } from '../../scenario/library/design-of.ts';
import { TRADE_OFF_DIALS, type TradeOffDial } from '../../scenario/trade-off/dials.ts';
import { notesOnTradeOff } from '../../scenario/trade-off/notes.ts';
import { longestRunUs, type PlannedChartPoint, type VaryPlan } from '../../scenario/trade-off/plan.ts';
import { resultOfPoint, type TradeOffRunResults } from '../../scenario/trade-off/report.ts';
import type { VaryRequest } from '../../scenario/trade-off/request.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { comparisonSideIdOf } from '../subjects/design-comparison.ts';
import { formatMetric } from './format-metric.ts';
import type { MetricComparison } from '../strings/en/trade-off.ts';
import { marked } from '../strings/marked.ts';
import { nameOfField } from './field-name.ts';

/** The state of a trade-off plot, which varies one setting over several runs: the planned runs, the results so far, and the selected point. */
export interface TradeOffCurves {
  readonly plan: VaryPlan;
  readonly answers: TradeOffRunResults;
  readonly chosen: PlannedChartPoint;
}

export interface TradeOffPointWithResult {
  readonly point: PlannedChartPoint;
  readonly result: PointResult | null;
}

/** Returns the trade-off's points with their results, in the order of the x axis. */
export function tradeOffPointsWithResults({ plan, answers }: TradeOffCurves): TradeOffPointWithResult[] {
  return plan.values
    .flatMap((value) => plan.points.filter((point) => point.value === value))
    .map((point) => ({ point, result: resultOfPoint(plan, answers, point) }));
}

/** Returns the points at the selected value of the setting, one for each line of the plot. */
export function pointsAtSelectedValue(curves: TradeOffCurves): TradeOffPointWithResult[] {
  return tradeOffPointsWithResults(curves).filter(({ point }) => point.value === curves.chosen.value);
}

export function nameOfSetting({ dial, over: [path = ''], runs: [run] }: VaryPlan): string {
  return dial
    ? say.tradeOff.dials[dial].setting
    : (run && nameOfField(run, path)) || path.replace(/^config\.|.*\.sink\./, '');
}

export function formatSettingValue({ dial: id, values }: VaryPlan, value: string): string {
  const dial: TradeOffDial | null = id && TRADE_OFF_DIALS[id];
  const label = dial?.labels?.[values.indexOf(value)] ?? value;
  return label.length > 24
    ? `#${values.indexOf(value) + 1}`
    : label.replace(/^([\d.]+)(us|ms|s)$/, '$1\u00a0$2').replace('\u00a0us', '\u00a0µs');
}

/** Returns the legend's name for a point's line; '' if the plot has only one line. */
export function plotLineName(
  { against, dial, points }: VaryPlan,
  { line, run, stream }: PlannedChartPoint,
): string {
  const { lines } = say.tradeOff;
  const design = publishedDesignOf(points[0]?.run ?? null);
  if (points.every((point) => point.line === 'own')) return '';
  if (line === 'hlc') return 'HLC';
  if (against === 'dial' && dial !== null) {
    const { legend }: TradeOffDial = TRADE_OFF_DIALS[dial];
    return lines[legend ?? 'flags'][line];
  }
  if (against === 'clicks') return lines.clicks[line];
  if (against === 'flags' || design === null) return lines.flags[line];
  const recoveryMethod = run.commands.findLast((each) => each.do === 'recover')?.way;
  const side =
    design === 'partial-checkpoints'
      ? run.cluster.streaming?.[stream]?.scope
      : comparisonSideIdOf(design, run, recoveryMethod, line === 'baseline');
  return say.designs.sides[side ?? 'view'].short;
}

/** Formats a plotted value. Unlike in tables, zero is printed as "0". */
export function formatPlottedValue(id: PlottedFigureId, value: number | null): string {
  return value === 0 ? '0' : formatMetric(id, value);
}

export function formatPointMetric(id: PlottedFigureId, result: PointResult | null): string {
  if (result === null) return '…';
  const value = result.figures[id];
  return `${isFigureLowerBound(id, result.status) && value !== null ? '≥\u00a0' : ''}${formatPlottedValue(id, value)}`;
}

export function describePointReason(reason: TradeOffStatusReason): string {
  return 'is' in reason ? say.tradeOff.notes[reason.is](reason.about) : tell(reason, namesOf(null));
}

export function describePointStatus({ status, why }: PointResult): string {
  return [say.tradeOff.statuses[status], ...why.map(describePointReason)].join(' ').trim();
}

/**
 * Describes the selected point of a trade-off. The text states values, never an optimum or a cause, since each point is one seed. A point
 * whose run is not ok is not compared.
 */
export function describeTradeOff(curves: TradeOffCurves): string {
  const { plan, chosen } = curves;
  const words = say.tradeOff;
  const selectedPoints = pointsAtSelectedValue(curves);
  const value = marked`[[|${formatSettingValue(plan, chosen.value)}]]`;
  const opening = plan.dial
    ? words.dials[plan.dial].opening(value)
    : words.opening(nameOfSetting(plan), value);
  const result = selectedPoints.find(({ point }) => point === chosen)?.result ?? null;
  if (result === null) return words.running(opening);
  if (result.status !== 'ok') {
    const bounds = unplottedLowerBoundFigures(result, plan.figures).map((id) =>
      words.bound(words.figures[id], formatPointMetric(id, result)),
    );
    const reasons = [...result.why.slice(0, 2).map(describePointReason), ...bounds];
    return words.bad(opening, words.endings[result.status], reasons.slice(0, 3).join(' '));
  }

  const okPoints = selectedPoints.filter((each) => each.result?.status === 'ok');
  const [upper, lower] = plan.figures.map((id) => contrastOf(plan, id, okPoints));
  const isSettingSweep = plan.against !== 'flags' && okPoints.length === selectedPoints.length;
  if (
    plan.dial &&
    upper &&
    lower &&
    isSettingSweep &&
    isDeepEqual(plan.figures, TRADE_OFF_DIALS[plan.dial].figures)
  )
    return words.dials[plan.dial].says(opening, upper, lower);
  return words.says(opening, [upper ?? [], lower ?? []].flat());
}

function contrastOf(
  plan: VaryPlan,
  id: PlottedFigureId,
  points: readonly TradeOffPointWithResult[],
): MetricComparison | null {
  const [own, other] = points.flatMap(({ point, result }) => {
    const value = result?.figures[id] ?? null;
    return value === null
      ? []
      : { value, words: formatPlottedValue(id, value), line: plotLineName(plan, point) };
  });
  if (own === undefined) return null;
  const valueDifference =
    other !== undefined && other.words !== own.words && isSignificantDifference(id, own.value, other.value)
      ? own.value - other.value
      : 0;
  return {
    name: say.tradeOff.figures[id],
    own: own.words,
    other: other?.words ?? '',
    ownLine: own.line,
    otherLine: other?.line ?? '',
    sign: Math.sign(valueDifference),
  };
}

/** The note shown under a trade-off's sentence. */
interface Note {
  readonly words: string;
  readonly warns?: TradeOffPointStatus;
  /** A button beside the note, which runs the trade-off again with a changed request. */
  readonly offer?: { readonly label: string; readonly change: Partial<VaryRequest> } | undefined;
}

export function noteOnTradeOff(curves: TradeOffCurves): Note {
  const { plan, answers, chosen } = curves;
  const words = say.tradeOff;
  if (answers.includes(null))
    return { words: words.progress(answers.filter((each) => each !== null).length, answers.length) };
  const allPoints = tradeOffPointsWithResults(curves);
  // Skip the warnings of individual runs, which are too long for the note under the plot. The form for choosing the setting shows them.
  const cautions = [...plan.warnings.filter(({ is }) => is !== 'runWarning'), ...notesOnTradeOff(plan)];
  const hasCaution = (kind: TradeOffRemark['is']) => cautions.some(({ is }) => is === kind);
  const offer =
    hasCaution('rpoMoment') && !plan.figures.includes('medianAtRiskMs')
      ? { label: words.showMedian, change: { figures: 'medianAtRiskMs,rpoMs' } }
      : undefined;
  // These warnings already explain why a plotted line is flat, so add no other note about that.
  const note =
    noteOnPoints(plan, allPoints) ??
    (hasCaution('ignored') || hasCaution('throttled') || hasCaution('rpoMoment')
      ? null
      : noteOnFlatness(plan, allPoints));
  const sentences = [note?.words ?? [], cautions.map(describePointReason)].flat();
  return { ...note, words: sentences.join(' ') || words.hint(chosen.run.seed), offer: note?.offer ?? offer };
}

function noteOnPoints(plan: VaryPlan, all: readonly TradeOffPointWithResult[]): Note | null {
  const words = say.tradeOff;
  // A longer run would not help if the disaster came too early, since the disaster keeps its time.
  const needsTime = ({ result }: TradeOffPointWithResult) =>
    result?.status === 'unfinished' && !result.why.some((why) => 'is' in why && why.is === 'earlyDisaster');
  const until = Math.min(LIMITS.untilUs, 2 * longestRunUs(plan));
  const offer = all.some(needsTime) ? { label: words.longer, change: { until } } : undefined;
  for (const status of ['broken', 'unjudged', 'unfinished', 'degraded'] as const) {
    const badPoints = all.filter(({ result }) => result?.status === status);
    const [first] = badPoints;
    if (first === undefined) continue;
    const values = [...new Set(badPoints.map(({ point }) => formatSettingValue(plan, point.value)))];
    // If only one curve has bad points, name it. Otherwise the note would seem to reject the other curves' points at the same values.
    const line = all.every(({ point, result }) => point.line === first.point.line || result?.status === 'ok')
      ? plotLineName(plan, first.point)
      : '';
    const [why] = first.result?.why ?? [];
    const noteText =
      line === '' || why === undefined
        ? words.badAt(values, words.endings[status])
        : words.badOnLine(values, line, words.endings[status], describePointReason(why));
    return { words: noteText, warns: status, offer };
  }
  const [reason] = all.flatMap(({ result }) => result?.why ?? []);
  return reason === undefined ? null : { words: describePointReason(reason) };
}

/**
 * Returns a note that the varied setting has no effect, worded for the first plotted line whose runs differ at all; null if any line shows
 * an effect.
 */
function noteOnFlatness(plan: VaryPlan, all: readonly TradeOffPointWithResult[]): Note | null {
  const words = say.tradeOff;
  const lines = plan.points
    .filter(({ value }) => value === plan.values[0])
    .map((first) => ({
      name: plotLineName(plan, first),
      flat: flatCurveReasonOf(
        all.flatMap(({ point, result }) => (point.line === first.line ? (result ?? []) : [])),
        plan.figures,
      ),
    }));
  if (lines.some(({ flat }) => flat === null)) return null;
  for (const { name, flat } of lines) {
    if (flat === null || !('id' in flat)) continue;
    const { is, id, least, most } = flat;
    return {
      words: words.flat[is](
        words.onLine(words.figures[id], name),
        formatPlottedValue(id, least),
        formatPlottedValue(id, most),
      ),
      offer:
        is === 'otherFigure'
          ? { label: words.showFigure, change: { figures: `${id},${plan.figures[0]}` } }
          : undefined,
    };
  }
  return {
    words: words.flat[lines.every(({ flat }) => flat?.is === 'unmeasured') ? 'unmeasured' : 'identical'],
  };
}
