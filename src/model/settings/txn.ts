import { US_PER_MS, US_PER_S } from '../time.ts';
import { booleanSetting, enumSetting, intervalSetting } from './setting.ts';

/** Settings of pessimistic transactions. Optimistic ones use none of them. */
export const TXN_SETTINGS = {
  /**
   * Where a leader keeps a pessimistic lock: in its `memory` only, in the Raft log but acknowledged once proposed (`pipelined`), or
   * acknowledged once applied (`sync`). TiKV: `pessimistic-txn.in-memory` and `pessimistic-txn.pipelined`.
   */
  pessimisticLocks: enumSetting(['memory', 'pipelined', 'sync'], 'memory'),
  /**
   * A statement on one key keeps its place in the queue: a release hands it the lock, although the key has a newer version by then. Otherwise
   * it must ask again, and a later request may get there first. TiDB: `tidb_pessimistic_txn_fair_locking`.
   */
  fairLocking: booleanSetting(true),
  /**
   * How long a pessimistic transaction's locks outlive its last heartbeat. It sends a heartbeat at half of this. client-go:
   * `ManagedLockTTL`.
   */
  managedTtlUs: intervalSetting(20 * US_PER_S, 2 * US_PER_S),
  /** How long a request waits for a lock at the store, before its client checks on the holder. TiKV: `wait-for-lock-timeout`. */
  lockWaitUs: intervalSetting(1 * US_PER_S, 100 * US_PER_MS),
  /** How long a statement waits for locks in total. TiDB: `innodb_lock_wait_timeout`. */
  lockWaitTimeoutUs: intervalSetting(50 * US_PER_S, 5 * US_PER_S),
};
