import { useRef } from 'react';
import { formatMoment, US_PER_MS } from '../../../model/time.ts';
import type { SimTime } from '../../../model/time.ts';
import { count, longSpan } from '../../strings/format.ts';
import { usePage } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { ticksOf } from './imported-curves.ts';
import type { Curve } from './imported-curves.ts';
import { useSize } from '../../widgets/layer.tsx';

/** In pixels: the room for a label of the axis, and for the clock's name before the first. */
const TICK_W = 76;
const NAME_W = 92;
const PAD = 4;

interface Props {
  readonly title: string;
  readonly tone: 'water' | 'accent';
  readonly curve: Curve;
  /** What the count is a part of. */
  readonly of: number;
  /** The count at the top edge, and the one that gets a dashed line. */
  readonly top: number;
  readonly goal?: number;
  readonly note?: string;
  readonly end: SimTime;
  /** With it the axis is the operator's clock instead of the run’s. */
  readonly speedup?: number | null;
  readonly mark?: { readonly at: SimTime; readonly words: string } | null;
  /** Nothing has happened, and another chart can use the room. */
  readonly isFlat?: boolean;
}

/** A count over time under its present figure. A click or a drag seeks. */
export function CountChart(props: Props) {
  const { title, tone, curve, of, top, goal, note = '', end, speedup = null, mark = null, isFlat } = props;
  const { controller } = usePage();
  const area = useRef<HTMLDivElement>(null);
  const { w, h } = useSize(area);
  const words = say.census;
  const [now, value] = curve.at(-1) ?? [0, 0];
  const x = (at: SimTime) => Math.round((10 * w * Math.min(at, end)) / end) / 10;
  const y = (amount: number) => Math.round(h - 1 - ((h - 1 - PAD) * amount) / Math.max(1, top));
  const line = `M0 ${y(0)}${curve.map(([at, amount]) => `H${x(at)}V${y(amount)}`).join('')}`;
  const axis = (name: string, factor: number) => (
    <p className="census-axis" aria-hidden="true">
      <b>{name}</b>
      {ticksOf(end, factor, Math.max(1, w / TICK_W))
        .filter((at) => x(at) > NAME_W && x(at) < w - 20)
        .map((at) => (
          <span key={at} style={{ left: x(at) }}>
            {longSpan(at * factor)}
          </span>
        ))}
    </p>
  );
  return (
    <section
      className="census-chart"
      aria-label={title}
      data-tone={value > 0 ? tone : undefined}
      data-flat={isFlat === true || undefined}
    >
      <header>
        <h2>{title}</h2>
        <small>{note}</small>
        <p>
          <b>{count(value)}</b> {words.of(of)}
        </p>
      </header>
      <div ref={area} data-tone={top > 0 ? tone : undefined}>
        <svg aria-hidden="true" width={w} height={h}>
          <path data-part="area" d={`${line}V${y(0)}Z`} />
          {goal !== undefined && <path data-part="plan" d={`M0 ${y(goal)}H${w}`} />}
          {mark !== null && (
            <>
              <path data-part="plan" d={`M${x(mark.at)} ${PAD}V${h}`} />
              <text
                x={x(mark.at) + (x(mark.at) > 170 ? -6 : 6)}
                y={x(mark.at) > 170 ? h - 7 : PAD + 15}
                textAnchor={x(mark.at) > 170 ? 'end' : 'start'}
              >
                {mark.words}
              </text>
            </>
          )}
          <path data-part="line" d={line} />
          <circle cx={x(now)} cy={y(value)} r={4} />
        </svg>
        <input
          type="range"
          aria-label={`${title}: ${words.seek}`}
          aria-valuetext={formatMoment(now)}
          max={end}
          step={100 * US_PER_MS}
          value={now}
          onChange={({ target }) => {
            controller.pause();
            void controller.seek(Number(target.value));
          }}
        />
      </div>
      {speedup === null ? axis(words.runClock, 1) : axis(words.yourClock, speedup)}
    </section>
  );
}
