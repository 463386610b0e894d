import type { RegionId } from './ids.ts';
import type { Region } from './region.ts';
import { rangeContains, rangesOverlap } from './region.ts';

/**
 * A cache of Regions, as PD or a client keeps it: in key order, without overlaps. A new row is refused as stale if it overlaps a row with a
 * newer epoch version; otherwise it replaces the rows that it overlaps. Rows are frozen and shared by clones.
 */
export class RegionTable<Row extends { readonly region: Region }> {
  /** The rows, ascending by `startKey`. Their ranges are disjoint, and may leave holes. */
  private rows: Row[] = [];
  /** The start key of each row, so that a binary search reads nothing else. */
  private starts: string[] = [];
  private ids = new Map<RegionId, Row>();

  get size(): number {
    return this.rows.length;
  }

  /** Returns all rows in key order. */
  all(): readonly Row[] {
    return this.rows;
  }

  byId(id: RegionId): Row | null {
    return this.ids.get(id) ?? null;
  }

  /** The row whose Region holds `key` (encoded). */
  find(key: string): Row | null {
    const row = this.rows[this.floor(key)];
    return row !== undefined && rangeContains(row.region, key) ? row : null;
  }

  /** Rows that overlap `[startKey, endKey)` in key order, at most `limit`. */
  scan(startKey: string, endKey: string, limit: number): Row[] {
    const matchingRows: Row[] = [];
    const range = { startKey, endKey };
    for (
      let i = Math.max(0, this.floor(startKey));
      i < this.rows.length && matchingRows.length < limit;
      i++
    ) {
      const row = this.rows[i] as Row;
      if (endKey !== '' && row.region.startKey >= endKey) break;
      if (rangesOverlap(row.region, range)) matchingRows.push(row);
    }
    return matchingRows;
  }

  /** Inserts or updates `row`. Returns the rows that it replaced, or null if it is stale. */
  upsert(row: Row): readonly Row[] | null {
    const { region } = row;
    const existingRow = this.ids.get(region.id);
    if (existingRow !== undefined) {
      const { epoch } = existingRow.region;
      if (epoch.version > region.epoch.version || epoch.confVer > region.epoch.confVer) return null;
    }
    const overlappingRows = this.scan(region.startKey, region.endKey, Infinity);
    for (const old of overlappingRows) if (old.region.epoch.version > region.epoch.version) return null;
    if (existingRow !== undefined && !overlappingRows.includes(existingRow))
      overlappingRows.push(existingRow);
    // Fast path for nearly every heartbeat: no other row has to move.
    if (overlappingRows.length === 1 && existingRow?.region.startKey === region.startKey) {
      this.replace(row);
      return overlappingRows;
    }
    for (const old of overlappingRows) this.remove(old.region.id);
    const index = this.floor(region.startKey) + 1;
    this.rows.splice(index, 0, row);
    this.starts.splice(index, 0, region.startKey);
    this.ids.set(region.id, row);
    return overlappingRows;
  }

  /** Replaces the row of a Region whose range is unchanged. */
  replace(row: Row): void {
    const index = this.floor(row.region.startKey);
    if (this.rows[index]?.region.id !== row.region.id) return;
    this.rows[index] = row;
    this.ids.set(row.region.id, row);
  }

  remove(id: RegionId): void {
    const row = this.ids.get(id);
    if (row === undefined) return;
    this.ids.delete(id);
    const index = this.floor(row.region.startKey);
    this.rows.splice(index, 1);
    this.starts.splice(index, 1);
  }

  clone(): RegionTable<Row> {
    const copy = new RegionTable<Row>();
    copy.rows = this.rows.slice();
    copy.starts = this.starts.slice();
    copy.ids = new Map(this.ids);
    return copy;
  }

  /** Index of the last row that starts at or before `key`, −1 when there is none. */
  private floor(key: string): number {
    let low = 0;
    let high = this.rows.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.starts[middle] as string) <= key) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
