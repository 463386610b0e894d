import { asRegionId, asStoreId, ID_MAX, storeIdAfter } from '../../model/ids.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { ClusterSpec, RegionSpec, StoreSpec } from './document.ts';
import { LIMITS } from './limits.ts';

/**
 * The ids of a document's stores or Regions. They count from 1, except in an imported cluster, which keeps its real ids. So ids are never
 * translated for the user, and code must not treat an id as an index into the document.
 */

/** The highest ID from which new stores or Regions may be numbered, which leaves room for all that a run can add. */
export const FIRST_NEW_ID_MAX = Math.ceil(ID_MAX / 2);

interface Numbered<Id, Spec> {
  /** The ids, in the document's order. */
  readonly ids: readonly Id[];
  readonly specs: ReadonlyMap<Id, Spec | undefined>;
  /** The id of the first store or Region that is added during the run. */
  readonly next: Id;
}

/** Assigns ids to stores or Regions: each keeps its real id, unless it has none or a duplicate, and then gets a new one. */
function numbered<Id, Spec extends { readonly realId?: number }>(
  given: readonly (Spec | undefined)[],
  firstNew: number | undefined,
  asId: (id: number) => Id,
): Numbered<Id, Spec> {
  const realIds = given.map((spec) => (firstNew === undefined ? 0 : usableRealId(spec)));
  let next = Math.max(firstNew ?? 1, ...realIds.map((id) => id + 1));
  const specs = new Map<Id, Spec | undefined>();
  for (const [i, id] of realIds.entries())
    specs.set(asId(id === 0 || specs.has(asId(id)) ? next++ : id), given[i]);
  return { ids: [...specs.keys()], specs, next: asId(next) };
}

/** Returns a store's or Region's real id; 0 if it has none, or if it is so high that new ids would not fit above it. */
export function usableRealId({ realId = 0 }: { readonly realId?: number } = {}): number {
  return realId < ID_MAX / 2 ? realId : 0;
}

const NUMBERINGS = new WeakMap<
  ClusterSpec,
  { stores: Numbered<StoreId, StoreSpec>; regions: Numbered<RegionId, RegionSpec> }
>();

function numberingOf(cluster: ClusterSpec) {
  const { stores, splitKeys, firstNewIds } = cluster;
  let numbering = NUMBERINGS.get(cluster);
  if (numbering === undefined) {
    const regions = cluster.regions ?? Array.from({ length: splitKeys.length + 1 }, () => undefined);
    numbering = {
      stores: numbered(stores, firstNewIds?.store, asStoreId),
      regions: numbered(regions, firstNewIds?.region, asRegionId),
    };
    NUMBERINGS.set(cluster, numbering);
  }
  return numbering;
}

/** The id of each of `cluster.stores`. */
export function storeIdsOf(cluster: ClusterSpec): readonly StoreId[] {
  return numberingOf(cluster).stores.ids;
}

/** Returns a store's entry in the document; undefined if the store is downstream, or was added during the run. */
export function storeSpecOf(cluster: ClusterSpec, store: StoreId): StoreSpec | undefined {
  return numberingOf(cluster).stores.specs.get(store);
}

/** The id of the first store that is added during the run. Later ones count on from it. */
export function nextStoreIdOf(cluster: ClusterSpec): StoreId {
  return numberingOf(cluster).stores.next;
}

/** The ids of the initial stores, and then those of as many added stores as a run can have. */
export function possibleStoreIdsOf(cluster: ClusterSpec): StoreId[] {
  const { ids, next } = numberingOf(cluster).stores;
  return [...ids, ...Array.from({ length: LIMITS.stores - ids.length }, (_, i) => storeIdAfter(next, i))];
}

/** The ids of the initial Regions, in key order. */
export function regionIdsOf(cluster: ClusterSpec): readonly RegionId[] {
  return numberingOf(cluster).regions.ids;
}

export function regionSpecOf(cluster: ClusterSpec, region: RegionId): RegionSpec | undefined {
  return numberingOf(cluster).regions.specs.get(region);
}

/** The id of the Region that the first split creates. */
export function nextRegionIdOf(cluster: ClusterSpec): RegionId {
  return numberingOf(cluster).regions.next;
}

/** The first store id of the downstream cluster: 101, or the start of the next hundred that the upstream cluster leaves free. */
export function firstRecoveryStoreOf(cluster: ClusterSpec): StoreId {
  const taken = new Set(possibleStoreIdsOf(cluster).map((id) => Math.ceil(id / LIMITS.stores)));
  let hundred = 2;
  while (taken.has(hundred)) hundred++;
  return asStoreId((hundred - 1) * LIMITS.stores + 1);
}

const MANY_REGIONS = 400;
const FAR_REGION_IDS = 100_000;

/** The first Region id of the downstream cluster. If the upstream cluster begins with many Regions or high ids, it is far above those. */
export function firstRecoveryRegionOf(cluster: ClusterSpec): RegionId {
  const highest = nextRegionIdOf(cluster) - 1;
  return highest <= MANY_REGIONS
    ? 1_001
    : asRegionId(Math.ceil(highest / FAR_REGION_IDS) * FAR_REGION_IDS + 1);
}
