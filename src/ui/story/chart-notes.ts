import { clamp, overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { penTextHeight, penTextWidth } from '../base/pen.ts';
import type { CanvasPen } from '../base/pen.ts';
import type { Plot, TimeAxis } from '../chart/chart.ts';
import { yOfValue } from '../chart/plot.ts';
import type { Shape, TextShape } from '../chart/shapes.ts';
import { text } from '../chart/shapes.ts';
import { xOfTime } from '../chart/time-scale.ts';
import { chartTitleOffset, type StageLayout } from '../stage/layout.ts';
import { hasRangeButtonsBesideTitle, type PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';

const TITLE_H = 24;
const CHEVRON_PX = 16;
const GAP_PX = 6;
/** How far a plot's notes may reach above its box, into the row of the chart's title. */
const HEADROOM_PX = 60;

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

/** Returns the legend at the right end of the row of the chart's title. A phone has no such row, and a range's buttons take the legend's place. */
export function legendNote(context: PaintContext, box: Rect, words: string, ...shorter: string[]): Shape[] {
  const { layout, colours } = context;
  const style = { colour: colours.ink2, size: 12, align: 'right', halo: colours.paper, shorter } as const;
  if (layout.isStacked || hasRangeButtonsBesideTitle(context)) return [];
  return [text(words, box.x + box.w, box.y - chartTitleOffset(layout) + 2, style)];
}

/**
 * Places the texts of the chart's plots: first their notes, which move sideways past what is in their way, and then the labels of samples,
 * which change sides. Returns the placed texts, and the plots without any.
 */
export function placeChartTexts(context: PaintContext, axis: TimeAxis, plots: readonly Plot[]) {
  const { layout, placer } = context;
  if (!layout.showsReads) placer.taken.push(titleBox(context, layout));
  const notes = plots.flatMap(({ box: plot, notes: own = [] }) =>
    own
      .filter((note) => note.is === 'text')
      .flatMap((note) =>
        placeText(
          context,
          note,
          { ...plot, y: plot.y - HEADROOM_PX, h: plot.h + HEADROOM_PX + GAP_PX },
          (box) => [
            box,
            ...placer.taken
              .filter((other) => overlaps(other, box))
              .map(({ x, w }) => ({
                ...box,
                x: note.align === 'right' ? x - GAP_PX - box.w : x + w + GAP_PX,
              })),
          ],
        ),
      ),
  );
  const labels = plots.flatMap((plot) =>
    plot.layers
      .filter((layer) => layer.is === 'label')
      .flatMap(({ sample, offset, words, ...style }) => {
        const x = xOfTime(axis, sample.at);
        const label = text(words, x + offset.x, yOfValue(plot, sample.value) + offset.y, style);
        // Two texts that touch on one line would read as one, such as the name of an action and the latency of the next.
        const isApart = (box: Rect) =>
          !placer.taken.some((other) =>
            overlaps(other, { ...box, x: box.x - GAP_PX, w: box.w + 2 * GAP_PX }),
          );
        return placeText(context, label, plot.box, (box) => {
          const y = clamp(box.y, plot.box.y, plot.box.y + plot.box.h - box.h);
          return [box.x, 2 * x - box.x - box.w].map((left) => ({ ...box, x: left, y })).filter(isApart);
        });
      }),
  );
  const barePlots = plots.map((plot) => ({
    ...plot,
    layers: plot.layers.filter(({ is }) => is !== 'label'),
    notes: plot.notes?.filter(({ is }) => is !== 'text') ?? [],
  }));
  return { texts: [...notes, ...labels], barePlots };
}

/** Places a text in one of the boxes that `choicesOf` derives from its own box; empty if none is free. */
function placeText(
  context: PaintContext,
  shape: TextShape,
  bounds: Rect,
  choicesOf: (box: Rect) => Rect[],
): Shape[] {
  const placed = context.placer.place({
    // The digits of a number change from frame to frame.
    id: `${bounds.y} ${shape.colour} ${shape.words.replaceAll(/\d/g, '')}`,
    texts: [shape.words, ...(shape.shorter ?? [])],
    boxesOf: (words) => choicesOf(textBoxOf(context, { ...shape, words })),
    bounds,
  });
  if (placed === null) return [];
  const { words, box } = placed;
  return [text(words, box.x, box.y + box.h / 2, { ...shape, align: 'left' })];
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
