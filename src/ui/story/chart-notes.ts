import { inflateRect, overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { penTextHeight, penTextWidth } from '../base/pen.ts';
import type { CanvasPen } from '../base/pen.ts';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import { yOfValue } from '../chart/plot.ts';
import type { Shape, TextShape } from '../chart/shapes.ts';
import { xOfTime } from '../chart/time-scale.ts';
import { chartTitleOffset, type StageLayout } from '../stage/layout.ts';
import { say } from '../strings/index.ts';

/** Keeps the titles, legends and numbers of the main chart from overlapping. */

const TITLE_H = 24;
const CHEVRON_PX = 16;
const GAP_PX = 6;

/** Returns the text and position of the chart's title button: above the first plot, or inside that plot on a phone. */
export function chartTitleLayout(layout: StageLayout) {
  const { chart, panels, latency, isStacked } = layout;
  const { x, y } = panels[0] ?? latency;
  return {
    words: chart === 'latency' ? say.story.chart.latency : say.designs.charts[chart].title,
    left: isStacked ? x + 6 : x,
    top: isStacked ? y : y - chartTitleOffset(layout) - 10,
    height: TITLE_H,
  };
}

/**
 * Moves each text in the chart that would overlap an earlier one to the right of that one. Right-aligned texts stay: they are the numbers
 * that follow the playhead, which passes the titles early in a run. The returned `boxes` are the final positions of the title and the
 * texts.
 */
export function separateOverlappingNotes(pen: CanvasPen, layout: StageLayout, plots: readonly Plot[]) {
  const boxes = layout.showsReads ? [] : [titleBox(pen, layout)];
  const placeNote = (note: Shape): Shape => {
    if (note.is !== 'text') return note;
    const box = textBoxOf(pen, note);
    const overlappedBox = note.align === 'right' ? undefined : boxes.find((each) => overlaps(each, box));
    const shift = overlappedBox === undefined ? 0 : overlappedBox.x + overlappedBox.w + GAP_PX - box.x;
    boxes.push({ ...box, x: box.x + shift });
    return { ...note, x: note.x + shift };
  };
  return { plots: plots.map((plot): Plot => ({ ...plot, notes: plot.notes?.map(placeNote) ?? [] })), boxes };
}

/**
 * Moves a label to the other side of its point if it would be clipped, or overlap a note or an earlier label. If it fits on neither side,
 * it is dropped.
 */
export function fitLabels(pen: CanvasPen, plot: Plot, axis: TimeAxis, notes: readonly Rect[]): Plot {
  const isInside = (x: number) => x >= plot.box.x && x <= plot.box.x + plot.box.w;
  const occupiedBoxes = [...notes];
  const fitLayer = (layer: PlotLayer): PlotLayer | [] => {
    if (layer.is !== 'label') return layer;
    const align = layer.align === 'right' ? 'left' : 'right';
    const mirroredLabel: typeof layer = { ...layer, align, offset: { ...layer.offset, x: -layer.offset.x } };
    const fittingLabel = (layer.align === 'center' ? [layer] : [layer, mirroredLabel]).find((label) => {
      const box = labelBox(pen, label, plot, axis);
      return (
        [box.x, box.x + box.w].every(isInside) &&
        !occupiedBoxes.some((note) => overlaps(inflateRect(note, 2), box))
      );
    });
    if (fittingLabel !== undefined) occupiedBoxes.push(labelBox(pen, fittingLabel, plot, axis));
    return fittingLabel ?? [];
  };
  return { ...plot, layers: plot.layers.flatMap(fitLayer) };
}

export function labelBoxes(pen: CanvasPen, plot: Plot, axis: TimeAxis): Rect[] {
  return plot.layers.flatMap((layer) => (layer.is === 'label' ? labelBox(pen, layer, plot, axis) : []));
}

function labelBox(pen: CanvasPen, label: PlotLayer & { is: 'label' }, plot: Plot, axis: TimeAxis): Rect {
  const { sample, offset } = label;
  return textBoxOf(pen, {
    ...label,
    is: 'text',
    x: xOfTime(axis, sample.at) + offset.x,
    y: yOfValue(plot, sample.value) + offset.y,
  });
}

function titleBox(pen: CanvasPen, layout: StageLayout): Rect {
  const { words, left, top, height } = chartTitleLayout(layout);
  // Use the font size that `--label` has in `story.css`.
  const textStyle = { colour: pen.colours.ink, size: Math.max(12 / pen.unit, 15), weight: 600 };
  const h = penTextHeight(pen, textStyle);
  return rect(left, top + (height - h) / 2, penTextWidth(pen, words, textStyle) + CHEVRON_PX, h);
}

export function textBoxOf(pen: CanvasPen, note: TextShape): Rect {
  const [w, h] = [penTextWidth(pen, note.words, note), penTextHeight(pen, note)];
  const alignOffset = { left: 0, center: w / 2, right: w }[note.align ?? 'left'];
  return rect(note.x - alignOffset, note.y - h / 2, w, h);
}
