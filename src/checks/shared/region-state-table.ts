import { assert } from '../../base/assert.ts';
import { IdArray } from '../../base/id-map.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';

type Row = unknown[];

interface Heading {
  readonly name: string;
  /** Copies a cell of this column for a clone. A value that is mutated in place needs a real copy. */
  copyOf(this: void, value: unknown): unknown;
}

/**
 * What the checks of a run keep by Region or by peer: a row for each Region, a column for each check. A dozen checks look
 * at every record, and among thousands of Regions a table for each would cost a dozen cache misses.
 *
 *     Region 7   a b c │ store 1  x y │ store 4  x y          a … c: columns by Region; x, y: columns by peer
 *
 * A copy has the same columns under the same names, so a check need not copy its own.
 */
export class RegionStateTable {
  private rows = new IdArray<Row>();
  private ofRegion: readonly Heading[] = [];
  private ofPeer: readonly Heading[] = [{ name: 'store', copyOf: identity }];
  private isEmpty = true;

  byRegion<V>(name: string, copyOf = identity<V>): RegionColumn<V> {
    this.ofRegion = this.including(this.ofRegion, { name, copyOf });
    return new RegionColumn(this, columnIndexOf(this.ofRegion, name));
  }

  byPeer<V>(name: string, copyOf = identity<V>): PeerColumn<V> {
    this.ofPeer = this.including(this.ofPeer, { name, copyOf });
    return new PeerColumn(this, columnIndexOf(this.ofPeer, name));
  }

  rowOf(region: RegionId): Row {
    return this.rows.get(region) ?? this.addRow(region);
  }

  /** Returns the index in `row` at which the cells of the peer on `store` begin, and adds the cells if they are missing. */
  peerIn(row: Row, store: StoreId): number {
    let index = this.ofRegion.length;
    while (index < row.length && row[index] !== store) index += this.ofPeer.length;
    if (index === row.length) row.push(store, ...blankCells(this.ofPeer.length - 1));
    return index;
  }

  clone(): RegionStateTable {
    const { ofRegion, ofPeer } = this;
    const copyCell = (value: unknown, index: number): unknown => {
      const heading = ofRegion[index] ?? ofPeer[(index - ofRegion.length) % ofPeer.length];
      return value === undefined ? value : heading?.copyOf(value);
    };
    const copy = Object.assign(new RegionStateTable(), this);
    copy.rows = this.rows.clone((row) => row.map(copyCell));
    return copy;
  }

  private addRow(region: RegionId): Row {
    this.isEmpty = false;
    const row = blankCells(this.ofRegion.length);
    this.rows.set(region, row);
    return row;
  }

  private including(headings: readonly Heading[], heading: Heading): readonly Heading[] {
    if (columnIndexOf(headings, heading.name) >= 0) return headings;
    assert(this.isEmpty, `column ${heading.name} comes after the first row`);
    return [...headings, heading];
  }
}

export class RegionColumn<V> {
  constructor(
    private readonly rows: RegionStateTable,
    private readonly column: number,
  ) {}

  get(region: RegionId): V | undefined {
    return this.rows.rowOf(region)[this.column] as V | undefined;
  }

  set(region: RegionId, value: V): V {
    this.rows.rowOf(region)[this.column] = value;
    return value;
  }

  delete(region: RegionId): void {
    this.rows.rowOf(region)[this.column] = undefined;
  }
}

export class PeerColumn<V> {
  constructor(
    private readonly rows: RegionStateTable,
    private readonly column: number,
  ) {}

  get(region: RegionId, store: StoreId): V | undefined {
    const row = this.rows.rowOf(region);
    return row[this.rows.peerIn(row, store) + this.column] as V | undefined;
  }

  set(region: RegionId, store: StoreId, value: V): V {
    const row = this.rows.rowOf(region);
    row[this.rows.peerIn(row, store) + this.column] = value;
    return value;
  }

  delete(region: RegionId, store: StoreId): void {
    this.set(region, store, undefined as V);
  }
}

const identity = <V>(value: V): V => value;
const blankCells = (length: number): undefined[] => new Array<undefined>(length).fill(undefined);
const columnIndexOf = (headings: readonly Heading[], name: string): number =>
  headings.findIndex((heading) => heading.name === name);
