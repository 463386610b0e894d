import { roundRect } from '../base/canvas.ts';
import { contains, inflateRect, rect } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { drawText, penTextHeight, penTextWidth } from '../base/pen.ts';
import type { CanvasPen, TextStyle } from '../base/pen.ts';
import { slideInto, type Label, type LabelPlacer } from '../base/place-labels.ts';

/** The kinds of label on the cluster diagram's canvas, the most important first. */
const KINDS = ['level', 'wait', 'cause', 'figure', 'note', 'timestamp', 'hint'] as const;
const LINE_PX = 17;
/** A dot is left out if its centre is this near to a label. */
const DOT_CLEARANCE_PX = 3;

/** A point at which a label may stand. As in `drawText`, `y` is its middle, and `align` says which of its sides is at `x`. */
export type Anchor = Point & Pick<TextStyle, 'align'>;

/** A label that a painter asks for. A text may have several lines. */
interface CanvasLabel extends Omit<Label, 'boxesOf'> {
  readonly kind: (typeof KINDS)[number];
  readonly style: TextStyle;
  readonly at: readonly Anchor[];
  /** If set, the text stands on a pill of this colour, with an outline in the accent colour. */
  readonly pill?: string;
}

/** The labels and dots of one canvas frame. They are collected first and drawn last, so that those of different painters do not overlap. */
export interface Lettering {
  readonly placer: LabelPlacer;
  readonly labels: CanvasLabel[];
  /** Small dots that are left out where a label stands. */
  readonly dots: (Point & { readonly paint: () => void })[];
}

/** Places all collected labels, and paints them over the rest of the frame. */
export function paintLettering(pen: CanvasPen, { placer, labels, dots }: Lettering): void {
  const placed = labels
    .toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
    .flatMap((label) => {
      const { id, texts, bounds, avoids, style, pill } = label;
      const boxesOf = (words: string) => boxesAtAnchors(pen, label, words);
      const place = placer.place({ id, texts, bounds, avoids, boxesOf });
      return place === null ? [] : { words: place.words, box: place.box, style, pill };
    });
  const covered = placer.taken.map((box) => inflateRect(box, DOT_CLEARANCE_PX));
  for (const dot of dots) if (!covered.some((box) => contains(box, dot))) dot.paint();
  const { ctx, colours } = pen;
  for (const { words, box, style, pill } of placed) {
    if (pill !== undefined) {
      roundRect(ctx, box, box.h);
      [ctx.fillStyle, ctx.strokeStyle, ctx.lineWidth] = [pill, colours.accent, 1.3];
      ctx.fill();
      ctx.stroke();
    }
    const lines = words.split('\n');
    const y = box.y + (box.h - (lines.length - 1) * LINE_PX) / 2;
    for (const [i, line] of lines.entries())
      drawText(pen, line, box.x + box.w / 2, y + i * LINE_PX, { ...style, align: 'center' });
  }
}

function boxesAtAnchors(pen: CanvasPen, { style, at, pill, bounds }: CanvasLabel, words: string): Rect[] {
  const lines = words.split('\n');
  const w = Math.max(...lines.map((line) => penTextWidth(pen, line, style))) + (pill === undefined ? 2 : 16);
  const lineH = pill === undefined ? penTextHeight(pen, style) + 1 : Math.max(17, 20 * pen.unit);
  const h = lineH + (lines.length - 1) * LINE_PX;
  return at.map(({ x, y, align = style.align ?? 'left' }) =>
    slideInto(rect(x - { left: 1, center: w / 2, right: w - 1 }[align], y - h / 2, w, h), bounds),
  );
}
