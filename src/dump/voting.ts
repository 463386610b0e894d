import { type ImportedCluster, isStoreDead, replicaStoresOf } from './cluster.ts';
import { unique } from './lists.ts';
import type { Region } from './read/parsed-text.ts';

/** Decides which replicas can vote. The diagnosis and the change planner both use this file, so that they cannot disagree. */

/**
 * The health of a replica. One that lags responds, but acknowledges no write until it has its snapshot (tikv: store/peer.rs,
 * collect_pending_peers).
 */
export type ReplicaHealth = 'votes' | 'lags' | 'silent';

type Dies = (store: number) => boolean;

export function replicaHealthOf(store: number, region: Region, imported: ImportedCluster): ReplicaHealth {
  if (region.down.includes(store) || isStoreDead(store, imported)) return 'silent';
  return region.pending.includes(store) ? 'lags' : 'votes';
}

/** Returns the stores on which the Region's replica does not respond. */
export const unresponsiveStoresOf = (region: Region, imported: ImportedCluster): number[] =>
  replicaStoresOf(region).filter((store) => replicaHealthOf(store, region, imported) === 'silent');

/** Returns a Region's voters; during a joint change, those of both configurations. */
export const votersOf = ({ voters, outgoing }: Region): readonly number[] =>
  outgoing.length === 0 ? voters : unique([...voters, ...outgoing]);

export function isMajority<T>(voters: readonly T[], counts: (voter: T) => boolean): boolean {
  let count = 0;
  for (const voter of voters) if (counts(voter)) count++;
  return 2 * count > voters.length;
}

/** In a joint change both sets of voters need a majority. */
const isQuorum = ({ voters, outgoing }: Region, counts: (store: number) => boolean): boolean =>
  isMajority(voters, counts) && (outgoing.length === 0 || isMajority(outgoing, counts));

/** True if enough of a Region's voters respond to elect a leader. Otherwise only a store's return or a recovery helps. */
export function hasMajority(region: Region, imported: ImportedCluster, dies: Dies = () => false): boolean {
  return isQuorum(region, (store) => !dies(store) && replicaHealthOf(store, region, imported) !== 'silent');
}

/** True if enough of a Region's voters can acknowledge a write. */
export function canRegionCommit(
  region: Region,
  imported: ImportedCluster,
  dies: Dies = () => false,
): boolean {
  return isQuorum(region, (store) => !dies(store) && replicaHealthOf(store, region, imported) === 'votes');
}

/** True if a Region would keep a majority without the stores in `dies`, but only with a lagging replica. */
export function needsLaggingReplica(region: Region, imported: ImportedCluster, dies: Dies): boolean {
  return (
    region.pending.length > 0 &&
    hasMajority(region, imported, dies) &&
    !canRegionCommit(region, imported, dies)
  );
}

/** Returns each store whose loss alone would leave the Region without a majority. */
export function storesNeededForMajority(region: Region, imported: ImportedCluster): number[] {
  return votersOf(region).filter((voter) => !hasMajority(region, imported, (store) => store === voter));
}

/** Returns each store whose loss alone would make the Region's writes wait for a lagging replica. */
export function storesNeededToCommit(region: Region, imported: ImportedCluster): number[] {
  if (region.pending.length === 0) return [];
  return votersOf(region).filter((voter) =>
    needsLaggingReplica(region, imported, (store) => store === voter),
  );
}

/** True if a Region has a leader and a majority. PD can change a Region only through its leader (pd: pkg/schedule/checker/rule_checker.go). */
export function isRegionServing(region: Region, imported: ImportedCluster): boolean {
  return region.leader !== 0 && hasMajority(region, imported);
}
