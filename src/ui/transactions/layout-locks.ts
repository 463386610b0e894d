import type { Frame } from '../../model/frame.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { LockRow } from '../../model/txn.ts';
import { clamp, rect } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import { regionsById, upstreamRegions } from '../base/lookup.ts';
import { LabelPlacer } from '../base/place-labels.ts';
import { cellExtentOf } from '../stage/key-axis.ts';
import type { KeyAxisColumn, KeyAxis } from '../stage/key-axis.ts';
import type { StageLayout } from '../stage/layout.ts';
import { say } from '../strings/index.ts';
import type { DrawnTxn } from '../subjects/transactions.ts';
import { rowName, txnLabelWidth } from './text.ts';

/** The most lost locks that are drawn for a transaction. A crash can lose thousands. */
const LOST_MAX = 4;

type Extent = readonly [from: number, to: number];

/** The drawn mark for a transaction's locks on one replica: a padlock for a single lock, or a bar for many. */
export interface LockMark {
  readonly txn: DrawnTxn;
  readonly row: Omit<LockRow, 'kind'> & { readonly kind: LockRow['kind'] | 'lost' };
  readonly isOnLeader: boolean;
  readonly y: number;
  readonly radius: number;
  /** The x of the padlock's centre; null for a bar of locks that does not include the primary. */
  readonly x: number | null;
  readonly isPrimary: boolean;
  readonly bar: Extent | null;
  readonly label: { readonly words: string; readonly x: number; readonly w: number } | null;
  /** The horizontal range that the lock's icon and label cover in the replica's cell. */
  readonly extent: Extent;
}

/** Returns a key's x within its Region's cells, at least `inset` pixels from their ends. */
export function xInColumn(key: string, column: KeyAxisColumn, axis: KeyAxis, inset: number): number {
  const { x, w } = cellExtentOf(column);
  const margin = Math.min(inset, w / 2);
  return clamp(x + ((axis.xOfRow(key) - column.x) * w) / column.w, x + margin, x + w - margin);
}

export function layoutLocks(
  drawn: readonly DrawnTxn[],
  frame: Frame,
  layout: StageLayout,
  axis: KeyAxis,
): LockMark[] {
  const lines = layout.bands.flatMap((band) => band.lines);
  const marks = drawn.flatMap((txn) =>
    [...txn.locks, ...lostRowsOf(txn, frame)].flatMap((row): LockMark[] => {
      const line = lines.find(({ stores }) => stores.some(({ id }) => id === row.store));
      const column = axis.columnOf(row.region);
      if (line === undefined || column === undefined) return [];
      const radius = clamp(line.h / 2 - 1, 6, Math.max(9, 12 * layout.unit));
      const xOf = (key: string, inset = radius + 4) => xInColumn(key, column, axis, inset);
      const isPrimary = covers(row, row.primary);
      const bar = row.count > 1 ? ([xOf(row.firstKey, 8), xOf(row.lastKey, 8)] as const) : null;
      const x = bar === null || isPrimary ? xOf(bar === null ? row.firstKey : row.primary) : null;
      const edgeXs = [...(bar ?? []), ...(x === null ? [] : [x - radius, x + radius])];
      const isOnLeader = regionsById(frame.regions).get(row.region)?.leader === row.store;
      const extent = [Math.min(...edgeXs), Math.max(...edgeXs)] as const;
      return [
        {
          txn,
          row,
          isOnLeader,
          y: line.cellY + line.cellH / 2,
          radius,
          x,
          isPrimary,
          bar,
          label: null,
          extent,
        },
      ];
    }),
  );
  const placer = new LabelPlacer(marks.map(({ extent: [from, to], y }) => rect(from, y, to - from, 1)));
  return marks.map((mark) => withLabel(mark, placer, layout, axis));
}

/**
 * Returns the position of `holder`'s lock on `key` in the Region leader's cell; null if no lock mark of `holder` on a leader covers the
 * key.
 */
export function pointOfLock(
  key: string,
  holder: DrawnTxn,
  marks: readonly LockMark[],
  axis: KeyAxis,
): (Point & { radius: number }) | null {
  const mark = marks.find(
    ({ txn, row, isOnLeader }) => txn === holder && isOnLeader && row.kind !== 'lost' && covers(row, key),
  );
  const column = axis.columnOf(mark?.row.region ?? 0);
  return mark === undefined || column === undefined
    ? null
    : { x: xInColumn(key, column, axis, mark.radius + 4), y: mark.y, radius: mark.radius };
}

function covers({ firstKey, lastKey }: LockMark['row'], key: string): boolean {
  const encodedKey = encodeRawKey(key);
  return encodeRawKey(firstKey) <= encodedKey && encodedKey <= encodeRawKey(lastKey);
}

/** Returns up to `LOST_MAX` locks that an open transaction believes it holds, but that a store has lost. */
function lostRowsOf({ timeline, open, locks, startTs }: DrawnTxn, frame: Frame): LockMark['row'][] {
  const lostLocks =
    open === undefined ? [] : (timeline?.lost ?? []).filter(({ at }) => at <= frame.at).slice(0, LOST_MAX);
  return lostLocks.flatMap(({ key, store }) => {
    const region =
      upstreamRegions(frame.regions).findLast(({ startKey }) => startKey <= encodeRawKey(key))?.id ?? 0;
    const row = {
      store,
      region,
      startTs,
      kind: 'lost',
      firstKey: key,
      lastKey: key,
      count: 1,
      primary: '',
    } as const;
    return locks.some((lock) => covers(lock, key)) ? [] : [row];
  });
}

/** Adds the row's name as a label to a single lock that is on a leader or lost, on whichever side has room. */
function withLabel(mark: LockMark, placer: LabelPlacer, { unit }: StageLayout, axis: KeyAxis): LockMark {
  const { row, bar, isOnLeader, radius, y } = mark;
  const [from, to] = mark.extent;
  const column = axis.columnOf(row.region);
  if (bar !== null || column === undefined || radius < 8 || !(isOnLeader || row.kind === 'lost')) return mark;
  const { x: left, w: cellW } = cellExtentOf(column);
  const name = rowName(row.firstKey);
  const { inMemory, lost } = say.txn.lock;
  const labelChoices = {
    memory: [inMemory(name), name],
    lost: [lost(name), say.txn.line.lost],
    logged: [name],
    prewritten: [name],
  };
  const placed = placer.place({
    texts: labelChoices[row.kind],
    boxesOf: (words) => {
      const w = txnLabelWidth(words, unit) + 4;
      return [from - w, to].map((x) => rect(x, y, w, 1));
    },
    bounds: rect(left + 6, y, cellW - 12, 1),
  });
  if (placed === null) return mark;
  const { x, w } = placed.box;
  return { ...mark, label: { words: placed.words, x, w }, extent: [Math.min(from, x), Math.max(to, x + w)] };
}
