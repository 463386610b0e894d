import type { ImportedCluster } from '../cluster.ts';
import type { ClusterFact } from './fact.ts';

const NAMED_MAX = 3;

/**
 * Adds to some kinds of finding the addresses of stores whose ids were made up, since such an id means nothing to the user. Adds none if
 * the finding names more than `NAMED_MAX` such stores.
 */
export function addStoreAddressesToFact(about: ClusterFact, imported: ImportedCluster): ClusterFact {
  const numberedStores = about.stores
    .flatMap((id) => imported.stores.get(id) ?? [])
    .filter(({ lacks }) => lacks?.id);
  const isNamed =
    /^(?:store\.(?:state|full)|offline\.|all\.pairs|loss\.(?:store|fragile)|leaders\.(?:uneven|rests))/.test(
      about.says[0],
    );
  if (!isNamed || numberedStores.length === 0 || numberedStores.length > NAMED_MAX) return about;
  return {
    ...about,
    more: [
      ...about.more,
      ...numberedStores.map(({ id, address }) => ['store.address', id, address] as const),
    ],
  };
}
