import type { PeerId, StoreId } from '../../model/ids.ts';
import type { Peer, Region } from '../../model/region.ts';
import { isInJointConsensus, peerOnStore, staysVoter } from '../../model/region.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { Order, PeerLocation, Step } from './msg.ts';

/**
 * Plans replica changes as sequences of safe steps (pd: pkg/schedule/operator/builder.go):
 *
 *     add:    add-learner ▶ promote
 *     remove: (an old voter leads) ▶ remove
 *     move:   add-learner ▶ (an old voter leads) ▶ enter-joint {promote, demote} ▶ leave-joint ▶ remove
 *
 * Before the leader's replica is removed, leadership moves to a voter that stays. If there is none, it moves to the new voter, during the
 * joint state. The add-learner step ends when the learner has caught up, so that a lagging peer never becomes a voter.
 */

/** Returns true if a store may receive the leader: it is up, is not Offline or evicted, and the placement rules allow it. */
export type MayLead = (store: StoreId) => boolean;

export function isOrder(step: Step | Order): step is Order {
  return step.type === 'add-peer' || step.type === 'remove-peer' || step.type === 'move-peer';
}

/** Returns why the replica change cannot be carried out now, or null if it can. */
export function orderRefusal(
  region: Region,
  order: Order,
  knows: (store: StoreId) => boolean,
): RefusalStatement | null {
  const id = region.id;
  if (isInJointConsensus(region)) return ['no.stable-peers', id];
  const { arriving, leaving } = storesOfOrder(order);
  if (leaving !== null) {
    const peer = peerOnStore(region, leaving);
    if (peer === null) return ['no.peer', id, leaving];
    const last = staysVoter(peer) && region.peers.filter(staysVoter).length === 1;
    if (last && arriving === null) return ['no.voter-left', id, leaving];
  }
  if (arriving !== null) {
    if (peerOnStore(region, arriving) !== null) return ['no.peer-twice', id, arriving];
    if (!knows(arriving)) return ['no.store', arriving];
  }
  return null;
}

/** Returns the store on which a step would create a voter, or null if it creates none. */
export function newVoterOf(region: Region, step: Step | Order): StoreId | null {
  if (step.type === 'add-peer') return step.learner === true ? null : step.store;
  if (step.type === 'move-peer') return peerOnStore(region, step.from)?.role === 'learner' ? null : step.to;
  return step.type === 'change-peer' && step.change === 'promote' ? step.store : null;
}

/** The stores that gain a replica (`added`) and those that lose one (`removed`). */
export interface PeerChanges {
  readonly added: readonly StoreId[];
  readonly removed: readonly StoreId[];
  /** True if the new replicas stay learners. */
  readonly learners?: boolean;
}

export function changesOf(order: Order): PeerChanges {
  switch (order.type) {
    case 'add-peer':
      return { added: [order.store], removed: [], learners: order.learner === true };
    case 'remove-peer':
      return { added: [], removed: [order.store] };
    case 'move-peer':
      return { added: [order.to], removed: [order.from] };
  }
}

/** Returns the changes that move the replicas of `region` to the stores of `like`. */
export function changesTowards(region: Region, like: Region): PeerChanges {
  const storesMissingFrom = (from: Region, other: Region): StoreId[] =>
    from.peers.map((peer) => peer.storeId).filter((store) => peerOnStore(other, store) === null);
  return { added: storesMissingFrom(like, region), removed: storesMissingFrom(region, like) };
}

