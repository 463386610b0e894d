import { DEFAULT_CONFIG } from '../../scenario/document/defaults.ts';
import { isStoreDead, replicaStoresOf, zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { addCount, idsOf, sum } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { lacksManyLeaders } from '../unreported.ts';

/** The price of cross-zone traffic that simulated runs use, in US dollars per GB. */
export const USD_PER_GB = DEFAULT_CONFIG.replication.centsPerGb / 100;
const MINUTES_A_MONTH = 30 * 24 * 60;
const SENDERS_MAX = 5;

/** Returns facts on cross-zone traffic and its cost. A leader sends each write to every replica outside its zone. */
export function trafficFacts(imported: ImportedCluster, usdPerGb: number): ConditionalList<ClusterFact> {
  const noWrites = makeFact('unknown', ['traffic.no-writes']);
  if (!imported.whole.has('region') || !imported.whole.has('store') || imported.zones.size < 2) {
    const rates = imported.heat.filter(({ of, regions }) => of === 'write' && regions === null);
    return [rates.length > 0 && rates.every(({ bytes }) => bytes === 0) && noWrites];
  }
  const writtenRegions = imported.regions
    .filter((region) => region.written > 0 && region.leader !== 0)
    .sort((a, b) => b.written - a.written);
  if (writtenRegions.length === 0) return [noWrites];
  const sentBytesByZone = new Map<string, number>();
  for (const region of writtenRegions) {
    const from = zoneOfStore(region.leader, imported);
    for (const store of replicaStoresOf(region)) {
      const to = zoneOfStore(store, imported);
      if (from !== to && from !== '' && to !== '' && !isStoreDead(store, imported))
        addCount(sentBytesByZone, from, region.written);
    }
  }
  const senders = [...sentBytesByZone].sort(([, a], [, b]) => b - a);
  const crossZoneBytes = sum(senders, ([, bytes]) => bytes);
  return [
    makeFact(
      'note',
      ['all.traffic', crossZoneBytes, sum(writtenRegions, (region) => region.written)],
      [
        ['traffic.price', (crossZoneBytes / 1e9) * MINUTES_A_MONTH * usdPerGb, usdPerGb],
        ...senders.slice(0, SENDERS_MAX).map((sender): Sentence => ['traffic.from', ...sender]),
        ['traffic.logical'],
        lacksManyLeaders(imported) && ['pd.undercounted'],
      ],
      { regions: idsOf(writtenRegions), symptom: 'traffic' },
    ),
  ];
}
