import type { AwaitedReply } from '../../../model/awaited.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { TxnPhase } from '../../../model/txn.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { TxnWrite } from './host.ts';
import type { LockResolution } from './lock-resolution.ts';
import type { CommitOptions } from './sizes.ts';

/** A key that is being read, or a batch of keys that is being locked, prewritten, committed or rolled back. Immutable. */
export interface Item {
  /** The key of a read, or the first key of a batch. */
  readonly key: string;
  /** The batch's writes. Empty for a read. */
  readonly writes: readonly TxnWrite[];
  readonly state: 'open' | 'done' | 'blocked' | 'asleep';
  /** The resolution of the lock that blocks this item, or null. */
  readonly resolution: LockResolution | null;
}

/**
 * The state of a running transaction. Immutable.
 *
 *     start-ts ─▶ read ─▶ prewrite ─▶ commit-ts ─▶ commit (primary) ─▶ secondaries ─▶ end
 *        ▲                   │            ▲            │ CommitTsExpired
 *        │                   │            └────────────┤
 *        └──── rollback ◀────┴── conflict, rolled back ┘
 *
 * An async commit goes from `read` through `min-commit-ts` and `prewrite` to `secondaries`, and a one-phase commit ends with its
 * `prewrite`. `cleanup` is the rollback of a transaction that was given up.
 *
 * A pessimistic statement is `lock` in place of `read`, with `for-update-ts` after a conflict or a deadlock. `release` frees the locks of a
 * transaction that has nothing to write. An interactive transaction is `idle` between its statements.
 */
export interface TxnWork {
  readonly phase: TxnPhase;
  readonly startTs: Ts;
  /** The time at which `startTs` arrived (monotonic µs), used to estimate PD's current time. */
  readonly startedUs: number;
  readonly items: readonly Item[];
  /** The number of the plan's statements that have started. */
  readonly statements: number;
  /** The values read for the keys of the started statements. */
  readonly values: readonly (string | null)[];
  /** The for-update ts of a pessimistic transaction. Undefined for an optimistic one. */
  readonly forUpdateTs: Ts | undefined;
  /** The kind of locks that the transaction may hold on the stores. */
  readonly locks: 'none' | 'pessimistic' | 'prewritten';
  /** True if the current statement locks a single key with fair locking. */
  readonly isFair: boolean;
  /** True while the current statement frees its locks after a deadlock, before it is repeated. */
  readonly isUnlocking: boolean;
  /** The time since which the current statement has waited for a pessimistic lock (monotonic µs), or null. */
  readonly waitsSinceUs: number | null;
  /** The transaction's mutations, primary first. Until its commit starts, a pessimistic transaction keeps its statements' keys here. */
  readonly mutations: readonly TxnWrite[];
  /** The mutations that are not yet in a batch of the current phase. */
  readonly queue: readonly TxnWrite[];
  readonly options: CommitOptions;
  /** The TTL of the transaction's locks, counted from the start ts. */
  readonly ttlMs: number;
  readonly minCommitTs: Ts;
  readonly commitTs: Ts;
  /** The start ts of each transaction whose locks reads may ignore, because it will commit after this snapshot or not at all. */
  readonly bypass: readonly Ts[];
  /** The number of backoffs on locks so far. */
  readonly waits: number;
  /** The time of the next heartbeat to the primary (monotonic µs), or Infinity if the heartbeats have stopped. */
  readonly nextHeartbeatUs: number;
  /** The time since which a heartbeat has waited for its timestamp (monotonic µs), or null. */
  readonly heartbeatAskedUs: number | null;
  /** True if a heartbeat is in flight. */
  readonly isHeartbeatInFlight: boolean;
  /** The reason for the rollback. */
  readonly error: ClientFailure;
  /** True if the transaction may be retried after the rollback. */
  readonly mayRetry: boolean;
  /** The deadline for retries (monotonic µs): a conflict after this time fails the transaction instead of restarting it. */
  readonly retriesUntilUs: number;
}

export const INITIAL_WORK: TxnWork = {
  phase: 'start-ts',
  startTs: TS_ZERO,
  startedUs: 0,
  items: [],
  statements: 0,
  values: [],
  forUpdateTs: undefined,
  locks: 'none',
  isFair: false,
  isUnlocking: false,
  waitsSinceUs: null,
  mutations: [],
  queue: [],
  options: { lockTtlMs: 0, asyncCommit: false, onePc: false, keepAlive: false },
  ttlMs: 0,
  minCommitTs: TS_ZERO,
  commitTs: TS_ZERO,
  bypass: [],
  waits: 0,
  nextHeartbeatUs: 0,
  heartbeatAskedUs: null,
  isHeartbeatInFlight: false,
  error: ['failure.rolled-back'],
  mayRetry: false,
  retriesUntilUs: 0,
};

export function waitsForTs({ phase }: TxnWork): boolean {
  return (
    phase === 'start-ts' || phase === 'for-update-ts' || phase === 'min-commit-ts' || phase === 'commit-ts'
  );
}

export function readItems(keys: readonly string[]): Item[] {
  return keys.map((key) => ({ key, writes: [], state: 'open', resolution: null }));
}

export function withItem(work: TxnWork, index: number, change: Partial<Item>): TxnWork {
  return { ...work, items: work.items.map((item, i) => (i === index ? { ...item, ...change } : item)) };
}

export function allDone(work: TxnWork): boolean {
  return work.queue.length === 0 && work.items.every((item) => item.state === 'done');
}

/** Returns the locks that a caller waits for, or none if it is not running a transaction. */
export function awaitedLocks(work: Partial<TxnWork> | null): AwaitedReply[] {
  const items = work?.startTs === undefined ? [] : (work.items ?? []);
  const lockWaits = items.flatMap(({ state, resolution }): AwaitedReply[] =>
    resolution === null || (state !== 'asleep' && state !== 'blocked')
      ? []
      : [{ on: 'lock', key: resolution.lock.key, startTs: resolution.lock.startTs }],
  );
  return work?.phase === 'lock' && work.isUnlocking !== true
    ? [...lockWaits, { on: 'grant', startTs: work.startTs ?? TS_ZERO }]
    : lockWaits;
}
