/** The number of ids in each page (sub-array) of an `IdArray`. It is a round number because ranges of ids start just after round numbers. */
const PAGE_SIZE = 1_000;

/** The most pages of an `IdArray`. Together with `GAP_MAX`, the largest gap before a new id, it bounds the memory that scattered ids can waste. */
const PAGES_MAX = 256;
const GAP_MAX = 128;

/**
 * Maps integer ids to values. Most ids come in dense ranges, which paged arrays hold: a lookup takes one memory read where a `Map` takes
 * three. The scattered ids of an imported cluster go to a `Map`.
 */
export class IdArray<V> {
  private pages: ((V | undefined)[] | undefined)[] = [];
  private scattered: Map<number, V | undefined> | null = null;

  get(id: number): V | undefined {
    return this.pages[Math.floor(id / PAGE_SIZE)]?.[id % PAGE_SIZE] ?? this.scattered?.get(id);
  }

  set(id: number, value: V | undefined): void {
    const page = Math.floor(id / PAGE_SIZE);
    const isFar = page >= PAGES_MAX || id % PAGE_SIZE > (this.pages[page]?.length ?? 0) + GAP_MAX;
    if (isFar || this.scattered?.has(id) === true) (this.scattered ??= new Map()).set(id, value);
    else put(put(this.pages, page, this.pages[page] ?? []), id % PAGE_SIZE, value);
  }

  clone(copyOf: (value: V) => V): IdArray<V> {
    const copyValue = (value: V | undefined) => (value === undefined ? value : copyOf(value));
    const copy = new IdArray<V>();
    copy.pages = this.pages.map((page) => page?.map(copyValue));
    copy.scattered =
      this.scattered && new Map([...this.scattered].map(([id, value]) => [id, copyValue(value)]));
    return copy;
  }
}

/** Sets `list[at]`, filling any gap with undefined, because V8 turns an array with many holes into a hash table. */
function put<T>(list: (T | undefined)[], index: number, value: T): T {
  while (list.length < index) list.push(undefined);
  list[index] = value;
  return value;
}

/** A map by integer id that keeps insertion order like a `Map`, and looks up as fast as an {@link IdArray}. */
export class IdMap<V> {
  private readonly inOrder = new Map<number, V>();
  private readonly byId = new IdArray<V>();

  get size(): number {
    return this.inOrder.size;
  }

  get(id: number): V | undefined {
    return this.byId.get(id);
  }

  set(id: number, value: V): void {
    this.inOrder.set(id, value);
    this.byId.set(id, value);
  }

  delete(id: number): void {
    if (this.inOrder.delete(id)) this.byId.set(id, undefined);
  }

  /** Iterates over the values in insertion order. */
  values(): IterableIterator<V> {
    return this.inOrder.values();
  }
}
