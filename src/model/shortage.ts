import type { StoreId } from './ids.ts';
import type { SimTime } from './time.ts';

/** A period after the loss of a store in which some upstream Region had fewer voters on running stores than its placement rules ask for. */
export interface ReplicaShortage {
  readonly since: SimTime;
  /** When every Region had all its voters again; null while some still lack one. */
  readonly until: SimTime | null;
  /** How many Regions lack a voter now. */
  readonly regions: number;
  /** The stores that were stopped when the shortage began. */
  readonly stores: readonly StoreId[];
  /** True if the shortage ended while its stores were still stopped, which means that PD replaced their replicas. */
  readonly isRepaired: boolean;
}

/**
 * Returns the time from the start of the first replica shortage between `from` and `to` to the end of the last: 0 if there is none, and
 * null if one still lasts at `to`.
 */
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
