import { TS_ZERO } from '../../model/ts.ts';
import { clamp } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { drawDot, withOpacity, horizontalLine, verticalLine, penTextWidth } from '../base/pen.ts';
import type { TextStyle } from '../base/pen.ts';
import type { EaseTowardsTarget } from '../chart/easing.ts';
import { columnGapFor } from '../stage/layout.ts';
import { paintArrowhead } from '../stage/paint-writes.ts';
import { xOfWrite } from '../stage/render-state.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { secondsWithTenths } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { ageScale } from '../tide/age-scale.ts';
import { nameLevels } from '../tide/level-names.ts';
import { paintLineToRootCause, tideWithStripAbove } from '../tide/paint-cause-line.ts';
import { timestampAgeUs, paintResolvedTsColumn } from '../tide/paint-resolved-ts-view.ts';
import {
  requestedStalenessUs,
  hasReadJustEnded,
  readClientsAt,
  readClientOfSafeTsView,
  staleReadsLeftUs,
} from './readers.ts';
import type { ShownReadClient } from './readers.ts';
import { lineToCauseOfStuckSafeTs, oldestSafeTsInZone, safeTsColumns } from './safe-ts-columns.ts';
import type { SafeTsColumn } from './safe-ts-columns.ts';
import type { Ts } from '../../model/ts.ts';
import { drawHatching } from '../base/canvas.ts';

/** The most lines that are drawn from a stuck safe ts to its cause. More would hide the cluster, and mostly end at the same cause. */
const CAUSE_LINES_MAX = 2;

/** A column's resolved ts and safe ts as y coordinates; null for a timestamp that the column lacks. */
interface Levels extends SafeTsColumn {
  readonly resolvedY: number | null;
  readonly safeY: number | null;
}

/**
 * Paints the resolved-ts view (tide) for reads: the light fill reaches the leaders' resolved ts, and the dark fill the safe ts in one read
 * client's zone. A stale read within the dark fill can be answered in that zone.
 */
export function paintSafeTsView(context: PaintContext, depthUs: number, ease: EaseTowardsTarget): void {
  const { layout, frame, state, axis, colours, now } = context;
  const box = layout.tide;
  const reader = readClientOfSafeTsView(readClientsAt(frame, state.journal, now), state.reader);
  if (box === null || reader === undefined) return;
  const yOf = ageScale(box, depthUs);
  const columns = safeTsColumns(frame, axis.columns, reader.az).map((column): Levels => {
    const timestampLevel = (name: string, ts: Ts) =>
      ts === TS_ZERO
        ? null
        : yOf(ease(`${name} ${column.column.regions[0]}`, timestampAgeUs(ts, context), 70));
    const safeY = timestampLevel('safe', column.replica?.ts ?? TS_ZERO);
    return { ...column, resolvedY: timestampLevel('resolved', column.resolvedTs), safeY };
  });
  horizontalLine(context, box.x, box.x + box.w, box.y, { colour: colours.line });
  for (const column of columns) paintColumn(context, box, column);
  paintUnvouched(context, columns, yOf);
  if (reader.gcSafePoint !== TS_ZERO)
    paintCollected(context, box, yOf(timestampAgeUs(reader.gcSafePoint, context)));
  const stuckColumns = columns
    .flatMap((column) => {
      const causeLine =
        column.replica && !column.column.isBin ? lineToCauseOfStuckSafeTs(frame, column.replica) : null;
      return causeLine === null || column.safeY === null
        ? []
        : [{ ...column, hold: causeLine, y: column.safeY }];
    })
    .sort((a, b) => (a.replica?.ts ?? 0) - (b.replica?.ts ?? 0));
  // Draw only one line for each cause.
  const causes = stuckColumns.filter(
    ({ hold }, i) => stuckColumns.findIndex((other) => other.hold.names[0] === hold.names[0]) === i,
  );
  const stalenessUs = requestedStalenessUs(reader);
  if (stalenessUs !== null) paintStaleReads(context, box, reader, columns, yOf(stalenessUs), stalenessUs);
  for (const start of causes.slice(0, CAUSE_LINES_MAX))
    paintLineToRootCause(context, box, [start], start.hold);
  paintNames(context, box, reader, columns, stalenessUs === null ? null : yOf(stalenessUs));
}

