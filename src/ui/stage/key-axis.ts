import type { RegionRow } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { parseRecordKey, recordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import { clamp } from '../base/geometry.ts';
import { lastIndexWhere } from '../../base/bisect.ts';

/**
 * The width in pixels that a column needs to be clickable. If the Regions would get less on average, neighbouring Regions are grouped into
 * bins.
 */
const COLUMN_MIN = 9;
const BIN_MIN_WIDTH_PX = 4;
/** A row is drawn at least this many pixels from its Region's boundaries. */
const ROW_INSET = 8;
/** A split leaves no column narrower than this many pixels, as long as there is room. */
const CUT_MIN = 22;
/** When Regions are grouped into bins, the chosen Region and its two neighbours get columns up to this many pixels wide. */
const FOCUS_COLUMN_MAX_PX = 44;

/**
 * The fraction of the key axis to which a Region's column is widened while its Raft log is shown, provided that the other columns stay
 * clickable. `OPEN_CELL` sets how much of the column the replica cells keep.
 */
const OPEN_SHARE = 0.64;
const OPEN_CELL = { share: 0.4, leastPx: 56, mostPx: 320 };

/** A column of the cluster diagram: one Region, or a bin of neighbouring Regions. */
export interface KeyAxisColumn {
  readonly regions: readonly RegionId[];
  readonly isBin: boolean;
  readonly startKey: string;
  readonly x: number;
  readonly w: number;
  /** The width of the Region's cells, set only while its Raft log is shown. The log entries are drawn to their right. */
  readonly cellW?: number;
}

/** The cluster diagram's horizontal axis, which maps keys and Regions to x coordinates. */
export interface KeyAxis {
  readonly columns: readonly KeyAxisColumn[];
  columnOf(region: RegionId): KeyAxisColumn | undefined;
  /** Returns the x coordinate of an encoded key; '' is the left end. */
  xOf(key: string): number;
  /** Returns the x coordinate of a user key, always inside its Region's column. An account is placed in the middle of its share of the Region. */
  xOfRow(userKey: string): number;
}

interface Anchor {
  readonly key: string;
  /** The key's position, as a fraction of the axis from 0 to 1. */
  readonly share: number;
}

/**
 * Builds the key axis. The run's initial Regions are equally wide, and each later boundary halves the gap that it falls into. So a split or
 * merge leaves the other boundaries in place, unless a column would become too narrow.
 */
export function keyAxisOf(
  regions: readonly RegionRow[],
  history: {
    readonly firstKeys: readonly string[];
    readonly splitKeys: readonly string[];
    readonly accountsEnd?: number;
    /** The ids of the run's tables. Tables in the same Region share its width. */
    readonly tables?: readonly number[];
  },
  { x, w }: { readonly x: number; readonly w: number },
  chosen: RegionId,
  opened: { readonly region: RegionId; readonly isPinned: boolean } | null = null,
): KeyAxis {
  const { accountsEnd = 0, tables = [] } = history;
  const first = ['', ...history.firstKeys];
  const anchors: Anchor[] = first.map((key, i) => ({ key, share: i / first.length }));
  for (const key of [...history.splitKeys, ...regions.map(({ startKey }) => startKey)]) {
    const i = lastIndexWhere(anchors, (anchor) => anchor.key <= key);
    if (anchors[i]?.key === key) continue;
    anchors.splice(i + 1, 0, { key, share: ((anchors[i]?.share ?? 0) + (anchors[i + 1]?.share ?? 1)) / 2 });
  }
  const axisFractionOf = (key: string): number => {
    const i = lastIndexWhere(anchors, (anchor) => anchor.key <= key);
    const [low, high] = [anchors[i], anchors[i + 1]];
    const from = low?.share ?? 0;
    return (
      from + ((high?.share ?? 1) - from) * between(key, low?.key ?? '', high?.key ?? '', accountsEnd, tables)
    );
  };
  const shares = regions.map(({ startKey }) => axisFractionOf(startKey));
  const isBinned = w / regions.length < COLUMN_MIN;
  const unexpandedColumns = isBinned ? binsOf(regions, x, w, chosen) : columnsOf(regions, shares, x, w);
  const columns =
    (opened === null || isBinned ? null : withOpened(unexpandedColumns, opened.region, x, w)) ??
    // Only a Raft log that the user opened may force the other Regions to share columns.
    (opened?.isPinned === true
      ? withOpened(binsOf(regions, x, w, opened.region), opened.region, x, w)
      : null) ??
    unexpandedColumns;
  const byRegion = new Map(columns.flatMap((column) => column.regions.map((id) => [id, column] as const)));
  const edges = [...columns.map(({ startKey }) => axisFractionOf(startKey)), 1];
  const xOf = (key: string): number => {
    const i = Math.max(
      0,
      lastIndexWhere(columns, ({ startKey }) => startKey <= key),
    );
    const [column, from = 0, to = 1] = [columns[i], edges[i], edges[i + 1]];
    return column === undefined
      ? x
      : column.x + column.w * clamp((axisFractionOf(key) - from) / (to - from || 1), 0, 1);
  };
  return {
    columns,
    columnOf: (region) => byRegion.get(region),
    xOf,
    xOfRow(userKey) {
      const key = encodeRawKey(userKey);
      const x0 = xOf(key);
      const record = accountsEnd === 0 ? null : parseRecordKey(userKey);
      if (record?.table === ACCOUNTS_TABLE.id)
        return (x0 + xOf(encodeRawKey(recordKey(record.table, record.handle + 1)))) / 2;
      // Positions are rounded, so a key that begins like a boundary would lie on it.
      const column = columns[lastIndexWhere(columns, ({ startKey }) => startKey <= key)];
      if (column === undefined) return x0;
      const inset = Math.min(ROW_INSET, column.w / 4);
      return clamp(x0, column.x + inset, column.x + column.w - inset);
    },
  };
}

/** Returns a column for each Region. If splits have left one too narrow, all widths are blended towards equal widths until it is visible. */
function columnsOf(
  regions: readonly RegionRow[],
  shares: readonly number[],
  x: number,
  w: number,
): KeyAxisColumn[] {
  const equalShare = 1 / regions.length;
  const narrowestShare = Math.min(...shares.map((share, i) => (shares[i + 1] ?? 1) - share));
  const minShare = Math.min(CUT_MIN / w, equalShare * 0.75);
  const evenness =
    narrowestShare >= minShare ? 0 : (minShare - narrowestShare) / (equalShare - narrowestShare);
  const edgeX = (i: number) => x + w * ((shares[i] ?? 1) * (1 - evenness) + i * equalShare * evenness);
  return regions.map(({ id, startKey }, i) => ({
    regions: [id],
    isBin: false,
    startKey,
    x: edgeX(i),
    w: edgeX(i + 1) - edgeX(i),
  }));
}

/** Widens one Region's column to show its Raft log, as far as the others stay wide enough to click. Null if that leaves the log no room. */
function withOpened(
  columns: KeyAxisColumn[],
  opened: RegionId,
  x: number,
  w: number,
): KeyAxisColumn[] | null {
  const openColumn = columns.find(({ regions }) => regions[0] === opened);
  if (openColumn === undefined) return null;
  const narrowestWidth = Math.min(
    ...columns.flatMap((column) => (column === openColumn || column.isBin ? [] : [column.w])),
  );
  const scale = clamp(
    (w * (1 - OPEN_SHARE)) / (w - openColumn.w || 1),
    Math.min(1, COLUMN_MIN / narrowestWidth),
    1,
  );
  const openW = w - (w - openColumn.w) * scale;
  const cellW = clamp(openW * OPEN_CELL.share, OPEN_CELL.leastPx, OPEN_CELL.mostPx);
  if (openW < 2.5 * OPEN_CELL.leastPx) return null;
  let left = x;
  return columns.map((column) => {
    const placedColumn =
      column === openColumn
        ? { ...column, x: left, w: openW, cellW }
        : { ...column, x: left, w: column.w * scale };
    left += placedColumn.w;
    return placedColumn;
  });
}

/** Returns the horizontal part of a Region's column that its replica cells occupy. */
export function cellExtentOf({ x, w, cellW = w }: KeyAxisColumn): { readonly x: number; readonly w: number } {
  return { x, w: cellW };
}

function binsOf(regions: readonly RegionRow[], x: number, w: number, chosen: RegionId): KeyAxisColumn[] {
  const index = regions.findIndex(({ id }) => id === chosen);
  const [from, to] = index < 0 ? [0, 0] : [Math.max(0, index - 1), Math.min(regions.length, index + 2)];
  const focusColumnW = Math.min(FOCUS_COLUMN_MAX_PX, w / 9);
  const widthPerRegion = (w - (to - from) * focusColumnW) / (regions.length - (to - from));
  const perBin = widthPerRegion > 0 ? Math.ceil(BIN_MIN_WIDTH_PX / widthPerRegion) : regions.length;
  const columns: KeyAxisColumn[] = [];
  let left = x;
  for (let i = 0; i < regions.length;) {
    const isBin = i < from || i >= to;
    const group = regions.slice(i, isBin ? Math.min(i + perBin, i < from ? from : regions.length) : i + 1);
    const width = isBin ? group.length * widthPerRegion : focusColumnW;
    columns.push({
      regions: group.map(({ id }) => id),
      isBin,
      startKey: group[0]?.startKey ?? '',
      x: left,
      w: width,
    });
    left += width;
    i += group.length;
  }
  return columns;
}

/** Returns a key's position between `low` and `high`, from 0 to 1. An unbounded end counts as the end of the alphabet, or of the accounts. */
function between(
  key: string,
  low: string,
  high: string,
  accountsEnd: number,
  tables: readonly number[],
): number {
  if (key === low) return 0;
  const [k = '', a = '', b = ''] = [key, low, high].map((each) => (each === '' ? '' : decodeRawKey(each)));
  const record = parseRecordKey(k);
  if (record === null) return betweenWords(k, a, b);
  const [first, last] = [parseRecordKey(a), parseRecordKey(b)];
  const from = first?.table === record.table ? first.handle : 0;
  const end = record.table === ACCOUNTS_TABLE.id ? accountsEnd : 0;
  const to = last?.table === record.table ? last.handle : end;
  const distance = record.handle - from;
  const inTable = clamp(distance / (to <= from ? distance + 10 : to - from), 0, 1);
  const tablesEnd = last === null ? Infinity : last.table + Math.sign(last.handle);
  const tablesInRange = tables.filter((id) => id >= (first?.table ?? 0) && id < tablesEnd);
  if (tablesInRange.length === 0) return inTable;
  const earlierTableCount = tablesInRange.filter((id) => id < record.table).length;
  return (earlierTableCount + (tablesInRange.includes(record.table) ? inTable : 0)) / tablesInRange.length;
}

function betweenWords(k: string, a: string, b: string): number {
  // If the key range is unbounded at one end, assume that keys there share the other bound's prefix, such as `user` for `user3`.
  const [first, second] = a === '' || b === '' ? [/^\D*(?=\d)/.exec(a + b)?.[0] ?? '', k] : [a, b];
  let commonPrefixLength = 0;
  while (commonPrefixLength < first.length && first[commonPrefixLength] === second[commonPrefixLength])
    commonPrefixLength++;
  const alphabet = /\d/.test(k.charAt(commonPrefixLength)) ? DIGITS : LETTERS;
  const value = (text: string) => valueOf(text, commonPrefixLength, alphabet);
  const [from, to] = [a === '' ? 0 : value(a), b === '' ? 1 : value(b)];
  return to > from ? clamp((value(k) - from) / (to - from), 0, 1) : 0.5;
}

const LETTERS = { first: 97, base: 26 };
const DIGITS = { first: 48, base: 10 };

/** Reads three characters of a key as a fraction from 0 to 1. A character outside the alphabet counts as the nearest one in it. */
function valueOf(key: string, from: number, { first, base }: typeof LETTERS): number {
  const digit = (i: number) => clamp((key.codePointAt(from + i) ?? 0) - first, 0, base - 1);
  return (digit(0) + (digit(1) + digit(2) / base) / base) / base;
}
