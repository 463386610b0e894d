import type { Rng } from '../../base/rng.ts';
import { areAllRulesSatisfied, mayReplaceReplica } from '../../model/placement/fit.ts';
import { sum } from '../lists.ts';
import { BalancingRateTracker } from './balancing-rate.ts';
import {
  type PlannedReplica,
  hasPlannedLeader,
  type ReplicaLayout,
  leaderStoreOfRegion,
  type PlannedRegion,
} from './layout.ts';
import type { PlannedStore } from './planned-store.ts';

/** How many random Regions are tried for a pair of stores. PD also tries Regions at random, and gives up much sooner. */
const TRIES_MAX = 48;
/** If `tolerant-size-ratio` is automatic, PD tolerates a difference of this share of the fullest store's Regions, and at least one Region. */
const TOLERATED_SHARE = 0.005;
/** In a cluster with at least this many Regions, PD does not move empty ones. */
const EMPTY_MOVES_BELOW = 100;

/**
 * Moves replicas from the store with the highest score to the lowest-scoring store that may take them, until all scores differ by no more
 * than PD tolerates (pd: pkg/schedule/schedulers/balance_region.go and utils.go). Like PD, it picks the Regions at random.
 *
 * Timing affects the number of moves: while the best target is at its store limit, PD fills the next best, and some replicas then move
 * twice.
 */
export function balanceReplicas(layout: ReplicaLayout, tolerantSizeRatio: number, rng: Rng): void {
  const { regions } = layout;
  const sites = layout.sites.filter(({ isLost, isDead }) => !isLost && !isDead);
  const regionsByStore = new Map(sites.map((site) => [site, [] as PlannedRegion[]]));
  for (const placed of regions)
    if (placed.region.mib > 1 || regions.length < EMPTY_MOVES_BELOW)
      for (const { site } of placed.copies) regionsByStore.get(site)?.push(placed);
  const averageMib = Math.floor(sum(regions, ({ region }) => region.mib) / regions.length);
  // Pairs of stores between which no replica could move. They are tried again once the other pairs are done.
  let failedTargets = new Map(sites.map((site) => [site, new Set<PlannedStore>()]));

  const rateTracker = new BalancingRateTracker(sites);

  const moveOne = (): boolean => {
    const ratio =
      Math.ceil(tolerantSizeRatio) ||
      Math.max(1, TOLERATED_SHARE * Math.max(...sites.map(({ replicas }) => replicas)));
    const toleranceMib = Math.floor(averageMib * ratio);
    sites.sort((a, b) => a.score - b.score || a.id - b.id);
    const targets = sites.filter((site) => rateTracker.mayAdd(site) && site.takesReplicas);
    const targetScores: number[] = [];
    for (const from of sites.toReversed()) {
      if (from.score <= (targets[0]?.score ?? Infinity)) break;
      if (!rateTracker.mayRemove(from) || (from.isReserved && !from.isFull)) continue;
      const [own = [], tried] = [regionsByStore.get(from), failedTargets.get(from)];
      const sourceScore = from.expectedScore(rateTracker.influenceOn(from, -1) - toleranceMib);
      for (const [i, to] of targets.entries()) {
        if (to.score >= sourceScore) break;
        if (tried?.has(to) === true) continue;
        if (
          sourceScore <= (targetScores[i] ??= to.expectedScore(rateTracker.influenceOn(to, 1) + toleranceMib))
        )
          continue;
        const chosenMove = pick(layout, own, from, to, rng);
        if (chosenMove === null) {
          tried?.add(to);
          continue;
        }
        rateTracker.begin(from, to, leaderStoreOfRegion(chosenMove.placed), chosenMove.placed.region.mib);
        layout.copy(chosenMove.placed, [to], chosenMove.copy.role, 'balance', chosenMove.copy);
        own[chosenMove.index] = own.at(-1) ?? chosenMove.placed;
        own.pop();

        regionsByStore.get(to)?.push(chosenMove.placed);
        return true;
      }
    }
    return false;
  };

  // Each move lowers the higher of two scores, so this loop terminates.
  for (let hasMoved = true; hasMoved; failedTargets = new Map(sites.map((site) => [site, new Set()]))) {
    hasMoved = false;
    do {
      while (moveOne()) hasMoved = true;
    } while (rateTracker.advance());
  }
}

/**
 * Picks a replica to move from one store to another; null if none is found. Prefers a follower, since moving a leader costs a leader
 * transfer.
 */
function pick(
  layout: ReplicaLayout,
  own: readonly PlannedRegion[],
  from: PlannedStore,
  to: PlannedStore,
  rng: Rng,
) {
  let leader: { placed: PlannedRegion; copy: PlannedReplica; index: number } | null = null;
  // Sample the store's Regions at random to find one to move; if it has few, try them all.
  const first = own.length === 0 ? 0 : rng.below(own.length);
  for (let i = 0; i < Math.min(TRIES_MAX, own.length); i++) {
    const index = own.length > TRIES_MAX ? rng.below(own.length) : (first + i) % own.length;
    const plannedRegion = own[index];
    const copy = plannedRegion?.copies.find(({ site }) => site === from);
    if (plannedRegion === undefined || copy === undefined || (leader !== null && copy.role === 'leader'))
      continue;
    if (plannedRegion.copies.some(({ site, staysSilent }) => site === to || staysSilent)) continue;
    const fit = layout.fitOf(plannedRegion);
    if (!mayReplaceReplica(fit, copy, to) || !hasPlannedLeader(plannedRegion) || !areAllRulesSatisfied(fit))
      continue;
    const { mib } = plannedRegion.region;
    if (Math.max(to.scoreAfter(mib), from.scoreAfter(-mib)) >= from.score) continue;
    if (copy.role !== 'leader') return { placed: plannedRegion, copy, index };
    leader = { placed: plannedRegion, copy, index };
  }
  return leader;
}
