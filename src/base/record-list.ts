import { assert } from './assert.ts';

/** A store for immutable objects (records) of several kinds, kept apart from the serialised states that refer to them. */
export interface RecordStorage {
  /** Stores a record and returns its id. */
  add(record: object, kind: number): number;
  /** Returns the record with this id, or a proxy whose fields read the same. */
  get(id: number, kind: number): object;
  /** Returns the record with this id as a plain object. */
  read(id: number): object;
  /** Returns the id and kind of an object that `get` returned; null for any other object. */
  find(object: object): RecordRef | null;
}

/** The id and kind under which a record is stored. */
export interface RecordRef {
  readonly id: number;
  readonly kind: number;
}

/**
 * Dropped items are removed from the front of the array in bulk: once there are this many and they fill half of it, or once all items are
 * dropped.
 */
const SHIFT_MIN = 64;

/**
 * A long list of records of one kind, of which few are ever read, such as a Raft log. An item that is in the record store has an id there.
 * After a state is restored, an item is only its id until it is first accessed.
 *
 *     items   ∅  ∅  ∅  a  b  c  d  e        a … e: loaded; ∅: fetched on demand
 *     ids     7  8  9 12 13                 only the first items have one
 *             └ head: the first that is not dropped
 */
export class RecordList<T extends object> {
  private items: (T | null)[] = [];
  private ids: number[] = [];
  private head = 0;
  /** True while the arrays are shared with a clone, and must be copied before a write. */
  private shared = false;
  /** The record storage that this list's `ids` refer to. */
  private keeper: RecordStorage | null = null;
  /** The record kind of all the list's items. */
  kind = -1;

  get length(): number {
    return this.items.length - this.head;
  }

  at(place: number): T | undefined {
    const index = this.head + place;
    return this.items[index] ?? this.fetch(index);
  }

  /** Returns the items at `[from, to)`. */
  slice(from: number, to: number): T[] {
    const end = this.head + to;
    if (to - from === 1) return [this.at(from) as T];
    for (let index = this.head + from; index < end && index < this.ids.length; index++)
      if (this.items[index] === null) this.fetch(index);
    return this.items.slice(this.head + from, end) as T[];
  }

  push(item: T): void {
    this.own();
    this.items.push(item);
  }

  /** Truncates the list to `length` items. */
  cut(length: number): void {
    if (length >= this.length) return;
    this.own();
    const end = this.head + length;
    this.items.length = end;
    if (this.ids.length > end) this.ids.length = end;
  }

  /** Removes the first `count` items. */
  drop(count: number): void {
    const head = this.head + count;
    const { length } = this.items;
    if (head === length || (head >= SHIFT_MIN && head * 2 >= length)) this.copyFrom(head);
    else this.head = head;
  }

  clear(): void {
    this.copyFrom(this.items.length);
  }

  /** Returns a copy-on-write clone: the arrays are copied by whichever list writes first, and the items stay shared. */
  clone(): RecordList<T> {
    const copy = new RecordList<T>();
    copy.items = this.items;
    copy.ids = this.ids;
    copy.head = this.head;
    copy.keeper = this.keeper;
    copy.kind = this.kind;
    copy.shared = true;
    this.shared = true;
    return copy;
  }

  /** Makes sure that every item of the list has a record id in the storage `keeper`. `find` is called for the items that have none yet. */
  number(keeper: RecordStorage, find: (item: T) => RecordRef): void {
    if (this.keeper !== keeper) this.copyFrom(this.head, keeper);
    const { items, ids } = this;
    for (let index = ids.length; index < items.length; index++) {
      const { id, kind } = find(items[index] as T);
      assert(index === 0 || kind === this.kind, 'records of several kinds in one list');
      this.kind = kind;
      ids.push(id);
    }
  }

  /** Returns the record id of the item at `place`. Valid only after {@link number}. */
  numberAt(place: number): number {
    return this.ids[this.head + place] as number;
  }

  /** Resets the list to hold `count` records of the store `keeper`. The caller then sets each id with {@link setNumber}. */
  become(keeper: RecordStorage, kind: number, count: number): void {
    if (this.shared) {
      this.items = [];
      this.ids = [];
      this.shared = false;
    }
    this.head = 0;
    this.keeper = keeper;
    this.kind = kind;
    if (this.items.length > count) this.items.length = count;
    if (this.ids.length > count) this.ids.length = count;
  }

  /** Sets the record id of the item at `place`. Call this for each place in ascending order. */
  setNumber(place: number, id: number): void {
    this.items[place] = null;
    this.ids[place] = id;
  }

  /** Loads an item from the record store and caches it in `items`, where clones may see it too. */
  private fetch(index: number): T | undefined {
    const id = this.ids[index];
    if (id === undefined || this.keeper === null) return undefined;
    const item = this.keeper.get(id, this.kind) as T;
    this.items[index] = item;
    return item;
  }

  private own(): void {
    if (this.shared) this.copyFrom(this.head);
  }

  /**
   * Copies the list's arrays, which may be shared with a clone, and leaves out the items before `head`. If the record storage `keeper`
   * changes, all record ids are dropped.
   */
  private copyFrom(head: number, keeper = this.keeper): void {
    this.items = keeper === this.keeper ? this.items.slice(head) : this.slice(head - this.head, this.length);
    this.ids = keeper === this.keeper ? this.ids.slice(head) : [];
    this.keeper = keeper;
    this.head = 0;
    this.shared = false;
  }
}
