import { InFlightMap } from '../../base/in-flight.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Lock } from './txn-records.ts';

export interface KeyGuard {
  readonly region: RegionId;
  /** The user key, not encoded. */
  readonly key: string;
  readonly ts: Ts;
  readonly sinceUs: number;
}

/**
 * The concurrency manager: key guards of writes in flight, over the whole store (R-GLOBAL-MIN-LOCK). A guard is taken before the write's
 * timestamp and dropped after its callback, so a resolved ts that respects the smallest guard stays below every write that has yet to be
 * applied.
 */
export class ConcurrencyManager {
  /**
   * The guards by their write's timestamp, which is unique on this store. The request id is not: a client's retry may put the same request
   * in flight twice. Timestamps are taken in ascending order, so the first guard has the minimum.
   */
  private guards = new InFlightMap<Ts, KeyGuard>();
  /** The locks of async and one-phase commits that are not applied yet, by encoded key. They are few, and not ordered by ts. */
  private readonly txn = new Map<string, { readonly guard: KeyGuard; readonly lock: Lock }>();
  /** The largest timestamp of any read or resolved ts so far (TiKV's max_ts). */
  maxTs: Ts = TS_ZERO;

  lock(dataTs: Ts, guard: KeyGuard): void {
    this.guards.set(dataTs, guard);
  }

  /** Releases a guard. Returns false if there was none. */
  unlock(dataTs: Ts): boolean {
    return this.guards.delete(dataTs);
  }

  /** Makes a lock visible to readers before it is applied. */
  lockTxn(encodedKey: string, guard: KeyGuard, lock: Lock): void {
    this.txn.set(encodedKey, { guard, lock });
  }

  unlockTxn(encodedKey: string): void {
    this.txn.delete(encodedKey);
  }

  txnLock(encodedKey: string): Lock | null {
    return this.txn.get(encodedKey)?.lock ?? null;
  }

  /** Yields the in-memory locks of transactions with their encoded keys, in insertion order. */
  *txnLocks(): Iterable<readonly [string, Lock]> {
    for (const [key, { lock }] of this.txn) yield [key, lock];
  }

  updateMaxTs(ts: Ts): void {
    if (ts > this.maxTs) this.maxTs = ts;
  }

  /** Returns the guard with the smallest timestamp, which bounds the resolved ts, or null if no write is in flight. */
  oldest(): KeyGuard | null {
    // The first guard is the smallest: guards are inserted in ts order, and flushing the timestamp cache only raises later ones.
    let oldestGuard: KeyGuard | null = null;
    for (const guard of this.guards.values()) {
      oldestGuard = guard;
      break;
    }
    for (const { guard } of this.txn.values())
      if (oldestGuard === null || guard.ts < oldestGuard.ts) oldestGuard = guard;
    return oldestGuard;
  }

  /** Returns the guards of raw writes in timestamp order. */
  all(): IterableIterator<KeyGuard> {
    return this.guards.values();
  }

  get size(): number {
    return this.guards.size + this.txn.size;
  }

  clone(): ConcurrencyManager {
    const copy = new ConcurrencyManager();
    copy.guards = new InFlightMap(this.guards);
    for (const [key, heldLock] of this.txn) copy.txn.set(key, heldLock);
    copy.maxTs = this.maxTs;
    return copy;
  }
}
