import { compareStrings } from '../../base/compare.ts';
import { rangesOverlap, type KeyRange } from '../../model/region.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { SpanFrontier, smallerEnd } from './frontier.ts';

export interface LockedRange extends KeyRange {
  readonly region: RegionId;
  readonly version: number;
}

export type LockResult =
  /** The range is now locked. Changes to all its keys have been received up to `checkpoint`. */
  | { readonly type: 'success'; readonly checkpoint: Ts }
  /** A Region of the same or a newer version holds part of the range. PD must be asked again for the Regions of `uncovered`, the rest. */
  | { readonly type: 'stale'; readonly uncovered: readonly KeyRange[] }
  /** Subscriptions of older Region versions hold parts of the range. Try again when one is released. */
  | { readonly type: 'wait' };

/**
 * Ensures one subscription per key (R-RANGE-LOCK). A Region's range is locked before it is subscribed, and each key's checkpoint outlives
 * the subscription that reached it (migration: cdc/pkg/regionspan/region_range_lock.go).
 */
export class RangeLock {
  private locked: readonly LockedRange[] = [];
  private checkpoints: SpanFrontier;

  constructor(
    private readonly range: KeyRange,
    start: Ts,
  ) {
    this.checkpoints = new SpanFrontier(range, start);
  }

  /** Tries to lock a Region's range. With `exclusive` false, R-RANGE-LOCK is off and the lock always succeeds. */
  tryLock(wanted: LockedRange, exclusive: boolean): LockResult {
    const overlappingLocks = exclusive ? this.locked.filter((heldRange) => conflicts(heldRange, wanted)) : [];
    if (overlappingLocks.length === 0) {
      this.locked = [...this.locked, wanted];
      return { type: 'success', checkpoint: this.checkpoints.minIn(wanted) };
    }
    if (overlappingLocks.some((held) => held.version >= wanted.version)) {
      return { type: 'stale', uncovered: subtract(wanted, overlappingLocks) };
    }
    return { type: 'wait' };
  }

  /** Unlocks a range whose changes have been received up to `checkpoint`. */
  unlock(held: LockedRange, checkpoint: Ts): void {
    this.locked = this.locked.filter((other) => !sameLock(other, held));
    this.checkpoints.forward(held, checkpoint);
  }

  get heldRanges(): readonly LockedRange[] {
    return this.locked;
  }

  clone(): RangeLock {
    const copy = new RangeLock(this.range, 0 as Ts);
    copy.locked = this.locked;
    copy.checkpoints = this.checkpoints.clone();
    return copy;
  }
}

/** True if the two locks overlap or are for the same Region. */
function conflicts(held: LockedRange, wanted: LockedRange): boolean {
  return rangesOverlap(held, wanted) || held.region === wanted.region;
}

function sameLock(a: LockedRange, b: LockedRange): boolean {
  return (
    a.region === b.region && a.version === b.version && a.startKey === b.startKey && a.endKey === b.endKey
  );
}

/** Returns the parts of `range` that are outside all of `covers`, in key order. */
function subtract(range: KeyRange, covers: readonly KeyRange[]): readonly KeyRange[] {
  const sortedRanges = [...covers].sort((a, b) => compareStrings(a.startKey, b.startKey));
  const uncoveredRanges: KeyRange[] = [];
  let cursor = range.startKey;
  for (const cover of sortedRanges) {
    if (!rangesOverlap({ startKey: cursor, endKey: range.endKey }, cover)) continue;
    if (cover.startKey > cursor)
      uncoveredRanges.push({ startKey: cursor, endKey: smallerEnd(cover.startKey, range.endKey) });
    if (cover.endKey === '') return uncoveredRanges;
    if (cover.endKey > cursor) cursor = cover.endKey;
    if (range.endKey !== '' && cursor >= range.endKey) return uncoveredRanges;
  }
  uncoveredRanges.push({ startKey: cursor, endKey: range.endKey });
  return uncoveredRanges;
}
