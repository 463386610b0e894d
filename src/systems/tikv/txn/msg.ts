import type { RegionId } from '../../../model/ids.ts';
import type { ReadMethod } from '../../../model/reads.ts';
import type { RegionEpoch } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import type { Message } from '../../../sim/actor.ts';
import type { RegionError } from '../msg.ts';

/** Transactional requests and responses (kvproto, kvrpcpb). Keys are user keys, such as `t1_r42` for a record. */

interface KvRequest extends Message {
  readonly request: number;
  /** Identifies this TiKV request and its attempt among those of the client's operation (`request`). The response echoes it. */
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
}

interface KvResponse extends Message {
  readonly request: number;
  readonly call: number;
  readonly error: RegionError | null;
  readonly keyError: KeyError | null;
}

/** A request without the fields that the client adds when it routes the request to a Region. */
export type Unrouted<M extends KvRequest> = M extends KvRequest
  ? Omit<M, Exclude<keyof KvRequest, 'kind'>>
  : never;

/** Describes a lock that a request has encountered. */
export interface LockInfo {
  readonly key: string;
  readonly primary: string;
  readonly startTs: Ts;
  readonly ttlMs: number;
  readonly minCommitTs: Ts;
  readonly asyncCommit: boolean;
  /** The secondary keys, if this is the primary lock of an async commit. */
  readonly secondaries: readonly string[];
  readonly isPessimistic?: true;
}

/** A cycle of waits that a request would close. */
export interface Deadlock {
  /** The request's transaction comes first. Each waits for the next, and the last for the first. */
  readonly cycle: readonly Ts[];
  /** The key, locked by the first transaction of `cycle`, that the last one is waiting for (TiKV: `deadlock_key_hash`). */
  readonly deadlockKey: string;
}

/** Errors about keys, with the real names (kvrpcpb.KeyError; TiKV, storage::mvcc). */
export type KeyError =
  /** `others` has the locks found on further keys of a prewrite. */
  | { readonly type: 'KeyIsLocked'; readonly lock: LockInfo; readonly others?: readonly LockInfo[] }
  | {
      readonly type: 'WriteConflict';
      readonly key: string;
      readonly startTs: Ts;
      readonly conflictStartTs: Ts;
      readonly conflictCommitTs: Ts;
      readonly reason: 'Optimistic' | 'SelfRolledBack' | 'PessimisticRetry';
    }
  | ({ readonly type: 'Deadlock'; readonly key: string } & Deadlock)
  | { readonly type: 'PessimisticLockNotFound' | 'PessimisticLockRolledBack'; readonly key: string }
  | { readonly type: 'AlreadyExist'; readonly key: string }
  | { readonly type: 'TxnLockNotFound'; readonly key: string; readonly startTs: Ts }
  | { readonly type: 'TxnNotFound'; readonly primary: string; readonly startTs: Ts }
  | { readonly type: 'Committed'; readonly key: string; readonly startTs: Ts; readonly commitTs: Ts }
  | {
      readonly type: 'CommitTsExpired';
      readonly key: string;
      readonly startTs: Ts;
      readonly attemptedCommitTs: Ts;
      readonly minCommitTs: Ts;
    }
  /** Records that the reply depends on may have been garbage-collected. */
  | { readonly type: 'GCTooEarly'; readonly safePoint: Ts }
  | { readonly type: 'InvalidKeyMode'; readonly key: string };

/** Reads the newest version at or below `ts`. */
export interface KvGet extends KvRequest {
  readonly kind: 'kv.get';
  readonly key: string;
  readonly ts: Ts;
  /** The start ts of each transaction whose locks the read may ignore, because it will commit later or not at all. */
  readonly bypass: readonly Ts[];
  /** The read mode of a `reads` workload; absent for other clients. Any replica may serve `replica` and `stale` reads. */
  readonly mode?: 'leader' | 'replica' | 'stale';
  /** True if the read is at a past timestamp, which the client itself checks against the GC safe point. */
  readonly isOfPast?: boolean;
}

/** A client's health check of a store that has stopped responding. */
export interface KvHealth extends Message {
  readonly kind: 'kv.health';
}

export interface KvHealthResponse extends Message {
  readonly kind: 'kv.health-response';
}

export interface KvGetResponse extends KvResponse {
  readonly kind: 'kv.get-response';
  readonly value: string | null;
  /** The method by which the read was served. Set if the request had a `mode` and succeeded. */
  readonly way?: ReadMethod;
  /** The commit ts of the version read, or TS_ZERO if there is none. */
  readonly commitTs: Ts;
}

/** Lists the Region's locks of transactions that began at or before `ts`, in key order. Pessimistic locks are omitted. */
export interface KvScanLock extends KvRequest {
  readonly kind: 'kv.scan-lock';
  /** The first key to scan, or '' for the Region's start. */
  readonly startKey: string;
  readonly ts: Ts;
  readonly limit: number;
}

/** The locks found. `keyError` is KeyIsLocked if the range has a memory lock of a prewrite that is not applied yet. */
export interface KvScanLockResponse extends KvResponse {
  readonly kind: 'kv.scan-lock-response';
  readonly locks: readonly LockInfo[];
}

