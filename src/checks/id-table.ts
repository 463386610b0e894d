import type { RegionId, StoreId } from '../model/ids.ts';

const PAGE_BITS = 8;
const IN_PAGE = (1 << PAGE_BITS) - 1;
/** Pages of one size and kind, whatever they hold, keep a lookup to a few instructions. */
const BLANK: readonly undefined[] = Array.from({ length: IN_PAGE + 1 });

/**
 * Values by the id of a Region or a store. Ids come in dense runs, so pages of plain lists do: every record is looked
 * up by a dozen checks, and a map reads three places in memory where this reads one.
 */
export class IdTable<V> {
  private pages: ((V | undefined)[] | undefined)[] = BLANK.slice(0, 1);

  get(id: number): V | undefined {
    return this.pages[id >> PAGE_BITS]?.[id & IN_PAGE];
  }

  set(id: number, value: V): V {
    const page: (V | undefined)[] = (this.pages[id >> PAGE_BITS] ??= BLANK.slice());
    page[id & IN_PAGE] = value;
    return value;
  }

  delete(id: number): void {
    const page = this.pages[id >> PAGE_BITS];
    if (page !== undefined) page[id & IN_PAGE] = undefined;
  }

  /** `copyOf` is for values that change in place. */
  clone(copyOf = (value: V): V => value): IdTable<V> {
    const copy = new IdTable<V>();
    copy.pages = this.pages.map((page) =>
      page?.map((value) => (value === undefined ? value : copyOf(value))),
    );
    return copy;
  }
}

/** Values by replica. */
export class PeerTable<V> {
  private stores = new IdTable<IdTable<V>>();

  get(region: RegionId, store: StoreId): V | undefined {
    return this.stores.get(store)?.get(region);
  }

  set(region: RegionId, store: StoreId, value: V): V {
    return (this.stores.get(store) ?? this.stores.set(store, new IdTable<V>())).set(region, value);
  }

  delete(region: RegionId, store: StoreId): void {
    this.stores.get(store)?.delete(region);
  }

  clone(copyOf?: (value: V) => V): PeerTable<V> {
    const copy = new PeerTable<V>();
    copy.stores = this.stores.clone((regions) => regions.clone(copyOf));
    return copy;
  }
}
