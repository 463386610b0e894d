import type { RegionId, StoreId } from '../../model/ids.ts';
import type { KeyRange, Region } from '../../model/region.ts';
import { hasQuorum, peerOnStore, rangeCovers, rangesOverlap, staysVoter } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import type { PeerReport } from './recovery-msg.ts';

/** A replica on a living store. */
export interface Survivor extends PeerReport {
  readonly store: StoreId;
  /** Its store keeps columns, from which no Region can be served. */
  readonly onTiFlash: boolean;
}

/** The next stage of an unsafe recovery. Each needs those before it done. */
export type Plan =
  /** Replicas on TiFlash that would otherwise be forced to lead. */
  | { readonly stage: 'destroy-tiflash'; readonly peers: readonly Survivor[] }
  /** `absent`: living stores that should have a replica of the Region, and have none. */
  | { readonly stage: 'force'; readonly leaders: readonly (Survivor & { absent: readonly StoreId[] })[] }
  | { readonly stage: 'destroy'; readonly peers: readonly Survivor[] }
  | { readonly stage: 'create'; readonly holes: readonly KeyRange[] }
  /** Stores are still at work. */
  | { readonly stage: 'wait' }
  /** One replica of each Region, its leader where it has one. */
  | { readonly stage: 'done'; readonly regions: readonly Survivor[] };

export function survives(region: Region, failed: readonly StoreId[]): boolean {
  return hasQuorum(region, ({ storeId }) => !failed.includes(storeId));
}

/** What to do about the replicas that the living stores have reported. */
export function planOf(peers: readonly Survivor[], failed: readonly StoreId[]): Plan {
  const byRegion = new Map<RegionId, Survivor[]>();
  for (const peer of peers) byRegion.set(peer.region.id, [...(byRegion.get(peer.region.id) ?? []), peer]);
  const newest = newestOf(peers);
  const members = (region: Region) =>
    (byRegion.get(region.id) ?? []).filter((peer) => isMember(peer, region));

  // A living voter that has no replica gets one from a leader, but cannot help to elect one.
  const canElect = (region: Region): boolean => {
    const replicas = members(region);
    return replicas.some(({ leads, forced }) => leads && !forced)
      ? survives(region, failed)
      : hasQuorum(region, ({ storeId }) => replicas.some(({ store }) => store === storeId));
  };

  const lost = newest
    .all()
    .map(({ region }) => region)
    .filter((region) => !canElect(region));
  const unforced = (regions: readonly Region[]) =>
    regions.filter((region) => !members(region).some(({ forced }) => forced));
  const bestOf = (region: Region) =>
    members(region).reduce((best, peer) => (hasMore(peer, best) ? peer : best));
  const columnar = unforced(lost)
    .map(bestOf)
    .filter(({ onTiFlash }) => onTiFlash);
  if (columnar.length > 0) return { stage: 'destroy-tiflash', peers: columnar };

  // A source that got a leader first would write over the PrepareMerge that its target is about to hand it (tikv#12627).
  const targets = lost.filter((region) => members(region).some(({ commitsMerge }) => commitsMerge));
  const leaders = unforced(targets.length > 0 ? targets : lost).map((region) => {
    const replicas = members(region);
    const absent = region.peers
      .map(({ storeId }) => storeId)
      .filter((store) => !failed.includes(store) && !replicas.some((each) => each.store === store));
    return { ...bestOf(region), absent };
  });
  if (leaders.length > 0) return { stage: 'force', leaders };
  if (lost.length > 0 || peers.some(({ forced }) => forced)) return { stage: 'wait' };

  const isObsolete = (peer: Survivor): boolean => {
    const current = newest.byId(peer.region.id)?.region;
    if (canElect(peer.region) || (current !== undefined && isMember(peer, current))) return false;
    // A merge or a snapshot that its store has yet to apply will take it along.
    const heir = newest.find(peer.region.startKey)?.region;
    return (
      heir === undefined ||
      !rangeCovers(heir, peer.region) ||
      !members(heir).some(({ store, region }) => store === peer.store && !rangeCovers(region, peer.region))
    );
  };
  const obsolete = peers.filter(isObsolete);
  if (obsolete.length > 0) return { stage: 'destroy', peers: obsolete };

  const holes = holesOf(newest.all().map(({ region }) => region));
  // A replica that lags may be about to apply the split that fills the hole.
  if (peers.some(({ region }) => holes.some((hole) => rangesOverlap(hole, region)))) return { stage: 'wait' };
  if (holes.length > 0) return { stage: 'create', holes };
  const leading = (row: Survivor) => members(row.region).find(({ leads }) => leads) ?? row;
  return { stage: 'done', regions: newest.all().map((row) => ({ ...leading(row), region: row.region })) };
}

/** Each Region as its newest epoch has it, unless a newer Region has taken some of its range. */
function newestOf(peers: readonly Survivor[]): RegionTable<Survivor> {
  const table = new RegionTable<Survivor>();
  const seen = new Set<RegionId>();
  const newestFirst = peers.toSorted(
    ({ region: { epoch: a } }, { region: { epoch: b } }) => b.version - a.version || b.confVer - a.confVer,
  );
  for (const peer of newestFirst) {
    const { id, startKey, endKey } = peer.region;
    if (!seen.has(id) && table.scan(startKey, endKey, 1).length === 0) table.upsert(peer);
    seen.add(id);
  }
  return table;
}

function isMember({ store, peer }: Survivor, region: Region): boolean {
  return peerOnStore(region, store)?.id === peer;
}

/** PD's `isRaftStale`: the higher term, the longer log, the higher commit index, TiKV before TiFlash, a voter before a learner. */
function hasMore(a: Survivor, b: Survivor): boolean {
  const votes = ({ region, peer }: Survivor) =>
    region.peers.some((each) => each.id === peer && staysVoter(each)) ? 1 : 0;
  const engine = Number(b.onTiFlash) - Number(a.onTiFlash);
  return (a.term - b.term || a.last - b.last || a.commit - b.commit || engine || votes(a) - votes(b)) > 0;
}

/** Between ranges in key order. */
function holesOf(ranges: readonly KeyRange[]): KeyRange[] {
  const holes: KeyRange[] = [];
  let reached = '';
  for (const { startKey, endKey } of ranges) {
    if (startKey !== reached) holes.push({ startKey: reached, endKey: startKey });
    reached = endKey;
  }
  return reached !== '' || ranges.length === 0 ? [...holes, { startKey: reached, endKey: '' }] : holes;
}
