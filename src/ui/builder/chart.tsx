import { latencyOf } from '../../model/journal.ts';
import { type SimTime, US_PER_MS } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import type { Size } from '../base/geometry.ts';
import { ChartSvg } from '../chart/chart-svg.tsx';
import type { Plot, PlotLayer, Sample, TimeAxis } from '../chart/chart.ts';
import { lagSamplesUntil } from '../chart/lag.ts';
import { latencyLayers, comparisonLineStyle } from '../chart/latency.ts';
import { logScale } from '../chart/scales.ts';
import type { Scale } from '../chart/scales.ts';
import { text } from '../chart/shapes.ts';
import { useColours } from '../chart/use-colours.ts';
import { formatAxisTickMs } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import { useBuilder } from './context.ts';
import type { FinishedRun } from './session.ts';

/** Room for the labels of the axes, in pixels. `builder.css` repeats the bottom margin. */
const MARGIN = { left: 48, bottom: 18, right: 8 };
/** Padding of the plot in pixels. The top has room for the flags that mark commands. */
const PADDING = { top: 26, bottom: 4 };
const GRID = { tickPx: 14, label: (us: number) => formatAxisTickMs(us / 1_000) };

export function timeAxisFor({ w, h }: Size, until: SimTime): TimeAxis {
  const box = rect(
    MARGIN.left,
    h - MARGIN.bottom,
    Math.max(1, w - MARGIN.left - MARGIN.right),
    MARGIN.bottom,
  );
  return { box, window: { from: 0, to: until }, tickPx: 120 };
}

/** Plots the latency of the writes and each changefeed's lag. The run before the last edit is dashed. */
export function RunChart({ size, axis }: { size: Size; axis: TimeAxis }) {
  const { drawn, former, moment, isRunning } = useBuilder();
  const colours = useColours();
  const box = { ...axis.box, y: 0, h: Math.max(0, axis.box.y) };
  const textStyle = { colour: colours.ink2, size: 12 };
  const annotations = [];
  if (drawn?.outcome.service.offered === 0 && !isRunning)
    annotations.push(
      text(say.builder.noWrites, box.x + box.w / 2, box.h / 2, { ...textStyle, align: 'center' }),
    );
  const plot: Plot = {
    box,
    scale: scaleFor([drawn, former].filter((run) => run !== null)),
    padding: PADDING,
    grid: GRID,
    hasPanel: true,
    layers: drawn === null ? [] : layersOf(drawn, former, colours),
    notes: annotations,
  };
  const cursor = { at: moment, colour: colours.accent, width: 2 };
  return <ChartSvg size={size} chart={{ plots: [plot], axis, cursor }} />;
}

function layersOf(run: FinishedRun, former: FinishedRun | null, colours: Palette): PlotLayer[] {
  const { journal, outcome } = run;
  const { latency } = outcome.service;
  const medianUs = latency === null ? null : latency.p50Ms * US_PER_MS;
  const twinRun = former === null ? null : { journal: former.journal, pairs: [] };
  const formerLag = { is: 'curve', ...comparisonLineStyle(colours), colour: colours.water } as const;
  const lag = { is: 'curve', colour: colours.water, width: 1.5, data: { 'data-curve': 'lag' } } as const;
  return [
    ...(former === null ? [] : lagsOf(former)).map((samples) => ({ ...formerLag, samples })),
    ...lagsOf(run).map((samples) => ({ ...lag, samples })),
    ...latencyLayers(
      { journal, outcome, now: journal.to, medianUs, dotRadius: 2, showsOutcomes: true, twin: twinRun },
      colours,
    ),
  ];
}

function lagsOf({ journal }: FinishedRun): Sample[][] {
  return journal.lags.map((curve) => lagSamplesUntil(curve, journal.to));
}

/** Returns one logarithmic scale that fits the write latencies and changefeed lags of all `runs`. */
function scaleFor(runs: readonly FinishedRun[]): Scale {
  const finishedWrites = runs.flatMap(({ journal }) => journal.writes.filter(({ until }) => until !== null));
  const peakValues = runs.flatMap((run) => [
    (run.outcome.service.latency?.maxMs ?? 0) * US_PER_MS,
    ...lagsOf(run).flatMap((samples) => samples.map(({ value }) => value)),
  ]);
  const axisMinUs = finishedWrites.some((write) => latencyOf(write, Infinity) < 1_000) ? 100 : 1_000;
  return logScale(axisMinUs, 2 * Math.max(100_000, ...peakValues));
}