function paintColumn(
  context: PaintContext,
  box: Rect,
  { column, resolvedTs, replica, resolvedY, safeY }: Levels,
): void {
  const { ctx, colours } = context;
  const gutter = column.isBin ? 0 : columnGapFor(column.w);
  const [left, right, bottom] = [column.x + gutter / 2, column.x + column.w - gutter / 2, box.y + box.h];
  paintResolvedTsColumn(context, box, { column, ts: resolvedTs, ageUs: 0 }, resolvedY ?? bottom, null, false);
  if (safeY === null) {
    const words = say.reads.tide;
    writeIn(context, column, replica === undefined ? words.noReplica : words.none, box.y + box.h / 2, {
      colour: colours.ink2,
    });
    return;
  }
  ctx.fillStyle = colours.water;
  withOpacity(context, 0.36, () => ctx.fillRect(left, safeY, right - left, bottom - safeY));
  const isStuck = (replica?.cause ?? null) !== null;
  horizontalLine(context, left, right, safeY, {
    colour: isStuck ? colours.accent : colours.deep,
    width: 2.2,
  });
}

/** Hatches the area below the GC safe point, at `y`, where old versions may be gone. */
function paintCollected(context: PaintContext, box: Rect, y: number): void {
  const { ctx, colours } = context;
  const boxBelow = { ...box, y, h: box.y + box.h - y };
  if (boxBelow.h < 1) return;
  ctx.fillStyle = colours.paper;
  withOpacity(context, 0.8, () => ctx.fillRect(boxBelow.x, boxBelow.y, boxBelow.w, boxBelow.h));
  drawHatching(ctx, boxBelow, 0, colours.hatch);
  horizontalLine(context, box.x, box.x + box.w, y, { colour: colours.ink2, width: 1.3 });
  const textStyle = { colour: colours.ink2, weight: 600, align: 'right', halo: colours.paper } as const;
  const at = [{ x: box.x + box.w - 24, y: y + 11 }];
  context.labels.push({
    kind: 'note',
    texts: [say.reads.tide.collected],
    style: textStyle,
    at,
    bounds: boxBelow,
  });
}

/** Paints a dot for each acknowledged write in the journal that a stuck safe ts does not cover, unless the dot would touch the safe ts line. */
function paintUnvouched(
  context: PaintContext,
  columns: readonly Levels[],
  yOf: (us: number) => number,
): void {
  const { state, axis, colours, unit } = context;
  for (const write of state.journal?.writes ?? []) {
    const x = xOfWrite(write, axis);
    const tsColumn = columns.findLast(({ column }) => column.x <= x);
    if (write.outcome !== 'acked' || !tsColumn?.replica?.cause || write.ts <= tsColumn.replica.ts) continue;
    const { column, safeY } = tsColumn;
    const y = yOf(timestampAgeUs(write.ts, context));
    if (safeY === null || y > safeY - 3) continue;
    const inset = Math.min(column.w / 2, 6);
    const point = { x: clamp(x, column.x + inset, column.x + column.w - inset), y };
    context.dots.push({
      ...point,
      paint: () => drawDot(context, point, Math.max(1.8, 2.4 * unit), null, colours.deep),
    });
  }
}

/**
 * Paints a line at the past moment that a client's stale reads ask for, with a dot for each of its newest reads: filled if a replica
 * answered alone, red if the read failed.
 */
