import { max, minIndex, pairs } from 'd3-array';
import { useRef } from 'react';
import { must } from '../../base/assert.ts';
import type { DisasterForecast } from '../../model/drill.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import { ChartSvg } from '../chart/chart-svg.tsx';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import { linearScale } from '../chart/scales.ts';
import { ChartScrubber } from '../chart/chart-scrubber.tsx';
import { roundedPanelShape } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { roundUpToNiceNumber } from '../../axis/values.ts';
import { xOfTime } from '../chart/time-scale.ts';
import { useColours } from '../chart/use-colours.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { recoveryMethodStroke } from './method-stroke.ts';

/** The chart shrinks in a low dock, so that it fits below its headings without scrolling. */
const HEIGHT = 'clamp(90px, 100cqh - 28px, 140px)';
const AXIS_H = 20;
const MARGIN_LEFT_PX = 40;
const MARGIN_RIGHT_PX = 14;
const PLOTTED_METHODS = ['nothing', 'undo', 'redo'] as const;
const GRID = { tickPx: 28, label: (ms: number) => `${ms / 1_000} s` };

/** Plots the RPO that a disaster would cause at evenly spaced moments of the run. The disaster's moment is a marker that can be dragged. */
export function LossChart({
  forecasts,
  place,
  onPlace,
}: {
  forecasts: readonly DisasterForecast[];
  place: number;
  onPlace: (place: number) => void;
}) {
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const colours = useColours();
  const chosenForecast = must(forecasts[place], 'prospect');
  // The candidate disaster times are evenly spaced, except for that of the run's own disaster.
  const stepUs = max(pairs(forecasts, (a, b) => b.at - a.at)) ?? 1;
  const window = { from: forecasts[0]?.at ?? 0, to: forecasts.at(-1)?.at ?? 0 };
  const box = rect(
    MARGIN_LEFT_PX,
    0,
    Math.max(0, size.w - MARGIN_LEFT_PX - MARGIN_RIGHT_PX),
    Math.max(0, size.h - AXIS_H),
  );
  const axis: TimeAxis = { box: { ...box, y: box.h, h: AXIS_H }, window };
  const worstLossMs = Math.max(
    1_000,
    ...forecasts.flatMap(({ losses }) => PLOTTED_METHODS.map((way) => losses[way]?.rpoMs ?? 0)),
  );
  const plot: Plot = {
    box,
    scale: linearScale(roundUpToNiceNumber(worstLossMs, [1, 1.5, 2, 3, 4, 6, 8])),
    padding: { top: 12, bottom: 0 },
    grid: GRID,
    layers: layersOf(forecasts, chosenForecast, colours),
    notes: gripAt(xOfTime(axis, chosenForecast.at), colours),
  };
  return (
    <div ref={area} className="num relative mt-1 text-2xs" style={{ height: HEIGHT }}>
      <ChartSvg size={size} chart={{ plots: [plot], axis }} />
      <ChartScrubber
        box={{ ...box, h: size.h }}
        label={say.recovery.moment}
        valueText={formatTimeToMs(chosenForecast.at)}
        at={chosenForecast.at}
        range={window}
        stepUs={stepUs}
        onSeek={(at) => onPlace(minIndex(forecasts, (each) => Math.abs(each.at - at)))}
      />
    </div>
  );
}

function layersOf(
  forecasts: readonly DisasterForecast[],
  chosen: DisasterForecast,
  colours: Palette,
): PlotLayer[] {
  const curves = PLOTTED_METHODS.map((method): PlotLayer => {
    const samples = forecasts.map(({ at, losses }) => ({ at, value: losses[method]?.rpoMs ?? Number.NaN }));
    return { is: 'curve', samples, ...recoveryMethodStroke(method, colours) };
  });
  const dots = PLOTTED_METHODS.map((method): PlotLayer => {
    const loss = chosen.losses[method];
    const samples = loss === null ? [] : [{ at: chosen.at, value: loss.rpoMs }];
    return { is: 'dots', samples, radius: 4, colour: recoveryMethodStroke(method, colours).colour };
  });
  return [...curves, { is: 'mark', at: chosen.at, colour: colours.bad, width: 2 }, ...dots];
}

/** Returns the shapes of the marker's drag handle: a pill with an arrow to either side. */
function gripAt(x: number, colours: Palette): Shape[] {
  const arrows = [-1, 1].map((side): Shape => {
    const points = [
      { x: x + 3 * side, y: 3.5 },
      { x: x + 3 * side, y: 10.5 },
      { x: x + 8 * side, y: 7 },
    ];
    return { is: 'polygon', points, colour: colours.panel };
  });
  return [roundedPanelShape(rect(x - 13, 0, 26, 14), 7, colours.bad), ...arrows];
}
