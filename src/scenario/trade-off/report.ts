import { must } from '../../base/assert.ts';
import {
  PLOTTED_FIGURE_IDS,
  type PointResults,
  type CurveKind,
  type TradeOffStatusReason,
  type PointResult,
} from '../../model/trade-off.ts';
import { linkTimeToReplayWholeRun } from '../document/continuation.ts';
import { rawKvLagSourcesOf } from '../document/rawkv-lag.ts';
import { runAddress, writeAddress } from '../link/address.ts';
import { NO_VIEWPOINT } from '../link/viewpoint.ts';
import type { PlannedChartPoint, VaryPlan } from './plan.ts';

/** What `raftide vary --json` prints (docs/reference/json.md#vary). */
export interface VaryReport {
  readonly v: 1;
  readonly scenario: string;
  readonly over: readonly string[];
  readonly points: readonly VaryPoint[];
  /** Warnings about a doubtful value list, sink or filter; absent if there are none. */
  readonly warnings?: readonly string[];
}

export interface VaryPoint extends Omit<PointResult, 'why'> {
  readonly value: string;
  readonly line: CurveKind;
  readonly why: string | null;
  /** The link that opens the run behind this point of the chart; null if its document is too large for a link. */
  readonly link: string | null;
}

/** The results of a plan's runs, in their order; an entry is null until its run has finished. */
export type TradeOffRunResults = readonly (PointResults | null)[];

export function resultOfPoint(
  plan: VaryPlan,
  answers: TradeOffRunResults,
  point: PlannedChartPoint,
): PointResult | null {
  const answer = answers[plan.runs.indexOf(point.run)];
  const result = answer?.[point.stream] ?? answer?.[0] ?? null;
  return result !== null && skipsDefault(plan, point)
    ? { ...result, why: [...result.why, { is: 'defaultDelay', about: point.value }] }
    : result;
}

/**
 * True if RawKV's extra changefeed lag applies to other points of a trade-off curve but not to this one. In a scenario without raw keys it
 * applies only to non-default values, so the curve dips at the default.
 */
function skipsDefault({ points }: VaryPlan, { run, line }: PlannedChartPoint): boolean {
  const lagSources = rawKvLagSourcesOf(run);
  const others = points.filter((other) => other.line === line).map((other) => rawKvLagSourcesOf(other.run));
  return (
    lagSources.safeIntervalFor === 'none' &&
    others.some(
      (other) => other.safeIntervalFor === 'all' || (other.cachesTimestamps && !lagSources.cachesTimestamps),
    )
  );
}

/** Builds the report of a trade-off. Its links begin with `base`. */
export async function varyReport(
  plan: VaryPlan,
  answers: TradeOffRunResults,
  base: string,
  inWords: (why: TradeOffStatusReason) => string,
): Promise<VaryReport> {
  const points = plan.points.map(async (point): Promise<VaryPoint> => {
    const { value, line, run, clicks } = point;
    const { status, why, figures, fingerprint } = must(
      resultOfPoint(plan, answers, point),
      'the result of a point',
    );
    const link = await writeAddress(
      runAddress(run, { ...NO_VIEWPOINT, at: linkTimeToReplayWholeRun(run), clicks }),
    );
    return {
      value,
      line,
      status,
      why: why.map(inWords).join(' ') || null,
      figures,
      fingerprint,
      link: link.ok ? `${base}${link.value}` : null,
    };
  });
  return {
    v: 1,
    scenario: plan.scenario,
    over: plan.over,
    points: await Promise.all(points),
    ...(plan.warnings.length > 0 && { warnings: plan.warnings.map(inWords) }),
  };
}

export function varyCsv({ points }: VaryReport): string {
  const rows = points.map(({ value, line, status, figures, why, link }) => [
    value,
    line,
    status,
    ...PLOTTED_FIGURE_IDS.map((id) => figures[id]),
    why,
    link,
  ]);
  return [['value', 'line', 'status', ...PLOTTED_FIGURE_IDS, 'why', 'link'], ...rows]
    .map((row) => `${row.map(csvCell).join(',')}\n`)
    .join('');
}

/** Escapes a CSV cell. A leading apostrophe keeps a spreadsheet from treating text as a formula. */
function csvCell(cell: string | number | null): string {
  const cellText = String(cell ?? '');
  const text = /^[=+\-@\t\r]/.test(cellText) && Number.isNaN(Number(cellText)) ? `'${cellText}` : cellText;
  return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
