import type { StoreRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { roundRect } from '../base/canvas.ts';
import { clamp, overlaps, rect } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { drawDot, stroke, penTextWidth, drawText, type TextStyle } from '../base/pen.ts';
import type { RootCauseLine } from '../causes/root-cause-line.ts';
import { isTargetOf } from '../base/sink-trouble.ts';
import { cellExtentOf } from '../stage/key-axis.ts';
import type { KeyAxisColumn } from '../stage/key-axis.ts';
import { pdMemberBoxes } from '../stage/layout.ts';
import type { StoreRowLayout } from '../stage/layout.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';

/** The width of the strip for timestamps at the left edge of the resolved-ts view (tide). */
export const TIMESTAMP_STRIP_PX = 108;

interface Start {
  readonly column: KeyAxisColumn;
  readonly y: number;
}

/**
 * Paints a line from each of `starts` to the root cause, and to the lock involved; only the first start gets a line if the cause is at PD.
 * The line's label avoids the boxes in `taken`, and is added to them.
 */
export function paintLineToRootCause(
  context: PaintContext,
  tide: Rect,
  starts: readonly Start[],
  hold: RootCauseLine,
  taken: Rect[],
): void {
  const colour = context.colours.accent;
  // If the root cause is at PD, draw only one line to it: further lines would cross all zones and hide them.
  const endsAtPd = pdMemberBoxes(context.layout, context.frame).some(({ id }) => hold.ends.includes(id));
  const points = (endsAtPd ? starts.slice(0, 1) : starts).map(({ column, y }) => {
    const cells = cellExtentOf(column);
    return { x: cells.x + cells.w - Math.min(12, cells.w / 4), y };
  });
  const lockLine = storeLine(context, ({ id }) => id === hold.lock?.store);
  for (const from of points) {
    for (const path of hold.ends.map((process) => pathTo(process, from.x, context))) {
      const end = path.at(-1);
      if (end === undefined) continue;
      stroke(context, [from, ...path], { colour, width: 2 });
      for (const point of [from, end]) drawDot(context, point, 3.5, colour);
    }
    if (lockLine?.stores.some(({ process }) => hold.ends.includes(process)))
      paintLockLeg(context, hold, lockLine, from.x);
  }
  const [first] = points;
  if (first === undefined) return;
  // Put the label on the line where there is room. The space just above a resolved ts is taken by its age.
  const goesDown = hold.ends.every((process) => (pathTo(process, first.x, context)[0]?.y ?? 0) > first.y);
  const isBelow = (first.y - tide.y <= 42 || goesDown) && tide.y + tide.h - first.y >= 20;
  const y = isBelow
    ? Math.min(tide.y + tide.h - 11, first.y + (goesDown ? 34 : 16))
    : Math.min(tide.y + 12, first.y - 30);
  const inset = context.layout.isCompact ? 0 : TIMESTAMP_STRIP_PX * Math.max(0.9, context.unit);
  const tag = tagOf(context, hold.names, { x: first.x, y }, { x: tide.x + inset, w: tide.w - inset });
  if (tag === null) return;
  const box = clearOf(taken, tag.box, tide);
  taken.push(box);
  paintTag(context, { ...tag, box });
}

/** Moves a box up or down to the nearest free place, preferably inside the resolved-ts view (`tide`). */
function clearOf(taken: readonly Rect[], box: Rect, tide: Rect): Rect {
  const isOutside = (y: number) => y < Math.min(box.y, tide.y) || y + box.h > tide.y + tide.h;
  const costOf = (y: number) => Math.abs(y - box.y) + (isOutside(y) ? tide.h : 0);
  const candidateYs = taken
    .flatMap(({ y, h }) => [y + h + 5, y - box.h - 1])
    .sort((a, b) => costOf(a) - costOf(b));
  const candidateBoxes = [box, ...candidateYs.map((y) => ({ ...box, y }))];
  return candidateBoxes.find((place) => !taken.some((label) => overlaps(place, label))) ?? box;
}

/** Returns the path from the resolved-ts view at `x` to a process in the cluster's drawing; empty if the process is not drawn. */
function pathTo(process: ProcessId, x: number, context: PaintContext): Point[] {
  const { layout, frame, changefeed } = context;
  const line = storeLine(context, (store) => store.process === process);
  if (line !== undefined) return [{ x, y: line.cellY + line.cellH }];
  const lane = layout.lanes[frame.captures.findIndex((capture) => capture.process === process)];
  if (lane !== undefined) return [{ x, y: lane.y + 3 }];
  const member = pdMemberBoxes(layout, frame).find(({ id }) => id === process)?.box;
  if (member !== undefined) {
    const y = member.y + member.h;
    return [
      { x, y },
      { x: clamp(x, member.x + 12, member.x + member.w - 16), y },
    ];
  }
  const { kind } = frame.processes.find(({ id }) => id === process) ?? {};
  if (kind === 'client') return [{ x, y: layout.client.y + layout.client.h }];
  return isTargetOf(frame, changefeed, process) && layout.target !== null ? [{ x, y: layout.target.y }] : [];
}

function storeLine(
  { layout }: PaintContext,
  isMeant: (store: StoreRow) => boolean,
): StoreRowLayout | undefined {
  return layout.bands.flatMap(({ lines }) => lines).find(({ stores }) => stores.some(isMeant));
}

/** Paints a branch of the cause line to the lock of another Region on the same store. It runs below the cells, so that it crosses no text. */
function paintLockLeg(
  context: PaintContext,
  { lock }: RootCauseLine,
  line: StoreRowLayout,
  from: number,
): void {
  const column = context.axis.columnOf(lock?.region ?? 0);
  if (column === undefined || (column.x <= from && from <= column.x + column.w)) return;
  const bottom = line.cellY + line.cellH;
  const y = bottom + Math.min(14, (line.h - line.cellH) / 2);
  const to = column.x + (column.x > from ? 12 : column.w - 12);
  const colour = context.colours.accent;
  stroke(
    context,
    [
      { x: from, y },
      { x: to, y },
      { x: to, y: bottom },
    ],
    { colour, width: 2 },
  );
  drawDot(context, { x: to, y: bottom }, 3.5, colour);
  // Keep the label between the line's two ends: notes about faults are drawn in the same strip, at its left end and below the lock.
  const gapSpan = { x: Math.min(from, to) + 8, w: Math.abs(to - from) - 16 };
  const tag = tagOf(context, [say.causes.line.storeLock], { x: (from + to) / 2, y }, gapSpan);
  if (tag !== null && y - bottom >= 11) paintTag(context, tag);
}

interface Tag {
  readonly words: string;
  readonly textStyle: TextStyle;
  readonly box: Rect;
}

/** Lays out a pill-shaped label around `at`, with the longest of `names` that fits `within`; null if none fits. */
function tagOf(
  context: PaintContext,
  names: readonly string[],
  point: Point,
  within: Pick<Rect, 'x' | 'w'>,
): Tag | null {
  const { colours, unit } = context;
  const textStyle = { colour: colours.accent, weight: 600, size: 12.5, align: 'center' } as const;
  const label = names.find((each) => penTextWidth(context, each, textStyle) + 12 <= within.w);
  if (label === undefined) return null;
  const [w, h] = [Math.min(within.w, penTextWidth(context, label, textStyle) + 16), Math.max(17, 20 * unit)];
  const left = Math.max(within.x, Math.min(point.x - w / 2, within.x + within.w - w));
  return { words: label, textStyle, box: rect(left, point.y - h / 2, w, h) };
}

function paintTag(context: PaintContext, { words, textStyle, box }: Tag): void {
  const { ctx, colours } = context;
  roundRect(ctx, box, box.h);
  ctx.fillStyle = colours.panel;
  ctx.fill();
  ctx.lineWidth = 1.3;
  ctx.strokeStyle = colours.accent;
  ctx.stroke();
  drawText(context, words, box.x + box.w / 2, box.y + box.h / 2, textStyle);
}
