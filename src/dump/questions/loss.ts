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
  const working = imported.regions.filter((region) => hasMajority(region, imported));
  const isWhole = imported.whole.has('region');
  if (isWhole && working.length === 0) return addPdQuorumLossFacts([], imported);
  const weak = working.filter((region) => storesNeededForMajority(region, imported).length > 0);
  const regions = idsOf(weak);
  const stores = sortedUnique(weak.flatMap((region) => storesNeededForMajority(region, imported)));
  const fragile =
    regions.length > 0 && makeFact('risk', ['loss.fragile', regions, stores], [], { regions, stores });
  const zones = [...imported.zones].map(
    ([zone, members]) => zone !== '' && zoneLoss(zone, idsOf(members), working, imported),
  );
  const machines = withoutFalse(machineLossFacts(working, imported));
  // Do not report that the cluster survives the loss of any one store if losing a machine with several stores is a risk.
  const anyStore = machines.every(({ state }) => state === 'fine') && makeFact('fine', ['all.any-store']);
  const few = imported.regions.length <= DESCRIBED_REGIONS_MAX ? working : [];
  const facts = isWhole
    ? [...zones, ...machines, fragile || anyStore, !isAboutProblems && pairLoss(working, imported)]
    : [
        ...zones,
        ...machines,
        fragile,
        ...estimatedStoreLossFacts(imported),
        ...few.map((region) => answers(region, imported)),
      ];
  return addPdQuorumLossFacts(adjustForLaggingPeers(withoutFalse(facts), working, imported), imported);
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
  const dies = (store: number): boolean => failingStores.has(store);
  const regions = idsOf(
    working.filter((region) => votersOf(region).some(dies) && !hasMajority(region, imported, dies)),
  );
  if (!imported.whole.has('region') || !imported.whole.has('store'))
    return (
      regions.length > 0 && makeFact('risk', ['loss.zone', zone, regions.length], [], { regions, stores })
    );
  const moving = working.filter((region) => dies(region.leader) && hasMajority(region, imported, dies));
  const isAssumed = working.some(({ lacks }) => lacks?.leader);
  const isUnknown = working.some(({ leader, voters }) => leader === 0 && voters.some(dies));
  const stopped = imported.regions.length - working.length;
  return makeFact(
    regions.length > 0 ? 'risk' : 'fine',
    ['all.zone', zone, regions.length, isAssumed || isUnknown ? null : moving.length],
    [stopped > 0 && ['loss.besides', stopped], isUnknown && ['loss.moves-unknown']],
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
    const vital = storesNeededForMajority(region, imported);
    for (const a of voters) {
      addCount(stopsByStore, a, Number(vital.includes(a)));
      for (const b of voters.filter((other) => other > a)) {
        const stops = !hasMajority(region, imported, (store) => store === a || store === b);
        addCount(
          pairCorrections,
          `${a} ${b}`,
          Number(stops) - Number(vital.includes(a)) - Number(vital.includes(b)),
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
