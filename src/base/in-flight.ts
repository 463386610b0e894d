const SETS_PER_MAP = 128;

/**
 * A map for short-lived entries, such as requests and locks. V8 gives a `Map` a new table after every few deletions. Once one table is in
 * the old generation, all later ones are allocated there and keep their values from being collected young. This class replaces its `Map`
 * now and then to prevent that.
 */
export class InFlightMap<K, V> {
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

  /** Sets an entry. Do not call this while iterating, because it may replace the underlying `Map`. */
  set(key: K, value: V): void {
    // Replacing the `Map` copies every entry, so the larger it is, the less often it is replaced.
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
