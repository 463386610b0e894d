import type { AwaitedReply } from '../../../model/awaited.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { TxnPhase } from '../../../model/txn.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { TxnWrite } from './host.ts';
import type { LockResolution } from './lock-resolution.ts';
import type { CommitOptions } from './sizes.ts';

/** A key that is being read, or a batch of keys that is being locked, committed or rolled back. Frozen. */
export interface Item {
  /** Of a batch, the first. */
  readonly key: string;
  /** Empty for a read. */
  readonly writes: readonly TxnWrite[];
  readonly state: 'open' | 'done' | 'blocked' | 'asleep';
  /** What is being found out about a lock in its way. */
  readonly obstacle: LockResolution | null;
}

/**
 * How far a transaction is. Replaced, never changed.
 *
 *     start-ts ─▶ read ─▶ prewrite ─▶ commit-ts ─▶ commit (primary) ─▶ secondaries ─▶ end
 *        ▲                   │            ▲            │ CommitTsExpired
 *        │                   │            └────────────┤
 *        └──── rollback ◀────┴── conflict, rolled back ┘
 *
 * An async commit goes from `read` through `min-commit-ts` and `prewrite` to `secondaries`, and a one-phase commit ends with its
 * `prewrite`. `cleanup` is the rollback of a transaction that was given up.
 *
 * A pessimistic statement is `lock` in place of `read`, with `for-update-ts` after a conflict. `release` frees the locks of a transaction
 * that has nothing to write. One that an application drives is `idle` between its statements.
 */
export interface TxnWork {
  readonly phase: TxnPhase;
  readonly startTs: Ts;
  /** When `startTs` came (monotonic µs): what time it is now follows from both. */
  readonly startedUs: number;
  readonly items: readonly Item[];
  /** How many of the plan's statements it has begun. */
  readonly statements: number;
  /** Of the keys of those statements. */
  readonly values: readonly (string | null)[];
  /** Only a pessimistic transaction has one. */
  readonly forUpdateTs: Ts | undefined;
  /** What it may have left at the stores. */
  readonly locks: 'none' | 'pessimistic' | 'prewritten';
  /** Its statement locks one key, with fair locking. */
  readonly isFair: boolean;
  /** Since when its statement has waited for a pessimistic lock (monotonic µs). */
  readonly waitsSinceUs: number | null;
  /** The first is the primary. Until it commits, a pessimistic transaction has the keys of its statements here. */
  readonly mutations: readonly TxnWrite[];
  /** Those that are in no batch of this phase yet. */
  readonly queue: readonly TxnWrite[];
  readonly options: CommitOptions;
  /** The TTL of its locks, which counts from the start ts. */
  readonly ttlMs: number;
  readonly minCommitTs: Ts;
  readonly commitTs: Ts;
  /** Transactions that will commit after this one's snapshot, or not at all. */
  readonly bypass: readonly Ts[];
  /** Waits for locks so far. */
  readonly waits: number;
  /** Next sign of life to the primary (monotonic µs). */
  readonly beatUs: number;
  /** A heartbeat has no answer yet. */
  readonly isBeating: boolean;
  /** Why it rolls back, and whether the same is tried again. */
  readonly error: ClientFailure;
  readonly again: boolean;
  /** Until when a transaction that was aborted by another one is started again (monotonic µs). */
  readonly retriesUntilUs: number;
}

export const FRESH: TxnWork = {
  phase: 'start-ts',
  startTs: TS_ZERO,
  startedUs: 0,
  items: [],
  statements: 0,
  values: [],
  forUpdateTs: undefined,
  locks: 'none',
  isFair: false,
  waitsSinceUs: null,
  mutations: [],
  queue: [],
  options: { lockTtlMs: 0, asyncCommit: false, onePc: false, keepAlive: false },
  ttlMs: 0,
  minCommitTs: TS_ZERO,
  commitTs: TS_ZERO,
  bypass: [],
  waits: 0,
  beatUs: 0,
  isBeating: false,
  error: ['failure.rolled-back'],
  again: false,
  retriesUntilUs: 0,
};

export function waitsForTs({ phase }: TxnWork): boolean {
  return (
    phase === 'start-ts' || phase === 'for-update-ts' || phase === 'min-commit-ts' || phase === 'commit-ts'
  );
}

export function readItems(keys: readonly string[]): Item[] {
  return keys.map((key) => ({ key, writes: [], state: 'open', obstacle: null }));
}

export function withItem(work: TxnWork, index: number, change: Partial<Item>): TxnWork {
  return { ...work, items: work.items.map((item, i) => (i === index ? { ...item, ...change } : item)) };
}

export function allDone(work: TxnWork): boolean {
  return work.queue.length === 0 && work.items.every((item) => item.state === 'done');
}

/** The locks that a caller has run into; none if its work is no transaction. */
export function awaitedLocks(work: Partial<TxnWork> | null): AwaitedReply[] {
  const items = work?.startTs === undefined ? [] : (work.items ?? []);
  const met = items.flatMap(({ state, obstacle }): AwaitedReply[] =>
    obstacle === null || (state !== 'asleep' && state !== 'blocked')
      ? []
      : [{ on: 'lock', key: obstacle.lock.key, startTs: obstacle.lock.startTs }],
  );
  return work?.phase === 'lock' ? [...met, { on: 'grant', startTs: work.startTs ?? TS_ZERO }] : met;
}
