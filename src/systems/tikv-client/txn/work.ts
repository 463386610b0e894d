import type { AwaitedReply } from '../../../model/awaited.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { TxnWrite } from './host.ts';
import type { Inquiry } from './lock-inquiry.ts';
import type { CommitOptions } from './sizes.ts';

/** A key that is being read, or a batch of keys that is being locked, committed or rolled back. Frozen. */
export interface Item {
  /** Of a batch, the first. */
  readonly key: string;
  /** Empty for a read. */
  readonly writes: readonly TxnWrite[];
  readonly state: 'open' | 'done' | 'blocked' | 'asleep';
  /** What is being found out about a lock in its way. */
  readonly obstacle: Inquiry | null;
}

/**
 * How far a transaction is. Replaced, never changed.
 *
 *     start-ts ─▶ read ─▶ prewrite ─▶ commit-ts ─▶ commit (primary) ─▶ secondaries ─▶ end
 *        ▲                   │            ▲            │ CommitTsExpired
 *        │                   │            └────────────┤
 *        └──── rollback ◀────┴── conflict, rolled back ┘
 *
 * An async commit goes from `read` through `min-commit-ts` and `prewrite` to `secondaries`. `cleanup` is the rollback of a transaction
 * that was given up.
 */
export interface TxnWork {
  readonly phase:
    | 'start-ts'
    | 'read'
    | 'min-commit-ts'
    | 'prewrite'
    | 'commit-ts'
    | 'commit'
    | 'secondaries'
    | 'rollback'
    | 'cleanup';
  readonly startTs: Ts;
  /** When `startTs` came (monotonic µs): what time it is now follows from both, as in client-go's oracle. */
  readonly startedUs: number;
  readonly items: readonly Item[];
  readonly values: readonly (string | null)[];
  /** In key order; the first is the primary. */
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
  /** The name of the error for which it rolls back, and whether the same is tried again. */
  readonly error: string;
  readonly again: boolean;
}

export const FRESH: TxnWork = {
  phase: 'start-ts',
  startTs: TS_ZERO,
  startedUs: 0,
  items: [],
  values: [],
  mutations: [],
  queue: [],
  options: { lockTtlMs: 0, asyncCommit: false, keepAlive: false },
  ttlMs: 0,
  minCommitTs: TS_ZERO,
  commitTs: TS_ZERO,
  bypass: [],
  waits: 0,
  beatUs: 0,
  isBeating: false,
  error: '',
  again: false,
};

export function waitsForTs({ phase }: TxnWork): boolean {
  return phase === 'start-ts' || phase === 'min-commit-ts' || phase === 'commit-ts';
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
  return items.flatMap(({ state, obstacle }) =>
    obstacle === null || (state !== 'asleep' && state !== 'blocked')
      ? []
      : { on: 'lock' as const, key: obstacle.lock.key, startTs: obstacle.lock.startTs },
  );
}
