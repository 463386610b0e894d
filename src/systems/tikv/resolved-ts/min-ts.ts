import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import type { RegionId, StoreId } from '../../../model/ids.ts';
import { hasQuorum, isVoter, sameEpoch } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import { minTs } from '../../../model/ts.ts';
import type { VoterRefusalReason } from '../../../model/waits.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KeyGuard } from '../locks.ts';
import type { CheckLeader, LeaderInfo } from '../msg.ts';
import { commandOf } from '../raftstore/command.ts';
import type { Peer } from '../raftstore/peer.ts';
import { unappliedWrites } from '../raftstore/propose.ts';
import { recordResolvedTs } from '../raftstore/region-max-ts.ts';
import type { Store } from '../raftstore/state.ts';

/** The rule switches of a resolved-ts round. */
export interface RoundRules {
  readonly checkLeader: boolean;
  readonly checkEpoch: boolean;
  readonly earlyQuorum: boolean;
  readonly globalMinLock: boolean;
  /** True if the round skips a Region whose PrepareMerge is committed. */
  readonly rtsHonourDiscard: boolean;
}

/** One attempt to advance resolved ts (docs/protocols/change-data-capture.md#resolved-ts). */
export interface Round extends Candidate {
  readonly id: number;
  readonly startedUs: number;
  /** The Regions whose leadership no quorum has confirmed yet, each with the stores that have confirmed it so far. */
  readonly open: ReadonlyMap<RegionId, readonly StoreId[]>;
  readonly confirmed: readonly RegionId[];
  /** The stores that were sent CheckLeader and have not replied. */
  readonly silent: readonly StoreId[];
  /** The stores in `silent` that can still reply, because their connection has not broken. */
  readonly awaited: readonly StoreId[];
}

/** The result of the last round, used to explain what holds back a resolved ts. */
export interface RoundResult extends Candidate {
  readonly atUs: number;
  readonly unconfirmed: readonly RegionId[];
  /** True if the store had no timestamp, so that there was no candidate. */
  readonly withoutTs: boolean;
}

/** A timestamp that may become the resolved ts. `heldBy` is the memory lock (key guard) that lowered it, or null if none did. */
export interface Candidate {
  readonly candidate: Ts;
  readonly heldBy: KeyGuard | null;
  /** In a store whose raw writes take no memory lock: each Region's oldest write in flight, if any. It holds back only its own Region. */
  readonly unapplied: readonly KeyGuard[];
}

/**
 * Returns the candidate for a resolved ts: the store's newest timestamp `ts0`, or the oldest memory lock's ts if that is smaller. Also
 * raises the store's max ts to `ts0`, and passes `ts0` to `recordResolvedTs`.
 */
export function chooseCandidate(
  s: Store,
  ts0: Ts,
  regions: readonly RegionId[],
  rules: Pick<RoundRules, 'globalMinLock'>,
): Candidate {
  s.locks.updateMaxTs(ts0);
  recordResolvedTs(s, ts0);
  const oldest = rules.globalMinLock ? s.locks.oldest() : null;
  const heldBy = oldest !== null && oldest.ts < ts0 ? oldest : null;
  const unapplied =
    s.lockFree && rules.globalMinLock ? regions.flatMap((id) => oldestUnapplied(s, id)) : SHARED_EMPTY_LIST;
  return { candidate: heldBy === null ? ts0 : minTs(ts0, heldBy.ts), heldBy, unapplied };
}

function oldestUnapplied(s: Store, region: RegionId): KeyGuard | readonly [] {
  const peer = s.peers.get(region);
  return (peer === undefined ? undefined : unappliedWrites(peer).next().value) ?? [];
}

/**
 * Chooses the candidate, then asks the other stores to confirm that this store still leads the given Regions.
 * The check comes after the choice: a later leader's timestamps are then above the candidate.
 *
 *     M2 ts from the cache or PD ─▶ M3 smallest guard ─▶ M4 CheckLeader to every store ─▶ M5 quorum ─▶ M6 into the FIFO
 *
 * With `checkLeader: beforeMinTs` M2 and M3 come after M5 instead: the quorum's confirmation may then be older than the
 * timestamps that a new leader has assigned meanwhile.
 */
