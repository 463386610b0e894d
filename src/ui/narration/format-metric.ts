import { FIGURES } from '../../model/figure-table.ts';
import type { FigureId } from '../../model/figure-table.ts';
import { US_PER_MS } from '../../model/time.ts';
import { briefDuration, bytes, formatCount, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/** Ages are written in seconds whatever their size, so that two of them compare at a glance. */
const DURATION_METRICS: ReadonlySet<FigureId> = new Set<FigureId>([
  'lagMs',
  'medianLagMs',
  'worstLagMs',
  'atRiskMs',
  'medianAtRiskMs',
  'rpoMs',
  'othersAgeMs',
]);

/** Formats the value of a metric for tables and cards. */
export function formatMetric(id: FigureId, value: number | null): string {
  if (value === null) return '–';
  const { unit } = FIGURES[id];
  if (unit === 'ms') return (DURATION_METRICS.has(id) ? secondsWithTenths : briefDuration)(msToUs(value));
  if (value === 0) return say.story.table.none;
  return unit === 'bytes' ? bytes(value) : formatCount(Math.round(value));
}

/** Converts milliseconds, the unit of metrics, to microseconds, the unit that sentences take. */
export function msToUs(ms: number): number {
  return Math.round(ms * US_PER_MS);
}
