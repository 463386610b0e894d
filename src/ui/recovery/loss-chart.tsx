import { scaleLinear } from 'd3-scale';
import { line } from 'd3-shape';
import { useRef } from 'react';
import { must } from '../../base/assert.ts';
import type { DrillWay, Prospect } from '../../model/drill.ts';
import { formatMoment, US_PER_S } from '../../model/time.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/layer.tsx';
import { WAY_LINES } from './way-line.ts';

const HEIGHT = 140;
const LEFT = 34;
const RIGHT = 14;
const TOP = 12;
const BOTTOM = HEIGHT - 20;
const DRAWN = ['nothing', 'undo', 'redo'] as const;

/** RPO over the run. A slider lies unseen over it, so that mouse, finger and keys all move the disaster. */
export function LossChart({
  prospects,
  place,
  onPlace,
}: {
  prospects: readonly Prospect[];
  place: number;
  onPlace: (place: number) => void;
}) {
  const box = useRef<HTMLDivElement>(null);
  const { w } = useSize(box);
  const chosen = must(prospects[place], 'prospect');
  const x = scaleLinear(
    [prospects[0]?.at ?? 0, prospects.at(-1)?.at ?? 0],
    [LEFT, Math.max(LEFT, w - RIGHT)],
  );
  const worst = Math.max(
    1_000,
    ...prospects.flatMap(({ losses }) => DRAWN.map((way) => losses[way]?.rpoMs ?? 0)),
  );
  const y = scaleLinear([0, worst], [BOTTOM, TOP]).nice(3);
  const pathOf = (way: DrillWay) =>
    line<Prospect>(
      ({ at }) => x(at),
      ({ losses }) => y(losses[way]?.rpoMs ?? 0),
    ).defined(({ losses }) => losses[way] !== null)(prospects) ?? '';
  return (
    <div ref={box} className="relative mt-1 rounded-md outline-accent has-focus-visible:outline-2">
      <svg width="100%" height={HEIGHT} aria-hidden="true" className="num fill-ink-3 text-2xs">
        {y.ticks(3).map((ms) => (
          <g key={ms} transform={`translate(0 ${y(ms)})`}>
            <line x1={LEFT} x2={x.range()[1]} className="stroke-line" />
            <text x={LEFT - 5} dy={3} textAnchor="end">
              {ms / 1_000} s
            </text>
          </g>
        ))}
        {x.ticks(w / 80).map((at) => (
          <text key={at} x={x(at)} y={HEIGHT - 4} textAnchor="middle">
            {at / US_PER_S} s
          </text>
        ))}
        {DRAWN.map((way) => (
          <path
            key={way}
            d={pathOf(way)}
            fill="none"
            strokeWidth={2}
            strokeLinejoin="round"
            {...WAY_LINES[way]}
          />
        ))}
        <g transform={`translate(${x(chosen.at)} 0)`}>
          <line y2={BOTTOM} strokeWidth={2} className="stroke-bad" />
          <rect x={-13} width={26} height={14} rx={7} className="fill-bad" />
          <path d="M-3 3.5v7l-5-3.5zM3 3.5v7l5-3.5z" className="fill-panel" />
          {DRAWN.map(
            (way) =>
              chosen.losses[way] !== null && (
                <circle key={way} cy={y(chosen.losses[way].rpoMs)} r={4} fill={WAY_LINES[way].stroke} />
              ),
          )}
        </g>
      </svg>
      <input
        type="range"
        min={0}
        max={prospects.length - 1}
        value={place}
        aria-label={say.recovery.moment}
        aria-valuetext={formatMoment(chosen.at)}
        onChange={(event) => onPlace(event.target.valueAsNumber)}
        className="absolute top-0 h-full cursor-ew-resize opacity-0"
        style={{ left: LEFT - 8, width: Math.max(0, w - LEFT - RIGHT + 16) }}
      />
    </div>
  );
}
