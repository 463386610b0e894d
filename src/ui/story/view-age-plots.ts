import type { SeriesWindow } from '../../model/series.ts';
import type { StreamRow, ViewRow } from '../../model/streaming/rows.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import type { Plot, TimeAxis } from '../chart/chart.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { tooltipFormatter } from '../chart/tooltip.ts';
import { text } from '../chart/shapes.ts';
import { eventMarkLayers } from '../chart/annotations.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { currentBaselineComparison } from '../state/baseline.ts';
import { seconds, sentenceCase, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { legendNote } from './chart-notes.ts';
import { seriesSamples, curveEndLabels, curveLayers, valueAxisFor } from './design-curves.ts';
import type { DesignMetricCurve } from './design-curves.ts';
import { viewsAffectedByFaults } from '../../model/streaming/hit-views.ts';

const AGE_AXIS = { least: 2.5 * US_PER_S, label: seconds };
const GAP_PX = 4;

interface Cluster {
  readonly stream: StreamRow;
  readonly series: SeriesWindow | null;
  readonly isBaseline: boolean;
}

/** Returns a plot of view ages for each streaming cluster, all on one scale. A single cluster has its baseline below it. */
export function viewAgePlots(context: PaintContext, axis: TimeAxis, ease: EaseTowardsTarget): Plot[] {
  const { frame, state, layout, colours } = context;
  const baseline = currentBaselineComparison(state)?.baseline;
  const clusters: Cluster[] = [
    ...frame.streams.map((stream) => ({ stream, series: state.series, isBaseline: false })),
    ...(baseline?.frame.streams ?? []).map((stream) => ({
      stream,
      series: baseline?.series ?? null,
      isBaseline: true,
    })),
  ];
  const boxes = boxesOf(layout.panels, Math.max(2, clusters.length));
  const curves = clusters.map((cluster) => curvesOf(context, axis, cluster));
  const differInScope = new Set(clusters.map(({ stream }) => stream.params.scope)).size === clusters.length;
  return boxes.map((box, i) => {
    const [cluster, own = []] = [clusters[i], curves[i]];
    const values = valueAxisFor(context, box, curves.flat(), AGE_AXIS, (name, goal) =>
      ease(`${name} ${i}`, goal),
    );
    const plot = {
      ...values,
      hasPanel: true,
      layers: [...eventMarkLayers(context, axis), ...curveLayers(own)],
    };
    if (cluster === undefined) return plot;
    const { id, params } = cluster.stream;
    const name = differInScope ? sentenceCase(say.designs.sides[params.scope].short) : id;
    // On a phone the chart's title is inside the first plot, so the cluster's name moves down.
    const title = text(name, box.x + 8, box.y + (layout.isStacked && i === 0 ? 28 : 12), {
      colour: colourOf(context, cluster),
      size: 12.5,
      weight: 600,
      halo: colours.panel,
    });
    const key = i === 0 ? legendNote(context, box, say.designs.charts['view-age'].key) : [];
    return { ...plot, notes: [title, ...key, ...curveEndLabels(context, axis, values, own)] };
  });
}

/** Returns the boxes of `count` panels: half above the timeline, and half below it. */
function boxesOf(halves: readonly Rect[], count: number): Rect[] {
  return halves.flatMap((half, which) => {
    const rows = which === 0 ? Math.ceil(count / 2) : Math.floor(count / 2);
    const h = (half.h - GAP_PX * (rows - 1)) / rows;
    return Array.from({ length: rows }, (_, row) => ({ ...half, y: half.y + row * (h + GAP_PX), h }));
  });
}

function colourOf({ colours }: PaintContext, { stream, isBaseline }: Cluster): string {
  if (isBaseline) return colours.ink3;
  return stream.params.scope === 'global' ? colours.warn : colours.deep;
}

/**
 * Returns the curves that show how stale a streaming cluster's materialized views are. Views that a command has affected get a separate
 * curve, unless all views commit together. A curve follows the stalest of its views.
 */
function curvesOf(context: PaintContext, { window }: TimeAxis, cluster: Cluster): DesignMetricCurve[] {
  const { state, now, colours } = context;
  const { stream, series, isBaseline } = cluster;
  const words = say.designs.charts['view-age'];
  const curve = (
    views: readonly ViewRow[],
    colour: string,
    meaning: string,
    isFilled: boolean,
  ): DesignMetricCurve[] => {
    const maxAgeByTime = new Map<number, number>();
    for (const { name } of views)
      for (const { at, value } of seriesSamples(
        series,
        `age:${stream.id}/${name}`,
        window.from,
        now,
        US_PER_MS,
      ))
        maxAgeByTime.set(at, Math.max(value, maxAgeByTime.get(at) ?? 0));
    const ages = views.flatMap(({ ageUs }) => ageUs ?? []);
    if (ages.length === 0) return [];
    const pastSamples = [...maxAgeByTime].map(([at, value]) => ({ at, value })).sort((a, b) => a.at - b.at);
    const value = Math.max(...ages);
    return [
      {
        samples: [...pastSamples, { at: now, value }],
        colour,
        figure: { words: secondsWithTenths(value), meaning },
        isFilled,
        describe: tooltipFormatter(meaning),
      },
    ];
  };
  const troubledViews =
    stream.params.scope === 'global' ? [] : viewsAffectedByFaults(stream.views, state.commands, now);
  const otherViews = stream.views.filter((view) => !troubledViews.includes(view));
  const formatGroupLabel =
    stream.params.scope === 'global' || otherViews.length === 1 ? words.all : words.oldest;
  const curveLabel =
    troubledViews.length === 0 ? formatGroupLabel(otherViews.length) : words.others(otherViews.length);
  return [
    ...curve(otherViews, colourOf(context, cluster), curveLabel, true),
    ...curve(troubledViews, isBaseline ? colours.ink3 : colours.accent, labelOfOldest(troubledViews), false),
  ];
}

/**
 * Returns the caption of a view age curve. For several views it says "oldest of", because views that commit separately differ in age. For
 * one view it is the view's name.
 */
function labelOfOldest(views: readonly Pick<ViewRow, 'name'>[]): string {
  return views.length > 1 ? say.designs.charts['view-age'].oldest(views.length) : (views[0]?.name ?? '');
}
