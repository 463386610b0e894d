import type { ProcessId, RegionId, StoreId } from './ids.ts';
import type { Quantiles } from './quantiles.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { ClientFailure, TxnPurpose } from './words/clients.ts';

export const TXN_MODES = ['optimistic', 'pessimistic'] as const;
export type TxnMode = (typeof TXN_MODES)[number];

/** How a newly installed TiDB runs a transaction. */
export const TIDB_DEFAULTS = { mode: 'pessimistic', asyncCommit: true, onePc: true } as const;

export type CommitProtocol = 'onePc' | 'async' | 'twoPc';

export type AbortReason = 'conflict' | 'deadlock' | 'lockTimeout' | 'lockLost' | 'other';

const ABORT_REASONS: ReadonlyMap<string, AbortReason> = new Map([
  ['WriteConflict', 'conflict'],
  ['AlreadyExist', 'conflict'],
  ['Deadlock', 'deadlock'],
  ['LockWaitTimeout', 'lockTimeout'],
  ['PessimisticLockNotFound', 'lockLost'],
]);

/** Classifies the error that aborted a transaction; null for a rollback that the application requested. */
export function abortReasonOf(error: ClientFailure): AbortReason | null {
  if (error[0] === 'failure.rolled-back') return null;
  return (error[0] === 'failure.error' ? ABORT_REASONS.get(error[1]) : undefined) ?? 'other';
}

/** Transaction statistics. They count each attempt that wrote something or tried to, whether by a workload or begun with `txnBegin`. */
export interface TransactionsReport {
  readonly committed: Readonly<Record<CommitProtocol, number>>;
  readonly aborted: Readonly<Record<AbortReason, number>>;
  /** The time from the first wait for a pessimistic lock until it was granted or given up; null if no wait has ended. */
  readonly lockWait: Quantiles | null;
  readonly named: readonly NamedTxnReport[];
}

export interface NamedTxnReport {
  readonly id: string;
  readonly state: 'open' | 'committed' | 'aborted' | 'unknown';
  readonly protocol: CommitProtocol | null;
  /** Why the transaction aborted; null if it did not, and after `txnRollback`. */
  readonly error: AbortReason | null;
  /** The transaction's start ts; null until PD has granted it. */
  readonly startTs: Ts | null;
  readonly commitTs: Ts | null;
  readonly endedAtMs: number | null;
  /** How long the transaction held the resolved ts back: from its first prewritten lock until its last one was gone, or until now. */
  readonly heldMs: number;
}

/** An open transaction, as its client sees it. */
export interface OpenTxn {
  readonly client: ProcessId;
  readonly request: number;
  /** The name that a user gave the transaction in `txnBegin`; null for a workload's transaction. */
  readonly name: string | null;
  readonly startTs: Ts;
  readonly since: SimTime;
  readonly says: TxnPurpose;
  readonly mode: TxnMode;
  readonly phase: TxnPhase;
  /** The number of keys that the transaction has locked or asked to lock; from its commit on, the number that it writes. */
  readonly keys: number;
}

/** The phases of a transaction in its client. `systems/tikv-client/txn/work.ts` shows how they follow each other. */
export type TxnPhase =
  | 'start-ts'
  | 'idle'
  | 'read'
  | 'lock'
  | 'for-update-ts'
  | 'release'
  | 'min-commit-ts'
  | 'prewrite'
  | 'commit-ts'
  | 'commit'
  | 'secondaries'
  | 'rollback'
  | 'cleanup';

/** What one transaction has locked on one replica: a single key, or many keys of one kind from `firstKey` to `lastKey`. */
export interface LockRow {
  readonly store: StoreId;
  readonly region: RegionId;
  readonly startTs: Ts;
  /** The kind of lock. `memory` and `logged` are pessimistic locks: only in this leader's memory, or applied from the Raft log. */
  readonly kind: 'memory' | 'logged' | 'prewritten';
  /** The first and the last locked key, as user keys. */
  readonly firstKey: string;
  readonly lastKey: string;
  readonly count: number;
  /** The transaction's primary key, which may be in another Region. */
  readonly primary: string;
}

export interface LockWaitRow {
  readonly startTs: Ts;
  readonly key: string;
  readonly holderTs: Ts;
}

/** The transactions of the upstream cluster at one moment. A lock whose transaction is not in `open` has lost its client. */
export interface TransactionsRow {
  readonly open: readonly OpenTxn[];
  readonly locks: readonly LockRow[];
  /** The lock waits: requests that wait at a store, and clients that have run into a lock. */
  readonly waits: readonly LockWaitRow[];
}

export function isCommitting({ phase }: Pick<OpenTxn, 'phase'>): boolean {
  return ['min-commit-ts', 'prewrite', 'commit-ts', 'commit', 'secondaries'].includes(phase);
}

/** A transaction with fewer locks in a Region is resolved key by key. client-go of 8.5: `resolve-lock-lite-threshold`. */
export const RESOLVE_LITE_KEYS = 16;
