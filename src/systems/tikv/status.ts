import type { InFlightWrite, PeerRow, StoreRow } from '../../model/frame.ts';
import { decodeRawKey } from '../../model/key.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { isVoter } from '../../model/region.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { maxTs, physicalMs, TS_ZERO } from '../../model/ts.ts';
import { LONG_WAIT_US } from '../../model/waits.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { Status } from '../../raft/index.ts';
import { holdReason } from './cdc/blame.ts';
import type { CdcEndpoint } from './cdc/endpoint.ts';
import type { Peer } from './raftstore/peer.ts';
import { leaseLeftUs } from './raftstore/reads.ts';
import { unappliedWrites } from './raftstore/propose.ts';
import type { Store } from './raftstore/state.ts';
import { decodeLock } from './txn-records.ts';

/** A store's state as plain data, for the frame and the inspector. */
export interface StoreStatus {
  /** The number of raw writes proposed since the store started, and their total latency before the proposal. */
  readonly proposed: { readonly writes: number; readonly waitedUs: number };
  readonly store: Omit<StoreRow, 'health' | 'fsyncUs' | 'service' | 'evicted' | 'diskLost'>;
  readonly peers: readonly PeerRow[];
  readonly regions: readonly LedRegion[];
}

/** A Region as its peer on this store knows it. */
export interface LedRegion {
  readonly region: Region;
  readonly leader: boolean;
  readonly term: number;
  readonly maxTs: Ts;
  readonly subscribed: boolean;
  /** Last resolved ts published to any subscriber, TS_ZERO without one. */
  readonly resolvedTs: Ts;
  readonly heldBy: ResolvedTsHoldReason | null;
  readonly inFlight: readonly InFlightWrite[];
  readonly inFlightTotal: number;
  readonly keys: number;
  readonly hasTwoKeys: boolean;
  readonly bytes: number;
  readonly writesApplied: number;
  readonly readsServed: number;
}

/** The maximum number of in-flight writes listed per Region. The rest are only counted. */
const IN_FLIGHT_SHOWN_MAX = 32;

export function storeStatus(s: Store, cdc: CdcEndpoint, nowUs: number): StoreStatus {
  const inFlight = writesInFlight(s, nowUs);
  const peers: PeerRow[] = [];
  const regions: LedRegion[] = [];
  let leaders = 0;
  for (const peer of s.peers.values()) {
    if (peer.isLeader) leaders++;
    peers.push(peerStatus(s, peer, nowUs));
    if (!peer.initialized) continue;
    const writes = inFlight.get(peer.region.id) ?? [];
    regions.push(
      regionStatus(s, cdc, peer, peer.isLeader ? withTxnLocks(s, peer, writes, nowUs) : writes, nowUs),
    );
  }
  const { provider, clock } = s.timestamps;
  return {
    store: {
      id: s.storeId,
      process: s.options.process,
      cluster: s.options.cluster,
      az: s.options.zone,
      raftLogQueue: s.writeQueue.reduce((sum, write) => sum + write.entries.length, 0),
      applyQueue: s.applyQueued,
      cdcQueue: cdc.queued,
      cdcQuotaUsed: cdc.waitingBytes / s.options.config.cdc.sinkMemoryQuotaBytes,
      ...(s.options.changedOptions && { changedOptions: s.options.changedOptions }),
      leaders,
      peers: s.peers.size,
      clockTs: clock?.now ?? provider.nextTs ?? provider.lastTs,
      ...(provider.isExhausted && { isOutOfTimestamps: true }),
      ...(clock?.lifted && { lifted: clock.lifted }),
      tsCached: provider.remain,
      slowScore: s.slowScore.now,
      preProposeUs: s.proposedWrites === 0 ? null : Math.round(s.preProposeUs / s.proposedWrites),
    },
    peers,
    regions,
    proposed: { writes: s.proposedWrites, waitedUs: s.preProposeUs },
  };
}

function writesInFlight(s: Store, nowUs: number): Map<RegionId, InFlightWrite[]> {
  const byRegion = new Map<RegionId, InFlightWrite[]>();
  const lock = s.lockFree ? 'none' : 'memory';
  const guards = s.lockFree
    ? [...s.peers.values()].flatMap((peer) => [...unappliedWrites(peer)])
    : s.locks.all();
  for (const guard of guards) {
    const regionWrites = byRegion.get(guard.region);
    const { ts, key, sinceUs } = guard;
    const write: InFlightWrite = { lock, ts, key, sinceUs: nowUs - sinceUs };
    if (regionWrites === undefined) byRegion.set(guard.region, [write]);
    else regionWrites.push(write);
  }
  return byRegion;
}

/**
 * Returns the Region's raw writes in flight (`writes`) together with its prewrite locks, oldest first. A lock's age is that of its
 * transaction.
 */
function withTxnLocks(
  s: Store,
  peer: Peer,
  writes: readonly InFlightWrite[],
  nowUs: number,
): readonly InFlightWrite[] {
  if (s.engine.locks === 0) return writes;
  const locks: InFlightWrite[] = [];
  s.engine.scanCf('lock', peer.region, (key, value) => {
    const { type, startTs: ts } = decodeLock(value);
    if (type === 'pessimistic') return true;
    const ageUs = Math.max(0, nowUs - physicalMs(ts) * US_PER_MS);
    locks.push({ lock: 'transaction', ts, key: decodeRawKey(key), sinceUs: ageUs });
    return true;
  });
  return locks.length === 0 ? writes : [...writes, ...locks].sort((a, b) => a.ts - b.ts);
}

