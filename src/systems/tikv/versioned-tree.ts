import SortedBTree from 'sorted-btree';
import { NORMALISE_LAYOUT_METHOD } from '../../base/normalise.ts';
import { SharedAcrossCopies } from '../../base/shared-across-copies.ts';
import type { StringPool } from '../../base/string-pool.ts';
import { NO_POSITION, Writes } from './writes.ts';

// The package is CommonJS: bundlers import its class directly, but Node's own loader wraps it.
const BTree = ((SortedBTree as { default?: typeof SortedBTree }).default ??
  SortedBTree) as typeof SortedBTree;

/** A key's value or, once the tree records its write history, the position of the key's newest write in that history. */
type Entry = string | number;

/** The tree and the write history that all copies of a {@link VersionedTree} share. */
class SharedHistory extends SharedAcrossCopies {
  /** The write history. Null until the first copy is made; until then, overwritten and deleted values are discarded. */
  writes: Writes | null = null;

  /** `strings` is the pool that holds the values once the write history is recorded. */
  constructor(
    readonly tree: SortedBTree<string, Entry>,
    readonly strings: StringPool,
  ) {
    super();
  }
}

/**
 * An ordered map of binary strings that is copied in constant time. All copies share one tree with the history of all writes,
 * and each sees that history up to its own position.
 *
 *     writes        0   1   2   3   4   5   6   7
 *     a keyframe  ──────────┤ position 3
 *     the run     ──────────────────────────────┤ position 8
 *
 * A copy that repeats the recorded writes (a replay) only advances its position. A copy that writes something else gets its own tree.
 */
export class VersionedTree {
  constructor(
    private written: SharedHistory,
    private place = 0,
    private count = 0,
  ) {}

  /** Returns an empty tree. Trees with mostly the same values should share the pool `strings`. */
  static over(strings: StringPool): VersionedTree {
    return new VersionedTree(new SharedHistory(newTree(), strings));
  }

  get size(): number {
    return this.count;
  }

  get(key: string): string | undefined {
    return this.visible(this.written.tree.get(key)) ?? undefined;
  }

  set(key: string, value: string): void {
    this.write(key, value);
  }

  delete(key: string): void {
    if (this.has(this.written.tree.get(key))) this.write(key, null);
  }

  /** Deletes a half-open range of keys. An `endKey` of '' means no upper bound. */
  deleteRange(startKey: string, endKey: string): void {
    const keys: string[] = [];
    for (const key of this.keys(startKey)) {
      if (endKey !== '' && key >= endKey) break;
      keys.push(key);
    }
    for (const key of keys) this.write(key, null);
  }

  /** Returns the first entry at or after `key`. */
  firstFrom(key: string): readonly [string, string] | undefined {
    const { tree } = this.written;
    // Try a direct lookup first: an iterator costs more, and the shared tree's first entry usually exists in this copy's version too.
    const pair = tree.getPairOrNextHigher(key);
    if (pair === undefined) return undefined;
    const value = this.visible(pair[1]);
    if (value !== null) return [pair[0], value];
    for (const entry of this.entries(pair[0])) return entry;
    return undefined;
  }

  /** Yields the entries from `startKey` on, in ascending order. */
  *entries(startKey: string): Generator<readonly [string, string]> {
    for (const [key, entry] of this.written.tree.entries(startKey)) {
      const value = this.visible(entry);
      if (value !== null) yield [key, value];
    }
  }

  /** Yields the keys from `startKey` on, in ascending order. */
  *keys(startKey: string): Generator<string, undefined> {
    for (const [key, entry] of this.written.tree.entries(startKey)) if (this.has(entry)) yield key;
  }

  /** Yields the entries below `endKey`, in descending order. */
  *entriesReversed(endKey: string): Generator<readonly [string, string]> {
    for (const [key, entry] of this.written.tree.entriesReversed(endKey, undefined, true)) {
      const value = this.visible(entry);
      if (value !== null) yield [key, value];
    }
  }

  /**
   * Starts the write history before the simulation's state is saved as a keyframe. For a store that joined during the run, that keyframe is
   * the first copy of the tree.
   */
  [NORMALISE_LAYOUT_METHOD](): void {
    if (this.written.writes === null) this.startHistory();
  }

  clone(): VersionedTree {
    this[NORMALISE_LAYOUT_METHOD]();
    return new VersionedTree(this.written, this.place, this.count);
  }

  /** Returns a read-only copy. Unlike `clone`, it does not start the write history, so a run without other copies stays small. */
  snapshot(): VersionedTree {
    if (this.written.writes !== null) return this.clone();
    const { tree, strings } = this.written;
    return new VersionedTree(new SharedHistory(tree.clone(), strings), 0, this.count);
  }

  private visible(entry: Entry | undefined): string | null {
    if (typeof entry !== 'number') return entry ?? null;
    const writes = this.written.writes as Writes;
    const place = writes.lastBefore(entry, this.place);
    return place === NO_POSITION ? null : writes.valueAt(place);
  }

  /** True if {@link visible} would return a value. */
  private has(entry: Entry | undefined): boolean {
    if (typeof entry !== 'number') return entry !== undefined;
    const writes = this.written.writes as Writes;
    const place = writes.lastBefore(entry, this.place);
    return place !== NO_POSITION && !writes.isDeleted(place);
  }

  private write(key: string, value: string | null): void {
    if (this.written.writes === null) {
      const { tree } = this.written;
      if (value === null) tree.delete(key);
      else tree.set(key, value);
      this.count = tree.size;
      return;
    }
    let knownEntry = this.written.tree.get(key);
    if (this.differsFromRecorded(knownEntry, value)) {
      this.detach();
      knownEntry = this.written.tree.get(key);
    }
    const { tree, writes } = this.written;
    this.count += (value === null ? 0 : 1) - (this.has(knownEntry) ? 1 : 0);
    if (this.place++ === writes.length)
      tree.set(key, writes.add(value, typeof knownEntry === 'number' ? knownEntry : NO_POSITION));
  }

  /**
   * True if the shared write history already has a different key or value at the position where this copy of the tree writes next. `known`
   * is the entry of the key being written.
   */
  private differsFromRecorded(known: Entry | undefined, value: string | null): boolean {
    const { writes } = this.written;
    const { place } = this;
    if (writes === null || place === writes.length) return false;
    return (
      typeof known !== 'number' ||
      writes.lastBefore(known, place + 1) !== place ||
      writes.valueAt(place) !== value
    );
  }

  /** Moves this copy to a tree of its own. */
  private detach(): void {
    const tree = newTree();
    for (const [key, value] of this.entries('')) tree.set(key, value);
    this.written = new SharedHistory(tree, this.written.strings);
    this.startHistory();
  }

  /** Starts recording the write history, with the current entries as its first writes. */
  private startHistory(): void {
    const { tree, strings } = this.written;
    const writes = new Writes(strings);
    for (const [key, value] of [...tree.entries()]) tree.set(key, writes.add(value as string, NO_POSITION));
    this.written.writes = writes;
    this.place = writes.length;
  }
}

function newTree(): SortedBTree<string, Entry> {
  return new BTree<string, Entry>(undefined, compareKeys);
}

function compareKeys(a: string, b: string): number {
  if (a < b) return -1;
  return a === b ? 0 : 1;
}
