import { sum } from './lists.ts';
import { MINUTE } from './time.ts';

const EMPTY_MIB = 1;
const SMALL_MIB = 20;

/**
 * What moving a replica of this size counts against a store limit: nothing for an empty Region, and a fifth for a small one
 * (pd: pkg/core/storelimit/store_limit.go, pkg/schedule/operator/influence.go).
 */
export function storeLimitCostOfMove(mib: number): number {
  if (mib <= EMPTY_MIB) return 0;
  return mib <= SMALL_MIB ? 0.2 : 1;
}

/** A replica on a store that is Down costs no more than a small one to remove (pd: pkg/schedule/operator/step.go, RemovePeer). */
export function storeLimitCostOfRemoval(mib: number, isDown: boolean): number {
  return storeLimitCostOfMove(isDown ? Math.min(mib, SMALL_MIB) : mib);
}

/** The value of a store limit that is lifted, as `store delete` sets it for `remove-peer`. PD treats a limit of 0 the same way. */
export const LIFTED_STORE_LIMIT = 100_000_000;

/**
 * Returns the minimum time in which stores with these per-minute limits move replicas of the total `cost`. Each store starts with one
 * second's worth of tokens, and at least one Region's.
 */
export function minMoveMsUnderStoreLimits(cost: number, limits: readonly number[]): number {
  if (limits.length === 0 || limits.some((limit) => limit >= LIFTED_STORE_LIMIT)) return 0;
  const savedUp = sum(limits, (limit) => Math.max(1, limit / 60));
  return Math.max(0, (MINUTE * (cost - savedUp)) / sum(limits, Number));
}
