/** Runs of ids begin behind round numbers. */
const PAGE = 1_000;

/** Values by id. Ids come in dense runs, so pages of plain lists do: a `Map` reads three places in memory where they read one. */
export class IdArray<V> {
  private pages: ((V | undefined)[] | undefined)[] = [];

  get(id: number): V | undefined {
    return this.pages[Math.floor(id / PAGE)]?.[id % PAGE];
  }

  set(id: number, value: V | undefined): void {
    const at = Math.floor(id / PAGE);
    put(put(this.pages, at, this.pages[at] ?? []), id % PAGE, value);
  }

  clone(copyOf: (value: V) => V): IdArray<V> {
    const copy = new IdArray<V>();
    copy.pages = this.pages.map((page) =>
      page?.map((value) => (value === undefined ? value : copyOf(value))),
    );
    return copy;
  }
}

/** Leaves no holes: V8 turns a list with many into a hash table. */
function put<T>(list: (T | undefined)[], at: number, value: T): T {
  while (list.length < at) list.push(undefined);
  list[at] = value;
  return value;
}

/** A `Map` by id that looks up as an {@link IdArray} does. */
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

  /** In the order they were set. */
  values(): IterableIterator<V> {
    return this.inOrder.values();
  }
}
