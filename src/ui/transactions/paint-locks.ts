import type { LockRow } from '../../model/txn.ts';
import { roundRect } from '../base/canvas.ts';
import { rect } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { slideInto } from '../base/place-labels.ts';
import { drawDot, stroke } from '../base/pen.ts';
import type { Anchor } from '../stage/canvas-labels.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { say } from '../strings/index.ts';
import { titleOfDrawnTxn } from '../subjects/transactions.ts';
import type { DrawnTxn } from '../subjects/transactions.ts';
import { ageScale } from '../tide/age-scale.ts';
import { tideWithStripAbove } from '../tide/paint-cause-line.ts';
import { timestampAgeUs } from '../tide/paint-resolved-ts-view.ts';
import type { ResolvedTsColumn } from '../tide/paint-resolved-ts-view.ts';
import { xInColumn } from './layout-locks.ts';
import { PADLOCK_BODY_PATH, txnColour, PADLOCK_SHACKLE_PATH } from './padlock.ts';
import { countPrewritten } from './text.ts';

interface Tide {
  readonly box: Rect;
  readonly columns: readonly ResolvedTsColumn[];
  readonly yOf: (us: number) => number;
  readonly checkpointY: number | null;
  readonly radius: number;
}

interface Lying extends Point {
  readonly row: LockRow;
  readonly column: ResolvedTsColumn;
}

/**
 * Paints prewritten locks and their transactions' names on the resolved-ts view (tide). A lock is drawn at its start ts, or at the resolved
 * ts if that is newer.
 */
export function paintLocksOnResolvedTsView(
  context: PaintContext,
  box: Rect,
  columns: readonly ResolvedTsColumn[],
  depthUs: number,
  checkpointY: number | null,
): void {
  const drawnTxns = context.txns?.drawn ?? [];
  const yOf = ageScale(box, depthUs);
  const tide: Tide = { box, columns, yOf, checkpointY, radius: Math.max(8, 11 * context.unit) };
  const locksByTxn = drawnTxns.map((txn) => ({ txn, locks: lyingOf(context, txn, tide) }));
  for (const { txn, locks } of locksByTxn) paintLocks(context, txn, locks, tide);
  for (const { txn, locks } of locksByTxn)
    for (const lock of locks) if (txn.holds.includes(lock.row.region)) nameHold(context, txn, lock, tide);
  for (const { txn, locks } of locksByTxn) {
    if (locks.length === 0) namePassed(context, txn, tide);
    else if (txn.holds.length === 0) nameOwner(context, txn, locks, tide);
  }
}

function waterOf({ region }: LockRow, { columns }: Tide): ResolvedTsColumn | undefined {
  return columns.find(({ column, ts }) => ts !== 0 && column.regions.includes(region));
}

function lyingOf(context: PaintContext, { leaderLocks, startTs }: DrawnTxn, tide: Tide): Lying[] {
  return leaderLocks.flatMap((row) => {
    const column = waterOf(row, tide);
    if (row.kind !== 'prewritten' || column === undefined) return [];
    const lockY = tide.yOf(Math.min(column.ageUs, timestampAgeUs(startTs, context)));
    const x = xInColumn(row.firstKey, column.column, context.axis, tide.radius + 4);
    return [{ row, column, x, y: Math.max(tide.box.y + 2, lockY - 0.75 * tide.radius) }];
  });
}

function paintLocks(context: PaintContext, txn: DrawnTxn, locks: readonly Lying[], { radius }: Tide): void {
  const { ctx, colours, axis } = context;
  const colour = txnColour(txn.colour, colours);
  if (locks.every(({ row }) => row.count === 1))
    stroke(
      context,
      locks.toSorted((a, b) => a.x - b.x),
      { colour, width: 1.5 },
    );
  for (const { row, column, x, y } of locks) {
    if (row.count > 1) {
      const right = xInColumn(row.lastKey, column.column, axis, 8);
      roundRect(ctx, rect(x, y, Math.max(4, right - x), 0.65 * radius), 3);
      ctx.fillStyle = colour;
      ctx.fill();
    }
    drawDot(context, { x, y }, radius, colours.panel, row.firstKey === row.primary ? colour : undefined);
    ctx.save();
    ctx.translate(x, y);
    ctx.scale(radius / 12, radius / 12);
    [ctx.fillStyle, ctx.strokeStyle, ctx.lineWidth] = [colour, colour, 1.5];
    ctx.stroke(new Path2D(PADLOCK_SHACKLE_PATH + PADLOCK_BODY_PATH));
    ctx.fill(new Path2D(PADLOCK_BODY_PATH));
    ctx.restore();
    context.placer.taken.push(rect(x - radius, y - radius, 2 * radius, 2 * radius));
  }
}

