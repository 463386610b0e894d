import type { StoreRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { clamp, rect } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { drawDot, stroke } from '../base/pen.ts';
import type { RootCauseLine } from '../causes/root-cause-line.ts';
import { isTargetOf } from '../base/sink-trouble.ts';
import { cellExtentOf } from '../stage/key-axis.ts';
import type { KeyAxisColumn } from '../stage/key-axis.ts';
import { pdMemberBoxes } from '../stage/layout.ts';
import type { StoreRowLayout } from '../stage/layout.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { freeStripBelowZones } from '../stage/layout-notes.ts';

interface Start {
  readonly column: KeyAxisColumn;
  readonly y: number;
}

/**
 * Paints a line from each of `starts` to the root cause, and to the lock involved; only the first start gets a line if the cause is at PD.
 * Returns a thin box around each line's vertical part. The label stays off the starts' levels and off the lines at `levelYs`.
 */
export function paintLineToRootCause(
  context: PaintContext,
  tide: Rect,
  starts: readonly Start[],
  hold: RootCauseLine,
  levelYs: readonly number[] = [],
): Rect[] {
  const colour = context.colours.accent;
  // If the root cause is at PD, draw only one line to it: further lines would cross all zones and hide them.
  const endsAtPd = pdMemberBoxes(context.layout, context.frame).some(({ id }) => hold.ends.includes(id));
  const points = (endsAtPd ? starts.slice(0, 1) : starts).map(({ column, y }) => {
    const cells = cellExtentOf(column);
    return { x: cells.x + cells.w - Math.min(12, cells.w / 4), y };
  });
  const lockLine = storeLine(context, ({ id }) => id === hold.lock?.store);
  const lines: Rect[] = [];
  for (const from of points) {
    for (const path of hold.ends.map((process) => pathTo(process, from.x, context))) {
      const end = path.at(-1);
      if (end === undefined) continue;
      stroke(context, [from, ...path], { colour, width: 2 });
      lines.push(rect(from.x - 1, Math.min(from.y, end.y), 2, Math.abs(end.y - from.y)));
      for (const point of [from, end]) drawDot(context, point, 3.5, colour);
    }
    if (lockLine?.stores.some(({ process }) => hold.ends.includes(process)))
      paintLockLeg(context, hold, lockLine, from.x);
  }
  const [first] = points;
  if (first === undefined) return lines;
  const bounds = tideWithStripAbove(context, tide);
  const [top, bottom] = [tide.y + 12, tide.y + tide.h - 11];
  const above = [top, (bounds.y + tide.y) / 2];
  const below = [Math.min(bottom, first.y + 34), first.y + 14, bottom];
  const goesUp = lines.some(({ y }) => y < first.y);
  context.labels.push({
    ...pillOf(context, hold.names),
    id: `cause ${hold.names[0]}`,
    at: (goesUp ? [...above, ...below] : [...below, ...above]).flatMap((y) =>
      (['center', 'left', 'right'] as const).map((align) => ({ x: first.x, y, align })),
    ),
    bounds,
    avoids: [
      ...starts.map(({ column, y }) => rect(column.x, y - 3, column.w, 6)),
      ...levelYs.map((y) => rect(tide.x, y - 1, tide.w, 2)),
    ],
  });
  return lines;
}

/** Returns the area for the labels of the resolved-ts view (tide): the view itself, and the free strip above it. */
export function tideWithStripAbove({ layout }: PaintContext, tide: Rect): Rect {
  const y = Math.min(tide.y, freeStripBelowZones(layout).y);
  return { ...tide, y, h: tide.y + tide.h - y };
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
  const bounds = rect(
    Math.min(from, to) + 8,
    bottom,
    Math.abs(to - from) - 16,
    28 * Math.max(1, context.unit),
  );
  context.labels.push({
    ...pillOf(context, [say.causes.line.storeLock]),
    at: [{ x: (from + to) / 2, y }],
    bounds,
  });
}

function pillOf({ colours }: PaintContext, texts: readonly string[]) {
  const style = { colour: colours.accent, weight: 600, size: 12.5, align: 'center' } as const;
  return { kind: 'cause', texts, style, pill: colours.panel } as const;
}
