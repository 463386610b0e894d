import type { StoreId } from '../../../model/ids.ts';

/** What a store knows of the zones that the labels of stores name. They decide who relays for whom. */
export class ZoneBook {
  /** Raised with every change. */
  edition = 0;
  /** Of each store, as a number in the order in which the names came up. */
  private readonly labels = new Map<StoreId, number>();
  private readonly names: string[] = [];

  /** Stores whose zone it knows. */
  get size(): number {
    return this.labels.size;
  }

  /** 0 while it is unknown. */
  zoneOf(store: StoreId): number {
    return this.labels.get(store) ?? 0;
  }

  /** The stores of each zone. */
  table(): { readonly zone: string; readonly stores: StoreId[] }[] {
    const stores = [...this.labels.keys()].sort((a, b) => a - b);
    return this.names.map((zone, i) => ({
      zone,
      stores: stores.filter((store) => this.zoneOf(store) === i + 1),
    }));
  }

  /** PD says how a store is labelled. */
  learn(store: StoreId, name: string): void {
    if (!this.names.includes(name)) this.names.push(name);
    const zone = this.names.indexOf(name) + 1;
    if (this.labels.get(store) === zone) return;
    this.labels.set(store, zone);
    this.edition++;
  }

  clone(): ZoneBook {
    const copy = new ZoneBook();
    copy.edition = this.edition;
    for (const [store, zone] of this.labels) copy.labels.set(store, zone);
    copy.names.push(...this.names);
    return copy;
  }
}
