import { ByteReader, ByteWriter } from './bytes.ts';

const INITIAL_CAPACITY = 64;
const EMPTY_BYTES = new Uint8Array(0);

/**
 * A column of a serialised state: the values of one field of all objects of one shape, stored together because they are similar. The
 * contents of containers go to child columns. One traversal of a state writes or reads many columns side by side.
 *
 *     objects   {a, b: [c, d]} {a, b: [e]}      columns   a a ┊ [2] [1] ┊ c d e
 */
export class SerialisedColumn {
  readonly out = new ByteWriter(INITIAL_CAPACITY);
  readonly from = new ByteReader(EMPTY_BYTES);
  private keysOfMaps: SerialisedColumn | null = null;
  private itemsOfAll: SerialisedColumn | null = null;

  /**
   * `all` collects every column of one serialised state, in order of creation; the new column adds itself. If `all` is null, the column
   * stores the contents of containers itself, without child columns.
   */
  constructor(private readonly all: SerialisedColumn[] | null) {
    all?.push(this);
  }

  /** The child column for the keys of the maps in this column. */
  get keys(): SerialisedColumn {
    if (this.all === null) return this;
    this.keysOfMaps ??= new SerialisedColumn(this.all);
    return this.keysOfMaps;
  }

  /** The child column for the items and map values of the containers in this column. */
  get items(): SerialisedColumn {
    if (this.all === null) return this;
    this.itemsOfAll ??= new SerialisedColumn(this.all);
    return this.itemsOfAll;
  }
}

/** Appends the number of columns and then each column's length and bytes to `out`, and clears the columns. */
export function writeColumns(columns: readonly SerialisedColumn[], out: ByteWriter): void {
  out.varint(columns.length);
  for (const column of columns) {
    out.varint(column.out.length);
    out.appendAll(column.out);
    column.out.clear();
  }
}

/** Points each column's reader at its bytes, which `writeColumns` put into `bytes` at `offset`. Columns created since then have none. */
export function rewindColumnReaders(
  columns: readonly SerialisedColumn[],
  bytes: Uint8Array,
  offset: number,
): void {
  const from = new ByteReader(bytes, offset);
  for (const column of columns.slice(0, from.varint())) {
    const length = from.varint();
    column.from.begin(bytes, from.offset);
    from.offset += length;
  }
}
