import type { PeerId, StoreId } from '../../model/ids.ts';
import type { Peer, Region } from '../../model/region.ts';
import { isInJointConsensus, peerOnStore, staysVoter } from '../../model/region.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { Order, Placed, Step } from './msg.ts';

/**
 * Changes of replicas, one safe step after the other (pd: pkg/schedule/operator/builder.go):
 *
 *     add:    add-learner ▶ promote
 *     remove: (an old voter leads) ▶ remove
 *     move:   add-learner ▶ (an old voter leads) ▶ enter-joint {promote, demote} ▶ leave-joint ▶ remove
 *
 * Who must lead before the leader's own replica goes is a voter that stays; only where there is none is it the newcomer, and
 * then within the joint state. A learner's step ends when it has caught up, so that no vote is given to a peer that could
 * not use it.
 */

/** Whether a store may be given leaders: it is there, stays, the rules allow it, and nobody keeps it free of them. */
export type MayLead = (store: StoreId) => boolean;

export function isOrder(step: Step | Order): step is Order {
  return step.type === 'add-peer' || step.type === 'remove-peer' || step.type === 'move-peer';
}

/** Why the order cannot be carried out now; null when it can. */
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

/** The store on which a step would put a voter; null where it makes none. */
export function newVoterOf(region: Region, step: Step | Order): StoreId | null {
  if (step.type === 'add-peer') return step.learner === true ? null : step.store;
  if (step.type === 'move-peer') return peerOnStore(region, step.from)?.role === 'learner' ? null : step.to;
  return step.type === 'change-peer' && step.change === 'promote' ? step.store : null;
}

/** Which replicas come and go. */
export interface PeerChanges {
  readonly come: readonly StoreId[];
  readonly go: readonly StoreId[];
  /** Those that come stay learners. */
  readonly learners?: boolean;
}

export function changesOf(order: Order): PeerChanges {
  switch (order.type) {
    case 'add-peer':
      return { come: [order.store], go: [], learners: order.learner === true };
    case 'remove-peer':
      return { come: [], go: [order.store] };
    case 'move-peer':
      return { come: [order.to], go: [order.from] };
  }
}

/** What puts the replicas of `region` onto the stores of `like`. */
export function changesTowards(region: Region, like: Region): PeerChanges {
  const missing = (from: Region, other: Region): StoreId[] =>
    from.peers.map((peer) => peer.storeId).filter((store) => peerOnStore(other, store) === null);
  return { come: missing(like, region), go: missing(region, like) };
}

/** The steps of possible changes; `ids` are for the replicas that come. Null when nobody could lead afterwards. */
export function planChanges(
  region: Region,
  leader: StoreId,
  { come, go, learners: asLearners = false }: PeerChanges,
  ids: readonly PeerId[],
  mayLead: MayLead,
): readonly Step[] | null {
  const leaving = go.flatMap((store) => peerOnStore(region, store) ?? []);
  const demoted = leaving.filter(staysVoter);
  const learners = asLearners || (leaving.length > 0 && demoted.length === 0);
  const arriving = come.map((store, i): Placed => ({ peer: ids[i] ?? 0, store }));
  const adds = arriving.map(({ peer, store }): Step => {
    return { type: 'change-peer', change: 'add-learner', store, peer };
  });
  const removes = leaving.map(({ id, storeId }): Step => {
    return { type: 'change-peer', change: 'remove', store: storeId, peer: id };
  });
  // In the place of a learner comes a learner.
  const promoted = learners ? [] : arriving;
  if (promoted.length + demoted.length === 0) return [...adds, ...removes];

  const staying = region.peers.filter((peer) => staysVoter(peer) && !leaving.includes(peer));
  const old = staying.map((peer) => peer.storeId);
  const heir = heirOf(old, promoted, leader, mayLead);
  if (heir === null) return null;
  const transfer: Step[] =
    heir === leader ? [] : [{ type: 'transfer-leader', toStore: heir, awayFrom: leader }];
  const first = old.includes(heir) ? transfer : [];
  const within = old.includes(heir) ? [] : transfer;

  const [only] = promoted;
  if (demoted.length === 0 && promoted.length === 1 && only !== undefined)
    return [...adds, { type: 'change-peer', change: 'promote', ...only }, ...first, ...removes];
  // One of more than two voters goes at once (tikv/pd#4411).
  if (promoted.length === 0 && demoted.length === 1 && staying.length > 1) return [...first, ...removes];
  const demote = demoted.map(({ id, storeId }): Placed => ({ peer: id, store: storeId }));
  const enter: Step = { type: 'enter-joint', promote: promoted, demote };
  // A single change needs no joint state.
  const leave: Step[] = promoted.length + demote.length === 1 ? [] : [{ type: 'leave-joint' }];
  return [...adds, ...first, enter, ...within, ...leave, ...removes];
}

/** Who leads afterwards: whoever does now if that can be, else an old voter, else a new one; of equals the lowest store. */
function heirOf(
  old: readonly StoreId[],
  promoted: readonly Placed[],
  leader: StoreId,
  mayLead: MayLead,
): StoreId | null {
  if (old.includes(leader) && mayLead(leader)) return leader;
  const inOrder = (stores: readonly StoreId[]): StoreId[] => stores.filter(mayLead).sort((a, b) => a - b);
  const [heir] = [...inOrder(old), ...inOrder(promoted.map(({ store }) => store))];
  // One that PD would rather not see leading goes on where it is all there is.
  return heir ?? (old.includes(leader) ? leader : null);
}

/** A Region was left in a joint state (PD restarted, or gave up): the way out of it. */
export function planLeave(region: Region, turn: number): readonly Step[] {
  const demoting = region.peers.find((peer) => peer.role === 'demoting');
  if (demoting === undefined) return [{ type: 'leave-joint' }];
  const toStore = otherVoter(region, demoting, turn);
  return [
    { type: 'transfer-leader', toStore, awayFrom: demoting.storeId },
    { type: 'leave-joint' },
    { type: 'change-peer', change: 'remove', store: demoting.storeId, peer: demoting.id },
  ];
}

/** Each attempt asks another one, so that a store that is down does not stop it for ever. */
function otherVoter(region: Region, not: Peer, turn: number): StoreId {
  const others = region.peers.filter((peer) => peer.id !== not.id && staysVoter(peer));
  return others[turn % Math.max(1, others.length)]?.storeId ?? 0;
}

/** The store that gains a peer and the one that loses one; null for none. */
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
