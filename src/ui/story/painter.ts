import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { CanvasContext } from '../base/canvas.ts';
import { contains, inflateRect } from '../base/geometry.ts';
import { LabelPlacer } from '../base/place-labels.ts';
import { paintLettering } from '../stage/canvas-labels.ts';
import type { UiState } from '../state/store.ts';
import { playbackRateAt } from '../narration/pace.ts';
import type { Palette } from '../theme/palette.ts';
import { visiblePastDurationUs, chartWindowAt } from '../state/chart-window.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { MessageArrowAnimator } from '../stage/arrows.ts';
import { paintRegionBins, paintHighlights } from '../stage/paint-cluster.ts';
import { paintMessages, type PaintedArrow } from '../stage/paint-messages.ts';
import { ageScale } from '../tide/age-scale.ts';
import { timestampAgeUs, paintResolvedTsView } from '../tide/paint-resolved-ts-view.ts';
import { paintFollowedWrite, paintWriteTraffic } from '../stage/paint-writes.ts';
import type { Plot, TimeAxis } from '../chart/chart.ts';
import { Easing } from '../chart/easing.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { settingFlagShapes } from '../chart/setting-flags.ts';
import { layOutChart } from '../chart/layout.ts';
import { paintShapes } from '../chart/paint.ts';
import { lagAxisMaxFor, easedLinearScale } from '../chart/scales.ts';
import type { TextShape } from '../chart/shapes.ts';
import type { Scale } from '../chart/scales.ts';
import { lagCurveOf } from '../stage/render-state.ts';
import type { PaintContext, StageRenderState } from '../stage/render-state.ts';
import { columnResolvedTs } from '../stage/column-resolved-ts.ts';
import { optionalCurveLayers, highestValueOf } from './optional-curves.ts';
import { latencySampleOfWrite } from '../chart/latency.ts';
import { placeDisruptionLabels } from './place-disruption-labels.ts';
import type { LagSpikeHitArea } from './place-disruption-labels.ts';
import { changefeedLagCurves, lagPlot, worstLagIn } from './lag-plot.ts';
import { placeChartTexts, textBoxOf } from './chart-notes.ts';
import { designMetricPlot } from './design-plot.ts';
import { latencyPlot } from './latency-plot.ts';
import { shortagePlots } from './shortage-plot.ts';
import { viewAgePlots } from './view-age-plots.ts';
import type { WriteRow } from '../../model/journal.ts';
import type { LagSampleRef } from '../../model/waterfall.ts';
import type { Point } from '../base/geometry.ts';
import { yOfValue } from '../chart/plot.ts';
import { chartTooltipAt, type ChartTooltip } from '../chart/tooltip.ts';
import { selectedRangeLayers } from '../chart/annotations.ts';
import { writeTooltipText } from './chart-tooltip.tsx';
import { xOfTime } from '../chart/time-scale.ts';

export type ReadClientDrawingModule = typeof import('../reads/part.ts');
export type TxnDrawingModule = typeof import('../transactions/part.ts');

/** The lazily loaded drawing modules that only some runs need. */
export interface LazyPaintModules {
  readonly reads: ReadClientDrawingModule | null;
  readonly txns: TxnDrawingModule | null;
}

const USUAL_LAG_US = 1_200_000;
const LINE_REACH_PX = 12;

/** Returns how near, in pixels, a pointer must be to hit a dot or a line of the chart. */
export function chartHitRadiusPx({ isStacked }: StageRenderState['layout']): number {
  return isStacked ? 12 : 6;
}

/** Returns the simulated time to draw. During playback it may be ahead of the engine's last answer. */
function paintedTimeOf({ playing, cursor, drawnAt }: UiState): SimTime {
  return playing ? Math.max(cursor, drawnAt ?? 0) : cursor;
}

/** Paints everything that moves in the cluster diagram and its chart. Between paints it keeps only what animation and hit testing need. */
export class StagePainter {
  /** The time window that the chart showed in the last paint. */
  window: TimeWindow = { from: 0, to: 1 };
  /** The Raft messages drawn in the last paint. */
  messages: readonly PaintedArrow[] = [];
  parts: PaintContext['parts'] = [];
  /** Called after each paint. The canvas is painted after React has rendered, so an overlay that reads the painter must look again. */
  readonly listeners = new Set<() => void>();
  /** The writes drawn as dots in the last paint, and the latency plot that held them. */
  private dots: {
    readonly writes: readonly WriteRow[];
    readonly now: number;
    readonly reachPx: number;
    readonly plot: Plot;
    readonly axis: TimeAxis;
  } | null = null;
  /** The plots drawn in the last paint. */
  private chart: {
    readonly plots: readonly Plot[];
    readonly overlays: readonly Plot[];
    readonly axis: TimeAxis;
  } | null = null;
  private lagSpots: readonly LagSpikeHitArea[] = [];
  private readonly arrows = new MessageArrowAnimator();
  private readonly easing = new Easing();
  private placer = new LabelPlacer();
  private lastMs: number | null = null;

