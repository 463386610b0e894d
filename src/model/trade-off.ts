import type { FigureId } from './figure-table.ts';
import type { WaitStatement } from './words/causes.ts';
import type { OutcomeStatement } from './words/outcome.ts';
import type { TradeOffRemark } from './words/trade-off.ts';

/**
 * The metrics that a trade-off chart plots against a setting. Each point is one seed, so two values count as different only if they differ
 * by more than `share` of the greater and by more than `least`. `grows` means that a longer run could only raise the metric, so an
 * unfinished run gives a lower bound.
 */
export const PLOTTED_FIGURES = {
  opsPerS: { share: 0.1, least: 1, grows: false },
  writeP50Ms: { share: 0.1, least: 0.3, grows: false },
  writeP99Ms: { share: 0.25, least: 2, grows: false },
  // The tolerance for time without service is wide, because an election timeout is drawn from one to two times its setting.
  withoutServiceMs: { share: 0.5, least: 100, grows: true },
  medianLagMs: { share: 0.1, least: 150, grows: false },
  // The tolerance is a fifth, because random backoffs change a long lag by that much.
  worstLagMs: { share: 0.2, least: 500, grows: true },
  sessionsLost: { share: 0, least: 0, grows: true },
  medianAtRiskMs: { share: 0.1, least: 150, grows: false },
  rpoMs: { share: 0.1, least: 500, grows: false },
  rtoMs: { share: 0.1, least: 500, grows: false },
  crossZoneBytes: { share: 0.1, least: 100, grows: false },
  replicaLagP50Ms: { share: 0.1, least: 0.15, grows: false },
  othersAgeMs: { share: 0.1, least: 500, grows: true },
  logKeptBytes: { share: 0.25, least: 500, grows: true },
  readP50Ms: { share: 0.1, least: 0.3, grows: false },
  readP99Ms: { share: 0.25, least: 2, grows: false },
  wholeAfterMs: { share: 0.1, least: 300, grows: false },
} as const satisfies Partial<Record<FigureId, object>>;

export type PlottedFigureId = keyof typeof PLOTTED_FIGURES;

export const PLOTTED_FIGURE_IDS = Object.keys(PLOTTED_FIGURES) as readonly PlottedFigureId[];

/** The two metrics that a trade-off chart plots, above and below its slider. */
export type PlottedFigurePair = readonly [PlottedFigureId, PlottedFigureId];

export type TradeOffPointFigures = Readonly<Record<PlottedFigureId, number | null>>;

export type CurveKind = 'own' | 'baseline' | 'hlc';

/** The status of a point of a trade-off chart: the first of these that applies (docs/guides/trade-offs.md#failed-runs). */
export type TradeOffPointStatus = 'broken' | 'unjudged' | 'unfinished' | 'degraded' | 'ok';

export type TradeOffStatusReason = OutcomeStatement | WaitStatement | TradeOffRemark;

export interface PointResult {
  readonly status: TradeOffPointStatus;
  readonly why: readonly TradeOffStatusReason[];
  readonly figures: TradeOffPointFigures;
  /** The run's fingerprint; null if the run did not reach its end. */
  readonly fingerprint: string | null;
}

/** The result of one run of a trade-off chart, or one result for each of the run's streaming clusters. */
export type PointResults = readonly PointResult[];

export function buildPointFigures(valueOf: (id: PlottedFigureId) => number | null): TradeOffPointFigures {
  return Object.fromEntries(PLOTTED_FIGURE_IDS.map((id) => [id, valueOf(id)])) as TradeOffPointFigures;
}

export function crashedRunResults(error: unknown): PointResults {
  const [message = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  return [
    {
      status: 'unjudged',
      why: [{ is: 'crashed', about: message }],
      figures: buildPointFigures(() => null),
      fingerprint: null,
    },
  ];
}

export function isSignificantDifference(id: PlottedFigureId, a: number, b: number): boolean {
  const { share, least } = PLOTTED_FIGURES[id];
  return Math.abs(a - b) > Math.max(least, share * Math.max(a, b));
}

export function isFigureLowerBound(id: PlottedFigureId, status: TradeOffPointStatus): boolean {
  return status === 'unfinished' && PLOTTED_FIGURES[id].grows;
}

/**
 * Returns the metrics of a trade-off chart's point that are only lower bounds because its run did not finish. Considers the worst lag, the
 * time without service and the other views' age, except those that are zero or plotted anyway (`shown`).
 */
export function unplottedLowerBoundFigures(
  { status, figures }: Omit<PointResult, 'why'>,
  shown: PlottedFigurePair,
): PlottedFigureId[] {
  return (['worstLagMs', 'withoutServiceMs', 'othersAgeMs'] as const).filter(
    (id) => isFigureLowerBound(id, status) && (figures[id] ?? 0) > 0 && !shown.includes(id),
  );
}

interface FigureRange {
  readonly id: PlottedFigureId;
  readonly least: number;
  readonly most: number;
}

/**
 * Why a trade-off curve shows no effect of its setting. The value range is that of the metric that changes most: one of the two plotted for
 * `undecided`, and one that changes beyond chance for `otherFigure`.
 */
export type FlatCurveReason =
  | { readonly is: 'unmeasured' | 'identical' }
  | (FigureRange & { readonly is: 'otherFigure' | 'undecided' });

/**
 * Returns why a trade-off curve is flat. Null if a run is not `ok`, or if one of the `shown` metrics changes beyond chance or was measured
 * at only some points.
 */
export function flatCurveReasonOf(
  line: readonly Omit<PointResult, 'why'>[],
  shown: PlottedFigurePair,
): FlatCurveReason | null {
  const ranges = PLOTTED_FIGURE_IDS.flatMap((id) => {
    const values = line.flatMap(({ figures }) => figures[id] ?? []);
    return values.length === 0 ? [] : { id, least: Math.min(...values), most: Math.max(...values) };
  });
  const variesSignificantly = ({ id, least, most }: FigureRange) => isSignificantDifference(id, least, most);
  const hasGap = ({ id }: FigureRange) => line.some(({ figures }) => figures[id] === null);
  const relativeSpreadOf = ({ least, most }: FigureRange) => (most === least ? 0 : (most - least) / most);
  ranges.sort((a, b) => relativeSpreadOf(b) - relativeSpreadOf(a));
  const plottedRanges = ranges.filter(({ id }) => shown.includes(id));
  if (
    line.some(({ status }) => status !== 'ok') ||
    plottedRanges.some(variesSignificantly) ||
    plottedRanges.some(hasGap)
  )
    return null;
  const [widest] = plottedRanges;
  if (widest === undefined) return { is: 'unmeasured' };
  // Compare the metrics too: the trace does not record every byte, so runs with equal fingerprints can still differ in them.
  if (
    new Set(line.map(({ fingerprint }) => fingerprint)).size === 1 &&
    ranges.every((each) => relativeSpreadOf(each) === 0)
  )
    return { is: 'identical' };
  const otherVaryingRange = ranges.find(variesSignificantly);
  return otherVaryingRange === undefined
    ? { ...widest, is: 'undecided' }
    : { ...otherVaryingRange, is: 'otherFigure' };
}
