import type { Ts } from '../../../model/ts.ts';
import { TS_MAX } from '../../../model/ts.ts';
import type { Modify } from '../txn-changes.ts';
import { changesKey, decodeLock } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';

/** A transaction's lock that holds back a Region's resolved ts. */
export interface TrackedLock {
  /** The encoded key. */
  readonly key: string;
  readonly startTs: Ts;
  readonly sinceUs: number;
}

/**
 * The transaction locks of one observed Region: a lock may commit at any ts above its start ts, so the Region's
 * resolved ts never exceeds the smallest start ts.
 *
 *     pending ──the incremental scan has read the lock family──▶ prepared
 *        │ changes are buffered                                     │ changes take effect
 *        └───────────── buffered changes, in order ────────────────▶┘
 */
export class LockTracker {
  private locks = new Map<string, TrackedLock>();
  /**
   * The lock changes since the incremental scan's snapshot, buffered until the scan has read the existing locks. A null `lock` means that
   * the lock was released.
   */
  private buffered: { readonly key: string; readonly lock: TrackedLock | null }[] = [];
  private ready = false;

  /** True once the tracker knows the locks that existed before the Region was observed. */
  get prepared(): boolean {
    return this.ready;
  }

  get size(): number {
    return this.locks.size;
  }

  prepare(existing: readonly { readonly key: string; readonly lock: Lock }[], nowUs: number): void {
    for (const { key, lock } of existing) this.locks.set(key, { key, startTs: lock.startTs, sinceUs: nowUs });
    this.ready = true;
    for (const { key, lock } of this.buffered) this.change(key, lock);
    this.buffered = [];
  }

  track(key: string, startTs: Ts, nowUs: number): void {
    const trackedLock = this.locks.get(key);
    // A lock that is written again, with another ttl or min commit ts, is the same lock.
    if (trackedLock?.startTs === startTs) return;
    this.note(key, { key, startTs, sinceUs: nowUs });
  }

  untrack(key: string): void {
    this.note(key, null);
  }

  /** Returns the lock with the smallest start ts, or null. Takes O(locks) time. */
  oldest(): TrackedLock | null {
    let oldestLock: TrackedLock | null = null;
    for (const lock of this.locks.values()) {
      if (oldestLock === null || lock.startTs < oldestLock.startTs) oldestLock = lock;
    }
    return oldestLock;
  }

  /** Returns the bound that the locks put on the resolved ts, or TS_MAX without locks. */
  minTs(): Ts {
    return this.oldest()?.startTs ?? TS_MAX;
  }

  all(): IterableIterator<TrackedLock> {
    return this.locks.values();
  }

  clone(): LockTracker {
    const copy = new LockTracker();
    copy.locks = new Map(this.locks);
    copy.buffered = this.buffered.slice();
    copy.ready = this.ready;
    return copy;
  }

  private note(key: string, lock: TrackedLock | null): void {
    if (this.ready) this.change(key, lock);
    else this.buffered.push({ key, lock });
  }

  private change(key: string, lock: TrackedLock | null): void {
    if (lock === null) this.locks.delete(key);
    else this.locks.set(key, lock);
  }
}

export function trackLocks(modifies: readonly Modify[], tracker: LockTracker, nowUs: number): void {
  for (const { cf, key, value } of modifies) {
    if (cf !== 'lock') continue;
    const lock = value === null ? null : decodeLock(value);
    if (lock === null) tracker.untrack(key);
    else if (changesKey(lock)) tracker.track(key, lock.startTs, nowUs);
  }
}