/** Returns the steps for the changes, with `ids` as the new peers' ids. Returns null if no replica could lead afterwards. */
export function planChanges(
  region: Region,
  leader: StoreId,
  { added, removed, learners: asLearners = false }: PeerChanges,
  ids: readonly PeerId[],
  mayLead: MayLead,
): readonly Step[] | null {
  const leavingPeers = removed.flatMap((store) => peerOnStore(region, store) ?? []);
  const demotedPeers = leavingPeers.filter(staysVoter);
  const learners = asLearners || (leavingPeers.length > 0 && demotedPeers.length === 0);
  const newPeers = added.map((store, i): PeerLocation => ({ peer: ids[i] ?? 0, store }));
  const addSteps = newPeers.map(({ peer, store }): Step => {
    return { type: 'change-peer', change: 'add-learner', store, peer };
  });
  const removeSteps = leavingPeers.map(({ id, storeId }): Step => {
    return { type: 'change-peer', change: 'remove', store: storeId, peer: id };
  });
  // A replica that replaces a learner stays a learner.
  const promotedPeers = learners ? [] : newPeers;
  if (promotedPeers.length + demotedPeers.length === 0) return [...addSteps, ...removeSteps];

  const stayingVoters = region.peers.filter((peer) => staysVoter(peer) && !leavingPeers.includes(peer));
  const stayingStoreIds = stayingVoters.map((peer) => peer.storeId);
  const candidate = nextLeaderOf(stayingStoreIds, promotedPeers, leader, mayLead);
  if (candidate === null) return null;
  const transferSteps: Step[] =
    candidate === leader ? [] : [{ type: 'transfer-leader', toStore: candidate, awayFrom: leader }];
  const first = stayingStoreIds.includes(candidate) ? transferSteps : [];
  const transferInJoint = stayingStoreIds.includes(candidate) ? [] : transferSteps;

  const [only] = promotedPeers;
  if (demotedPeers.length === 0 && promotedPeers.length === 1 && only !== undefined)
    return [...addSteps, { type: 'change-peer', change: 'promote', ...only }, ...first, ...removeSteps];
  // If at least two voters stay, one voter is removed directly, without being demoted first (tikv/pd#4411).
  if (promotedPeers.length === 0 && demotedPeers.length === 1 && stayingVoters.length > 1)
    return [...first, ...removeSteps];
  const demote = demotedPeers.map(({ id, storeId }): PeerLocation => ({ peer: id, store: storeId }));
  const enter: Step = { type: 'enter-joint', promote: promotedPeers, demote };
  // A single change needs no joint state.
  const leave: Step[] = promotedPeers.length + demote.length === 1 ? [] : [{ type: 'leave-joint' }];
  return [...addSteps, ...first, enter, ...transferInJoint, ...leave, ...removeSteps];
}

/** Chooses the leader after the change: the current one if possible, else an old voter, else a new one. Ties go to the lowest store id. */
function nextLeaderOf(
  old: readonly StoreId[],
  promoted: readonly PeerLocation[],
  leader: StoreId,
  mayLead: MayLead,
): StoreId | null {
  if (old.includes(leader) && mayLead(leader)) return leader;
  const inOrder = (stores: readonly StoreId[]): StoreId[] => stores.filter(mayLead).sort((a, b) => a - b);
  const [candidate] = [...inOrder(old), ...inOrder(promoted.map(({ store }) => store))];
  // If no other store may lead, a leader that remains a voter keeps leading, even though PD would prefer another.
  return candidate ?? (old.includes(leader) ? leader : null);
}

/** Returns the steps that take a Region out of a joint state in which a PD restart or a cancelled operator left it. */
export function planLeave(region: Region, attempt: number): readonly Step[] {
  const demotingPeer = region.peers.find((peer) => peer.role === 'demoting');
  if (demotingPeer === undefined) return [{ type: 'leave-joint' }];
  const toStore = otherVoter(region, demotingPeer, attempt);
  return [
    { type: 'transfer-leader', toStore, awayFrom: demotingPeer.storeId },
    { type: 'leave-joint' },
    { type: 'change-peer', change: 'remove', store: demotingPeer.storeId, peer: demotingPeer.id },
  ];
}

/** Picks a voter other than `not`. Each attempt picks a different one, so that a store that is down cannot block progress forever. */
function otherVoter(region: Region, not: Peer, attempt: number): StoreId {
  const otherVoters = region.peers.filter((peer) => peer.id !== not.id && staysVoter(peer));
  return otherVoters[attempt % Math.max(1, otherVoters.length)]?.storeId ?? 0;
}

/** Returns the store that gains a peer and the store that loses one. Either may be null. */
function storesOfOrder(order: Order): {
  readonly arriving: StoreId | null;
  readonly leaving: StoreId | null;
} {
  switch (order.type) {
    case 'add-peer':
      return { arriving: order.store, leaving: null };
    case 'remove-peer':
      return { arriving: null, leaving: order.store };
    case 'move-peer':
      return { arriving: order.to, leaving: order.from };
  }
}
