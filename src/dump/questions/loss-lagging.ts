import type { ImportedCluster } from '../cluster.ts';
import { hostOfAddress } from '../join.ts';
import { sortedUnique, idsOf } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import { storesNeededToCommit, votersOf, needsLaggingReplica } from '../voting.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/**
 * Corrects the findings about failures that leave a majority only with a lagging replica. Such a Region recovers, but its writes wait until
 * then.
 */
export function adjustForLaggingPeers(
  losses: readonly ClusterFact[],
  working: readonly Region[],
  imported: ImportedCluster,
): readonly ClusterFact[] {
  const laggingRegions = working.filter(({ pending }) => pending.length > 0);
  if (laggingRegions.length === 0) return losses;
  const fragileRegions = laggingRegions.filter((region) => storesNeededToCommit(region, imported).length > 0);
  const regions = idsOf(fragileRegions);
  const stores = sortedUnique(fragileRegions.flatMap((region) => storesNeededToCommit(region, imported)));
  const correctedFacts = losses.flatMap((loss): ClusterFact[] => {
    if (loss.says[0] === 'all.any-store') return fragileRegions.length > 0 ? [] : [loss];
    const blockedRegions = laggingRegions.filter((region) =>
      outagesOf(loss, region, imported).some((dying) =>
        needsLaggingReplica(region, imported, (store) => dying.includes(store)),
      ),
    );
    if (blockedRegions.length === 0) return [loss];
    // A risk that needs two stores to fail is only a note, as in the other findings about pairs of stores.
    const state = loss.says[0] === 'all.any-pair' ? 'note' : 'risk';
    return [{ ...loss, state, more: [...loss.more, ['loss.waits', idsOf(blockedRegions)]] }];
  });
  return fragileRegions.length === 0
    ? correctedFacts
    : [...correctedFacts, makeFact('risk', ['loss.lagging', regions, stores], [], { regions, stores })];
}

/**
 * Returns the sets of failing stores that a finding is about, such as a zone's stores. For "any pair" or "any machine", these are the sets
 * that contain this Region's voters.
 */
function outagesOf(
  { says: [id], stores }: ClusterFact,
  region: Region,
  imported: ImportedCluster,
): (readonly number[])[] {
  const voters = votersOf(region);
  if (id === 'all.zone' || id === 'loss.zone' || id === 'loss.machine') return [stores];
  if (id === 'all.any-pair') return voters.flatMap((a) => voters.map((b) => [a, b]));
  if (id !== 'all.any-machine') return [];
  const machineOf = (voter: number): string =>
    hostOfAddress(imported.stores.get(voter) ?? { address: String(voter) });
  return voters.map((a) => voters.filter((b) => machineOf(a) === machineOf(b)));
}
