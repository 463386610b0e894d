import type { RegionId, StoreId } from '../../model/ids.ts';
import type { KeyRange, Region } from '../../model/region.ts';
import { hasQuorum, peerOnStore, rangeCovers, rangesOverlap, staysVoter } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import type { PeerReport } from './recovery-msg.ts';

/** A replica on a surviving store. */
export interface Survivor extends PeerReport {
  readonly store: StoreId;
  /** True if the replica is on a columnar store, which cannot serve the Region. */
  readonly onTiFlash: boolean;
}

/** The next stage of an unsafe recovery. A stage starts only when all earlier ones are complete. */
export type Plan =
  /** Destroys TiFlash replicas that would otherwise become force leaders. */
  | { readonly stage: 'destroy-tiflash'; readonly peers: readonly Survivor[] }
  /** Makes these replicas force leaders. `absent` lists the surviving stores that should have a replica of the Region but have none. */
  | { readonly stage: 'force'; readonly leaders: readonly (Survivor & { absent: readonly StoreId[] })[] }
  | { readonly stage: 'destroy'; readonly peers: readonly Survivor[] }
  | { readonly stage: 'create'; readonly holes: readonly KeyRange[] }
  /** Waits for the stores to finish earlier stages. */
  | { readonly stage: 'wait' }
  /** The recovery is complete. `regions` has one replica of each Region, the leader if there is one. */
  | { readonly stage: 'done'; readonly regions: readonly Survivor[] };

export function survives(region: Region, failed: readonly StoreId[]): boolean {
  return hasQuorum(region, ({ storeId }) => !failed.includes(storeId));
}

/** Returns the next stage of the recovery, given the replicas that the surviving stores reported. */
export function planOf(peers: readonly Survivor[], failed: readonly StoreId[]): Plan {
  const byRegion = Map.groupBy(peers, (peer) => peer.region.id);
  const newest = newestOf(peers);
  const members = (region: Region) =>
    (byRegion.get(region.id) ?? []).filter((peer) => isMember(peer, region));

  // A surviving voter that has no replica yet can get one from a leader, but cannot help to elect one.
  const canElect = (region: Region): boolean => {
    const replicas = members(region);
    return replicas.some(({ leads, forced }) => leads && !forced)
      ? survives(region, failed)
      : hasQuorum(region, ({ storeId }) => replicas.some(({ store }) => store === storeId));
  };

  const lostRegions = newest
    .all()
    .map(({ region }) => region)
    .filter((region) => !canElect(region));
  const withoutForcedLeader = (regions: readonly Region[]) =>
    regions.filter((region) => !members(region).some(({ forced }) => forced));
  const bestSurvivorOf = (region: Region) =>
    members(region).reduce((best, peer) => (isBetterLeader(peer, best) ? peer : best));
  const tiflashSurvivors = withoutForcedLeader(lostRegions)
    .map(bestSurvivorOf)
    .filter(({ onTiFlash }) => onTiFlash);
  if (tiflashSurvivors.length > 0) return { stage: 'destroy-tiflash', peers: tiflashSurvivors };

  // Recover merge targets first. A source that got a leader first would overwrite the PrepareMerge that its target is about to send it
  // (tikv#12627).
  const mergeTargets = lostRegions.filter((region) =>
    members(region).some(({ commitsMerge }) => commitsMerge),
  );
  const leaders = withoutForcedLeader(mergeTargets.length > 0 ? mergeTargets : lostRegions).map((region) => {
    const replicas = members(region);
    const storesWithoutReplica = region.peers
      .map(({ storeId }) => storeId)
      .filter((store) => !failed.includes(store) && !replicas.some((each) => each.store === store));
    return { ...bestSurvivorOf(region), absent: storesWithoutReplica };
  });
  if (leaders.length > 0) return { stage: 'force', leaders };
  if (lostRegions.length > 0 || peers.some(({ forced }) => forced)) return { stage: 'wait' };

  const isObsolete = (peer: Survivor): boolean => {
    const currentRegion = newest.byId(peer.region.id)?.region;
    if (canElect(peer.region) || (currentRegion !== undefined && isMember(peer, currentRegion))) return false;
    // Keep the replica if its store has yet to apply a merge or a snapshot that will absorb it.
    const successor = newest.find(peer.region.startKey)?.region;
    return (
      successor === undefined ||
      !rangeCovers(successor, peer.region) ||
      !members(successor).some(
        ({ store, region }) => store === peer.store && !rangeCovers(region, peer.region),
      )
    );
  };
  const obsolete = peers.filter(isObsolete);
  if (obsolete.length > 0) return { stage: 'destroy', peers: obsolete };

  const holes = holesOf(newest.all().map(({ region }) => region));
  // Wait while any replica overlaps a gap in the key space, because it may be lagging and about to apply the split that fills the gap.
  if (peers.some(({ region }) => holes.some((hole) => rangesOverlap(hole, region)))) return { stage: 'wait' };
  if (holes.length > 0) return { stage: 'create', holes };
  const leaderRowOf = (row: Survivor) => members(row.region).find(({ leads }) => leads) ?? row;
  return { stage: 'done', regions: newest.all().map((row) => ({ ...leaderRowOf(row), region: row.region })) };
}

/** Returns each Region at its newest epoch, omitting Regions that overlap a newer one. */
function newestOf(peers: readonly Survivor[]): RegionTable<Survivor> {
  const table = new RegionTable<Survivor>();
  const seenRegionIds = new Set<RegionId>();
  const newestFirst = peers.toSorted(
    ({ region: { epoch: a } }, { region: { epoch: b } }) => b.version - a.version || b.confVer - a.confVer,
  );
  for (const peer of newestFirst) {
    const { id, startKey, endKey } = peer.region;
    if (!seenRegionIds.has(id) && table.scan(startKey, endKey, 1).length === 0) table.upsert(peer);
    seenRegionIds.add(id);
  }
  return table;
}

function isMember({ store, peer }: Survivor, region: Region): boolean {
  return peerOnStore(region, store)?.id === peer;
}

/**
 * True if `a` is a better force leader than `b`, as in PD's `isRaftStale`. It prefers, in order: the higher term, the longer log, the
 * higher commit index, TiKV over TiFlash, and a voter over a learner.
 */
function isBetterLeader(a: Survivor, b: Survivor): boolean {
  const isVoter = ({ region, peer }: Survivor) =>
    region.peers.some((each) => each.id === peer && staysVoter(each)) ? 1 : 0;
  const engine = Number(b.onTiFlash) - Number(a.onTiFlash);
  return (a.term - b.term || a.last - b.last || a.commit - b.commit || engine || isVoter(a) - isVoter(b)) > 0;
}

/** Returns the parts of the key space that `ranges` do not cover. `ranges` must be in key order. */
function holesOf(ranges: readonly KeyRange[]): KeyRange[] {
  const holes: KeyRange[] = [];
  let coveredUpToKey = '';
  for (const { startKey, endKey } of ranges) {
    if (startKey !== coveredUpToKey) holes.push({ startKey: coveredUpToKey, endKey: startKey });
    coveredUpToKey = endKey;
  }
  return coveredUpToKey !== '' || ranges.length === 0
    ? [...holes, { startKey: coveredUpToKey, endKey: '' }]
    : holes;
}
