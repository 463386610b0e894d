import { type JournalWindow, latencyOf } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import type { Size } from '../base/geometry.ts';
import { ChartSvg } from '../chart/chart-svg.tsx';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import { latencyLayers, twinStyle } from '../chart/latency.ts';
import { samplesOf } from '../chart/samples.ts';
import { logScale } from '../chart/scales.ts';
import type { Scale } from '../chart/scales.ts';
import { text } from '../chart/shapes.ts';
import { useColours } from '../chart/use-colours.ts';
import { tickMs } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import { useBuilder } from './context.ts';

/** Room for the labels of the axes. `builder.css` has the bottom one too. */
const MARGIN = { left: 48, bottom: 18, right: 8 };
/** The flags of commands stand at the top. */
const PADDING = { top: 26, bottom: 4 };
const GRID = { tickPx: 14, label: (us: number) => tickMs(us / 1_000) };

export function axisOf({ w, h }: Size, until: SimTime): TimeAxis {
  const box = rect(
    MARGIN.left,
    h - MARGIN.bottom,
    Math.max(1, w - MARGIN.left - MARGIN.right),
    MARGIN.bottom,
  );
  return { box, window: { from: 0, to: until }, tickPx: 120 };
}

/** The writes, and each changefeed's lag. The run before the last edit is dashed. */
export function RunChart({ size, axis }: { size: Size; axis: TimeAxis }) {
  const { curve, former, moment } = useBuilder();
  const colours = useColours();
  const box = { ...axis.box, y: 0, h: Math.max(0, axis.box.y) };
  const lettering = { colour: colours.ink2, size: 12 };
  const notes = [];
  if (former !== null)
    notes.push(text(say.builder.former, box.x + box.w - 8, box.h - 9, { ...lettering, align: 'right' }));
  if (curve?.writes.length === 0)
    notes.push(text(say.builder.noWrites, box.x + box.w / 2, box.h / 2, { ...lettering, align: 'center' }));
  const plot: Plot = {
    box,
    scale: scaleFor([curve, former].filter((journal) => journal !== null)),
    padding: PADDING,
    grid: GRID,
    hasPanel: true,
    layers: curve === null ? [] : layersOf(curve, former, colours),
    notes,
  };
  const cursor = { at: moment, colour: colours.accent, width: 2 };
  return <ChartSvg size={size} chart={{ plots: [plot], axis, cursor }} />;
}

function layersOf(journal: JournalWindow, former: JournalWindow | null, colours: Palette): PlotLayer[] {
  const lagsOf = (run: JournalWindow | null) =>
    (run?.lags ?? []).map(({ points }) => ({ is: 'curve', samples: samplesOf(points) }) as const);
  const { to: now, medianUs } = journal;
  const twin = former === null ? null : { journal: former, pairs: [] };
  return [
    ...lagsOf(former).map((lag) => ({ ...lag, ...twinStyle(colours), colour: colours.water })),
    ...lagsOf(journal).map((lag) => ({ ...lag, colour: colours.water, width: 1.5 })),
    ...latencyLayers({ journal, now, medianUs, dotRadius: 2, showsOutcomes: true, twin }, colours),
  ];
}

/** One scale for latencies and lags of both runs. */
function scaleFor(journals: readonly JournalWindow[]): Scale {
  const all = journals.flatMap(({ writes, slowest, lags, to }) => [
    ...writes.map((write) => latencyOf(write, to)),
    ...[...slowest, ...lags.flatMap(({ points }) => points)].map(({ us }) => us),
  ]);
  const low = all.some((us) => us < 1_000) ? 100 : 1_000;
  return logScale(low, 2 * Math.max(100_000, ...all));
}
