import { isStoreDead } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { addCount, sortedUnique, idsOf } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import { makeFact, withoutFalse } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { DESCRIBED_REGIONS_MAX } from './partial-lists.ts';
import { estimatedStoreLossFacts } from './loss-bounds.ts';
import { adjustForLaggingPeers } from './loss-lagging.ts';
import { machineLossFacts } from './loss-machines.ts';
import { addPdQuorumLossFacts } from './loss-members.ts';
import { hasMajority, unresponsiveStoresOf, storesNeededForMajority, votersOf } from '../voting.ts';

const PAIRS_MAX = 100;

/** Returns facts on which Regions stop and which leaders move when stores fail, from each Region's own voters. */
export function storeAndZoneLossFacts(
  imported: ImportedCluster,
  isAboutProblems = false,
): ConditionalList<ClusterFact> {
  const workingRegions = imported.regions.filter((region) => hasMajority(region, imported));
  const hasAllRegions = imported.whole.has('region');
  if (hasAllRegions && workingRegions.length === 0) return addPdQuorumLossFacts([], imported);
  const fragileRegions = workingRegions.filter(
    (region) => storesNeededForMajority(region, imported).length > 0,
  );
  const regions = idsOf(fragileRegions);
  const stores = sortedUnique(fragileRegions.flatMap((region) => storesNeededForMajority(region, imported)));
  const fragilityFact =
    regions.length > 0 && makeFact('risk', ['loss.fragile', regions, stores], [], { regions, stores });
  const zones = [...imported.zones].map(
    ([zone, members]) => zone !== '' && zoneLoss(zone, idsOf(members), workingRegions, imported),
  );
  const machines = withoutFalse(machineLossFacts(workingRegions, imported));
  // Do not report that the cluster survives the loss of any one store if losing a machine with several stores is a risk.
  const anyStore = machines.every(({ state }) => state === 'fine') && makeFact('fine', ['all.any-store']);
  const describedRegions = imported.regions.length <= DESCRIBED_REGIONS_MAX ? workingRegions : [];
  const facts = hasAllRegions
    ? [
        ...zones,
        ...machines,
        fragilityFact || anyStore,
        !isAboutProblems && pairLoss(workingRegions, imported),
      ]
    : [
        ...zones,
        ...machines,
        fragilityFact,
        ...estimatedStoreLossFacts(imported),
        ...describedRegions.map((region) => answers(region, imported)),
      ];
  return addPdQuorumLossFacts(adjustForLaggingPeers(withoutFalse(facts), workingRegions, imported), imported);
}

function answers(region: Region, imported: ImportedCluster): ClusterFact | false {
  const { id, voters, leader } = region;
  const liveVoters = voters.filter((store) => !unresponsiveStoresOf(region, imported).includes(store));
  return (
    liveVoters.includes(leader) &&
    !region.lacks?.leader &&
    makeFact('fine', ['region.answers', id, liveVoters.length, voters.length, leader], [], { regions: [id] })
  );
}

function zoneLoss(
  zone: string,
  stores: readonly number[],
  working: readonly Region[],
  imported: ImportedCluster,
): ClusterFact | false {
  const failingStores = new Set(stores);
  const isFailing = (store: number): boolean => failingStores.has(store);
  const regions = idsOf(
    working.filter((region) => votersOf(region).some(isFailing) && !hasMajority(region, imported, isFailing)),
  );
  if (!imported.whole.has('region') || !imported.whole.has('store'))
    return (
      regions.length > 0 && makeFact('risk', ['loss.zone', zone, regions.length], [], { regions, stores })
    );
  const regionsLosingLeader = working.filter(
    (region) => isFailing(region.leader) && hasMajority(region, imported, isFailing),
  );
  const isLeaderAssumed = working.some(({ lacks }) => lacks?.leader);
  const isLeaderUnknown = working.some(({ leader, voters }) => leader === 0 && voters.some(isFailing));
  const stoppedCount = imported.regions.length - working.length;
  return makeFact(
    regions.length > 0 ? 'risk' : 'fine',
    [
      'all.zone',
      zone,
      regions.length,
      isLeaderAssumed || isLeaderUnknown ? null : regionsLosingLeader.length,
    ],
    [stoppedCount > 0 && ['loss.besides', stoppedCount], isLeaderUnknown && ['loss.moves-unknown']],
    {
      regions,
      stores,
      outage: { zone, stores },
    },
  );
}

/**
 * Finds the pairs of stores whose loss stops the most Regions, in one pass over the Regions. A pair's count is the sum of its two stores'
 * counts, corrected for the Regions that are on both.
 */
function pairLoss(working: readonly Region[], imported: ImportedCluster): ClusterFact | false {
  const stopsByStore = new Map<number, number>(imported.tikv.map(({ id }) => [id, 0]));
  const pairCorrections = new Map<string, number>();
  for (const region of working) {
    const voters = votersOf(region);
    const criticalStores = storesNeededForMajority(region, imported);
    for (const a of voters) {
      addCount(stopsByStore, a, Number(criticalStores.includes(a)));
      for (const b of voters.filter((other) => other > a)) {
        const losesMajority = !hasMajority(region, imported, (store) => store === a || store === b);
        addCount(
          pairCorrections,
          `${a} ${b}`,
          Number(losesMajority) - Number(criticalStores.includes(a)) - Number(criticalStores.includes(b)),
        );
      }
    }
  }
  const liveStoreStops = [...stopsByStore]
    .filter(([store]) => !isStoreDead(store, imported))
    .sort(([a], [b]) => a - b);
  let pairs: NonNullable<ClusterFact['pairs']> = [];
  let fewestStops = Infinity;
  for (const [i, [a, ofA]] of liveStoreStops.entries()) {
    const withA = liveStoreStops.slice(i + 1).map(([b, ofB]) => ({
      stores: [a, b] as const,
      stop: ofA + ofB + (pairCorrections.get(`${a} ${b}`) ?? 0),
    }));
    for (const { stop } of withA) fewestStops = Math.min(fewestStops, stop);
    pairs = [...pairs, ...withA].sort((x, y) => y.stop - x.stop).slice(0, PAIRS_MAX);
  }
  if (pairs[0] === undefined) return false;
  const { stores, stop } = pairs[0];
  if (stop === 0) return makeFact('fine', ['all.any-pair']);
  const regions = idsOf(
    working.filter((region) => !hasMajority(region, imported, (store) => stores.includes(store))),
  );
  return makeFact('note', ['all.pairs', ...stores, stop, fewestStops], [], {
    regions,
    stores,
    pairs,
    outage: { stores },
  });
}