  paint(
    ctx: CanvasContext,
    state: UiState,
    colours: Palette,
    scene: StageRenderState,
    wallMs: number,
    { reads, txns }: LazyPaintModules = { reads: null, txns: null },
  ): void {
    const { frame, playing, reducedMotion } = state;
    if (frame === null) return;
    const now = paintedTimeOf(state);
    // Animate value changes only during playback: a paused frame must be exact.
    const elapsedMs = playing && this.lastMs !== null ? wallMs - this.lastMs : null;
    const ease = this.easing.after(reducedMotion ? null : elapsedMs);
    this.placer = this.placer.next(scene.domText, elapsedMs);
    this.lastMs = playing ? wallMs : null;
    this.parts = partsOf(scene);
    const context: PaintContext = {
      parts: this.parts,
      placer: this.placer,
      labels: [],
      dots: [],
      ...scene,
      ctx,
      colours,
      unit: scene.layout.unit,
      state,
      frame,
      now,
      rate: playbackRateAt(
        state.pace.filter(({ rate }) => rate > 0),
        now,
        state.rate,
      ),
    };
    const window =
      state.heldWindow ?? chartWindowAt(state, now, ease('past', visiblePastDurationUs(state, now)));
    this.window = window;
    const { layout } = scene;
    const readsModule = layout.showsReads ? reads : null;
    const targetDepthUs = (readsModule?.readAgeAxisDepth ?? depthOfLag)(context, window);
    const depthUs = ease('depth', targetDepthUs);

    this.messages = [];
    if (layout.hasPresent) {
      paintRegionBins(context);
      readsModule?.paintSafeTsView(context, depthUs, ease);
      const followedY = readsModule === null ? this.paintTide(context, depthUs, ease, txns) : null;
      if (!scene.hidden.has('cluster')) {
        paintWriteTraffic(context);
        paintHighlights(context);
      }
      this.messages = paintMessages(context, this.arrows.update(context));
      reads?.paintReadPaths(context);
      // Draw the followed write only if the first changefeed is shown, since the engine follows a write through that changefeed alone.
      const isOfFirst = frame.changefeeds.findIndex(({ id }) => id === scene.changefeed) <= 0;
      if (layout.bands.length > 0 && isOfFirst) paintFollowedWrite(context, followedY);
      paintLettering(context, context);
    }
    if (layout.hasChart)
      this.lagSpots = paintChart(context, window, (axis) => {
        const plots = (readsModule?.readLatencyAndAgePlots ?? writePlots)(
          context,
          axis,
          easedLinearScale(depthUs, targetDepthUs),
          ease,
        );
        const plot = readsModule === null ? plots.find(({ box }) => box === layout.latency) : undefined;
        const hitRadiusPx = chartHitRadiusPx(layout);
        this.dots =
          plot === undefined
            ? null
            : { writes: state.journal?.writes ?? [], now, reachPx: hitRadiusPx, plot, axis };
        const overlays = shortagePlots(context, axis);
        this.chart = { plots, overlays, axis };
        const shown =
          txns === null || readsModule !== null ? plots : txns.withTxnLayers(context, axis, plots);
        return [...shown, ...overlays];
      });
    for (const listener of this.listeners) listener();
  }

  /** Returns the write whose dot in the chart is nearest to a point, if one is close enough to be clicked. */
  writeAt({ x, y }: Point): WriteRow | undefined {
    if (this.dots === null) return undefined;
    const { writes, now, reachPx, plot, axis } = this.dots;
    if (y < plot.box.y || y > plot.box.y + plot.box.h) return undefined;
    const distanceOf = (write: WriteRow) => {
      const { at, value } = latencySampleOfWrite(write, now);
      return Math.hypot(xOfTime(axis, at) - x, yOfValue(plot, value) - y);
    };
    return writes
      .filter((write) => write.at <= now && distanceOf(write) <= reachPx)
      .sort((a, b) => distanceOf(a) - distanceOf(b))[0];
  }

  /** Returns the chart's tooltip at a pointer position: for the write's dot there, or else for the nearest curve. Null if neither is near. */
  readoutAt(point: Point): ChartTooltip | null {
    const [write, { dots, chart }] = [this.writeAt(point), this];
    if (write === undefined || dots === null)
      return (
        chart &&
        (chartTooltipAt(chart.overlays, chart.axis, point, LINE_REACH_PX) ??
          chartTooltipAt(chart.plots, chart.axis, point, LINE_REACH_PX))
      );
    const { at, value } = latencySampleOfWrite(write, dots.now);
    return {
      x: xOfTime(dots.axis, at),
      y: yOfValue(dots.plot, value),
      words: writeTooltipText(write, dots.now),
    };
  }

  /** Returns the lag spike whose peak or label in the chart is at a point. */
  peakAt(point: Point): LagSampleRef | undefined {
    return this.lagSpots.find(({ box }) => contains(box, point))?.lag;
  }

