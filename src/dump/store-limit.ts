const EMPTY_MIB = 1;
const SMALL_MIB = 20;

/**
 * What moving a replica of this size counts against a store limit: nothing for an empty Region, and a fifth for a small one
 * (pd: pkg/core/storelimit/store_limit.go, pkg/schedule/operator/influence.go).
 */
export function costOf(mib: number): number {
  if (mib <= EMPTY_MIB) return 0;
  return mib <= SMALL_MIB ? 0.2 : 1;
}
