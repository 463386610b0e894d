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
  /** The time at which the subscription's resolved ts last advanced, or at which it was created or initialized. */
  advancedAtUs: number;
  readonly matcher: Matcher;
  /** The last resolved ts as the store sent it. Before the first, the range lock's checkpoint. */
  published: Ts;
  /** The last resolved ts minus the safe interval. Before the first, the range lock's checkpoint. */
  resolved: Ts;
}

/** Returns the reasons that hold back this Region's resolved ts, outermost first. */
export function blameOf(
  { task, process, initialized, sinceUs, advancedAtUs, published, matcher }: Subscription,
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
  // The resolved ts cannot pass a lock's start ts. If it has not reached that ts yet, the lock is not what holds it back.
  if (lock === null || lock.startTs > published) return [region];
  return [region, ['held.transaction-lock', lock.startTs, lock.key, nowUs - advancedAtUs]];
}
