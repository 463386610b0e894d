import type { Rng } from '../../base/rng.ts';
import { isSatisfied, mayReplace } from '../../model/placement/fit.ts';
import { sum } from '../lists.ts';
import { Clock } from './clock.ts';
import { type Copy, isLed, type Layout, leaderOf, type Placed, type Site, takesReplicas } from './layout.ts';

/** PD tries Regions at random too, and gives up on a pair of stores much sooner. */
const TRIES = 48;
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

  const clock = new Clock(sites);

  const moveOne = (): boolean => {
    const ratio =
      Math.ceil(tolerantSizeRatio) ||
      Math.max(1, TOLERATED_SHARE * Math.max(...sites.map(({ replicas }) => replicas)));
    const toleranceMib = 2 * Math.floor(averageMib * ratio);
    sites.sort((a, b) => a.mib - b.mib || a.id - b.id);
    const targets = sites.filter((site) => clock.mayAdd(site) && takesReplicas(site));
    for (const from of sites.toReversed().filter((site) => clock.mayRemove(site))) {
      const [own = [], tried] = [held.get(from), fruitless.get(from)];
      for (const to of targets) {
        if (from.mib - to.mib <= toleranceMib) break;
        if (tried?.has(to) === true || clock.sizeOf(from, -1) - clock.sizeOf(to, 1) <= toleranceMib) continue;
        const found = pick(layout, own, from, to, rng);
        if (found === null) {
          tried?.add(to);
          continue;
        }
        clock.begin(from, to, leaderOf(found.placed), found.placed.region.mib);
        layout.copy(found.placed, [to], found.copy.role, 'balance', found.copy);
        own[found.index] = own.at(-1) ?? found.placed;
        own.pop();

        held.get(to)?.push(found.placed);
        return true;
      }
    }
    return false;
  };

  // Each move brings two stores closer together, so this ends.
  for (let hasMoved = true; hasMoved; fruitless = new Map(sites.map((site) => [site, new Set()]))) {
    hasMoved = false;
    do {
      while (moveOne()) hasMoved = true;
    } while (clock.advance());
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
    if (!mayReplace(fit, copy, to) || !isLed(placed) || !isSatisfied(fit)) continue;
    if (copy.role !== 'leader') return { placed, copy, index };
    leader = { placed, copy, index };
  }
  return leader;
}
