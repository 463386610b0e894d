import type { RegionFit } from '../../model/placement/fit.ts';
import type { Region } from '../../model/region.ts';
import type { Member } from './cluster-info.ts';
import type { RegionRow } from './operators.ts';

/**
 * Most Regions are the same in every round, and fitting them again took half of a large run. The cache is no state of PD: an entry is
 * used only while everything that it was computed from is unchanged, so keyframes need not hold it.
 */
const FITS = new WeakMap<Region, Entry>();

interface Entry extends Pick<RegionRow, 'leaderStore' | 'pending'> {
  readonly circumstances: string;
  readonly fit: RegionFit<Member>;
}

/** `circumstances` spells out the stores and the rules. Which replica is surplus also depends on the stores' sizes, so such a fit is not kept. */
export function cachedFit(
  row: RegionRow,
  circumstances: string,
  compute: () => RegionFit<Member>,
): RegionFit<Member> {
  const { region, leaderStore, pending } = row;
  const known = FITS.get(region);
  if (
    known?.circumstances === circumstances &&
    known.leaderStore === leaderStore &&
    String(known.pending) === String(pending)
  )
    return known.fit;
  const fit = compute();
  if (fit.orphans.length === 0) FITS.set(region, { circumstances, leaderStore, pending, fit });
  return fit;
}