export interface Mutation {
  /** The operation. `insert` requires that the key does not exist. */
  readonly op: 'put' | 'delete' | 'insert' | 'lock';
  readonly key: string;
  readonly value: string | null;
  /** For a key locked with fair locking: the for-update ts that its lock must have. */
  readonly lockTs?: Ts | undefined;
}

export interface KvPrewrite extends KvRequest {
  readonly kind: 'kv.prewrite';
  /** The id of the cluster that a changefeed copied the transaction from (txn_source). Absent if an application wrote it. */
  readonly source?: number | undefined;
  readonly startTs: Ts;
  readonly primary: string;
  readonly mutations: readonly Mutation[];
  readonly ttlMs: number;
  /** The lower bound of the commit ts, at least `startTs + 1`. */
  readonly minCommitTs: Ts;
  readonly asyncCommit: boolean;
  /** All keys but the primary, when the primary is among `mutations` of an asynchronous commit. */
  readonly secondaries: readonly string[];
  /** For a pessimistic transaction, which has locked every key: its latest for-update ts. */
  readonly forUpdateTs?: Ts | undefined;
  /** True for a one-phase commit: `mutations` are all of the transaction's writes, and are committed at once. */
  readonly onePc?: boolean;
}

export interface KvPrewriteResponse extends KvResponse {
  readonly kind: 'kv.prewrite-response';
  /** For an async commit, the lower bound of the commit ts. TS_ZERO otherwise. */
  readonly minCommitTs: Ts;
  /** The commit ts, if this request or an earlier one has committed the keys. */
  readonly commitTs?: Ts;
}

/** Locks keys, and reads them as of `forUpdateTs`. */
export interface KvPessimisticLock extends KvRequest {
  readonly kind: 'kv.pessimistic-lock';
  readonly keys: readonly string[];
  readonly primary: string;
  readonly startTs: Ts;
  readonly forUpdateTs: Ts;
  readonly ttlMs: number;
  /** True if this is the only key that the transaction has asked for, so that its wait cannot close a cycle. */
  readonly isFirstLock: boolean;
  /** The longest time that the request may wait at the store. The store's own limit applies too. */
  readonly waitUs: number;
  /**
   * True for fair locking: the request names one key, and gets its lock even with a version above `forUpdateTs` (`WakeUpModeForceLock`).
   */
  readonly isFair?: true;
}

export interface KvPessimisticLockResponse extends KvResponse {
  readonly kind: 'kv.pessimistic-lock-response';
  readonly values: readonly (string | null)[];
  /** With fair locking: the lock's for-update ts, as of which the value was read. */
  readonly lockTs?: Ts;
  /** With fair locking: true if there was a write conflict, so that `lockTs` is above the request's for-update ts. */
  readonly hasConflict?: boolean;
}

interface KvCleanup extends KvRequest {
  /** True if the request also applies to the transaction's other locks in this Region. */
  readonly wholeRegion?: true;
}

/** Removes a transaction's pessimistic locks from keys, and no other kind of lock. It leaves no record. */
export interface KvPessimisticRollback extends KvCleanup {
  readonly kind: 'kv.pessimistic-rollback';
  /** If set, locks with a later for-update ts are kept, since a retried statement has acquired them again. */
  readonly forUpdateTs?: Ts | undefined;
  readonly keys: readonly string[];
  readonly startTs: Ts;
}

interface KvPessimisticRollbackResponse extends KvResponse {
  readonly kind: 'kv.pessimistic-rollback-response';
}

/** An edge of the wait-for graph: one transaction waits for another's lock. */
export interface WaitFor {
  readonly waiterTs: Ts;
  readonly holderTs: Ts;
  readonly key: string;
}

/** A store's report to the deadlock detector that a wait has started or ended. */
export interface KvDetect extends Message, WaitFor {
  readonly kind: 'kv.detect' | 'kv.detect-clean-up';
}

/** The deadlock detector's answer. It is sent only for a deadlock, or with a null `deadlock` by a store that is not the detector. */
export interface KvDetectResponse extends Message, WaitFor {
  readonly kind: 'kv.detect-response';
  readonly deadlock: Deadlock | null;
}

export interface KvCommit extends KvRequest {
  readonly kind: 'kv.commit';
  readonly keys: readonly string[];
  readonly startTs: Ts;
  readonly commitTs: Ts;
  /**
   * For each key, the original commit ts of a change copied from another cluster, else TS_ZERO. The store only traces it, for the checks.
   */
  readonly sourceTs: readonly Ts[];
}

interface KvCommitResponse extends KvResponse {
  readonly kind: 'kv.commit-response';
}

/** Rolls a transaction back on these keys: removes its locks, and prevents it from locking them again. */
export interface KvRollback extends KvRequest {
  readonly kind: 'kv.rollback';
  readonly keys: readonly string[];
  readonly startTs: Ts;
}

interface KvRollbackResponse extends KvResponse {
  readonly kind: 'kv.rollback-response';
}

