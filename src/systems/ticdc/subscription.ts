import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { KeyRange, Region } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { Matcher } from './matcher.ts';
import type { LockedRange } from './range-lock.ts';

/** One Region's part of the span, before it is subscribed. */
export interface RegionTask {
  readonly region: Region;
  readonly leaderStore: StoreId;
  readonly range: KeyRange;
}

/** One live subscription. */
export interface Subscription {
  readonly requestId: number;
  readonly task: RegionTask;
  readonly lock: LockedRange;
  readonly process: ProcessId;
  readonly sinceUs: number;
  initialized: boolean;
  /** When its resolved ts last rose, or counted for the first time. */
  risenUs: number;
  readonly matcher: Matcher;
  /** As the store said it; the lock's checkpoint before the first. */
  published: Ts;
  /** Already lowered by the safe interval; the lock's checkpoint before the first. */
  resolved: Ts;
}

/** Why the resolved ts of this Region is no newer, outermost reason first. */
export function blameOf(
  { task, process, initialized, sinceUs, risenUs, published, matcher }: Subscription,
  nowUs: number,
): readonly ResolvedTsHoldReason[] {
  const { id } = task.region;
  if (!initialized)
    return [
      ['held.region-not-initialized', id, process],
      ['held.subscribed', nowUs - sinceUs],
    ];
  const region: ResolvedTsHoldReason = ['held.oldest-region', id, process];
  const lock = matcher.oldest();
  // The store publishes nothing above a lock's start ts; below it, something else holds.
  if (lock === null || lock.startTs > published) return [region];
  return [region, ['held.transaction-lock', lock.startTs, lock.key, nowUs - risenUs]];
}
