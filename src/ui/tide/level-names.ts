import type { EntityRef } from '../../model/inspection.ts';
import { inflateRect, rect, type Rect } from '../base/geometry.ts';
import { penTextWidth, stroke, withOpacity } from '../base/pen.ts';
import { stackRows } from '../base/place-labels.ts';
import type { PaintContext } from '../stage/render-state.ts';

/** A horizontal line of the resolved-ts view (tide), such as the checkpoint. */
interface Level {
  readonly name: string;
  /** The text under the name, if the view is high enough; '' for none. */
  readonly note: string;
  readonly colour: string;
  /** The y of the line; null if it is not drawn. The name then stands near `y`. */
  readonly at: number | null;
  readonly y: number;
  /** The name by which a lesson points at the level's label. */
  readonly part?: EntityRef;
}

/** Names the levels in the margin left of the resolved-ts view (tide), from the top down, each with a thin line to its level. */
export function nameLevels(context: PaintContext, box: Rect, levels: readonly Level[]): void {
  const { colours, layout, unit, labels } = context;
  const { isCompact } = layout;
  const lineH = Math.max(13, 17 * unit);
  const leastH = Math.max(isCompact ? 0 : 110, levels.length * (2 * lineH + 5));
  const hasNotes = box.h > leastH && levels.some(({ note }) => note !== '');
  const rowH = (hasNotes ? 2 * lineH : lineH) + 6;
  const x = isCompact ? 4 : 12 * unit;
  const bounds = inflateRect({ ...box, x: 0, w: box.x + box.w }, 4);
  for (const level of stackRows(levels, rowH, box.y + 6, box.y + box.h - rowH + lineH)) {
    const { name, note, colour, at, y, part } = level;
    const style = { colour, size: isCompact ? 12 : 15, weight: 600 };
    const noteStyle = { colour: colours.ink2, size: isCompact ? 11 : 12.5 };
    labels.push({ kind: 'level', texts: [name], style, at: [{ x, y }], bounds });
    if (hasNotes)
      labels.push({ kind: 'note', texts: [note], style: noteStyle, at: [{ x, y: y + lineH }], bounds });
    if (part !== undefined) context.parts.push([part, rect(x - 2, y - 0.6 * lineH, box.x - x - 8, rowH)]);
    if (at === null || isCompact) continue;
    const from = { x: x + penTextWidth(context, name, style) + 10, y };
    withOpacity(context, 0.55, () =>
      stroke(context, [from, { x: box.x - 22, y }, { x: box.x - 4, y: at }], { colour }),
    );
  }
}
