import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { StoreConfig } from '../../../model/config.ts';
import type { PeerId, StoreId } from '../../../model/ids.ts';
import { peerOnStore } from '../../../model/region.ts';
import type { DownPeersReport } from '../../pd/msg.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Down peers: a leader reports a peer to PD once the peer has not responded for `max-peer-down-duration`, and PD replaces no replica of a
 * Down store before that (tikv: components/raftstore/src/store/peer.rs, collect_down_peers). A new leader starts counting at its election.
 */

/**
 * True if down peers are also reported in store heartbeats, which real TiKV does not do. Shortened timeouts need it: there, the next Region
 * heartbeat would come later than `max-store-down-time`, and would decide when every repair starts.
 */
export function reportsWithStoreHeartbeat({ regionHeartbeatUs, maxPeerDownUs }: StoreConfig): boolean {
  return regionHeartbeatUs > maxPeerDownUs;
}

/** Returns the peers that the leader considers down now, and records them as reported. */
export function collectDownPeers(s: Store, leader: Peer, nowUs: number): readonly PeerId[] {
  // A hibernating leader expects no responses. A lost connection wakes it, and the silence counts from then.
  if (leader.asleep) leader.hibernatingAtUs = nowUs;
  const { maxPeerDownUs } = s.options.config.store;
  let down: readonly PeerId[] = SHARED_EMPTY_LIST;
  for (const { id } of leader.region.peers) {
    // A peer that joined after the election may never have responded.
    if (leader.peerHeartbeatsUs?.has(id) === false) leader.peerHeartbeatsUs.set(id, nowUs);
    if (id !== leader.id && silenceUs(leader, id, nowUs) >= maxPeerDownUs) down = [...down, id];
  }
  leader.reportedDown = down;
  return down;
}

/** Returns what a store heartbeat reports: the down peers of each Region for which they have changed since the last report. */
export function changedDownPeers(s: Store, nowUs: number): DownPeersReport[] {
  const isReported = reportsWithStoreHeartbeat(s.options.config.store);
  if (isReported) s.downPeersReportedUs = nowUs;
  const reports: DownPeersReport[] = [];
  for (const peer of s.peers.values()) {
    if (!peer.isLeader) continue;
    if (peer.asleep) peer.hibernatingAtUs = nowUs;
    if (!isReported) continue;
    const before = peer.reportedDown;
    const peers = collectDownPeers(s, peer, nowUs);
    if (peers !== before && String(peers) !== String(before))
      reports.push({ region: peer.region.id, term: peer.raft.term, peers });
  }
  return reports;
}

/** Returns the time until this store's leaders have reported all their unresponsive peers on `store`, or null if none is left to report. */
export function untilReportedDownUs(s: Store, store: StoreId, nowUs: number): number | null {
  const { raft, store: config } = s.options.config;
  let shortestUs = Infinity;
  for (const leader of s.peers.values()) {
    const id = leader.isLeader && !leader.asleep ? peerOnStore(leader.region, store)?.id : undefined;
    if (id === undefined || id === leader.id || leader.reportedDown.includes(id)) continue;
    const silentUs = silenceUs(leader, id, nowUs);
    if (silentUs > 2 * raft.heartbeatTicks * raft.tickUs) shortestUs = Math.min(shortestUs, silentUs);
  }
  if (shortestUs === Infinity) return null;
  const intervalUs = reportsWithStoreHeartbeat(config) ? config.storeHeartbeatUs : config.regionHeartbeatUs;
  const dueUs = nowUs + Math.max(0, config.maxPeerDownUs - shortestUs);
  const intervals = Math.ceil((dueUs - s.downPeersReportedUs) / intervalUs);
  return s.downPeersReportedUs + intervals * intervalUs - nowUs;
}

function silenceUs({ peerHeartbeatsUs, hibernatingAtUs }: Peer, id: PeerId, nowUs: number): number {
  return nowUs - Math.max(peerHeartbeatsUs?.get(id) ?? nowUs, hibernatingAtUs);
}
