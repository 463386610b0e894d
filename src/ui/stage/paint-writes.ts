import { clamp, inflateRect, rect } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import { regionsFrozenByMerge, regionsById } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { arrowDurationUs } from '../state/exchanges.ts';
import { drawDot, withOpacity, tracePath, verticalLine } from '../base/pen.ts';
import { xOfWrite } from './render-state.ts';
import type { PaintContext } from './render-state.ts';
import type { Anchor } from './canvas-labels.ts';

/** At most this many writes are drawn as falling dots at once; more would blur together. */
const FALLING_MAX = 14;

/** Paints writes leaving the client, and rows leaving the captures for their target. Both are drawn for longer than they really take. */
export function paintWriteTraffic(context: PaintContext): void {
  const { state, layout, axis, colours, frame, now, rate } = context;
  if (state.journal === null) return;
  const arrowLifetimeUs = arrowDurationUs(Math.max(rate, 0.05), state.reducedMotion);
  const progressOf = (at: number) => (state.reducedMotion ? 0.9 : (now - at) / arrowLifetimeUs);
  const isAnimating = ({ at, key }: { at: number; key: string }) =>
    key !== '' && at <= now && now - at < arrowLifetimeUs;
  const { client, lanes, target } = layout;
  const threadLineStyle = { colour: colours.water, width: 1.2 };
  const frozenColumns = regionsFrozenByMerge(frame).flatMap((region) => axis.columnOf(region) ?? []);
  for (const write of state.journal.writes.slice(-FALLING_MAX).filter(isAnimating)) {
    const x = xOfWrite(write, axis);
    // Skip an acknowledged write to a Region that is now frozen for a merge. Its dot is animated for longer than the write took, and would
    // seem to enter the frozen Region.
    if (write.outcome === 'acked' && frozenColumns.some((column) => x >= column.x && x < column.x + column.w))
      continue;
    const y = client.y + client.h * (0.25 + 0.75 * progressOf(write.at));
    withOpacity(context, 0.4, () => verticalLine(context, x, client.y + 2, y, threadLineStyle));
    drawDot(context, { x, y }, 2.8, colours.deep);
  }
  if (target === null) return;
  for (const copy of state.journal.copies.filter(isAnimating)) {
    const lane = lanes[frame.captures.findIndex(({ process }) => process === copy.process)];
    if (lane === undefined) continue;
    const x = clamp(xOfWrite(copy, axis), target.x + 6, target.x + target.w - 6);
    const from = lane.y + lane.h - 3;
    const y = from + (target.y - from) * (0.4 + 0.6 * progressOf(copy.at));
    withOpacity(context, 0.5, () => verticalLine(context, x, from, y - 4, threadLineStyle));
    paintArrowhead(context, x, y, 3.5, colours.water);
  }
}

/**
 * Paints the followed write as a vertical line at its key, as far as the write has got. `tideY` is its position in the resolved-ts view
 * (tide).
 */
export function paintFollowedWrite(context: PaintContext, tideY: number | null): void {
  const { narrative, layout, axis, colours, frame, now } = context;
  const { followed } = narrative;
  if (followed === null || now < followed.write.at) return;
  const hasHappened = (at: number | null) => at !== null && at <= now;
  const x = xOfWrite(followed.write, axis);
  const replicaStores = regionsById(frame.regions).get(followed.region)?.stores ?? [];
  const lines = layout.bands
    .flatMap((band) => band.lines)
    .filter(({ stores }) => stores.some(({ id }) => replicaStores.includes(id)));
  const leader = lines.find(({ stores }) => stores.some(({ id }) => id === followed.store));
  const rowCentreY = (line: (typeof lines)[number] | undefined) =>
    line === undefined ? 0 : line.cellY + line.cellH / 2;
  const top = layout.client.y + layout.client.h - 2;
  const bottom = layout.target?.y ?? rowCentreY(lines.at(-1));
  const progress = clamp((now - followed.write.at) / (followed.stampedAt - followed.write.at), 0, 1);
  let lineEndY = top + (rowCentreY(leader) - top) * progress;
  if (hasHappened(followed.committedAt)) lineEndY = rowCentreY(lines.at(-1));
  if (hasHappened(followed.answeredAt)) lineEndY = tideY ?? lineEndY;
  const solidLineStyle = { colour: colours.accent, width: 2 };
  // Interrupt the write's line at the header, so that the Region's name stays readable.
  verticalLine(context, x, top, Math.min(lineEndY, layout.header.y + 4), solidLineStyle);
  const headerBottomY = layout.header.y + layout.header.h - 4;
  if (lineEndY > headerBottomY) verticalLine(context, x, headerBottomY, lineEndY, solidLineStyle);
  const remainderY = Math.max(lineEndY, headerBottomY);
  if (hasHappened(followed.copiedAt)) {
    verticalLine(context, x, remainderY, bottom, solidLineStyle);
    paintArrowhead(context, x, bottom, 5.5, colours.accent);
  } else
    withOpacity(context, 0.55, () =>
      verticalLine(context, x, remainderY, bottom, { ...solidLineStyle, width: 1.5, dashes: [1.5, 4] }),
    );
  for (const line of lines)
    if (hasHappened(line === leader ? followed.stampedAt : followed.committedAt))
      drawDot(context, { x, y: rowCentreY(line) }, 4.5, colours.accent, colours.panel);
  if (tideY !== null && hasHappened(followed.answeredAt))
    paintFollowedWriteDot(context, { x, y: tideY }, hasHappened(followed.resolvedAt));
}

/** Paints the followed write as a dot in the resolved-ts view (tide). The dot is hollow until the resolved ts has passed the write. */
function paintFollowedWriteDot(context: PaintContext, point: Point, isResolved: boolean): void {
  const { accent, accentSoft, panel } = context.colours;
  drawDot(context, point, 10, accentSoft);
  if (isResolved) drawDot(context, point, 5, accent, panel);
  else drawDot(context, point, 5, panel, accent);
  const { tide, isCompact } = context.layout;
  context.placer.taken.push(inflateRect(rect(point.x, point.y, 0, 0), 7));
  // A test write gets no label, which would cross the line that marks a split.
  if (tide === null || isCompact || context.narrative.followed?.isTest === true) return;
  context.labels.push({
    kind: 'figure',
    id: 'followed write',
    texts: [say.story.stage.hereNow],
    style: { colour: accent, weight: 600 },
    at: [8, -8].flatMap((dy): Anchor[] => [
      { x: point.x + 15, y: point.y + dy },
      { x: point.x - 15, y: point.y + dy, align: 'right' },
    ]),
    bounds: tide,
  });
}

export function paintArrowhead(
  context: PaintContext,
  x: number,
  y: number,
  size: number,
  colour: string,
  direction = 1,
): void {
  const baseY = y - 1.8 * size * direction;
  tracePath(context, [
    { x, y },
    { x: x - size, y: baseY },
    { x: x + size, y: baseY },
  ]);
  context.ctx.fillStyle = colour;
  context.ctx.fill();
}
