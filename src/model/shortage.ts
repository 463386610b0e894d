import type { StoreId } from './ids.ts';
import type { SimTime } from './time.ts';

/** A period after the loss of a store in which some upstream Region had fewer voters on running stores than its placement rules ask for. */
export interface ReplicaShortage {
  readonly since: SimTime;
  /** When every Region was whole again; null while some are short. */
  readonly until: SimTime | null;
  /** How many Regions are short now. */
  readonly regions: number;
  /** The stores that were stopped when it began. */
  readonly stores: readonly StoreId[];
  /** True if it ended with those stores still stopped, so that PD's repair ended it. */
  readonly isRepaired: boolean;
}

/** Returns the time from the first shortage between `from` and `to` until the last has ended: 0 without one, and null if one lasts at `to`. */
export function timeUntilWholeUs(
  shortages: readonly ReplicaShortage[],
  from: SimTime,
  to: SimTime,
): number | null {
  const inRange = shortages.filter(({ since, until }) => since <= to && (until ?? Infinity) > from);
  const [first] = inRange;
  if (first === undefined) return 0;
  const end = inRange.at(-1)?.until ?? Infinity;
  return end > to ? null : end - Math.max(from, first.since);
}
