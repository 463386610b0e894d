import { haveSameRoot, innermostChainLink } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { RegionId } from '../../model/ids.ts';
import { lagAt } from '../../model/journal.ts';
import { TS_ZERO, formatShortTs, maxTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { changefeedDeliveryOf, regionsById } from '../base/lookup.ts';
import { labelFont } from '../base/text-width.ts';
import { fittingTsForm } from '../stage/timestamp-form.ts';
import { briefDuration } from '../strings/format.ts';
import { clamp, rect } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { isNonSentinelTs, pdNowMs, tsMs } from '../base/timestamps.ts';
import { say } from '../strings/index.ts';
import type { KeyAxisColumn } from '../stage/key-axis.ts';
import { columnGapFor } from '../stage/layout.ts';
import { drawDot, withOpacity, horizontalLine, stroke, tracePath } from '../base/pen.ts';
import { lagCurveOf, spanExtentOf, highlightedWorstLagUs, xOfWrite } from '../stage/render-state.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { ageScale } from './age-scale.ts';
import { paintLineToRootCause } from './paint-cause-line.ts';
import { nameLevels } from './level-names.ts';
import { lineToRootCause } from '../causes/root-cause-line.ts';
import { waitsForTargetFault } from '../base/sink-trouble.ts';
import type { Checkpoint, LagCurve } from '../../model/journal.ts';
import { isCompleteToCheckpoint, isResolvedTsProvenWrong } from '../../model/proven-wrong.ts';

const WAVELENGTH_PX = 46;
/** A narrower column has no room for its timestamp. */
const TIMESTAMP_COLUMN_MIN_PX = 54;

/** The resolved ts of one column of the key axis, drawn as a water level. `ageUs` is animated, so that the level rises instead of jumping. */
export interface ResolvedTsColumn {
  readonly column: KeyAxisColumn;
  readonly ts: Ts;
  readonly ageUs: number;
}

export function timestampAgeUs(ts: Ts, { frame, now }: PaintContext): number {
  return Math.max(0, (pdNowMs(frame, now) - tsMs(ts)) * 1_000);
}

/** Returns the changefeed's checkpoint; null before the first one, when no checkpoint line is drawn. */
function checkpointOf(curve: LagCurve | undefined): Checkpoint | null {
  return curve === undefined || curve.checkpoint?.ts === TS_ZERO ? null : curve.checkpoint;
}

/**
 * Paints the resolved-ts view (tide), with now at the top edge and age increasing downwards. Each column is filled up to its resolved ts,
 * and darker below the checkpoint. Returns the y of the checkpoint's line, or null if there is no checkpoint.
 */
export function paintResolvedTsView(
  context: PaintContext,
  box: Rect,
  columns: readonly ResolvedTsColumn[],
  depthUs: number,
): number | null {
  const { colours, state, now, changefeed } = context;
  const yOf = ageScale(box, depthUs);
  const feedCheckpoint = checkpointOf(lagCurveOf(state.journal?.lags, changefeed));
  const checkpoint =
    feedCheckpoint === null ? null : { ts: feedCheckpoint.ts, y: yOf(lagAt(feedCheckpoint, now)) };
  const checkpointY = checkpoint?.y ?? null;
  const regions = regionsById(context.frame.regions);
  const stuckColumns = columns.filter(
    ({ column, ts }) => ts !== TS_ZERO && column.regions.some((id) => regions.get(id)?.isLate),
  );
  horizontalLine(context, box.x, box.x + box.w, box.y, { colour: colours.line });
  for (const column of columns)
    paintResolvedTsColumn(
      context,
      box,
      column,
      yOf(column.ageUs),
      checkpointY,
      stuckColumns.includes(column),
    );
  const nearThresholdPx = 24 * Math.max(1, context.unit);
  // A ring around a resolved ts takes in its timestamp, which is printed below the line.
  const partH = (context.picture?.conceals?.includes('timestamps') === true ? 1.5 : 2) * nearThresholdPx;
  for (const { column, ageUs } of columns)
    context.parts.push([
      `tide:${column.regions[0]}`,
      rect(column.x, yOf(ageUs) - nearThresholdPx, column.w, partH),
    ]);
  paintSinking(context, columns, yOf, checkpointY ?? box.y + box.h);
  if (context.hasDetail) for (const column of columns) paintHolders(context, column, yOf);
  paintCheckpoints(context, box, yOf, checkpointY);
  // Skip the age label of a resolved ts that a drawn transaction holds back: the labels of that transaction's locks already say for how
  // long.
  const heldRegionIds = context.txns?.drawn.flatMap(({ holds }) => holds) ?? [];
  const causeLines = paintLines(context, box, stuckColumns, yOf, checkpointY);
  const unheld = stuckColumns.filter(
    ({ column }) => !column.regions.some((id) => heldRegionIds.includes(id)),
  );
  const rootOf = ({ column }: ResolvedTsColumn) =>
    column.regions.map((id) => regions.get(id)?.cause?.says.join()).find((root) => root !== undefined);
  for (const sameCause of Map.groupBy(unheld, rootOf).values())
    nameStuck(context, box, sameCause, yOf, causeLines);
  const levels = columns.flatMap(({ column, ts, ageUs }) =>
    ts === TS_ZERO ? [] : { ts, y: yOf(ageUs), column },
  );
  nameTimestamps(context, box, levels, checkpoint);
  if (checkpointY !== null) paintWorstLag(context, box, yOf, checkpointY);
  return checkpointY;
}

/**
 * Paints a line to the root cause of the shown changefeed's lag. It starts at the oldest resolved ts that the cause holds back, or else at the
 * checkpoint. Returns the lines' boxes.
 */
function paintLines(
  context: PaintContext,
  box: Rect,
  stuck: readonly ResolvedTsColumn[],
  yOf: (us: number) => number,
  checkpointY: number | null,
): Rect[] {
  // The line to a root cause ends at a server, so draw none while the servers are hidden.
  if (context.hidden.has('cluster')) return [];
  const { frame, changefeed } = context;
  const cause = changefeedDeliveryOf(frame, changefeed)?.cause ?? null;
  // If a committing transaction holds back the resolved ts, draw no line to that cause: its locks and its name are already drawn at the
  // resolved ts.
  const hasLocks = context.txns?.drawn.some(({ holds }) => holds.length > 0) === true;
  if (cause === null || (cause.says[0] === 'cause.txn-commits' && hasLocks)) return [];
  const hasSameRootCause = (id: RegionId) => {
    const regionCause = regionsById(frame.regions).get(id)?.cause;
    return regionCause !== undefined && haveSameRoot(regionCause, cause);
  };
  const startPoints = stuck
    .filter(({ column }) => column.regions.some(hasSameRootCause))
    .sort((a, b) => a.ts - b.ts)
    .slice(0, 1)
    .map(({ column, ageUs }) => ({ column, y: yOf(ageUs) }));
  const column = columnOfCause(cause, context);
  if (startPoints.length === 0 && column !== undefined)
    startPoints.push({ column, y: checkpointY ?? box.y + box.h });
  // Omit the label of the line to the root cause if locks are drawn, since their labels take its place. The bar of the changefeed's target
  // names the same cause.
  // A fault of the target is named by its own note, except on a phone, where that is only an icon.
  const showsCauseLabel = !hasLocks && (context.layout.isCompact || !waitsForTargetFault(frame, changefeed));
  const causeLine = lineToRootCause(frame, cause);
  return paintLineToRootCause(
    context,
    box,
    startPoints,
    showsCauseLabel ? causeLine : { ...causeLine, names: [] },
    checkpointY === null ? [] : [checkpointY],
  );
}

/**
 * Returns the column at which the line to a root cause starts: that of the Region in the cause's chain, or else the last column that ends
 * within the cause's span.
 */
function columnOfCause(cause: Cause, context: PaintContext): KeyAxisColumn | undefined {
  const { frame, changefeed, axis } = context;
  const id = innermostChainLink(cause, 'via.span')?.[1];
  const span = frame.changefeeds
    .find((each) => each.id === changefeed)
    ?.spans.find((each) => each.span === id);
  const right = span === undefined ? Infinity : spanExtentOf(span, context)[1];
  return (
    axis.columnOf(innermostChainLink(cause, 'via.resolved-ts')?.[1] ?? 0) ??
    axis.columns.findLast(({ x, w }) => x + w <= right + 1) ??
    axis.columns[0]
  );
}

/** Paints a line for each changefeed's checkpoint. The shown changefeed's line, at `ownY`, is bold. */
function paintCheckpoints(
  context: PaintContext,
  box: Rect,
  yOf: (us: number) => number,
  ownY: number | null,
): void {
  const { state, now, changefeed } = context;
  const colour = context.colours.deep;
  const right = box.x + box.w;
  for (const lagCurve of state.journal?.lags ?? [])
    if (
      lagCurve.changefeed !== changefeed &&
      lagCurve.checkpoint !== null &&
      lagCurve.checkpoint.ts !== TS_ZERO
    )
      horizontalLine(context, box.x, right, yOf(lagAt(lagCurve.checkpoint, now)), { colour, width: 0.7 });
  if (ownY === null) return;
  horizontalLine(context, box.x, right, ownY, { colour, width: 2 });
}

/** Marks the worst checkpoint lag after the commands that are being narrated, once the checkpoint has recovered from it. */
function paintWorstLag(
  context: PaintContext,
  box: Rect,
  yOf: (us: number) => number,
  checkpointY: number,
): void {
  const { frame, changefeed, colours } = context;
  // While the lag has a cause, the view shows that cause. The chart still shows the peak.
  if (frame.outcome.delivery.some(({ id, cause }) => id === changefeed && cause !== null)) return;
  const worstLagUs = highlightedWorstLagUs(context);
  if (worstLagUs === null || yOf(worstLagUs) < checkpointY + 12) return;
  const y = yOf(worstLagUs);
  horizontalLine(context, box.x, box.x + box.w, y, { colour: colours.accent, width: 1.6 });
  context.labels.push({
    kind: 'figure',
    texts: [say.story.stage.lagReached(worstLagUs)],
    style: { colour: colours.onInk, weight: 600, align: 'right' },
    pill: colours.accent,
    at: [y, y - 12].map((each) => ({ x: box.x + box.w - 8, y: each })),
    bounds: box,
  });
}

export function paintResolvedTsColumn(
  context: PaintContext,
  box: Rect,
  { column, ts }: ResolvedTsColumn,
  y: number,
  checkpointY: number | null,
  isStuck: boolean,
): void {
  const { ctx, colours, state, now } = context;
  const gutter = column.isBin ? 0 : columnGapFor(column.w);
  const [left, right, bottom] = [column.x + gutter / 2, column.x + column.w - gutter / 2, box.y + box.h];
  if (ts === TS_ZERO) {
    ctx.fillStyle = colours.shade;
    ctx.fillRect(left, box.y + 2, right - left, box.h - 2);
    return;
  }
  const phase = state.reducedMotion ? 0 : now / 1e6 / (state.scenario?.rate ?? 1);
  const height = isStuck || column.isBin ? 0 : 1.7;
  const count = height === 0 ? 1 : Math.ceil((right - left) / 5);
  const wavePoints: Point[] = Array.from({ length: count + 1 }, (_, i) => {
    const x = left + ((right - left) * i) / count;
    return { x, y: y + height * Math.sin(2 * Math.PI * (x / WAVELENGTH_PX - phase / 3)) };
  });
  tracePath(context, [...wavePoints, { x: right, y: bottom }, { x: left, y: bottom }]);
  ctx.fillStyle = colours.waterTop;
  ctx.fill();
  if (checkpointY !== null) {
    const top = Math.max(y, checkpointY);
    ctx.fillStyle = colours.water;
    withOpacity(context, 0.3, () => ctx.fillRect(left, top, right - left, bottom - top));
  }
  stroke(
    context,
    wavePoints,
    isStuck ? { colour: colours.accent, width: 2.4 } : { colour: colours.water, width: 1.8 },
  );
}

/**
 * Paints a dot for each acknowledged write, which sinks as it ages: hollow until its column's resolved ts has passed it, and gone once the
 * checkpoint has.
 */
function paintSinking(
  context: PaintContext,
  columns: readonly ResolvedTsColumn[],
  yOf: (us: number) => number,
  floor: number,
): void {
  const { state, axis, colours, layout, frame, now } = context;
  const nowMs = pdNowMs(frame, now);
  const radius = Math.max(1.8, (axis.columns.length > 12 ? 1.9 : 2.6) * layout.unit);
  for (const write of state.journal?.writes ?? []) {
    if (write.ts === TS_ZERO || write.outcome !== 'acked') continue;
    const y = yOf((nowMs - tsMs(write.ts)) * 1_000);
    if (y >= floor - 1) continue;
    const x = xOfWrite(write, axis);
    const tsColumn = columns.findLast(({ column }) => column.x <= x);
    if (tsColumn === undefined || tsColumn.ts === TS_ZERO) continue;
    const { column } = tsColumn;
    const inset = Math.min(column.w / 2, radius + 3);
    const point = { x: clamp(x, column.x + inset, column.x + column.w - inset), y };
    const paint = () =>
      write.ts > tsColumn.ts
        ? drawDot(context, point, radius, null, colours.deep)
        : withOpacity(context, 0.75, () => drawDot(context, point, radius, colours.deep));
    context.dots.push({ x: point.x, y, paint });
  }
}

/**
 * Paints what a Region's resolved ts may not pass: a square for each lock or unapplied write. A dotted line marks the Region's newest write
 * until it is resolved.
 */
function paintHolders(
  context: PaintContext,
  { column, ts }: ResolvedTsColumn,
  yOf: (us: number) => number,
): void {
  const { ctx, colours, frame, axis } = context;
  const region = column.isBin ? undefined : regionsById(frame.regions).get(column.regions[0] ?? 0);
  if (region === undefined) return;
  const [left, right] = [column.x + 5, column.x + column.w - 5];
  if (isNonSentinelTs(region.maxTs) && region.maxTs > ts)
    horizontalLine(context, left, right, yOf(timestampAgeUs(region.maxTs, context)), {
      colour: colours.ink2,
      dashes: [1.5, 3],
    });
  ctx.fillStyle = colours.ink;
  for (const write of region.inFlight)
    if (isNonSentinelTs(write.ts))
      ctx.fillRect(
        clamp(xOfWrite(write, axis), left, right) - 2.5,
        yOf(timestampAgeUs(write.ts, context)) - 2.5,
        5,
        5,
      );
}

/** Labels the resolved ts that one cause holds back, once for all of them: above the oldest one, and beside the line to the cause. */
function nameStuck(
  { labels, colours, unit, frame }: PaintContext,
  box: Rect,
  stuck: readonly ResolvedTsColumn[],
  yOf: (us: number) => number,
  causeLines: readonly Rect[],
): void {
  const [oldest] = stuck.toSorted((a, b) => a.ts - b.ts);
  if (oldest === undefined) return;
  const { column, ageUs } = oldest;
  const { x, w, regions } = column;
  const words = say.story.stage;
  const count = stuck
    .flatMap((each) => each.column.regions)
    .filter((id) => regionsById(frame.regions).get(id)?.isLate).length;
  const isShared = stuck.length > 1;
  const y = yOf(ageUs) - 3 - 8 * Math.max(0.8, unit);
  const xs = isShared ? stuck.map((each) => each.column.x + each.column.w / 2) : [x];
  labels.push({
    kind: 'wait',
    id: `stuck ${regions[0]}`,
    texts: [
      ...(isShared ? [words.severalStuck(count, ageUs)] : []),
      words.stuck(ageUs),
      briefDuration(ageUs),
    ],
    style: { colour: colours.accent, size: 14, weight: 600, align: 'center', halo: colours.paper },
    at: [x + w / 2, ...xs].map((each) => ({ x: each, y })),
    bounds: isShared ? box : { ...box, x: x + 1, w: w - 2 },
    avoids: causeLines,
  });
}

type Mark = { readonly ts: Ts; readonly y: number } | null;

/** Names the resolved ts and the checkpoint in the margin. Each Region's timestamp is under its line; a narrow diagram shows the first under its name. */
function nameTimestamps(
  context: PaintContext,
  box: Rect,
  levels: readonly (NonNullable<Mark> & Pick<ResolvedTsColumn, 'column'>)[],
  checkpoint: Mark,
): void {
  const resolved = levels[0] ?? null;
  const { colours, layout, frame, changefeed, unit } = context;
  const words = say.story.stage;
  const bottom = box.y + box.h;
  const stampOf = (mark: Mark) =>
    context.picture?.conceals?.includes('timestamps') === true ? '' : formatShortTs(mark?.ts ?? TS_ZERO);
  const levelOf = (mark: Mark, y: number, meaning: string) => ({
    at: mark?.y ?? null,
    y: mark?.y ?? y,
    note: layout.isCompact ? stampOf(mark) : meaning,
  });
  const isComplete = isCompleteToCheckpoint(frame.outcome, changefeedDeliveryOf(frame, changefeed));
  const resolvedLevel = levelOf(
    resolved,
    box.y + 14,
    isResolvedTsProvenWrong(frame.outcome) ? '' : words.resolvedMeans,
  );
  const checkpointLevel = levelOf(checkpoint, bottom, isComplete ? words.checkpointMeans : '');
  nameLevels(context, box, [
    { part: 'tide:resolved-ts', name: words.resolvedTs, colour: colours.s1, ...resolvedLevel },
    { part: 'tide:checkpoint', name: words.checkpoint, colour: colours.deep, ...checkpointLevel },
  ]);
  if (layout.isCompact || context.picture?.conceals?.includes('timestamps') === true) return;
  // All labels share one form: the full one if it fits in every column that has a label.
  const labeledLevels = levels.filter(({ column }) => !column.isBin && column.w > TIMESTAMP_COLUMN_MIN_PX);
  const room = Math.min(box.w, ...labeledLevels.map(({ column }) => column.w)) - 10;
  const latestTs = levels.map(({ ts }) => ts).reduce(maxTs, TS_ZERO);
  const format = fittingTsForm(latestTs, 10, room, labelFont(12.5, unit, 500)) ?? formatShortTs;
  const pushTimestamp = (id: string, { ts, y }: NonNullable<Mark>, bounds: Rect) =>
    context.labels.push({
      kind: 'timestamp',
      id,
      texts: [format(ts), formatShortTs(ts)],
      style: { colour: colours.ink, size: 12.5, weight: 500 },
      at: [{ x: bounds.x + 6, y: y + Math.max(9, 12 * unit) }],
      bounds,
    });
  for (const level of levels) {
    const { x, w, regions } = level.column;
    const bounds = { ...box, x: x + 2, w: w - 4, h: checkpointLevel.y - box.y };
    if (labeledLevels.includes(level)) pushTimestamp(`resolved ts ${regions[0]}`, level, bounds);
    else if (level === resolved) pushTimestamp('resolved ts', level, { ...bounds, w: box.w - 4 });
  }
  if (checkpoint !== null) pushTimestamp('checkpoint', checkpoint, { ...box, x: box.x + 2 });
}
