import type { Frame, PeerRow, RegionRow } from '../../model/frame.ts';
import type { Rect } from '../base/geometry.ts';
import { peersByStore, regionsById } from '../base/lookup.ts';
import { cellExtentOf } from './key-axis.ts';
import type { KeyAxisColumn, KeyAxis } from './key-axis.ts';
import type { StoreRowLayout } from './layout.ts';

/** The least width of a cell in pixels, so that a range of a few keys is still visible. */
const CELL_MIN_WIDTH_PX = 6;

export interface PlacedCell {
  readonly peer: PeerRow;
  /**
   * The column in which the cell begins; `region` is that column's Region. A replica whose Region was merged away on other stores has no
   * column of its own.
   */
  readonly column: KeyAxisColumn;
  readonly region: RegionRow;
  readonly extent: Pick<Rect, 'x' | 'w'>;
}

/**
 * Returns the cells of one row. Each replica covers the keys that its own store gives it: one that has not split yet spans both halves, and
 * two that have not merged yet share one column. A row of several stores has one cell for each Region, the leader's if it is among them.
 */
export function replicaCellsOfRow({ stores }: StoreRowLayout, frame: Frame, axis: KeyAxis): PlacedCell[] {
  const regions = regionsById(frame.regions);
  const columns = axis.columns.filter(({ isBin }) => !isBin);

  const cells = new Map<number, PlacedCell>();
  for (const peer of stores.flatMap(({ id }) => peersByStore(frame.peers).get(id) ?? [])) {
    const ownRange = stores.length === 1 && columns.length === axis.columns.length ? peer.own : undefined;
    const column =
      axis.columnOf(peer.region) ??
      (ownRange && columns.findLast(({ startKey }) => startKey <= ownRange.startKey));
    const region = regions.get(column?.regions[0] ?? 0);
    if (column === undefined || column.isBin || region === undefined) continue;
    if (cells.has(peer.region) && peer.store !== region.leader) continue;
    const extent = extentOf(ownRange, column, axis);
    cells.set(peer.region, { peer, column, region, extent });
  }
  return [...cells.values()].sort((a, b) => a.extent.x - b.extent.x);
}

function extentOf(own: PeerRow['own'], column: KeyAxisColumn, axis: KeyAxis): PlacedCell['extent'] {
  if (own === undefined) return cellExtentOf(column);
  const last = axis.columns.at(-1) ?? column;
  const x = axis.xOf(own.startKey);
  const right = own.endKey === '' ? last.x + last.w : axis.xOf(own.endKey);
  const expandedColumn = axis.columns.find(
    (each) => each.cellW !== undefined && x < each.x + each.w - 1 && right > each.x + 1,
  );
  if (expandedColumn === undefined) return { x, w: Math.max(CELL_MIN_WIDTH_PX, right - x) };
  // A Raft log that is shown fills the rest of its Region's column, and no cell may reach across it.
  if (column.x > expandedColumn.x) return cellExtentOf(column);
  const squeezeX = (index: number) =>
    Math.min(
      index,
      expandedColumn.x +
        cellExtentOf(expandedColumn).w * Math.min(1, (index - expandedColumn.x) / expandedColumn.w),
    );
  return { x: squeezeX(x), w: Math.max(CELL_MIN_WIDTH_PX, squeezeX(right) - squeezeX(x)) };
}
