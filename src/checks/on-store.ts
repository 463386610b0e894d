import type { StoreId } from '../model/ids.ts';

const STORES = 1_024;

/** A Region or a request on a store, as the key of a map: one number costs a fraction of a text or of a map in a map. */
export function onStore(store: StoreId, id: number): number {
  return id * STORES + store;
}
