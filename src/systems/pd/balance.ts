import type { PdSchedulerName } from '../../model/config.ts';
import type { StoreId } from '../../model/ids.ts';
import { PRIORITY } from '../../model/operator-priority.ts';
import type { Priority } from '../../model/operator-priority.ts';
import { areAllRulesSatisfied, mayReplaceReplica } from '../../model/placement/fit.ts';
import { isSpecialUseStore } from '../../model/placement/labels.ts';
import { isInJointConsensus, peerOnStore } from '../../model/region.ts';
import type { Advice, ClusterInfo } from './cluster-info.ts';
import {
  factsOf,
  mayBalanceLeader,
  isHealthy,
  memberOn,
  sizeOf,
  takesLeaders,
  takesReplicas,
} from './cluster-info.ts';
import type { RegionRow } from './operators.ts';
import { EMPTY_MIB } from './store-stats.ts';

/**
 * A scheduler that balances the cluster (pd: pkg/schedule/schedulers). It proposes at most one operator per round. It ignores differences
 * between stores that are within a tolerance, because a move would cost more than it gains.
 */
export type BalanceScheduler = (info: ClusterInfo, pick: (count: number) => number) => Advice;

/** The heartbeats in a row for which a Region must be hot before it is moved. */
const HOT_DEGREE_MIN = 3;
/** The default of tolerant-size-ratio for leaders. It applies to both stores, so leader counts may differ by twice this number. */
const LEADER_TOLERANCE = 5;
/**
 * The default tolerance for differences in store size, in thousandths of the highest Region count of any store. The result is a number of
 * average-sized Regions, and at least one.
 */
const SIZE_TOLERANCE_PERMILLE = 5;
/** The factor by which the net size of a store's moves in progress widens the balance tolerance, so that not too many moves start at once. */
const MOVING_WEIGHT = 5;
/** Empty Regions are balanced only in a cluster with fewer Regions than this. */
const EMPTY_MOVES_BELOW = 100;

