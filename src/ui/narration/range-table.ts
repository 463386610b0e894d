import { P99_MIN_COUNT } from '../../model/range.ts';
import type { RangeFigures, TimeRange } from '../../model/range.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { briefDuration, bytes, formatCount, formatDecimal, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { msToUs } from './format-metric.ts';

/** A row of the table of measured time ranges, with one or two values in each cell. */
export interface TimeRangeTableRow {
  readonly name: string;
  readonly cells: readonly string[];
}

/** Selects the rows that a table of time ranges shows besides the standard metrics. */
export interface RangeTableOptions {
  readonly design: PublishedDesignId | null;
  readonly hasReads: boolean;
}

const EMPTY_CELL = '–';
const FOOTNOTE_MARK = '*';

const orDash = (format: (value: number) => string) => (value: number | null | undefined) =>
  value === null || value === undefined ? EMPTY_CELL : format(value);
const latency = orDash((ms) => briefDuration(msToUs(ms)));
const formatAge = orDash((ms) => secondsWithTenths(msToUs(ms)));
const formatRate = orDash((perS) => formatDecimal(perS, perS > 0 && perS < 9.95 ? 1 : 0));
const isTooFewForP99 = (values: number) => values > 0 && values < P99_MIN_COUNT;
const p99 = (ms: number | null, values: number) =>
  latency(ms) + (isTooFewForP99(values) ? FOOTNOTE_MARK : '');

/** Formats a time range as `3.82–5.5 s`, rounded to the millisecond. */
export function formatTimeRange({ from, to }: TimeRange): string {
  const inSeconds = (us: number) => Math.round(us / US_PER_MS) / (US_PER_S / US_PER_MS);
  return `${inSeconds(from)}–${inSeconds(to)}\u00a0s`;
}

/** Returns the rows of the table of time ranges: every metric that applies to at least one column. */
export function timeRangeTableRows(
  columns: readonly RangeFigures[],
  { design, hasReads }: RangeTableOptions,
): TimeRangeTableRow[] {
  const words = say.range.rows;
  const row = (name: string, of: (figures: RangeFigures) => readonly string[]): TimeRangeTableRow => ({
    name,
    cells: columns.map((figures) => of(figures).join(' · ')),
  });
  const rowIf = (applies: (figures: RangeFigures) => boolean, ...given: Parameters<typeof row>) =>
    columns.some(applies) ? [row(...given)] : [];
  const designRows: Record<PublishedDesignId, () => TimeRangeTableRow[]> = {
    'rawkv-cdc': () => [],
    ticdc: () => [row(say.designs.rows.usualLag, ({ medianLagMs }) => [formatAge(medianLagMs)])],
    undo: () => [
      row(words.atRisk, (each) => [formatAge(each.medianAtRiskMs), formatAge(each.worstAtRiskMs)]),
    ],
    'follower-replication': () => [
      row(say.designs.rows.crossZone, (each) => [orDash(bytes)(each.crossZoneBytes)]),
    ],
    'partial-checkpoints': () =>
      (columns[0]?.streams ?? []).map(({ id }, i, all) =>
        row(words.viewAge(all.length > 1 ? id : null), ({ streams }) => [
          formatAge(streams[i]?.medianAgeMs),
          formatAge(streams[i]?.worstAgeMs),
        ]),
      ),
  };
  const hasCdc = columns.some(({ cdcCount }) => cdcCount > 0);
  return [
    row(words.writes, ({ answered, writesPerS }) => [formatCount(answered), formatRate(writesPerS)]),
    ...rowIf(
      ({ failed, waiting }) => failed + waiting > 0,
      words.unanswered,
      ({ failed, waiting }) => [formatCount(failed), formatCount(waiting)],
    ),
    ...rowIf(
      ({ abortedAttempts }) => abortedAttempts > 0,
      words.aborted,
      ({ abortedAttempts }) => [formatCount(abortedAttempts)],
    ),
    row(words.latency, (each) => [latency(each.writeP50Ms), p99(each.writeP99Ms, each.latencyCount)]),
    ...rowIf(
      ({ readsPerS }) => hasReads && (readsPerS ?? 0) > 0,
      words.reads,
      ({ readsPerS }) => [formatRate(readsPerS)],
    ),
    ...rowIf(
      ({ worstLagMs }) => hasCdc || worstLagMs !== null,
      hasCdc ? words.cdc : say.designs.rows.worstLag,
      (each) => [
        ...(hasCdc ? [p99(each.cdcP99Ms, each.cdcCount)] : []),
        formatAge(each.worstLagOnceStartedMs ?? each.worstLagMs),
      ],
    ),
    ...rowIf(
      ({ worstLagOnceStartedMs }) => worstLagOnceStartedMs !== undefined,
      words.startLag,
      (each) => [formatAge(each.worstLagOnceStartedMs === undefined ? null : each.worstLagMs)],
    ),
    ...(design === null ? [] : designRows[design]()),
  ];
}

/** Returns the note below the table of time ranges that says which values are approximate or rest on few samples; '' if none. */
export function timeRangeTableNote(columns: readonly RangeFigures[]): string {
  const words = say.range;
  if (columns.some(({ isExact }) => !isExact)) return words.approximate;
  const writes = columns.map(({ latencyCount }) => latencyCount).filter(isTooFewForP99);
  const smallCdcCounts = columns.map(({ cdcCount }) => cdcCount).filter(isTooFewForP99);
  return writes.length + smallCdcCounts.length > 0 ? FOOTNOTE_MARK + words.few(writes, smallCdcCounts) : '';
}
