import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { encodedTidbRowKey, pdCtlRegionOutput, pdCtlStoreOutput } from '../../src/dump/synthetic-cluster.ts';

/**
 * A pasted cluster of six stores and four Regions whose ids are scattered from `lowest` on. The Regions' ids are not in key order. Region
 * `i` has a voter in each zone, and is led by `stores[i]`.
 */
export function clusterWithHighIds(seed: number, lowest: number) {
  const rng = Rng.fromSeed(seed);
  const ids = Array.from({ length: 10 }, (_, i) => lowest + 900 * i + rng.below(800));
  const stores = ids.slice(0, 6);
  const regions = [8, 6, 9, 7].map((i) => must(ids[i], 'an id'));
  const cluster = {
    stores: stores.map((id, i) => ({ id, labels: { zone: ['east', 'north', 'west'][i % 3] ?? '' } })),
    regions: regions.map((id, i) => ({
      id,
      start: i === 0 ? '' : encodedTidbRowKey(100 + i),
      voters: stores.slice(i, i + 3),
    })),
  };
  return { stores, regions, text: pdCtlStoreOutput(cluster) + pdCtlRegionOutput(cluster) };
}

const NAMED_IDS =
  /(?<!pd\.[a-z]+-)(?:\bstores?|\bregions?|\bleader|\bvoters|store_?id|region_?id)(?:[ =:-]|="|": ?\[?\s*)(\d+(?:(?:, ?| and |@)\d+)*)(?![\d.]| ?(?:ms|s|%|of|[kM]i?B)\b)/gi;

/** Returns each place where a text names a store or Region by an id from 1 to 1,000, as a cluster that is not pasted would. */
export function lowIdsIn(text: string): string[] {
  const isLow = (id: string) => Number(id) >= 1 && Number(id) <= 1_000;
  return [...text.matchAll(NAMED_IDS)]
    .filter(([, ids = '']) => ids.split(/\D+/).some(isLow))
    .map(({ index }) => text.slice(Math.max(0, index - 30), index + 40));
}