/** Checks a transaction's status at its primary key, and rolls the transaction back if its TTL has expired. */
export interface KvCheckTxnStatus extends KvRequest {
  readonly kind: 'kv.check-txn-status';
  readonly primary: string;
  readonly startTs: Ts;
  /** The caller's read timestamp, or TS_ZERO if the caller is a writer. */
  readonly callerStartTs: Ts;
  readonly currentTs: Ts;
  /** True to roll the transaction back if its primary has neither its lock nor its write record. */
  readonly rollbackIfNotExist: boolean;
  /** True if the encountered lock is pessimistic. Its transaction may not have begun to commit, and needs no rollback record. */
  readonly resolvesPessimistic?: boolean;
}

export interface KvCheckTxnStatusResponse extends KvResponse {
  readonly kind: 'kv.check-txn-status-response';
  readonly action:
    | 'NoAction'
    | 'TTLExpireRollback'
    | 'TTLExpirePessimisticRollback'
    | 'LockNotExistRollback'
    | 'LockNotExistDoNothing'
    | 'MinCommitTsPushed';
  /** The commit ts if the transaction has committed, else TS_ZERO. */
  readonly commitTs: Ts;
  /** True if the transaction is rolled back or, with `resolvesPessimistic`, if its pessimistic locks may be removed. */
  readonly rolledBack: boolean;
  /** The primary's lock while the transaction is alive (or is an expired asynchronous commit). */
  readonly lock: LockInfo | null;
}

/** Checks the secondary locks of an async commit. A key without its lock or a commit record is rolled back, so it can never be locked. */
export interface KvCheckSecondaryLocks extends KvRequest {
  readonly kind: 'kv.check-secondary-locks';
  readonly keys: readonly string[];
  readonly startTs: Ts;
}

export interface KvCheckSecondaryLocksResponse extends KvResponse {
  readonly kind: 'kv.check-secondary-locks-response';
  /** The number of keys that are locked. If all secondaries are, the transaction is committed. */
  readonly locked: number;
  readonly minCommitTs: Ts;
  /** The commit ts if a key was found committed, else TS_ZERO. */
  readonly commitTs: Ts;
}

/** Commits a transaction's locks at `commitTs`, or rolls them back if that is TS_ZERO. Keys without its lock are unchanged. */
export interface KvResolveLock extends KvCleanup {
  readonly kind: 'kv.resolve-lock';
  readonly startTs: Ts;
  readonly commitTs: Ts;
  readonly keys: readonly string[];
}

interface KvResolveLockResponse extends KvResponse {
  readonly kind: 'kv.resolve-lock-response';
}

/** Extends the TTL of a long-running transaction's primary lock. */
export interface KvTxnHeartBeat extends KvRequest {
  readonly kind: 'kv.txn-heart-beat';
  readonly primary: string;
  readonly startTs: Ts;
  readonly adviseTtlMs: number;
}

interface KvTxnHeartBeatResponse extends KvResponse {
  readonly kind: 'kv.txn-heart-beat-response';
  readonly ttlMs: number;
}

/** The first phase of a flashback. The Region then rejects transactions until the second phase has ended. */
export interface KvPrepareFlashback extends KvRequest {
  readonly kind: 'kv.prepare-flashback';
}

/**
 * The second phase of a flashback: rolls back all locks, and rewrites each record with its value as of `version`, one batch per request.
 */
export interface KvFlashback extends KvRequest {
  readonly kind: 'kv.flashback';
  readonly version: Ts;
  readonly startTs: Ts;
  readonly commitTs: Ts;
}

export interface KvFlashbackResponse extends KvResponse {
  readonly kind: 'kv.flashback-response';
  /** The result of this batch. After `more`, the client must repeat the request. */
  readonly outcome: 'done' | 'more' | 'FlashbackNotPrepared';
}

/** The requests that bypass the transaction scheduler. */
export type TxnReadMessage = KvGet | KvScanLock;
export type TxnReadResponse = KvGetResponse | KvScanLockResponse;

/** The requests that go through the transaction scheduler: all except reads. */
export type TxnCommandMessage =
  | KvPessimisticLock
  | KvPessimisticRollback
  | KvPrewrite
  | KvCommit
  | KvRollback
  | KvCheckTxnStatus
  | KvCheckSecondaryLocks
  | KvResolveLock
  | KvPrepareFlashback
  | KvFlashback
  | KvTxnHeartBeat;

export type TxnResponse =
  | TxnReadResponse
  | KvPessimisticLockResponse
  | KvPessimisticRollbackResponse
  | KvPrewriteResponse
  | KvCommitResponse
  | KvRollbackResponse
  | KvCheckTxnStatusResponse
  | KvCheckSecondaryLocksResponse
  | KvResolveLockResponse
  | KvFlashbackResponse
  | KvTxnHeartBeatResponse;

export type TxnMessage =
  | TxnReadMessage
  | TxnCommandMessage
  | TxnResponse
  | KvHealth
  | KvDetect
  | KvDetectResponse;
