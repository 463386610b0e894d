import type { ProcessId } from '../../model/ids.ts';
import type { Point } from '../base/geometry.ts';
import { clamp, rect } from '../base/geometry.ts';
import { say } from '../strings/index.ts';
import { arrowDurationUs, isReplyLabel, messageKindOf } from '../state/exchanges.ts';
import type { MessageArrow } from '../state/exchanges.ts';
import type { StoreRowLayout } from './layout.ts';
import { withOpacity, horizontalLine, stroke, tracePath } from '../base/pen.ts';
import type { PaintContext } from './render-state.ts';
import { cellExtentOf } from './key-axis.ts';
import { thinArrows } from './thin-arrows.ts';

/** With more Region columns than this, only the chosen Region shows its heartbeats. */
const QUIET_ABOVE = 12;
const TAIL_POINTS = 10;

export interface PaintedArrow {
  readonly arrow: MessageArrow;
  /** Returns the point at a fraction (0 to 1) of the arrow's route. `progress` is the fraction that its head has reached. */
  readonly pointAt: (share: number) => Point;
  readonly progress: number;
  readonly columnW: number;
  readonly isNamed: boolean;
}

/** Paints Raft messages between the cells of their Region, and returns them. */
export function paintMessages(context: PaintContext, arrows: readonly MessageArrow[]): PaintedArrow[] {
  const { layout, axis, chosen, frame } = context;
  const lines = new Map<ProcessId, StoreRowLayout>();
  for (const line of layout.bands.flatMap((band) => band.lines))
    for (const { process } of line.stores) lines.set(process, line);
  const downProcesses = new Set(
    frame.stores.flatMap(({ process, health }) => (health === 'down' ? [process] : [])),
  );
  const labelledKeys = new Set<string | number>();
  // Marks for timers, quorum rounds and faults take precedence over the heartbeat arrows and message names that would cross them.
  const markedRegions = new Set([...frame.timers, ...frame.rounds].map(({ region }) => region));
  const hasMarks = frame.faults.length + markedRegions.size > 0;
  const paintedArrows: PaintedArrow[] = [];
  const placedArrows = arrows.flatMap((arrow) => {
    const [column, from, to] = [axis.columnOf(arrow.region), lines.get(arrow.from), lines.get(arrow.to)];
    if (column === undefined || from === undefined || to === undefined) return [];
    const isChosen = arrow.region === chosen?.id;
    const hidesRoutineArrows =
      markedRegions.has(arrow.region) || (!isChosen && axis.columns.length > QUIET_ABOVE);
    if (from === to || downProcesses.has(arrow.from) || (hidesRoutineArrows && isRoutine(arrow))) return [];
    return { arrow, column, from, to, isChosen };
  });
  const shownArrows = thinArrows(placedArrows, axis.columns, arrowDurationUs(context.state.rate, false));
  // Paint the arrows from left to right, so that a message's label stays in one column while the message is in flight.
  for (const { arrow, column, from, to } of shownArrows.toSorted((a, b) => a.column.x - b.column.x)) {
    const route = routeOf(context, cellExtentOf(column), from, to, isReplyLabel(arrow.label));
    const progress = progressOf(context, arrow, route.least);
    const name = nameOf(arrow);
    // Label at most one arrow of each kind of message, and at most one arrow in each Region.
    const canTakeLabel = !labelledKeys.has(name) && !labelledKeys.has(arrow.region) && arrow.progress <= 1;
    const hasLabel = canTakeLabel && route.hasRoomForName && !hasMarks;
    if (hasLabel) labelledKeys.add(name).add(arrow.region);
    withOpacity(context, Math.min(1, 2 - arrow.progress), () =>
      paintArrow(context, arrow, route.at, progress, hasLabel ? name : ''),
    );
    paintedArrows.push({ arrow, pointAt: route.at, progress, columnW: column.w, isNamed: hasLabel });
  }
  return paintedArrows;
}

function isRoutine({ label, refused }: MessageArrow): boolean {
  return messageKindOf(label) === 'heartbeat' && refused !== true;
}

function nameOf({ label, refused }: MessageArrow): string {
  return refused === true ? say.causes.refused : say.story.messageName(label);
}

function progressOf({ state }: PaintContext, { progress }: MessageArrow, least: number): number {
  return state.reducedMotion ? 0.92 : Math.min(1, least + (1 - least) * progress);
}

/**
 * Returns an arrow's route. Neighbouring rows are joined by a straight line. A longer route runs off the column's middle, requests on the
 * left and replies on the right, and curves unless a zone has several rows.
 */
