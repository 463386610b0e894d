import type { PdSchedulerName } from '../../model/config.ts';
import type { StoreId } from '../../model/ids.ts';
import { isSatisfied, mayReplace } from '../../model/placement/fit.ts';
import { isJoint, peerOnStore } from '../../model/region.ts';
import type { Advice, ClusterView } from './cluster-view.ts';
import {
  factsOf,
  mayBalanceLeader,
  isHealthy,
  memberOn,
  sizeOf,
  takesLeaders,
  takesReplicas,
} from './cluster-view.ts';
import type { RegionRow } from './operators.ts';
import { EMPTY_MIB } from './store-book.ts';

/**
 * Schedulers even things out over the cluster (pd: pkg/schedule/schedulers). Each proposes at most one thing a
 * round, and leaves stores alone that differ by no more than a tolerance: what is moved costs more than it brings.
 */
export type BalanceScheduler = (view: ClusterView, pick: (count: number) => number) => Advice;

/** Hot for this many heartbeats before anything is moved. */
const HOT_DEGREE_MIN = 3;
/** Leaders that a store may have too many, and another too few, where tolerant-size-ratio says nothing else. */
const LEADER_TOLERANCE = 5;
/** Of the Regions of the fullest store, this part of a thousand is tolerated; at least one Region. */
const SIZE_TOLERANCE_PERMILLE = 5;
/** What is on its way to or from a store counts so many times, so that too much does not set out. */
const MOVING_WEIGHT = 5;
/** From so many Regions on, empty ones are not worth moving. */
const EMPTY_MOVES_BELOW = 100;

/** Leaders go from the store that leads most to the one that leads least. */
const balanceLeader: BalanceScheduler = (view, pick) => {
  const { leaders } = view.load();
  const tolerance =
    2 * (view.config.tolerantSizeRatio === 0 ? LEADER_TOLERANCE : view.config.tolerantSizeRatio);
  const count = (store: StoreId): number => leaders.get(store) ?? 0;
  const sources = ranked(view, leaders, ({ state }) => state === 'up').reverse();
  const targets = ranked(view, leaders, takesLeaders);
  for (const from of sources) {
    for (const to of targets) {
      if (count(from) - count(to) <= tolerance) break;
      const rows = view.regions.filter(
        (row) => row.leaderStore === from && isFree(view, row) && mayBalanceLeader(view, row, to),
      );
      const row = rows[pick(rows.length)];
      if (row === undefined) continue;
      return {
        kind: 'leader',
        region: row.region.id,
        step: { type: 'transfer-leader', toStore: to },
        says: ['operator.balance-leaders', row.region.id, from, to],
      };
    }
  }
  const [from] = sources;
  const [to] = targets;
  if (from === undefined || to === undefined || from === to) return ['rest.one-store'];
  if (count(from) - count(to) > tolerance) return ['rest.nothing-to-move', from];
  return ['rest.leaders-even', from, count(from), to, count(to), tolerance];
};

/** Replicas go from the fullest store to the emptiest, where that fits their rules and isolates them no worse. */
const balanceRegion: BalanceScheduler = (view, pick) => {
  const { sizes, peers, moving } = view.load();
  const tolerance = 2 * sizeTolerance(view, Math.max(0, ...peers.values()));
  const size = (store: StoreId): number => sizes.get(store) ?? 0;
  // Sizes are as if everything under way had arrived.
  const spare = (store: StoreId): number => {
    const under = moving.get(store) ?? 0;
    return size(store) - under - MOVING_WEIGHT * Math.abs(under);
  };
  const need = (store: StoreId): number => {
    const under = moving.get(store) ?? 0;
    return size(store) - under + MOVING_WEIGHT * Math.abs(under);
  };
  const sources = ranked(view, sizes, ({ state }) => state === 'up').reverse();
  const targets = ranked(view, sizes, takesReplicas);
  for (const from of sources) {
    if (!view.mayChange('remove', from)) continue;
    const held = view.regions.filter(({ region }) => peerOnStore(region, from) !== null);
    for (const to of targets) {
      if (spare(from) - need(to) <= tolerance || !view.mayChange('add', to)) continue;
      const rows = held.filter((row) => mayMove(view, row, from, to));
      // Followers first: moving a leader costs a transfer.
      const followers = rows.filter((row) => row.leaderStore !== from);
      const choice = followers.length > 0 ? followers : rows;
      const row = choice[pick(choice.length)];
      if (row === undefined) continue;
      return {
        kind: 'region',
        region: row.region.id,
        step: { type: 'move-peer', from, to },
        says: ['operator.balance-replicas', row.region.id, from, to],
      };
    }
  }
  const [from] = sources;
  const [to] = targets;
  if (from === undefined || to === undefined || from === to) return ['rest.one-store'];
  if (size(from) - size(to) > tolerance) return ['rest.nothing-to-move', from];
  return ['rest.sizes-even', from, size(from), to, size(to), tolerance];
};