export function startRound(
  s: Store,
  id: number,
  ts0: Ts,
  regions: readonly RegionId[],
  rules: RoundRules,
  ctx: ActorContext,
): Round {
  const candidate = chooseCandidate(s, ts0, regions, rules);
  const confirmedRegions: RegionId[] = [];
  const votesByOpenRegion = new Map<RegionId, readonly StoreId[]>();
  const perStore = new Map<StoreId, LeaderInfo[]>();
  for (const region of regions) {
    const peer = s.peers.get(region);
    if (peer === undefined || !peer.isLeader) continue;
    if (rules.rtsHonourDiscard && mergePrepared(peer)) {
      ctx.sometimes('cdc.round-during-merge', true, region);
      continue;
    }
    const needsNoRemoteVotes = !rules.checkLeader || hasQuorum(peer.region, (p) => p.storeId === s.storeId);
    if (needsNoRemoteVotes) confirmedRegions.push(region);
    else votesByOpenRegion.set(region, [s.storeId]);
    // CheckLeader also carries the safe ts, so a leader that has one sends it even to peers whose reply does not count.
    const safe = s.replicaReads?.safePairOf(peer);
    const { epoch } = peer.region;
    const info: LeaderInfo = { region, peer: peer.id, term: peer.raft.term, epoch, ...(safe && { safe }) };
    for (const other of peer.region.peers) {
      if (other.storeId === s.storeId || (!safe && (needsNoRemoteVotes || !isVoter(other)))) continue;
      const infos = perStore.get(other.storeId);
      if (infos === undefined) perStore.set(other.storeId, [info]);
      else infos.push(info);
    }
  }
  for (const [store, infos] of perStore) {
    const message: CheckLeader = {
      kind: 'cdc.check-leader',
      bytes: infos.reduce((bytes, { safe }) => bytes + (safe ? 48 : 32), 16),
      id,
      infos,
      candidate: candidate.candidate,
    };
    ctx.send(s.processOf(store), message);
  }
  const askedStores = [...perStore.keys()];
  return {
    id,
    startedUs: ctx.monotonicUs(),
    ...candidate,
    open: votesByOpenRegion,
    confirmed: confirmedRegions,
    silent: askedStores,
    awaited: askedStores,
  };
}

/** Returns the round after another store has confirmed the leadership of these Regions. */
export function acknowledge(s: Store, round: Round, store: StoreId, regions: readonly RegionId[]): Round {
  const votesByOpenRegion = new Map(round.open);
  const confirmedRegions = round.confirmed.slice();
  for (const region of regions) {
    const agreedStores = votesByOpenRegion.get(region);
    if (agreedStores === undefined || agreedStores.includes(store)) continue;
    const now = [...agreedStores, store];
    const peer = s.peers.get(region);
    // In a joint state, the quorum needs a majority of both the old and the new voters.
    if (peer !== undefined && hasQuorum(peer.region, (p) => now.includes(p.storeId))) {
      votesByOpenRegion.delete(region);
      confirmedRegions.push(region);
    } else {
      votesByOpenRegion.set(region, now);
    }
  }
  const isOtherStore = (each: StoreId) => each !== store;
  return {
    ...round,
    open: votesByOpenRegion,
    confirmed: confirmedRegions,
    silent: round.silent.filter(isOtherStore),
    awaited: round.awaited.filter(isOtherStore),
  };
}

/**
 * Returns the reason to refuse a CheckLeader, or null if this store sees the same leader, term and epoch (R-CHECK-LEADER, R-CHECK-EPOCH).
 */
export function whyNotConfirm(s: Store, info: LeaderInfo, checkEpoch: boolean): VoterRefusalReason | null {
  const peer = s.peers.get(info.region);
  if (peer === undefined) return 'no-replica';
  if (peer.raft.lead !== info.peer || peer.raft.term !== info.term) return 'term';
  return !checkEpoch || sameEpoch(peer.region.epoch, info.epoch) ? null : 'epoch';
}

/**
 * True if a PrepareMerge of this Region is committed, even if it is not applied here. From then on the target may write to its range at any
 * moment (R-RTS-HONOUR-DISCARD). TiKV checks this for its safe ts, but not for change data capture.
 */
function mergePrepared(peer: Peer): boolean {
  if (peer.mergeState !== null) return true;
  for (let index = peer.appliedIndex + 1; index <= peer.raft.committed; index++) {
    // The followers may have committed the entry before this leader has persisted it.
    const entry = peer.raft.entryAt(index);
    if (entry !== null && commandOf(entry)?.type === 'prepare-merge') return true;
  }
  return false;
}