function peerStatus(s: Store, peer: Peer, nowUs: number): PeerRow {
  const { raft } = peer;
  const isCampaigning = raft.role === 'candidate' || raft.role === 'pre-candidate';
  const votes = isCampaigning ? raft.status().votes : [];
  const timeout = raft.randomizedElectionTimeout;
  const isApplyLate =
    peer.initialized &&
    Math.min(peer.committed, peer.persisted) > peer.appliedIndex &&
    nowUs - peer.applyDueUs >= LONG_WAIT_US;
  const leaseUs = leaseLeftUs(peer, nowUs);
  return {
    region: peer.region.id,
    store: s.storeId,
    peer: peer.id,
    role: raft.role,
    learner: peer.peerById(peer.id)?.role === 'learner',
    member: peer.peerById(peer.id)?.role ?? 'learner',
    term: raft.term,
    lead: raft.lead,
    commit: raft.committed,
    applied: peer.appliedIndex,
    last: raft.lastIndex,
    persisted: peer.persisted,
    electionLeft: raft.role === 'leader' ? 1 : Math.max(0, (timeout - raft.electionElapsed) / timeout),
    votesGranted: votes.filter((vote) => vote.granted).length,
    votesRejected: votes.filter((vote) => !vote.granted).length,
    votesNeeded: isCampaigning ? peer.region.peers.filter(isVoter).length : 0,
    leaseUntil: leaseUs > 0 ? nowUs + leaseUs : 0,
    note: noteOf(s, peer, nowUs),
    ...(isApplyLate && { isApplyLate }),
    ...(s.timestamps.clock !== null && { maxTs: peer.maxTs, maxTsFrom: peer.maxTsFrom }),
  };
}

/** A peer is shown as a forwarding follower (agent) if it has forwarded its leader's entries within this time. */
const RECENT_RELAY_WINDOW_US = US_PER_S;

function noteOf(s: Store, peer: Peer, nowUs: number): PeerRow['note'] {
  if (!peer.initialized) return 'snapshot';
  if (peer.mergeState !== null || peer.awaitedSource !== 0) return 'merging';
  if (peer.raft.leadTransferee !== 0 || peer.transfer !== null) return 'transferring';
  if (peer.asleep) return 'hibernated';
  if (peer.isLeader && s.rules.syncGate && !peer.sync.synced) return 'syncing-ts';
  if (peer.relayedUs > 0 && nowUs - peer.relayedUs < RECENT_RELAY_WINDOW_US) return 'relaying';
  return '';
}

function regionStatus(
  s: Store,
  cdc: CdcEndpoint,
  peer: Peer,
  inFlight: readonly InFlightWrite[],
  nowUs: number,
): LedRegion {
  let resolvedTs: Ts = TS_ZERO;
  let isSubscribed = false;
  for (const downstream of cdc.subscriptions(peer.region.id)) {
    resolvedTs = maxTs(resolvedTs, downstream.resolvedTs);
    isSubscribed = true;
  }
  return {
    region: peer.region,
    leader: peer.isLeader,
    term: peer.raft.term,
    maxTs: peer.maxTs,
    subscribed: isSubscribed,
    resolvedTs,
    heldBy: peer.isLeader ? holdReason(s, cdc, peer, nowUs) : null,
    inFlight: inFlight.slice(0, IN_FLIGHT_SHOWN_MAX),
    inFlightTotal: inFlight.length,
    keys: peer.keys,
    hasTwoKeys: peer.keys > 1 && s.engine.hasTwoKeys(peer.region),
    bytes: peer.bytes,
    writesApplied: peer.writesApplied,
    readsServed: peer.readsServed,
  };
}

/** Raft detail of one peer for the inspector: log terms from `first` on, and the leader's progress. */
export interface PeerDetail {
  readonly region: Region;
  readonly peer: number;
  readonly status: Status;
  readonly applied: number;
  readonly persisted: number;
  readonly leaseLeftUs: number;
  readonly synced: boolean;
  readonly merging: number;
  readonly observed: boolean;
  /** Term of each index in `[first, first + count)`, 0 where there is no entry. */
  readonly terms: readonly number[];
}

export function peerDetail(
  s: Store,
  region: RegionId,
  first: number,
  count: number,
  nowUs: number,
): PeerDetail | null {
  const peer = s.peers.get(region);
  if (peer === undefined) return null;
  const terms: number[] = [];
  for (let index = first; index < first + count; index++) {
    const inLog = index >= peer.raft.firstIndex && index <= peer.raft.lastIndex;
    terms.push(inLog ? Math.max(0, peer.raft.termAt(index)) : 0);
  }
  return {
    region: peer.region,
    peer: peer.id,
    status: peer.raft.status(),
    applied: peer.appliedIndex,
    persisted: peer.persisted,
    leaseLeftUs: leaseLeftUs(peer, nowUs),
    synced: peer.sync.synced,
    merging: peer.mergeState?.target.id ?? 0,
    observed: peer.observeId !== 0,
    terms,
  };
}
