import { scaleLog } from 'd3-scale';
import { line } from 'd3-shape';
import { type JournalWindow, type LagPoint, latencyOf } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { seconds, tickMs } from '../strings/format.ts';
import type { Size } from '../base/geometry.ts';
import { ticksTo } from '../chart/scales.ts';
import { say } from '../strings/index.ts';

import { useBuilder } from './context.ts';

/** Room for the labels of the axes. */
export const MARGIN = { left: 48, bottom: 18, right: 8 } as const;
/** A line breaks where no write was answered for this long. */
const BREAK_US = 1_000_000;

/** A dot for each write, a line through the slowest, and each changefeed's lag. The run before the last edit is dashed. */
export function Chart({ size, x, until }: { size: Size; x: (at: SimTime) => number; until: SimTime }) {
  const { curve, former, moment } = useBuilder();
  const bottom = size.h - MARGIN.bottom;
  const right = size.w - MARGIN.right;
  const all = [curve, former].flatMap((each) => (each === null ? [] : valuesOf(each)));
  const low = 10 ** Math.floor(Math.log10(Math.max(100, Math.min(1_000, ...all))));
  const high = 2 * Math.max(100_000, ...all);
  const y = scaleLog([low, high], [bottom - 4, 26]).clamp(true);
  const decades = Array.from({ length: Math.floor(Math.log10(high / low)) + 1 }, (_, i) => low * 10 ** i);
  const path = (points: readonly LagPoint[], breakUs = Infinity): string =>
    line<LagPoint | null>(
      (point) => x(point?.at ?? 0),
      (point) => y(point?.us ?? low),
    ).defined((point) => point !== null)(
      points
        .filter(({ at }) => at <= until)
        .flatMap((point, i) =>
          point.at - (points[i - 1]?.at ?? point.at) > breakUs ? [null, point] : [point],
        ),
    ) ?? '';
  const lines = (journal: JournalWindow) => (
    <>
      {journal.lags.map(({ changefeed, points }) => (
        <path key={changefeed} className="builder-lag" d={path(points)} />
      ))}
      <path d={path(journal.slowest, BREAK_US)} />
    </>
  );
  return (
    <svg width={size.w} height={size.h} aria-hidden="true">
      <rect x={MARGIN.left} width={Math.max(0, right - MARGIN.left)} height={Math.max(0, bottom)} />
      {decades.map((us) => (
        <g key={us} transform={`translate(0 ${y(us)})`}>
          <line x1={MARGIN.left} x2={right} />
          <text x={MARGIN.left - 6} dy="0.32em" textAnchor="end">
            {tickMs(us / 1_000)}
          </text>
        </g>
      ))}
      {ticksTo(until, size.w / 130).map((at) => (
        <text key={at} x={x(at)} y={size.h - 3} textAnchor="middle">
          {seconds(at)}
        </text>
      ))}
      {former !== null && <g data-curve="former">{lines(former)}</g>}
      {curve !== null && (
        <g data-curve="now">
          {curve.writes.map((write) => (
            <circle
              key={write.request}
              cx={x(write.until ?? curve.to)}
              cy={y(latencyOf(write, curve.to))}
              r={write.outcome === 'acked' ? 2 : 3}
              data-outcome={write.outcome ?? 'waiting'}
            />
          ))}
          {lines(curve)}
        </g>
      )}
      {former !== null && (
        <text x={right - 8} y={bottom - 5} textAnchor="end">
          {say.builder.former}
        </text>
      )}
      {curve?.writes.length === 0 && (
        <text x={(MARGIN.left + right) / 2} y={bottom / 2} textAnchor="middle">
          {say.builder.noWrites}
        </text>
      )}
      <line className="builder-moment" x1={x(moment)} x2={x(moment)} y2={bottom} />
    </svg>
  );
}

function valuesOf({ writes, slowest, lags, to }: JournalWindow): readonly number[] {
  return [
    ...writes.map((write) => latencyOf(write, to)),
    ...[...slowest, ...lags.flatMap(({ points }) => points)].map(({ us }) => us),
  ];
}
