import type { Rng } from '../../base/rng.ts';
import { isSatisfied, mayReplace } from '../../model/placement/fit.ts';
import { sum } from '../lists.ts';
import { type Copy, costOf, isLed, type Layout, type Placed, type Site, takesReplicas } from './layout.ts';

/** PD tries Regions at random too, and gives up on a pair of stores much sooner. */
const TRIES = 96;
/** Where PD leaves `tolerant-size-ratio` to itself, this share of the fullest store's Regions is tolerated, and at least one. */
const TOLERATED_SHARE = 0.005;
/** From so many Regions on, PD moves no empty ones. */
const EMPTY_MOVES_BELOW = 100;

/**
 * Moves replicas from the fullest store to the emptiest that may take them, until all differ by no more than PD tolerates
 * (pd: pkg/schedule/schedulers/balance_region.go and utils.go). PD picks the Regions at random, and so does this.
 *
 * Time matters to the count: while the emptiest store is at its limit, PD fills the next emptiest, and some replicas then move twice.
 */
export function balance(layout: Layout, tolerantSizeRatio: number, rng: Rng): void {
  const { regions } = layout;
  const sites = layout.sites.filter(({ isLost, isDead }) => !isLost && !isDead);
  const held = new Map(sites.map((site) => [site, [] as Placed[]]));
  for (const placed of regions)
    if (placed.region.mib > 1 || regions.length < EMPTY_MOVES_BELOW)
      for (const { site } of placed.copies) held.get(site)?.push(placed);
  const averageMib = Math.floor(sum(regions, ({ region }) => region.mib) / regions.length);
  // Pairs of stores between which nothing could move. They are tried again once the others are done.
  let fruitless = new Map(sites.map((site) => [site, new Set<Site>()]));

  // In minutes. The rule checker comes first, so its moves have used up the limits for a while.
  let now = 0;
  const addsAt = new Map(sites.map((site) => [site, site.gets.cost / site.addLimit]));
  const removesAt = new Map(sites.map((site) => [site, site.gives.cost / site.removeLimit]));
  const isFree = (at: ReadonlyMap<Site, number>, site: Site): boolean => (at.get(site) ?? 0) <= now;

  const moveOne = (): boolean => {
    const ratio =
      Math.ceil(tolerantSizeRatio) ||
      Math.max(1, TOLERATED_SHARE * Math.max(...sites.map(({ replicas }) => replicas)));
    const toleranceMib = 2 * Math.floor(averageMib * ratio);
    sites.sort((a, b) => a.mib - b.mib || a.id - b.id);
    const targets = sites.filter((site) => isFree(addsAt, site) && takesReplicas(site));
    for (const from of sites.toReversed().filter((site) => isFree(removesAt, site))) {
      const [own = [], tried] = [held.get(from), fruitless.get(from)];
      for (const to of targets) {
        if (from.mib - to.mib <= toleranceMib) break;
        if (tried?.has(to) === true) continue;
        const found = pick(layout, own, from, to, rng);
        if (found === null) {
          tried?.add(to);
          continue;
        }
        layout.copy(found.placed, [to], found.copy.role, 'balance', found.copy);
        own[found.index] = own.at(-1) ?? found.placed;
        own.pop();
        const cost = costOf(found.placed.region.mib);
        addsAt.set(to, now + cost / to.addLimit);
        removesAt.set(from, now + cost / from.removeLimit);
        held.get(to)?.push(found.placed);
        return true;
      }
    }
    return false;
  };

  // Each move brings two stores closer together, so this ends.
  for (let hasMoved = true; hasMoved; fruitless = new Map(sites.map((site) => [site, new Set()]))) {
    hasMoved = false;
    for (
      let next = now;
      next < Infinity;
      next = Math.min(...[...addsAt.values(), ...removesAt.values()].filter((at) => at > now))
    ) {
      now = next;
      while (moveOne()) hasMoved = true;
    }
  }
}

/** A follower if there is one, since moving a leader costs a transfer. */
function pick(layout: Layout, own: readonly Placed[], from: Site, to: Site, rng: Rng) {
  let leader: { placed: Placed; copy: Copy; index: number } | null = null;
  // The few Regions of a small store are all tried.
  const first = own.length === 0 ? 0 : rng.below(own.length);
  for (let i = 0; i < Math.min(TRIES, own.length); i++) {
    const index = own.length > TRIES ? rng.below(own.length) : (first + i) % own.length;
    const placed = own[index];
    const copy = placed?.copies.find(({ site }) => site === from);
    if (placed === undefined || copy === undefined || (leader !== null && copy.role === 'leader')) continue;
    if (
      placed.region.mib >= from.mib - to.mib ||
      placed.copies.some(({ site }) => site === to || site.isDead)
    )
      continue;
    const fit = layout.fitOf(placed);
    if (!isLed(placed) || !isSatisfied(fit) || !mayReplace(fit, copy, to)) continue;
    if (copy.role !== 'leader') return { placed, copy, index };
    leader = { placed, copy, index };
  }
  return leader;
}