function routeOf(
  { layout }: PaintContext,
  { x, w }: { x: number; w: number },
  from: StoreRowLayout,
  to: StoreRowLayout,
  reply: boolean,
) {
  const pointsDown = to.y > from.y;
  const [y0, y1] = pointsDown
    ? [from.cellY + from.cellH, to.cellY - 2]
    : [from.cellY, to.cellY + to.cellH + 2];
  const isShort = Math.abs(to.y - from.y) < 1.5 * Math.max(from.h, to.h);
  const side = reply ? 1 : -1;
  // With many rows, arrows do not curve; the longer a route is, the further from the column's middle it runs.
  const sideShare = layout.isCrowded ? Math.min(0.4, Math.abs(to.y - from.y) / (1.2 * layout.height)) : 0.2;
  const x0 = x + w / 2 + (isShort ? 0 : side * w * sideShare);
  const curveOffsetPx = isShort || layout.isCrowded ? 0 : side * Math.min(w * 0.22, 24 * layout.unit);
  // An arrow begins with its head clear of the sender's cell.
  const minShare = Math.min(0.6, (16 * layout.unit) / Math.abs(y1 - y0));
  return {
    hasRoomForName: isShort && !layout.isCompact && w > 70 && Math.abs(y1 - y0) >= 11,
    least: minShare,
    at: (share: number): Point => ({
      x: x0 + curveOffsetPx * 4 * share * (1 - share),
      y: y0 + (y1 - y0) * share,
    }),
  };
}

function paintArrow(
  context: PaintContext,
  arrow: MessageArrow,
  pointAt: (share: number) => Point,
  progress: number,
  name: string,
): void {
  const { ctx, colours, layout } = context;
  const kind = messageKindOf(arrow.label);
  const colour =
    arrow.refused === true
      ? colours.accent
      : { vote: colours.accent, append: colours.water, heartbeat: colours.ink3 }[kind];
  const defaultSize =
    Math.max(4, (layout.isCrowded ? 4.5 : 6.5) * layout.unit) * (kind === 'heartbeat' ? 0.75 : 1);
  // Between close rows, an arrowhead must not reach into a cell's text.
  const size = clamp(Math.abs(pointAt(1).y - pointAt(0).y) / 2, 2.6, defaultSize);
  const [start, head] = [pointAt(0), pointAt(progress)];
  const fadeGradient = ctx.createLinearGradient(start.x, start.y, head.x, head.y);
  fadeGradient.addColorStop(0, /^#\w{6}$/.test(colour) ? `${colour}30` : colour);
  fadeGradient.addColorStop(1, colour);
  tracePath(
    context,
    Array.from({ length: TAIL_POINTS + 1 }, (_, i) => pointAt((progress * i) / TAIL_POINTS)),
  );
  const width = layout.isCrowded ? 1.4 : 2;
  ctx.lineWidth = kind === 'heartbeat' ? 1.1 : width;
  ctx.strokeStyle = fadeGradient;
  ctx.stroke();
  const trailingPoint = pointAt(progress - 0.02);
  ctx.save();
  ctx.translate(head.x, head.y);
  ctx.rotate(Math.atan2(head.y - trailingPoint.y, head.x - trailingPoint.x));
  paintHead(context, arrow, size, colour);
  ctx.restore();
  if (arrow.doomed || arrow.waits === true) {
    const { x, y } = pointAt(1);
    paintStop(context, { x, y: y + Math.sign(y - start.y) * 2.2 * size }, size * 0.7, arrow.doomed);
  } else if (arrow.refused === true) {
    // Draw a bar at the end of a refused message's arrow: the message arrives, and is rejected.
    const { x, y } = pointAt(1);
    horizontalLine(context, x - 1.6 * defaultSize, x + 1.6 * defaultSize, y, { colour, width: 3 });
  }
  if (name === '') return;
  const { y } = pointAt(0.5);
  context.labels.push({
    kind: 'hint',
    texts: [name],
    style: { colour, weight: 600, halo: colours.sea },
    at: [
      { x: head.x + 2 * size, y },
      { x: head.x - 2 * size, y, align: 'right' },
    ],
    bounds: { ...layout.header, h: layout.height },
    avoids: [rect(head.x - size, y, 2 * size, 1)],
  });
}

/** A cross for a message that is lost, and a pause sign for one that waits. */
function paintStop(context: PaintContext, { x, y }: Point, radius: number, isLost: boolean): void {
  for (const side of [-radius, radius]) {
    const [top, bottom] = isLost ? [side, -side] : [side / 2, side / 2];
    const line = [
      { x: x + top, y: y - radius },
      { x: x + bottom, y: y + radius },
    ];
    stroke(context, line, { colour: context.colours.accent, width: isLost ? 1.6 : 2 });
  }
}

/** Paints an arrowhead with its tip at the origin, pointing along the x axis. */
function paintHead(context: PaintContext, { label }: MessageArrow, size: number, colour: string): void {
  const { ctx, colours } = context;
  const kind = messageKindOf(label);
  const arrowheadPoint = (y: number, x = -1.7): Point => ({ x: x * size, y: y * size });
  if (kind === 'heartbeat') {
    stroke(context, [arrowheadPoint(-0.9, -1.2), arrowheadPoint(0, 0), arrowheadPoint(0.9, -1.2)], {
      colour,
      width: 1.3,
    });
    return;
  }
  tracePath(
    context,
    kind === 'vote'
      ? [
          arrowheadPoint(0, 0),
          arrowheadPoint(-0.85, -1.1),
          arrowheadPoint(0, -2.2),
          arrowheadPoint(0.85, -1.1),
        ]
      : [arrowheadPoint(0, 0), arrowheadPoint(-0.85), arrowheadPoint(0.85)],
  );
  ctx.closePath();
  ctx.fillStyle = isReplyLabel(label) ? colours.panel : colour;
  ctx.fill();
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = colour;
  ctx.stroke();
}