function paintStaleReads(
  context: PaintContext,
  box: Rect,
  reader: ShownReadClient,
  columns: readonly Levels[],
  y: number,
  askedUs: number,
): void {
  const { colours, axis, unit } = context;
  const colour = colours[reader.colour];
  const words = say.reads.tide;
  horizontalLine(context, box.x, box.x + box.w, y, { colour, width: 2, dashes: [7, 5] });
  const reads = reader.recent.filter((read) => read.isOfPast && hasReadJustEnded(read, context.now));
  for (const read of reads) {
    const point = { x: clamp(xOfWrite(read, axis) + 8, box.x + 6, box.x + box.w - 6), y };
    if (read.trouble !== null) drawDot(context, point, 4, colours.bad, colours.panel);
    else if (read.way === 'stale') drawDot(context, point, 4, colour, colours.panel);
    else drawDot(context, point, 4, colours.panel, colours.accent);
  }
  const replica = oldestSafeTsInZone(context.frame, reader);
  const tsColumn = columns.find(({ column }) => column.regions.includes(replica?.region ?? 0));
  if (replica === undefined || tsColumn === undefined || tsColumn.safeY === null || reader.state === 'early')
    return;
  const { column, safeY } = tsColumn;
  const textStyle = { weight: 600, size: 13 };
  const ageUs = timestampAgeUs(replica.ts, context);
  const leftUs = replica.cause === null ? null : staleReadsLeftUs(reader, ageUs, context.now);
  const wordsY = y - Math.max(12, 16 * unit);
  if (askedUs <= ageUs)
    writeIn(context, column, words.above, wordsY, { ...textStyle, colour: colours.accent });
  else if (leftUs !== null)
    paintTimeLeft(context, tideWithStripAbove(context, box), column, safeY, y, leftUs);
  else if (reader.state === 'answered' && reads.at(-1)?.way === 'stale' && wordsY - safeY > 9)
    writeIn(context, column, words.under, wordsY, { ...textStyle, colour: colours.deep });
}

/** Paints how long stale reads will keep working while a safe ts is stuck. */
function paintTimeLeft(
  context: PaintContext,
  bounds: Rect,
  column: Pick<Rect, 'x' | 'w'>,
  top: number,
  bottom: number,
  leftUs: number,
): void {
  const { ink: colour } = context.colours;
  const [x, h] = [column.x + 14, bottom - top];
  if (h >= 20) {
    verticalLine(context, x, top + 4, bottom - 4, { colour, width: 1.3 });
    paintArrowhead(context, x, top + 2, 3, colour, -1);
    paintArrowhead(context, x, bottom - 2, 3, colour);
  }
  const y = h >= 20 ? top + h / 2 : top - 12;
  const largeTextStyle = { colour, size: 17, weight: 700 };
  const remainingText = secondsWithTenths(leftUs);
  const figureW = penTextWidth(context, remainingText, largeTextStyle);
  const { left } = say.reads.tide;
  const rest = { ...bounds, x: x + 14 + figureW, w: column.w - 35 - figureW };
  context.labels.push(
    { kind: 'wait', texts: [remainingText], style: largeTextStyle, at: [{ x: x + 9, y }], bounds },
    { kind: 'wait', texts: [left], style: { colour }, at: [{ x: rest.x, y: y + 1 }], bounds: rest },
  );
}

function writeIn(
  context: PaintContext,
  { x, w }: Pick<Rect, 'x' | 'w'>,
  words: string,
  y: number,
  textStyle: TextStyle,
): void {
  const bounds = { x: x + 3, w: w - 6, y: 0, h: context.layout.height };
  context.labels.push({
    kind: 'wait',
    texts: [words],
    style: textStyle,
    at: [{ x: x + w / 2, y, align: 'center' }],
    bounds,
  });
}

/** Paints the names of the levels (resolved ts, safe ts, stale reads) in the margin. */
function paintNames(
  context: PaintContext,
  box: Rect,
  reader: ShownReadClient,
  columns: readonly Levels[],
  askedY: number | null,
): void {
  const { colours, layout, frame } = context;
  const words = say.reads.tide;
  const [first] = columns;
  const names = [
    {
      name: say.story.stage.resolvedTs,
      means: words.resolvedMeans,
      colour: colours.s1,
      at: first?.resolvedY ?? null,
    },
    {
      name: words.safeTs,
      means: words.safeMeans(namesOf(frame).bareZone(reader.az)),
      colour: colours.deep,
      at: first?.safeY ?? null,
    },
    ...(askedY === null
      ? []
      : [{ name: words.staleReads, means: words.staleMeans, colour: colours[reader.colour], at: askedY }]),
  ].sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  nameLevels(
    context,
    box,
    names.map((each) => ({ ...each, y: each.at ?? 0, note: layout.isCompact ? '' : each.means })),
  );
}
