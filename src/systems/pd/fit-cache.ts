import type { RegionFit } from '../../model/placement/fit.ts';
import type { Region } from '../../model/region.ts';
import type { Member } from './cluster-info.ts';
import type { RegionRow } from './operators.ts';

/**
 * Caches each Region's fit, the assignment of its replicas to placement rules. Most Regions do not change between patrol rounds, and
 * refitting them took half the time of a large run. The cache is not part of PD's state: an entry is used only while all its inputs are
 * unchanged, so the simulation's saved states (keyframes) need not hold it.
 */
const FIT_CACHE = new WeakMap<Region, Entry>();

interface Entry extends Pick<RegionRow, 'leaderStore' | 'pending' | 'down'> {
  readonly cacheKey: string;
  readonly fit: RegionFit<Member>;
}

/**
 * Returns the assignment of the Region's replicas to placement rules (fit), from the cache if that is valid. `cacheKey` encodes the stores
 * and the rules. A fit with surplus replicas is not cached, because it also depends on the stores' sizes.
 */
export function cachedFit(
  row: RegionRow,
  cacheKey: string,
  compute: () => RegionFit<Member>,
): RegionFit<Member> {
  const { region, leaderStore, pending, down } = row;
  const cachedEntry = FIT_CACHE.get(region);
  if (
    cachedEntry?.cacheKey === cacheKey &&
    cachedEntry.leaderStore === leaderStore &&
    String(cachedEntry.pending) === String(pending) &&
    String(cachedEntry.down) === String(down)
  )
    return cachedEntry.fit;
  const fit = compute();
  if (fit.orphans.length === 0) FIT_CACHE.set(region, { cacheKey, leaderStore, pending, down, fit });
  return fit;
}