  /** Paints the resolved-ts view (tide), and returns the y of the followed write in it, or null. */
  private paintTide(
    context: PaintContext,
    depthUs: number,
    ease: EaseTowardsTarget,
    txns: TxnDrawingModule | null,
  ): number | null {
    const { layout, axis, frame, narrative } = context;
    const { tide } = layout;
    if (tide === null) return null;
    const columns = axis.columns.map((column) => {
      const ts = columnResolvedTs(frame, column.regions);
      const ageUs = ts === 0 ? 0 : ease(`surface ${column.regions[0]}`, timestampAgeUs(ts, context), 70);
      return { column, ts, ageUs };
    });
    const checkpointY = paintResolvedTsView(context, tide, columns, depthUs);
    txns?.paintLocksOnResolvedTsView(context, tide, columns, depthUs, checkpointY);
    return narrative.followed === null
      ? null
      : ageScale(tide, depthUs)(timestampAgeUs(narrative.followed.ts, context));
  }
}

/**
 * Returns the parts of the cluster diagram that a lesson can point at. The boxes are inset, so that highlight rings stay clear of the
 * labels around them.
 */
function partsOf({
  layout: { header, bands, tide, hasChart, isStacked, panels, latency, lag: lagPlotBox, chart: kind },
}: StageRenderState): PaintContext['parts'] {
  const [top, last] = [header.y + header.h, bands.at(-1)?.box];
  const zones = last === undefined ? null : inflateRect({ ...header, y: top, h: last.y + last.h - top }, 4);
  // When the chart is below the cluster diagram, its title and labels are inside its edges.
  const chart = hasChart ? inflateRect(panels[0] ?? latency, isStacked ? 4 : 0) : null;
  const lag =
    kind === 'latency' && hasChart ? lagPlotBox && inflateRect(lagPlotBox, isStacked ? 8 : 0) : chart;
  const boxes = { regions: header, zones, tide, chart, lag };
  return Object.entries(boxes).flatMap(([name, box]) =>
    box === null || box.h === 0 ? [] : [[`stage:${name}`, inflateRect(box, -7)]],
  );
}

/** Returns the range of the lag axis that fits the worst visible lag. */
function depthOfLag(context: PaintContext, { from }: TimeWindow): number {
  const curve = lagCurveOf(changefeedLagCurves(context), context.changefeed);
  const worstLagUs = Math.max(
    worstLagIn(curve, from, context.now),
    highestValueOf(optionalCurveLayers(context, 'lag', from)),
  );
  // Until the first checkpoint, the lag axis has at least its default range.
  const hasCheckpoint = worstLagUs > 0 && curve?.checkpoint?.ts !== TS_ZERO;
  return lagAxisMaxFor(hasCheckpoint ? worstLagUs : Math.max(worstLagUs, USUAL_LAG_US));
}

function writePlots(context: PaintContext, axis: TimeAxis, depth: Scale, ease: EaseTowardsTarget): Plot[] {
  const { lag, chart } = context.layout;
  if (chart === 'view-age') return viewAgePlots(context, axis, ease);
  const latency = latencyPlot(context, axis, ease);
  if (chart !== 'latency')
    return [designMetricPlot(context, axis, chart, ease), latency].filter(({ box }) => box.h >= 1);
  return [latency, ...(lag === null ? [] : [lagPlot(context, axis, lag, depth)])];
}

function paintChart(
  context: PaintContext,
  window: TimeWindow,
  plotsOn: (axis: TimeAxis) => Plot[],
): LagSpikeHitArea[] {
  const { layout, colours, state, now, unit, placer } = context;
  const axis: TimeAxis = {
    box: layout.timeline,
    window,
    tickPx: Math.max(52, 60 * unit),
    filledTo: state.newest,
    coveredPx: layout.timelineCoveredPx ?? 0,
  };
  const plots = plotsOn(axis);
  const { texts, barePlots } = placeChartTexts(context, axis, plots);
  const flags = plots.slice(0, 1).flatMap(({ box }) => settingFlagShapes(context, axis, box));
  const causes = placeDisruptionLabels(context, axis, plots);
  const cursor = { at: now, colour: colours.ink, width: 1.3, avoids: placer.taken };
  const shadedPlots = barePlots.map((plot) => ({
    ...plot,
    layers: [...selectedRangeLayers(context), ...plot.layers],
  }));
  // The only texts left in the plots are the ticks of the axes, which matter least.
  const hasRoom = (tick: TextShape) => {
    const box = textBoxOf(context, tick);
    return placer.place({ texts: [tick.words], boxesOf: () => [box], bounds: box }) !== null;
  };
  const shapes = layOutChart({ plots: shadedPlots, axis, cursor }, colours);
  paintShapes(context, [
    ...shapes.filter((shape) => shape.is !== 'text' || hasRoom(shape)),
    ...texts,
    ...flags,
    ...causes.shapes,
  ]);
  return causes.spots;
}
