import { workerTaskTagOfRegion } from '../../../model/fault-effect.ts';
import type { StoreId } from '../../../model/ids.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { GetStores, GetStoresResponse } from '../../pd/msg.ts';
import type { RegionRaftMessage } from '../msg.ts';
import type { Peer } from './peer.ts';
import type { LogRead, Store } from './state.ts';

/** The raftstore's support for follower replication, in which replicas forward entries (docs/protocols/follower-replication.md). */

const ASK_BYTES = 32;

/** Asks PD for the stores' zones. Repeats at every tick while a zone is unknown, and periodically after that, because labels change. */
export function askZones(s: Store, ctx: ActorContext): void {
  const request: GetStores = { kind: 'pd.get-stores', bytes: ASK_BYTES };
  s.sendPd(request, ctx);
  const { replication, raft } = s.options.config;
  let isComplete = true;
  for (const { region } of s.peers.values())
    for (const { storeId } of region.peers) if (s.zones.zoneOf(storeId) === 0) isComplete = false;
  ctx.setTimer(isComplete ? replication.zoneRefreshUs : raft.tickUs, { kind: 'zones' });
}

export function onZones(s: Store, { stores }: GetStoresResponse): void {
  for (const { store, zone } of stores) s.zones.learn(store, zone);
  if (s.options.config.replication.zonesIn === 'store') return;
  const zones = s.zones.clone();
  for (const peer of s.peers.values()) peer.zones = zones;
  s.meter.zoneNews += s.peers.size;
}

/** Passes the members' zones to a leader's Raft node, if the membership or the zone table has changed. */
export function assignZones(s: Store, peer: Peer): void {
  const { region, raft, zonesSent } = peer;
  const zones = s.options.config.replication.zonesIn === 'store' ? s.zones : peer.zones;
  if (zones === null) return;
  const { version } = zones;
  if (raft.role !== 'leader' || (zonesSent?.region === region && zonesSent.zonesVersion === version)) return;
  for (const { id, storeId } of region.peers) raft.assignZone(id, zones.zoneOf(storeId));
  peer.zonesSent = { region, zonesVersion: version };
}

/**
 * Starts the log reads that Raft has requested, which run in their own worker queue. Applied entries must be read from disk, except on a
 * leader, which keeps them in memory for lagging followers.
 */
export function readLog(s: Store, peer: Peer, ctx: ActorContext): void {
  const { raft, storage, region } = peer;
  storage.setColdBelow(raft.role === 'leader' ? 0 : peer.appliedIndex + 1);
  for (const fetch of raft.takeLogFetches()) {
    const work: LogRead = { kind: 'log-read', region: region.id, peer: peer.id, fetch };
    ctx.enqueue('log-read', work, s.options.config.replication.logReadUs, workerTaskTagOfRegion(region.id));
  }
}

export function onLogRead(s: Store, { region, peer: id, fetch }: LogRead, ctx: ActorContext): void {
  const peer = s.peers.get(region);
  if (peer === undefined || peer.id !== id) return;
  const { raft, storage } = peer;
  if (fetch.relay !== undefined) {
    ctx.sometimes('relay.entries-read-from-disk', true, region);
    s.meter.countAction(fetch.relay.term === raft.term ? 'disk-read' : 'late-read');
    if (s.options.config.replication.logReads === 'used') raft.relayFetched(fetch);
  } else {
    const isInStorage = fetch.low >= storage.firstIndex() && fetch.high <= storage.lastIndex() + 1;
    raft.entriesFetched(fetch.to, isInStorage ? storage.slice(fetch.low, fetch.high, fetch.maxBytes) : null);
  }
  s.touch(peer, ctx);
}

/** Records the stores of the peers that this follower must forward a broadcast to. It may not have applied the change that added them. */
export function learnTargets(peer: Peer, { message }: RegionRaftMessage, stores: readonly StoreId[]): void {
  message.responses.forEach(({ to }, i) => {
    if (peer.peerById(to) === null) (peer.peerCache ??= new Map()).set(to, stores[i] ?? 0);
  });
}

/** Traces and meters a message that is about to be sent to store `to` on behalf of the peer on store `from`. */
export function onSending(
  s: Store,
  peer: Peer,
  message: RaftMessage,
  from: StoreId,
  to: StoreId,
  ctx: ActorContext,
): void {
  const [head] = message.responses;
  ctx.sometimes('relay.snapshot-refused-by-agent', message.type === 'MsgBroadcastResp', peer.region.id);
  ctx.sometimes(
    'relay.snapshot-sent-by-agent',
    message.type === 'MsgSnap' && from !== s.storeId,
    peer.region.id,
  );
  if (from === s.storeId) traceAgents(s, peer, message, to, ctx);
  if (message.type === 'MsgBroadcast' && head?.type === 'MsgSnap') {
    // A follower was asked to send this snapshot. Count it as sent, even if it never is. If it does not arrive, it is retried.
    peer.noteSnapshot(head.to, { term: head.term, sentUs: ctx.monotonicUs(), delegated: true });
  } else if (message.type === 'MsgBroadcastResp') s.meter.countAction('snapshot-refused');
  else if (message.type === 'MsgSnap' && from !== s.storeId) s.meter.countAction('snapshot');
  else meterAppend(s, peer, message, from, to);
}

function traceAgents(s: Store, peer: Peer, message: RaftMessage, to: StoreId, ctx: ActorContext): void {
  const recordAgent = (target: StoreId, agent: StoreId) => {
    if ((peer.agents?.get(target) ?? 0) === agent) return;
    (peer.agents ??= new Map()).set(target, agent);
    ctx.trace({ kind: 'raft.agent-changed', region: peer.region.id, store: s.storeId, to: target, agent });
  };
  if (message.type === 'MsgApp' && message.entries.length > 0) recordAgent(to, 0);
  if (message.type !== 'MsgBroadcast') return;
  for (const each of message.responses) {
    const target = peer.storeOf(each.to);
    recordAgent(target, target === to ? 0 : to);
  }
}

function meterAppend(s: Store, peer: Peer, message: RaftMessage, from: StoreId, to: StoreId): void {
  if (message.type !== 'MsgApp' || message.entries.length === 0) return;
  const traffic = s.meter.to(to);
  if (from !== s.storeId) {
    traffic.countRelayed(from, message);
    return;
  }
  const cause = peer.raft.whyDirect(message.to);
  // In pull mode, the follower from which the others fetch entries gets them in an ordinary append, so that is not counted as direct.
  if (cause === null && s.options.config.replication.mode === 'pull') return;
  traffic.countDirect(cause ?? 'catching-up');
}
