import type { StoreId } from '../../../model/ids.ts';

/** A table of the stores' zones, taken from their labels. Zones decide which replica forwards entries to which. */
export class ZoneTable {
  /** The table's version, incremented at every change. */
  version = 0;
  /** The zone of each store. Zones are numbered from 1, in the order in which their names were first seen. */
  private readonly labels = new Map<StoreId, number>();
  private readonly names: string[] = [];

  /** The number of stores whose zone is known. */
  get size(): number {
    return this.labels.size;
  }

  /** Returns the number of a store's zone, or 0 if it is unknown. */
  zoneOf(store: StoreId): number {
    return this.labels.get(store) ?? 0;
  }

  /** Returns the stores of each zone. */
  table(): { readonly zone: string; readonly stores: StoreId[] }[] {
    const stores = [...this.labels.keys()].sort((a, b) => a - b);
    return this.names.map((zone, i) => ({
      zone,
      stores: stores.filter((store) => this.zoneOf(store) === i + 1),
    }));
  }

  /** Records a store's zone, as reported by PD. */
  learn(store: StoreId, name: string): void {
    if (!this.names.includes(name)) this.names.push(name);
    const zone = this.names.indexOf(name) + 1;
    if (this.labels.get(store) === zone) return;
    this.labels.set(store, zone);
    this.version++;
  }

  clone(): ZoneTable {
    const copy = new ZoneTable();
    copy.version = this.version;
    for (const [store, zone] of this.labels) copy.labels.set(store, zone);
    copy.names.push(...this.names);
    return copy;
  }
}