/** Transfers a leader from a store with many leaders to a store with few. */
const balanceLeader: BalanceScheduler = (info, pick) => {
  const { leaders } = info.load();
  const tolerance =
    2 * (info.config.tolerantSizeRatio === 0 ? LEADER_TOLERANCE : info.config.tolerantSizeRatio);
  const count = (store: StoreId): number => leaders.get(store) ?? 0;
  const sources = ranked(info, leaders, ({ state }) => state === 'up').reverse();
  const targets = ranked(info, leaders, takesLeaders);
  for (const from of sources) {
    for (const to of targets) {
      if (count(from) - count(to) <= tolerance) break;
      const rows = info.regions.filter(
        (row) => row.leaderStore === from && isFree(info, row) && mayBalanceLeader(info, row, to),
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

/** Moves a replica from a store with a high region score to one with a low score, if placement rules and isolation are no worse off. */
const balanceRegion: BalanceScheduler = (info, pick) => {
  const { peers, movingMib } = info.load();
  const tolerance = sizeTolerance(info, Math.max(0, ...peers.values()));
  const inFlightMib = (store: StoreId): number => movingMib.get(store) ?? 0;
  const marginMibOf = (store: StoreId): number => MOVING_WEIGHT * Math.abs(inFlightMib(store)) + tolerance;
  const scores = new Map(info.stores.map(({ store }) => [store, info.score(store)]));
  const sources = ranked(info, scores, ({ state }) => state === 'up').reverse();
  const targets = ranked(
    info,
    scores,
    (each) => takesReplicas(each) && !isSpecialUseStore(each) && !info.isLowOnSpace(each.store),
  );
  const raisedTargetScores = new Map(targets.map((store) => [store, info.score(store, marginMibOf(store))]));
  for (const from of sources) {
    if (!info.mayChange('remove', from)) continue;
    const loweredSourceScore = info.score(from, -marginMibOf(from));
    const regionsOnStore = info.regions.filter(({ region }) => peerOnStore(region, from) !== null);
    for (const to of targets) {
      if (loweredSourceScore <= (raisedTargetScores.get(to) ?? 0) || !info.mayChange('add', to)) continue;
      const rows = regionsOnStore.filter((row) => mayMove(info, row, from, to));
      // Prefer followers, because moving a leader costs a leader transfer.
      const followers = rows.filter((row) => row.leaderStore !== from);
      const candidateRegions = followers.length > 0 ? followers : rows;
      const row = candidateRegions[pick(candidateRegions.length)];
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
  if (info.score(from, inFlightMib(from) - tolerance) > info.score(to, inFlightMib(to) + tolerance))
    return ['rest.nothing-to-move', from];
  const roundedScore = (store: StoreId): number => Math.round(scores.get(store) ?? 0);
  return info.isWeighted
    ? ['rest.scores-even', from, roundedScore(from), to, roundedScore(to)]
    : ['rest.sizes-even', from, roundedScore(from), to, roundedScore(to), 2 * tolerance];
};

/**
 * Returns the tolerance for differences in store size, in MiB: the average Region size times tolerant-size-ratio. If that is not set, the
 * tolerance is one average Region, or more if a store has very many Regions.
 */
function sizeTolerance({ config, regions }: ClusterInfo, mostPeers: number): number {
  const total = regions.reduce((sum, row) => sum + sizeOf(row), 0);
  const averageRegionSize = Math.floor(total / Math.max(1, regions.length));
  if (config.tolerantSizeRatio > 0) return averageRegionSize * config.tolerantSizeRatio;
  return Math.floor(
    Math.max(averageRegionSize, (averageRegionSize * mostPeers * SIZE_TOLERANCE_PERMILLE) / 1_000),
  );
}

/** Spreads the leaders of hot Regions across stores. */
const balanceHot: BalanceScheduler = (info) => {
  const hotRegions = info.regions.filter((row) => info.flow(row.region.id).hotDegree >= HOT_DEGREE_MIN);
  if (hotRegions.length === 0) return ['rest.no-hot-region'];
  const loads = new Map<StoreId, number>(info.stores.map(({ store }) => [store, 0]));
  for (const row of info.regions)
    loads.set(row.leaderStore, (loads.get(row.leaderStore) ?? 0) + info.flow(row.region.id).opsPerS);
  for (const from of ranked(info, loads, ({ state }) => state === 'up').reverse()) {
    const ledRegions = hotRegions
      .filter((row) => row.leaderStore === from && isFree(info, row, PRIORITY.high))
      .sort((a, b) => info.flow(b.region.id).opsPerS - info.flow(a.region.id).opsPerS);
    for (const row of ledRegions) {
      const opsPerS = info.flow(row.region.id).opsPerS;
      const to = ranked(info, loads, takesLeaders).find(
        (store) =>
          // Transfer only if that narrows the gap between the two stores' loads.
          (loads.get(from) ?? 0) - (loads.get(store) ?? 0) > opsPerS && mayBalanceLeader(info, row, store),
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

/** Returns the balance schedulers, in the order in which they run. */
export function balancers(): readonly (readonly [PdSchedulerName, BalanceScheduler])[] {
  return [
    ['hot-region', balanceHot],
    ['balance-leader', balanceLeader],
    ['balance-region', balanceRegion],
  ];
}

/** Returns the `suitable` stores in ascending order of their value in `counts`, such as a leader count or a region score. */
function ranked(
  info: ClusterInfo,
  counts: ReadonlyMap<StoreId, number>,
  suitable: (facts: ClusterInfo['stores'][number]) => boolean,
): StoreId[] {
  return info.stores
    .filter(suitable)
    .map(({ store }) => store)
    .sort((a, b) => (counts.get(a) ?? 0) - (counts.get(b) ?? 0) || a - b);
}

function isFree(info: ClusterInfo, { region }: RegionRow, priority?: Priority): boolean {
  return !info.busy(region.id, priority) && !isInJointConsensus(region);
}

/** True if the Region's replica on `from` may move to `to`. The checks that fail most often come first. */
function mayMove(info: ClusterInfo, row: RegionRow, from: StoreId, to: StoreId): boolean {
  const { region } = row;
  if (peerOnStore(region, to) !== null) return false;
  const fit = info.fit(row);
  const [replica, target] = [memberOn(fit, from), factsOf(info, to)];
  if (
    replica === undefined ||
    target === undefined ||
    !mayReplaceReplica(fit, replica, target) ||
    !areAllRulesSatisfied(fit)
  )
    return false;
  if (!isFree(info, row) || !isHealthy(info, row) || info.flow(region.id).hotDegree > 0) return false;
  return sizeOf(row) > EMPTY_MIB || info.regions.length < EMPTY_MOVES_BELOW;
}