/** So many average Regions: one, or what tolerant-size-ratio says, or more where stores have very many. */
function sizeTolerance({ config, regions }: ClusterView, mostPeers: number): number {
  const total = regions.reduce((sum, row) => sum + sizeOf(row), 0);
  const average = Math.floor(total / Math.max(1, regions.length));
  if (config.tolerantSizeRatio > 0) return average * config.tolerantSizeRatio;
  return Math.floor(Math.max(average, (average * mostPeers * SIZE_TOLERANCE_PERMILLE) / 1_000));
}

/** Regions with much traffic are led from different stores. */
const balanceHot: BalanceScheduler = (view) => {
  const hot = view.regions.filter((row) => view.flow(row.region.id).hotDegree >= HOT_DEGREE_MIN);
  if (hot.length === 0) return ['rest.no-hot-region'];
  const loads = new Map<StoreId, number>(view.stores.map(({ store }) => [store, 0]));
  for (const row of view.regions)
    loads.set(row.leaderStore, (loads.get(row.leaderStore) ?? 0) + view.flow(row.region.id).opsPerS);
  for (const from of ranked(view, loads, ({ state }) => state === 'up').reverse()) {
    const led = hot
      .filter((row) => row.leaderStore === from && isFree(view, row))
      .sort((a, b) => view.flow(b.region.id).opsPerS - view.flow(a.region.id).opsPerS);
    for (const row of led) {
      const rate = view.flow(row.region.id).opsPerS;
      const to = ranked(view, loads, takesLeaders).find(
        (store) =>
          // Only if the two stores end up closer to each other than they are.
          (loads.get(from) ?? 0) - (loads.get(store) ?? 0) > rate && mayBalanceLeader(view, row, store),
      );
      if (to === undefined) continue;
      return {
        kind: 'hot-region',
        region: row.region.id,
        step: { type: 'transfer-leader', toStore: to },
        says: ['operator.hot-region', row.region.id, from, to],
      };
    }
  }
  return ['rest.hot-even'];
};

/** In the order in which they have their turns. */
export function balancers(): readonly (readonly [PdSchedulerName, BalanceScheduler])[] {
  return [
    ['hot-region', balanceHot],
    ['balance-leader', balanceLeader],
    ['balance-region', balanceRegion],
  ];
}

/** Stores that are `suitable`, emptiest first. */
function ranked(
  view: ClusterView,
  counts: ReadonlyMap<StoreId, number>,
  suitable: (facts: ClusterView['stores'][number]) => boolean,
): StoreId[] {
  return view.stores
    .filter(suitable)
    .map(({ store }) => store)
    .sort((a, b) => (counts.get(a) ?? 0) - (counts.get(b) ?? 0) || a - b);
}

function isFree(view: ClusterView, { region }: RegionRow): boolean {
  return !view.busy(region.id) && !isJoint(region);
}

/** The Region has a replica on `from`. The checks that fail most often come first. */
function mayMove(view: ClusterView, row: RegionRow, from: StoreId, to: StoreId): boolean {
  const { region } = row;
  if (peerOnStore(region, to) !== null) return false;
  const fit = view.fit(row);
  const [replica, target] = [memberOn(fit, from), factsOf(view, to)];
  if (replica === undefined || target === undefined || !mayReplace(fit, replica, target) || !isSatisfied(fit))
    return false;
  if (!isFree(view, row) || !isHealthy(view, row) || view.flow(region.id).hotDegree > 0) return false;
  return sizeOf(row) > EMPTY_MIB || view.regions.length < EMPTY_MOVES_BELOW;
}
