import type { ZoneRow, Frame, ProcessHealth, ReplicationRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { zonesWithStores, upstreamRegions } from '../base/lookup.ts';

/** A log stream smaller than this fraction of the largest is hidden, as a leftover of the last second's traffic. */
const SHARE_MIN = 0.04;

export interface ReplicationRouteStore {
  readonly id: StoreId;
  readonly health: ProcessHealth;
  readonly role: 'leader' | 'relay' | 'follower' | 'learner' | 'empty';
}

/** The route that one Region's Raft entries take between stores and zones. */
export interface ReplicationRoutePicture {
  readonly region: RegionId;
  /** Set if there are other Regions, so that the picture must say which one it shows. */
  readonly isOneOfSeveral?: true;
  /** The zones with their stores, the leader's zone first. */
  readonly zones: readonly { readonly zone: ZoneRow; readonly stores: readonly ReplicationRouteStore[] }[];
  readonly copies: readonly (ReplicationRow['copies'][number] & { readonly isPaid: boolean })[];
  readonly usdPerMonth: number | null;
  readonly state: 'led' | 'noMajority' | 'noLeader';
}

/** Returns the picture of the Region `wanted`, or else of the first. */
export function replicationRoutePictureAt(frame: Frame, wanted?: RegionId): ReplicationRoutePicture {
  const regions = upstreamRegions(frame.regions);
  const region = regions.find(({ id }) => id === wanted) ?? regions[0];
  const stores = frame.stores.filter(({ cluster }) => cluster === 'upstream');
  const zoneOf = (store: StoreId | undefined) => stores.find(({ id }) => id === store)?.az;
  const allCopies = frame.replication?.copies ?? [];
  const maxBytesPerS = Math.max(0, ...allCopies.map(({ bytesPerS }) => bytesPerS));
  const isUp = (store: StoreId) => stores.some(({ id, health }) => id === store && health !== 'down');
  const isLinkCut = (from: StoreId, to: StoreId) =>
    frame.links.some((link) => link.cut && link.from === zoneOf(from) && link.to === zoneOf(to));
  // The traffic rates are those of the last second. Drop those that cannot be current: without a leader, or across a network cut, nothing
  // flows.
  const hasLeader = stores.some(({ id }) => id === region?.leader);
  const recentCopies = (hasLeader ? allCopies : [])
    .filter(
      ({ from, to, bytesPerS }) =>
        bytesPerS >= maxBytesPerS * SHARE_MIN && isUp(from) && isUp(to) && !isLinkCut(from, to),
    )
    .map((copy) => ({ ...copy, isPaid: zoneOf(copy.from) !== zoneOf(copy.to) }));
  const leads = (store: StoreId) => store === region?.leader;
  // Drop traffic from a former leader or another Region's leader: it would be counted twice, and drawn as if a follower sent it.
  const isReplaced = (from: StoreId, to: StoreId) =>
    !leads(from) && (leads(to) || recentCopies.some((other) => other.to === to && other.from !== from));
  const isRelay = (id: StoreId) =>
    frame.peers.some((peer) => peer.store === id && peer.region === region?.id && peer.note === 'relaying');
  // Traffic is measured between stores, for all Regions together.
  const sendsForOthers = (store: StoreId) =>
    !leads(store) &&
    frame.peers.some(
      (peer) =>
        peer.store === store &&
        peer.region !== region?.id &&
        (peer.role === 'leader' || peer.note === 'relaying'),
    );
  const copies = recentCopies.filter(
    ({ from, to, isPaid }) => (!isPaid && isRelay(from)) || (!isReplaced(from, to) && !sendsForOthers(from)),
  );
  const roleOf = (store: StoreId): ReplicationRouteStore['role'] => {
    const peer = frame.peers.find((each) => each.store === store && each.region === region?.id);
    if (leads(store)) return 'leader';
    if (peer === undefined) return 'empty';
    if (peer.learner) return 'learner';
    // Check for a leader and a target: a peer's `relaying` note lasts a second longer than its leader and its neighbours.
    const hasTarget =
      recentCopies.some(({ from }) => from === store) ||
      stores.some(({ id, az }) => id !== store && az === zoneOf(store) && isUp(id));
    return peer.note === 'relaying' && hasLeader && hasTarget ? 'relay' : 'follower';
  };
  // The leader's zone is drawn first. While there is no leader, use the zone that sends the most, so that the zones keep their places.
  const leaderZone =
    zoneOf(region?.leader) ?? zoneOf(allCopies.toSorted((a, b) => b.bytesPerS - a.bytesPerS)[0]?.from);
  const zones = zonesWithStores(frame)
    .toSorted((a, b) => Number(b.id === leaderZone) - Number(a.id === leaderZone))
    .map((zone) => ({
      zone,
      stores: stores
        .filter(({ az }) => az === zone.id)
        .map(({ id, health }) => ({ id, health, role: roleOf(id) })),
    }));
  const voters = (region?.stores.length ?? 0) - (region?.learners ?? 0);
  const votersUp = region?.stores.filter((store) => isUp(store) && roleOf(store) !== 'learner') ?? [];
  const state = firstTrueKey({ noMajority: 2 * votersUp.length <= voters, noLeader: !hasLeader }, 'led');
  return {
    region: region?.id ?? 0,
    ...(regions.length > 1 && { isOneOfSeveral: true }),
    zones,
    copies,
    state,
    usdPerMonth: frame.replication?.usdPerMonth ?? null,
  };
}
