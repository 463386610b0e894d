import type { StoreId } from '../../model/ids.ts';
import { isJoint, staysVoter } from '../../model/region.ts';
import type { Advice, ClusterView, Proposal } from './cluster-view.ts';
import {
  azOf,
  bestTarget,
  canLead,
  isHealthy,
  isolation,
  Load,
  stateOf,
  takesReplicas,
} from './cluster-view.ts';
import type { RegionRow } from './operators.ts';

/**
 * Checkers put one Region right; PD asks them in turn and takes the first proposal. They look and propose; the scheduler
 * carries out. This one sees to the replicas: what is lost or leaves is made up elsewhere, what is too many is removed, and each moves where
 * it is better isolated from the others (pd: pkg/schedule/checker/rule_checker.go; before placement rules
 * replica_checker.go did the same).
 */
export function checkRules(row: RegionRow, view: ClusterView): Advice {
  const { region, leaderStore } = row;
  if (leaderStore === 0) return ['rest.no-leader', region.id];
  if (isJoint(region)) return ['rest.joint-state', region.id];
  return (
    checkLearners(row, view) ??
    checkLost(row, view) ??
    checkNumber(row, view) ??
    checkLeader(row, view) ??
    checkPlacement(row, view) ?? ['rest.nothing-wrong']
  );
}

function propose(row: RegionRow, step: Proposal['step'], says: Proposal['says']): Proposal {
  return { kind: 'replica', region: row.region.id, step, says };
}

/** An operator that was cancelled half-way left one. */
function checkLearners(row: RegionRow, view: ClusterView): Advice | null {
  const { region } = row;
  const learner = region.peers.find((peer) => !staysVoter(peer));
  if (learner === undefined) return null;
  const { id, storeId: store } = learner;
  const voters = region.peers.filter(staysVoter);
  const host = view.stores.find((each) => each.store === store);
  if (voters.length >= view.maxReplicas || host === undefined || !takesReplicas(host))
    return propose(row, { type: 'remove-peer', store }, [
      'operator.remove-orphaned-learner',
      region.id,
      store,
    ]);
  if (row.pending.includes(id)) return ['rest.learner-behind', region.id, store];
  const step = { type: 'change-peer', change: 'promote', store, peer: id } as const;
  return propose(row, step, ['operator.promote-learner', region.id, store]);
}

/** A replica whose store has been silent for long, or is leaving, gets another one in its place. */
function checkLost(row: RegionRow, view: ClusterView): Advice | null {
  const { region } = row;
  const stores = region.peers.map((peer) => peer.storeId);
  const down = stores.find((store) => stateOf(view, store) === 'down');
  const lost = down ?? stores.find((store) => view.leaving.includes(store));
  if (lost === undefined) return null;
  const isDown = lost === down;
  if (stores.length > view.maxReplicas) {
    const what = isDown ? 'operator.remove-down-replica' : 'operator.remove-offline-replica';
    return propose(row, { type: 'remove-peer', store: lost }, [what, region.id, lost]);
  }
  const to = bestTarget(view, region, lost);
  if (to === null) return ['rest.no-store', region.id];
  const what = isDown ? 'operator.replace-down-replica' : 'operator.replace-offline-replica';
  return propose(row, { type: 'move-peer', from: lost, to }, [what, region.id, lost, to]);
}

function checkNumber(row: RegionRow, view: ClusterView): Advice | null {
  const { region } = row;
  if (region.peers.length < view.maxReplicas) {
    const store = bestTarget(view, region, 0);
    if (store === null) return ['rest.no-store', region.id];
    return propose(row, { type: 'add-peer', store }, ['operator.add-missing-replica', region.id, store]);
  }
  if (region.peers.length === view.maxReplicas || row.pending.length > 0) return null;
  const store = worst(row, view, new Load(view));
  return propose(row, { type: 'remove-peer', store }, ['operator.remove-extra-replica', region.id, store]);
}

function checkLeader(row: RegionRow, view: ClusterView): Advice | null {
  const { region, leaderStore } = row;
  if (view.leaderAz === undefined || azOf(view, leaderStore) === view.leaderAz) return null;
  const toStore = region.peers
    .map(({ storeId }) => storeId)
    .find((store) => azOf(view, store) === view.leaderAz && canLead(view, row, store));
  if (toStore === undefined) return ['rest.no-heir', region.id];
  return propose(row, { type: 'transfer-leader', toStore }, [
    'operator.leader-by-rule',
    region.id,
    leaderStore,
    toStore,
  ]);
}

/** Of too many: the worst isolated, then the one on the fullest store; not the leader if that can be helped. */
function worst(row: RegionRow, view: ClusterView, load: Load): StoreId {
  const stores = row.region.peers.map((peer) => peer.storeId);
  const ranked = stores
    .map((store) => ({
      store,
      leads: store === row.leaderStore ? 1 : 0,
      isolated: isolation(
        view,
        store,
        stores.filter((other) => other !== store),
      ),
      size: load.sizes.get(store) ?? 0,
    }))
    .sort((a, b) => a.isolated - b.isolated || a.leads - b.leads || b.size - a.size || a.store - b.store);
  return ranked[0]?.store ?? 0;
}

/** Placement by zone: a replica moves where it is better isolated from the others (location label `zone`). */
function checkPlacement(row: RegionRow, view: ClusterView): Advice | null {
  const { region } = row;
  if (!isHealthy(view, row)) return null;
  const stores = region.peers.map((peer) => peer.storeId);
  // The leader last: moving it costs a transfer.
  const order = [...stores].sort((a, b) => Number(a === row.leaderStore) - Number(b === row.leaderStore));
  for (const from of order) {
    if (!view.mayChange('remove', from)) continue;
    const rest = stores.filter((store) => store !== from);
    const now = isolation(view, from, rest);
    if (view.stores.every(({ store }) => isolation(view, store, rest) <= now)) continue;
    const to = bestTarget(view, region, from);
    if (to === null || isolation(view, to, rest) <= now) continue;
    const says: Proposal['says'] = [
      'operator.isolate-replica',
      region.id,
      ...([from, azOf(view, from)] as const),
      ...([to, azOf(view, to)] as const),
    ];
    return propose(row, { type: 'move-peer', from, to }, says);
  }
  return null;
}
