/** Means "no slot", "no id" or "no kind" in {@link SeenObjectTable}. */
export const NOT_IN_TABLE = -1;
const ROOM_MIN = 1_024;

/**
 * The objects that the codec has seen. Each has a slot in a few parallel typed arrays: a metadata object for each would take three times
 * the memory, and slow every garbage collection.
 */
export class SeenObjectTable {
  private readonly slots = new Map<object, number>();
  private readonly free: number[] = [];
  /** For each seen object, by its slot in this table: the number of the last serialised state that contained it. */
  state = new Int32Array(ROOM_MIN);
  /** For each seen object, by its slot in this table: its position among the objects of the last serialised state that contained it. */
  ordinal = new Int32Array(ROOM_MIN);
  /** For each seen object, by its slot in this table: the number of the last serialised state that referenced it more than once. */
  sharedIn = new Int32Array(ROOM_MIN);
  /** For each seen object, by its slot in this table: its id if it is referenced more than once or is a record, otherwise `NOT_IN_TABLE`. */
  id = new Int32Array(ROOM_MIN);
  /** For each seen object, by its slot in this table: its kind of record, or `NOT_IN_TABLE` if it is not a record. */
  kind = new Int8Array(ROOM_MIN);

  get size(): number {
    return this.slots.size;
  }

  /** Returns an object's slot in this table, or `NOT_IN_TABLE` if the object has not been seen. */
  find(object: object): number {
    return this.slots.get(object) ?? NOT_IN_TABLE;
  }

  /** Allocates a slot for an object that is seen for the first time. */
  add(object: object, state: number): number {
    const slot = this.free.pop() ?? this.slots.size;
    if (slot === this.state.length) this.grow();
    this.slots.set(object, slot);
    this.state[slot] = state;
    this.ordinal[slot] = 0;
    this.sharedIn[slot] = 0;
    this.id[slot] = NOT_IN_TABLE;
    this.kind[slot] = NOT_IN_TABLE;
    return slot;
  }

  /** Forgets the objects for whose slots `isGone` returns true. */
  sweep(isGone: (slot: number) => boolean): void {
    for (const [object, slot] of this.slots) {
      if (!isGone(slot)) continue;
      this.slots.delete(object);
      this.free.push(slot);
    }
  }

  private grow(): void {
    const newCapacity = this.state.length * 2;
    const growColumn = (column: Int32Array): Int32Array<ArrayBuffer> => {
      const copy = new Int32Array(newCapacity);
      copy.set(column);
      return copy;
    };
    this.state = growColumn(this.state);
    this.ordinal = growColumn(this.ordinal);
    this.sharedIn = growColumn(this.sharedIn);
    this.id = growColumn(this.id);
    const kindColumn = new Int8Array(newCapacity);
    kindColumn.set(this.kind);
    this.kind = kindColumn;
  }
}
