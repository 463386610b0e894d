import { clamp, type Point } from '../base/geometry.ts';
import type { Palette } from '../theme/palette.ts';
import type { Plot, PlotLayer, Sample, TimeAxis, ValueAxis } from './chart.ts';
import { lineSegmentsOf } from './samples.ts';
import { horizontalLineShape, roundedPanelShape, text, verticalLineShape } from './shapes.ts';
import type { Shape } from './shapes.ts';
import { xOfTime } from './time-scale.ts';

const NO_PADDING = { top: 0, bottom: 0 };

/** Shapes are clamped to these heights, where 0 is a plot's bottom and 1 its top. They lie just outside, so the panel hides what is clamped. */
const [HEIGHT_MIN, HEIGHT_MAX] = [-0.02, 1.05];
const RISING_EDGES = [HEIGHT_MIN, HEIGHT_MAX];
const FALLING_EDGES = [HEIGHT_MAX, HEIGHT_MIN];

export function yOfValue(values: ValueAxis, value: number): number {
  return yOfHeight(values, values.scale.heightOf(value));
}

function yOfHeight({ box, padding = NO_PADDING }: ValueAxis, height: number): number {
  return (
    box.y + padding.top + (1 - clamp(height, HEIGHT_MIN, HEIGHT_MAX)) * (box.h - padding.top - padding.bottom)
  );
}

/** Returns the points of a line through samples. A segment that leaves the plot gets a point at the edge, so that clamping keeps its slope. */
function pathOf(samples: readonly Sample[], plot: Plot, axis: TimeAxis): Point[] {
  const points: Point[] = [];
  let [lastX, lastHeight] = [0, Number.NaN];
  for (const { at, value } of samples) {
    const [x, height] = [xOfTime(axis, at), plot.scale.heightOf(value)];
    for (const edge of height > lastHeight ? RISING_EDGES : FALLING_EDGES) {
      const share = (edge - lastHeight) / (height - lastHeight);
      if (share > 0 && share < 1) points.push({ x: lastX + share * (x - lastX), y: yOfHeight(plot, edge) });
    }
    points.push({ x, y: yOfHeight(plot, height) });
    [lastX, lastHeight] = [x, height];
  }
  return points;
}

export function plotShapes(plot: Plot, axis: TimeAxis, colours: Palette): Shape[] {
  const { box, hasPanel = false, notes = [] } = plot;
  const { labels, lines } = gridOf(plot, colours);
  const shapes = [...lines, ...plot.layers.flatMap((layer) => layerShapes(layer, plot, axis))];
  return [...labels, ...(hasPanel ? [roundedPanelShape(box, 8, colours.panel, shapes)] : shapes), ...notes];
}

function gridOf(plot: Plot, colours: Palette): { labels: Shape[]; lines: Shape[] } {
  const { box, scale, grid, hasPanel = false } = plot;
  if (grid === undefined) return { labels: [], lines: [] };
  const { tickPx, label, ...halo } = grid;
  const ticks = scale
    .ticks(box.h / tickPx)
    .map((value) => ({ words: label(value), y: yOfValue(plot, value) }));
  const textStyle = { ...halo, colour: colours.ink2, size: 12, align: 'right' } as const;
  return {
    // Keep labels below the panel's top edge: a label across the edge looks cut off.
    labels: ticks.map(({ words, y }) =>
      text(words, box.x - 7, hasPanel ? Math.max(y, box.y + 5) : y, textStyle),
    ),
    // No grid line at the panel's top edge, which is a line already.
    lines: ticks
      .filter(({ y }) => !hasPanel || y > box.y)
      .map(({ y }) => horizontalLineShape(box.x, box.x + box.w, y, { colour: colours.hairline })),
  };
}

function layerShapes(layer: PlotLayer, plot: Plot, axis: TimeAxis): Shape | Shape[] {
  const { box } = plot;
  const pointOf = ({ at, value }: Sample): Point => ({ x: xOfTime(axis, at), y: yOfValue(plot, value) });
  switch (layer.is) {
    case 'line':
    case 'curve': {
      const sampleRuns =
        layer.is === 'line'
          ? lineSegmentsOf(layer.samples, layer.bucketUs)
          : lineSegmentsOf(layer.samples, Infinity);
      return sampleRuns.map((run) => ({ ...layer, is: 'polyline', points: pathOf(run, plot, axis) }));
    }
    case 'area':
      return { ...layer, is: 'polygon', points: pathOf(outlineOf(layer.samples, layer.base), plot, axis) };
    case 'band': {
      const [from, to] = [Math.max(layer.from, axis.window.from), Math.min(layer.to, axis.window.to)];
      if (to <= from) return [];
      const [left, right, bottom] = [xOfTime(axis, from), xOfTime(axis, to), box.y + box.h];
      const verticalEdgeAt = (x: number) => [box.y, bottom].map((y) => ({ x, y }));
      return {
        ...layer,
        is: 'polygon',
        points: [...verticalEdgeAt(left), ...verticalEdgeAt(right).toReversed()],
      };
    }
    case 'dots':
      return { ...layer, is: 'circles', points: layer.samples.map(pointOf) };
    case 'mark':
      return verticalLineShape(xOfTime(axis, layer.at), box.y, box.y + box.h, layer);
    case 'level':
      return horizontalLineShape(box.x, box.x + box.w, yOfValue(plot, layer.value), layer);
    case 'label': {
      const { x, y } = pointOf(layer.sample);
      return text(layer.words, x + layer.offset.x, y + layer.offset.y, layer);
    }
  }
}

/** Returns an area's outline: forward along the samples, and back along the base. */
function outlineOf(samples: readonly Sample[], base: number | readonly Sample[]): Sample[] {
  if (typeof base !== 'number') return [...samples, ...base.toReversed()];
  const endSamples = [...samples.slice(-1), ...samples.slice(0, 1)];
  return [...samples, ...endSamples.map(({ at }) => ({ at, value: base }))];
}