/** Labels a Region whose resolved ts is held back: for how long, and by which transaction's locks. */
function nameHold(
  context: PaintContext,
  txn: DrawnTxn,
  { row, column: tsColumn, x, y }: Lying,
  tide: Tide,
): void {
  const prewrittenLocks = txn.leaderLocks.filter(
    ({ region, kind }) => region === row.region && kind === 'prewritten',
  );
  if (prewrittenLocks[0] !== row) return;
  const { colours, now, unit, layout, labels } = context;
  const words = say.txn.tide;
  const colour = txnColour(txn.colour, colours);
  const owner = say.txn.quoted(titleOfDrawnTxn(txn));
  const { column } = tsColumn;
  const middle = column.x + column.w / 2;
  const lineH = Math.max(15, 22 * unit);
  const availableH = y - tide.radius - tide.box.y;
  const top = tide.box.y + Math.max(0, availableH / 2 - lineH) + lineH / 2;
  const heldForText = words.heldFor(
    txn.timeline?.hold === undefined || txn.timeline.hold === null
      ? tsColumn.ageUs
      : now - txn.timeline.hold.from,
  );
  const style = { colour: colours.ink, size: 13.5, align: 'center', halo: colours.paper } as const;
  const label = {
    kind: 'wait',
    id: `hold ${txn.startTs} ${row.region}`,
    bounds: tideWithStripAbove(context, tide.box),
  } as const;
  if (availableH < 2 * lineH - 6) {
    const texts = [`${heldForText} ${words.byShort(owner)}`, owner];
    labels.push({
      ...label,
      texts,
      style: { ...style, colour, weight: 600 },
      at: besides({ x, y: y - 7 }, tide),
    });
    return;
  }
  const w = Math.max(column.w, 150);
  const bounds = slideInto({ ...label.bounds, x: middle - w / 2, w }, tide.box);
  const largeStyle = { ...style, colour, size: layout.isCompact ? 13 : 21, weight: 700 };
  const texts = [words.by(countPrewritten(prewrittenLocks), owner), words.byShort(owner), owner];
  labels.push(
    { ...label, bounds, texts: [heldForText], style: largeStyle, at: [{ x: middle, y: top }] },
    {
      ...label,
      id: `${label.id} by`,
      bounds,
      texts,
      style,
      at: [{ x: middle, y: top + lineH + 1 }, ...besides({ x, y }, tide)],
    },
  );
}

function besides({ x, y }: Point, { radius }: Tide): Anchor[] {
  return [
    { x: x + radius + 4, y, align: 'left' },
    { x: x - radius - 4, y, align: 'right' },
    { x, y: y - radius - 10 },
    { x, y: y + radius + 18 },
  ];
}

function nameOwner(context: PaintContext, txn: DrawnTxn, locks: readonly Lying[], tide: Tide): void {
  const { colours } = context;
  const owner = say.txn.quoted(titleOfDrawnTxn(txn));
  const xs = locks.map(({ x }) => x);
  const [left, right, y] = [Math.min(...xs), Math.max(...xs), locks[0]?.y ?? 0];
  context.labels.push({
    kind: 'figure',
    id: `owner ${txn.startTs}`,
    texts: [say.txn.tide.cannotPass(owner), owner],
    style: { colour: txnColour(txn.colour, colours), weight: 600, align: 'center', halo: colours.paper },
    at: [
      { x: (left + right) / 2, y: y - 11 },
      ...besides({ x: right, y: y - (locks.some(({ row }) => row.count > 1) ? 8 : 0) }, tide),
    ],
    bounds: tideWithStripAbove(context, tide.box),
  });
}

/** Adds a note if the resolved ts has passed a named transaction's pessimistic lock, which does not hold it back. */
function namePassed(
  context: PaintContext,
  { name, startTs, leaderLocks: [lock] }: DrawnTxn,
  tide: Tide,
): void {
  const tsColumn = lock === undefined ? undefined : waterOf(lock, tide);
  if (name === null || tsColumn === undefined || tsColumn.ts <= startTs) return;
  const { x, w } = tsColumn.column;
  const surfaceY = tide.yOf(tsColumn.ageUs);
  const lineY = Math.max(surfaceY, tide.checkpointY ?? 0);
  context.labels.push({
    kind: 'note',
    id: `passed ${startTs}`,
    texts: [say.txn.tide.passed(say.txn.quoted(name)).join('\n')],
    style: { colour: context.colours.ink, weight: 500, align: 'right' },
    // The note stands below the checkpoint's line, where no writes are drawn, or else above that line.
    at: [lineY + 32, (surfaceY + lineY) / 2 + 2].map((y) => ({ x: x + w - 14, y })),
    bounds: rect(x + 4, surfaceY + 4, w - 8, tide.box.y + tide.box.h - surfaceY - 4),
  });
}
