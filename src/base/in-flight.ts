const SETS_PER_MAP = 128;

/**
 * A map of things that come and go all the time: requests, locks. V8 gives a `Map` a new table after every few deletions, and once one
 * table has grown old, all later ones are born old and keep their values from being collected young. A new `Map` ends that.
 */
export class InFlight<K, V> {
  private map: Map<K, V>;
  private sets = 0;

  constructor(entries?: Iterable<readonly [K, V]>) {
    this.map = new Map(entries);
  }

  get size(): number {
    return this.map.size;
  }

  get(key: K): V | undefined {
    return this.map.get(key);
  }

  /** Do not call while iterating. */
  set(key: K, value: V): void {
    // The more it holds, the rarer the copy.
    if (++this.sets > SETS_PER_MAP + 8 * this.map.size) {
      this.sets = 0;
      this.map = new Map(this.map);
    }
    this.map.set(key, value);
  }

  delete(key: K): boolean {
    return this.map.delete(key);
  }

  values(): IterableIterator<V> {
    return this.map.values();
  }

  [Symbol.iterator](): IterableIterator<[K, V]> {
    return this.map.entries();
  }
}
