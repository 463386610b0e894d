import { useRef } from 'react';
import { formatTimeToMs, US_PER_MS } from '../../../model/time.ts';
import type { SimTime } from '../../../model/time.ts';
import { rect } from '../../base/geometry.ts';
import { ChartSvg } from '../../chart/chart-svg.tsx';
import type { Plot, PlotLayer, TimeAxis } from '../../chart/chart.ts';
import { toStepLine } from '../../chart/samples.ts';
import { linearScale } from '../../chart/scales.ts';
import { ChartScrubber } from '../../chart/chart-scrubber.tsx';
import { xOfTime } from '../../chart/time-scale.ts';
import { useColours } from '../../chart/use-colours.ts';
import { usePage } from '../../state/context.ts';
import { formatCount } from '../../strings/format.ts';
import { say } from '../../strings/index.ts';
import type { Palette } from '../../theme/palette.ts';
import { useSize } from '../../widgets/canvas-layer.tsx';
import type { StepCurve } from './imported-curves.ts';

/** The height of the time axis in pixels. `imported.css` repeats this value. */
const AXIS_H = 20;
/** The width in pixels that a time mark's label needs to fit left of the mark. */
const MARK_WORDS_PX = 170;

interface Props {
  readonly title: string;
  readonly tone: 'water' | 'accent';
  readonly curve: StepCurve;
  /** The total that the chart's count is out of, shown as "of N". */
  readonly of: number;
  /** `top` is the count at the chart's top edge. `goal` is the count that gets a dashed line. */
  readonly top: number;
  readonly goal?: number;
  readonly note?: string;
  readonly end: SimTime;
  /** Seconds in the real cluster per second of the run. If set, the time axis shows the real cluster's time. */
  readonly speedup?: number | null;
  readonly mark?: { readonly at: SimTime; readonly words: string } | null;
  /** True if the count has stayed at zero, so the chart shrinks and leaves its room to another chart. */
  readonly isFlat?: boolean;
}

/** A chart of a count over time, headed by the current value. A click or a drag seeks. */
export function CountOverTimeChart(props: Props) {
  const { title, tone, curve, of, top, note = '', end, speedup = null, isFlat } = props;
  const { controller } = usePage();
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const colours = useColours();
  const words = say.board;
  const { at: now, value } = curve.at(-1) ?? { at: 0, value: 0 };
  const box = rect(0, 0, size.w, Math.max(0, size.h - AXIS_H));
  const axis: TimeAxis = {
    box: { ...box, y: box.h, h: AXIS_H },
    window: { from: 0, to: end },
    clock: speedup === null ? { name: words.runClock, speedup: 1 } : { name: words.yourClock, speedup },
  };
  const plot: Plot = {
    box,
    scale: linearScale(Math.max(1, top)),
    padding: { top: 4, bottom: 0.5 },
    layers: layersOf(props, axis, colours),
  };
  return (
    <section
      className="imported-chart"
      aria-label={title}
      data-tone={value > 0 ? tone : undefined}
      data-flat={isFlat === true || undefined}
    >
      <header>
        <h2>{title}</h2>
        <small>{note}</small>
        <p>
          <b>{formatCount(value)}</b> {words.of(of)}
        </p>
      </header>
      <div className="relative min-h-11 flex-1" ref={area} data-tone={top > 0 ? tone : undefined}>
        <ChartSvg size={size} chart={{ plots: [plot], axis }} />
        <ChartScrubber
          box={box}
          label={`${title}: ${words.seek}`}
          valueText={formatTimeToMs(now)}
          at={now}
          range={axis.window}
          stepUs={100 * US_PER_MS}
          onSeek={(at) => controller.pauseAt(at)}
        />
      </div>
    </section>
  );
}

function layersOf(props: Props, axis: TimeAxis, colours: Palette): PlotLayer[] {
  const { tone, curve, top, end } = props;
  const colour = top > 0 ? colours[tone] : colours.ink;
  const fill = tone === 'water' ? colours.waterBottom : colours.accentSoft;
  const clampedSamples = curve.map(({ at, value }) => ({ at: Math.min(at, end), value }));
  const samples = toStepLine([{ at: 0, value: 0 }, ...clampedSamples]);
  return [
    { is: 'area', samples, base: 0, colour: fill, data: { 'data-part': 'area' } },
    { is: 'level', value: 0, colour: colours.ink3 },
    ...planLayers(props, axis, colours),
    { is: 'curve', samples, colour, width: 2.2, data: { 'data-part': 'line' } },
    { is: 'dots', samples: samples.slice(-1), radius: 4, colour },
  ];
}

/** Returns the dashed lines for a planned cluster change: a level at the planned count, and a mark at the least time that the change takes. */
function planLayers({ goal, mark = null, top, end }: Props, axis: TimeAxis, colours: Palette): PlotLayer[] {
  const planLineStyle = { colour: colours.ink2, width: 1.2, dashes: [4, 4], data: { 'data-part': 'plan' } };
  const level: PlotLayer[] = goal === undefined ? [] : [{ is: 'level', value: goal, ...planLineStyle }];
  if (mark === null) return level;
  const at = Math.min(mark.at, end);
  const label = { is: 'label', words: mark.words, colour: colours.ink } as const;
  return [
    ...level,
    { is: 'mark', at, ...planLineStyle },
    xOfTime(axis, at) > MARK_WORDS_PX
      ? { ...label, sample: { at, value: 0 }, offset: { x: -6, y: -11 }, align: 'right' }
      : { ...label, sample: { at, value: top }, offset: { x: 6, y: 11 } },
  ];
}
