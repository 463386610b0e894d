import { SHARED_EMPTY_LIST } from '../../../base/lists.ts';
import { hasQuorum, isInJointConsensus, isVoter, rangesOverlap } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type {
  AskPeers,
  CreateRegion,
  DestroyPeer,
  ForceLeader,
  PeerReport,
  PeerReports,
  RecoveryOrder,
} from '../../pd/msg.ts';
import { changePeersCommand, commandOf } from './command.ts';
import type { PeerChange } from './command.ts';
import { destroyPeer } from './destroy.ts';
import { wake } from './hibernate.ts';
import { proposeChange } from './members.ts';
import { announceRegion, traceInitialState } from './metadata.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Handles PD's commands in an unsafe recovery (tikv: components/raftstore/src/store/unsafe_recovery.rs). A forced leader serves no
 * requests. It commits its log, with any splits, merges and membership changes in it, and then restores its Region's majority:
 *
 *     elected by all survivors ──▶ log applied ──▶ merge rolled back ──▶ joint state left ──▶ lost voters demoted ──▶ an ordinary leader
 */
export function onRecoveryOrder(s: Store, order: RecoveryOrder, ctx: ActorContext): void {
  if (order.kind === 'pd.ask-peers') report(s, order, ctx);
  else if (order.kind === 'pd.force-leader') force(s, order, ctx);
  else if (order.kind === 'pd.destroy-peer') destroy(s, order, ctx);
  else create(s, order, ctx);
}

function report(s: Store, { round, failed }: AskPeers, ctx: ActorContext): void {
  s.failedStores = failed;
  const peers = [...s.peers.values()].filter(({ initialized }) => initialized).map(reportOf);
  const bytes = 64 + 128 * peers.length;
  const answer: PeerReports = { kind: 'pd.peer-reports', bytes, store: s.storeId, round, peers };
  s.sendPd(answer, ctx);
}

function reportOf({ region, id, raft, appliedIndex, isLeader }: Peer): PeerReport {
  let commitsMerge = false;
  for (let index = appliedIndex + 1; index <= raft.lastIndex; index++) {
    const entry = raft.entryAt(index);
    if (entry !== null && commandOf(entry)?.type === 'commit-merge') commitsMerge = true;
  }
  return {
    region,
    peer: id,
    term: raft.term,
    commit: raft.committed,
    last: raft.lastIndex,
    commitsMerge,
    leads: isLeader,
    forced: isLeader && raft.isForced,
  };
}

function force(s: Store, { region, without }: ForceLeader, ctx: ActorContext): void {
  const peer = s.peers.get(region);
  if (peer === undefined || !peer.initialized || peer.raft.restoringTo !== 0) return;
  wake(peer);
  ctx.sometimes('raft.leader-forced', true, region);
  peer.forcedWithout = without;
  const voters = peer.region.peers.filter((each) => isVoter(each) && !without.includes(each.storeId));
  peer.raft.forceCampaign(voters.map(({ id }) => id));
  s.touch(peer, ctx);
}

/** Takes the next step of a forced leader's recovery. Called at every tick. */
export function tickForcedLeader(s: Store, peer: Peer, ctx: ActorContext): void {
  const { raft, region, forcedWithout: without } = peer;
  // A pending merge is rolled back once its target's membership has changed (`merge.ts`).
  if (peer.appliedIndex < raft.lastIndex || raft.confChangePending || peer.mergeState !== null) return;
  if (isInJointConsensus(region)) {
    proposeChange(s, peer, changePeersCommand(region.epoch, 'leave-joint', []), ctx);
    return;
  }
  if (hasQuorum(region, ({ storeId }) => !without.includes(storeId))) {
    // Remove a learner whose store is alive but lacks the replica. That store may have destroyed the peer because of log entries that the
    // recovery discarded, and would then never recreate it.
    const orphan = region.peers.find(
      ({ storeId, role }) =>
        role === 'learner' && without.includes(storeId) && !s.failedStores.includes(storeId),
    );
    if (orphan !== undefined) {
      const change = { change: 'remove', peer: orphan.id, store: orphan.storeId } as const;
      proposeChange(s, peer, changePeersCommand(region.epoch, 'simple', [change]), ctx);
      return;
    }
    peer.forcedWithout = SHARED_EMPTY_LIST;
    raft.endForce();
    s.touch(peer, ctx);
    return;
  }
  const changes = region.peers.flatMap(({ id, storeId: store, role }): PeerChange[] => {
    if (id === peer.id) return role === 'learner' ? [{ change: 'promote', peer: id, store }] : [];
    return role === 'voter' && without.includes(store) ? [{ change: 'demote', peer: id, store }] : [];
  });
  const mode = changes.length === 1 ? 'simple' : 'enter-joint';
  proposeChange(s, peer, changePeersCommand(region.epoch, mode, changes), ctx);
}

function destroy(s: Store, { region, peer: id }: DestroyPeer, ctx: ActorContext): void {
  const peer = s.peers.get(region);
  if (peer?.id === id) destroyPeer(s, peer, ['gone.given-up'], ctx, 'removed');
}

function create(s: Store, { region }: CreateRegion, ctx: ActorContext): void {
  for (const other of s.peers.values()) if (other.initialized && rangesOverlap(other.region, region)) return;
  ctx.sometimes('raft.empty-region-created', true, region.id);
  s.engine.clearRange(region);
  const peer = s.createPeer(region, region.peers[0]?.id ?? 0);
  traceInitialState(s, peer, ctx);
  announceRegion(s, peer, 'created', peer.appliedIndex, ctx);
  peer.raft.campaign();
  s.touch(peer, ctx);
}
