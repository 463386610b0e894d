import { groups } from 'd3-array';
import { encodeRawKey } from '../../model/key.ts';
import { rangesOverlap } from '../../model/region.ts';
import type { SorterRow, SorterView } from '../../model/sorter-view.ts';
import { clamp, rect, type Rect, type Size } from '../base/geometry.ts';
import { shortKey } from '../base/short-text.ts';
import type { KeyAxis } from '../stage/key-axis.ts';
import { columnGapFor } from '../stage/layout.ts';
import { say } from '../strings/index.ts';
import { firstFittingLabel, boldTextWidth } from './drawing.tsx';
import { LABEL_FONT_MAX_PX } from '../base/drawing-area.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import { tableOfKey } from '../../model/record-key.ts';
import { accountNumber } from '../subjects/accounts.ts';

export type SorterLayout = ReturnType<typeof layoutSorter>;

/**
 * Lays out the sorter picture: waiting commits stack up from the fixed watermark line, and sent commits are below it. The columns are the
 * Regions of the cluster's drawing.
 */
export function layoutSorter(
  view: SorterView,
  { w, h }: Size,
  axis: KeyAxis,
  { x: left, w: axisW }: Rect,
  hasStamps: boolean,
) {
  // The watermark's name and timestamp must fit into the column of labels.
  const em = clamp(Math.min(w / 72, h / 16, left / 13.5), 11, LABEL_FONT_MAX_PX);
  const isNarrow = axisW < 40 * em;
  const hasShortLabels = isNarrow || left < 13 * em;
  // A narrow picture stacks one commit's statements vertically.
  const sentH = (isNarrow ? 3.2 : 1.75) * em;
  const sentLines = isNarrow || h < 21 * em ? 1 : 2;
  const sentY = h - sentLines * (sentH + 3);
  const floorY = sentY - 0.9 * em;
  const markY = floorY - 1.6 * em;
  const slotCount = Math.max(1, Math.floor((markY - 6) / (1.85 * em + Math.max(0, markY - 12 * em) / 12)));
  const slotPitch = (markY - 6) / slotCount;
  const yOf = (slot: number) => markY - 3 - (slot + 0.5) * slotPitch;
  const lines = view.lines
    .slice(0, view.linesTotal > slotCount ? Math.max(1, slotCount - 1) : slotCount)
    .map((line, i) => ({ ...line, y: yOf(i), chips: chipsOf(line.rows, axis, em) }));

  const minResolvedTs = Math.min(...view.streams.map(({ resolved }) => resolved));
  const columns = axis.columns.flatMap((column, i) => {
    const range = { startKey: column.startKey, endKey: axis.columns[i + 1]?.startKey ?? '' };
    const [stream] = view.streams
      .filter((each) => rangesOverlap(each, range))
      .sort((a, b) => Number(b.isScanning) - Number(a.isScanning) || a.resolved - b.resolved);
    if (stream === undefined) return [];
    const { resolved, isScanning } = stream;
    const resolvedLineCount = Math.min(slotCount, view.lines.filter(({ ts }) => ts <= resolved).length);
    const resolvedY =
      resolved <= view.watermark || isScanning ? markY : markY - 3 - resolvedLineCount * slotPitch;
    const gutter = columnGapFor(column.w) / 2;
    const [x, right] = [column.x + gutter, column.x + column.w - gutter];
    return {
      region: column.regions[0] ?? 0,
      x,
      w: right - x,
      /** The space for a label just below the Region's resolved-ts level; null if the level is too close to the watermark. */
      surface:
        resolvedY + em < markY ? roomBeside(lines[resolvedLineCount - 1]?.chips ?? [], x, right) : null,
      resolved,
      isScanning,
      level: resolvedY,
      // The watermark may be held back by a Region that has no change stream, and so no column. Then no column is marked as the lowest.
      isLowest: resolved === minResolvedTs && resolved <= view.watermark,
    };
  });
  return {
    em,
    isNarrow,
    hasShortLabels,
    hasStamps,
    left,
    axisW,
    markY,
    floorY,
    columns,
    chipH: Math.min(1.9 * em, slotPitch - 4),
    lines,
    newer: { count: view.linesTotal - lines.length, y: yOf(lines.length) },
    /** The y of the heading above the commit timestamps; null if the heading is hidden, as when a commit takes its place. */
    headingY: lines.length < slotCount && !hasShortLabels ? yOf(slotCount - 1) : null,
    sent: Array.from({ length: sentLines }, (_, i) =>
      rect(isNarrow ? 1 : left + 2, sentY + i * (sentH + 3), isNarrow ? w - 3 : axisW - 4, sentH),
    ),
  };
}

/** Returns the free space at the wider end of a column, beside a commit's rows and the line that joins them. */
function roomBeside(chips: readonly { x: number; w: number }[], left: number, right: number) {
  const spaceLeft = Math.min(right, ...chips.map(({ x, w }) => x - w / 2)) - left;
  const spaceRight = right - Math.max(left, ...chips.map(({ x, w }) => x + w / 2));
  const w = Math.max(spaceLeft, spaceRight);
  return { w, isLeft: spaceLeft >= spaceRight - 1 || w === right - left };
}

/**
 * Lays out a commit's rows as chips, side by side within each column. If a column is too crowded, rows of the same state merge into one
 * chip with a count.
 */
function chipsOf(rows: readonly SorterRow[], axis: KeyAxis, em: number) {
  const columnOf = ({ key }: SorterRow) =>
    axis.columns.findLast(({ startKey }) => startKey <= encodeRawKey(key));
  return groups(rows, columnOf).flatMap(([column, own]) => {
    if (column === undefined) return [];
    const shownRows =
      column.w / own.length >= 7 * em
        ? own
        : groups(own, ({ state }) => state).map(([, alike]) =>
            alike.reduce((a, b) => ({ ...a, count: a.count + b.count, amount: null })),
          );
    const widthPerRow = (column.w - columnGapFor(column.w)) / shownRows.length;
    return shownRows.map((row, i) => {
      const label = firstFittingLabel(labelsOf(row), em, widthPerRow - em);
      return {
        ...row,
        label,
        region: column.regions[0],
        x: column.x + ((i + 0.5) * column.w) / shownRows.length,
        w: Math.max(3, Math.min(widthPerRow - 4, boldTextWidth(label, em) + 1.6 * em)),
      };
    });
  });
}

/** Returns a row's label. An account is named by its id, as in the SQL shown below the picture. */
export function rowName(key: string): string {
  return tableOfKey(key) === ACCOUNTS_TABLE.id ? `id ${accountNumber(key)}` : shortKey(key);
}

/** Returns alternative labels for a row, from the longest to the shortest. */
function labelsOf({ key, count, amount, state }: SorterRow): string[] {
  const name = count > 1 ? say.sorter.rows(count) : rowName(key);
  const amountText = amount === null ? '' : `${amount < 0 ? '−' : '+'}${Math.abs(amount)}`;
  return [
    [name, amountText, say.sorter.states[state]],
    [name, amountText],
    [count > 1 ? String(count) : amountText],
  ].map((parts) => parts.filter((part) => part !== '').join('\u2002'));
}
