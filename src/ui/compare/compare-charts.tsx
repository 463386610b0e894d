import { useMemo, useRef, useState } from 'react';
import type { SeriesId } from '../../model/series.ts';
import { formatMoment } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { ChartSvg } from '../chart/chart-svg.tsx';
import { LineKey } from '../chart/line-key.tsx';
import { valueAt } from '../chart/series.ts';
import { momentAt } from '../chart/time-scale.ts';
import { useColours } from '../chart/use-colours.ts';
import type { Sides } from '../state/comparison.ts';
import { ms } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { useSize } from '../widgets/layer.tsx';
import { useListeners } from '../widgets/listeners.ts';
import { layoutCompare, marksUntil, seriesIn, SIDES, strokeOf } from './layout-compare.ts';
import type { Side } from './layout-compare.ts';

/** Two timelines and each series of both runs over each other, on one time axis, with one cursor. */
export function CompareCharts({ sides, to }: { sides: Sides; to: SimTime }) {
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const colours = useColours();
  const [at, setAt] = useState(to);
  const chart = useMemo(() => layoutCompare(sides, to, size.w, colours), [sides, to, size.w, colours]);
  const { axis } = chart;
  const point = ({ clientX }: PointerEvent) => {
    const left = area.current?.getBoundingClientRect().left ?? 0;
    setAt(Math.round(momentAt(axis, clientX - left)));
  };
  useListeners(area, { pointermove: point, pointerdown: point });
  return (
    <section aria-label={say.compare.charts} className="flex min-w-0 flex-col gap-2">
      <div className="flex flex-wrap items-center gap-x-5 gap-y-1 text-2xs">
        <h3 className="panel-title">{say.compare.charts}</h3>
        {SIDES.map((side) => (
          <span key={side} className="flex items-center gap-2 text-ink-2">
            <LineKey stroke={strokeOf(side, colours)} length={24} />
            {say.compare.sides[side]}
          </span>
        ))}
        <span className="num ml-auto font-semibold">{formatMoment(at)}</span>
      </div>
      <div ref={area} className="relative touch-pan-y text-2xs" style={{ height: axis.box.y + axis.box.h }}>
        <ChartSvg size={size} chart={{ ...chart, cursor: { at, colour: colours.accent, width: 1.2 } }} />
      </div>
      <input
        type="range"
        min={0}
        max={Math.round(to / 1_000)}
        value={Math.round(at / 1_000)}
        aria-label={say.compare.cursor}
        aria-valuetext={formatMoment(at)}
        onChange={(event) => setAt(Number(event.target.value) * 1_000)}
        className="w-full accent-[var(--accent)]"
      />
      <AtCursor sides={sides} at={at} />
    </section>
  );
}

/** What both runs say at the cursor, also for who cannot see the lines. */
function AtCursor({ sides, at }: { sides: Sides; at: SimTime }) {
  const value = (side: Side, id: SeriesId): string => {
    const found = valueAt(sides[side].series, id, at);
    return Number.isNaN(found) ? say.latency.none : ms(found);
  };
  return (
    <table className="w-full text-2xs" aria-live="polite">
      <thead>
        <tr className="text-left text-ink-3">
          <th className="font-medium">{say.latency.at(formatMoment(at))}</th>
          {SIDES.map((side) => (
            <th key={side} className="px-2 font-medium">
              {say.compare.sides[side]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <tr className="border-t border-hairline align-top">
          <th className="py-[2px] pr-2 text-left font-normal text-ink-2">{say.panes.timeline}</th>
          {SIDES.map((side) => {
            const mark = marksUntil(sides[side].series, at).at(-1);
            return (
              <td key={side} className="px-2">
                {mark === undefined ? say.compare.nothingYet : `${formatMoment(mark.at)}  ${tell(mark.says)}`}
              </td>
            );
          })}
        </tr>
        {seriesIn(sides).map((id) => (
          <tr key={id} className="border-t border-hairline">
            <th className="py-[2px] pr-2 text-left font-normal text-ink-2" title={say.seriesLong[id]}>
              {say.series[id]}
            </th>
            {SIDES.map((side) => (
              <td key={side} className="num px-2">
                {value(side, id)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
