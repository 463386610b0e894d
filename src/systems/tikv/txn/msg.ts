import type { RegionId } from '../../../model/ids.ts';
import type { ReadMethod } from '../../../model/reads.ts';
import type { RegionEpoch } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import type { Message } from '../../../sim/actor.ts';
import type { RegionError } from '../msg.ts';

/** Transactional requests and answers (kvproto, kvrpcpb). Keys are the user's: `t1_r42` for a record. */

interface KvRequest extends Message {
  readonly request: number;
  /** Which call of the request, and which attempt of it; the answer repeats it. */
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

/** A request without what its way to a Region adds to it. */
export type Unrouted<M extends KvRequest> = M extends KvRequest
  ? Omit<M, Exclude<keyof KvRequest, 'kind'>>
  : never;

/** A lock that somebody ran into. */
export interface LockInfo {
  readonly key: string;
  readonly primary: string;
  readonly startTs: Ts;
  readonly ttlMs: number;
  readonly minCommitTs: Ts;
  readonly asyncCommit: boolean;
  /** Of the primary of an asynchronous commit. */
  readonly secondaries: readonly string[];
  readonly isPessimistic?: true;
}

/** Errors about keys, with the real names (kvrpcpb.KeyError; TiKV, storage::mvcc). */
export type KeyError =
  /** `others`: the locks on further keys of a prewrite. */
  | { readonly type: 'KeyIsLocked'; readonly lock: LockInfo; readonly others?: readonly LockInfo[] }
  | {
      readonly type: 'WriteConflict';
      readonly key: string;
      readonly startTs: Ts;
      readonly conflictStartTs: Ts;
      readonly conflictCommitTs: Ts;
      readonly reason: 'Optimistic' | 'SelfRolledBack' | 'PessimisticRetry';
    }
  | { readonly type: 'Deadlock'; readonly key: string; readonly cycle: readonly Ts[] }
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
  /** Records that the answer would rest on may have been collected. */
  | { readonly type: 'GCTooEarly'; readonly safePoint: Ts }
  | { readonly type: 'InvalidKeyMode'; readonly key: string };

/** Reads the newest version at or below `ts`. */
export interface KvGet extends KvRequest {
  readonly kind: 'kv.get';
  readonly key: string;
  readonly ts: Ts;
  /** Start ts of transactions whose locks need not be minded: they will commit later, or not at all. */
  readonly bypass: readonly Ts[];
  /** How a `reads` workload wants it served; absent for every other client. Any replica may serve the last two. */
  readonly mode?: 'leader' | 'replica' | 'stale';
  /** Its ts is of the past, and the reader compares it with the safe point of garbage collection. */
  readonly isOfPast?: boolean;
}

/** A client asks whether a store that did not answer is back. */
export interface KvHealth extends Message {
  readonly kind: 'kv.health';
}

export interface KvHealthResponse extends Message {
  readonly kind: 'kv.health-response';
}

export interface KvGetResponse extends KvResponse {
  readonly kind: 'kv.get-response';
  readonly value: string | null;
  /** How it was served, if the request had a `mode` and there is no error. */
  readonly way?: ReadMethod;
  /** Of the version read, TS_ZERO when there is none. */
  readonly commitTs: Ts;
}

/** Lists the Region's locks of transactions that began at or before `ts`, in key order. */
export interface KvScanLock extends KvRequest {
  readonly kind: 'kv.scan-lock';
  /** Where to begin; '' for the Region's start. */
  readonly startKey: string;
  readonly ts: Ts;
  readonly limit: number;
}

/** `keyError`: KeyIsLocked by a lock that is on its way into the log. */
export interface KvScanLockResponse extends KvResponse {
  readonly kind: 'kv.scan-lock-response';
  readonly locks: readonly LockInfo[];
}

export interface Mutation {
  /** `insert` demands that the key does not exist. */
  readonly op: 'put' | 'delete' | 'insert' | 'lock';
  readonly key: string;
  readonly value: string | null;
  /** Of a key that was locked by a fair request: the for-update ts that its lock must have. */
  readonly lockTs?: Ts | undefined;
}

export interface KvPrewrite extends KvRequest {
  readonly kind: 'kv.prewrite';
  /** Id of the cluster that a changefeed has copied it from (txn_source); absent: an application wrote it. */
  readonly source?: number | undefined;
  readonly startTs: Ts;
  readonly primary: string;
  readonly mutations: readonly Mutation[];
  readonly ttlMs: number;
  /** At least `startTs + 1`. */
  readonly minCommitTs: Ts;
  readonly asyncCommit: boolean;
  /** All keys but the primary, when the primary is among `mutations` of an asynchronous commit. */
  readonly secondaries: readonly string[];
  /** Of a pessimistic transaction, which has locked every key: the newest ts at which it did. */
  readonly forUpdateTs?: Ts | undefined;
  /** `mutations` are all that the transaction writes: commit them at once. */
  readonly onePc?: boolean;
}

export interface KvPrewriteResponse extends KvResponse {
  readonly kind: 'kv.prewrite-response';
  /** Of an asynchronous commit: the commit ts is at least this. TS_ZERO otherwise. */
  readonly minCommitTs: Ts;
  /** The keys are committed at this ts, by this request or an earlier one. */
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
  /** The transaction holds no lock yet, so its wait cannot close a cycle. */
  readonly isFirstLock: boolean;
  /** How long it may wait at the store, if the store allows that much. */
  readonly waitUs: number;
  /** A fair request names one key, and gets its lock even if it has a version above `forUpdateTs` (`WakeUpModeForceLock`). */
  readonly isFair?: true;
}

export interface KvPessimisticLockResponse extends KvResponse {
  readonly kind: 'kv.pessimistic-lock-response';
  readonly values: readonly (string | null)[];
  /** For a fair request: the lock's for-update ts, as of which the value was read. Above the request's own, it reports a conflict. */
  readonly lockTs?: Ts;
}

interface KvCleanup extends KvRequest {
  /** It is also meant for the transaction's other locks in this Region. */
  readonly wholeRegion?: true;
}

/** Removes a transaction's pessimistic locks from keys, and no other kind of lock. It leaves no record. */
export interface KvPessimisticRollback extends KvCleanup {
  readonly kind: 'kv.pessimistic-rollback';
  readonly keys: readonly string[];
  readonly startTs: Ts;
}

export interface KvPessimisticRollbackResponse extends KvResponse {
  readonly kind: 'kv.pessimistic-rollback-response';
}

/** One transaction waits for another. */
export interface WaitFor {
  readonly waiterTs: Ts;
  readonly holderTs: Ts;
}

/** A store tells the deadlock detector that a wait has begun, or that it is over. */
export interface KvDetect extends Message, WaitFor {
  readonly kind: 'kv.detect' | 'kv.detect-clean-up';
}

/** Only where the wait closes a cycle, or (null) the store that was told is not the detector. */
export interface KvDetectResponse extends Message, WaitFor {
  readonly kind: 'kv.detect-response';
  readonly cycle: readonly Ts[] | null;
}

export interface KvCommit extends KvRequest {
  readonly kind: 'kv.commit';
  readonly keys: readonly string[];
  readonly startTs: Ts;
  readonly commitTs: Ts;
  /** On the second cluster: upstream commit ts of the change that each key carries; TS_ZERO upstream (hidden ground truth). */
  readonly sourceTs: readonly Ts[];
}

export interface KvCommitResponse extends KvResponse {
  readonly kind: 'kv.commit-response';
}

/** The transaction gives up: its locks go, and nobody may lock these keys for it again. */
export interface KvRollback extends KvRequest {
  readonly kind: 'kv.rollback';
  readonly keys: readonly string[];
  readonly startTs: Ts;
}

export interface KvRollbackResponse extends KvResponse {
  readonly kind: 'kv.rollback-response';
}

/** Asks a primary what became of its transaction, and ends it when its time is over. */
export interface KvCheckTxnStatus extends KvRequest {
  readonly kind: 'kv.check-txn-status';
  readonly primary: string;
  readonly startTs: Ts;
  /** Whoever asks reads at this ts; TS_ZERO: a writer. */
  readonly callerStartTs: Ts;
  readonly currentTs: Ts;
  /** A transaction of which there is no trace is rolled back. */
  readonly rollbackIfNotExist: boolean;
  /** The lock that was run into is pessimistic. Its transaction may not have begun to commit, and needs no rollback record. */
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
  /** It committed at this ts; TS_ZERO otherwise. */
  readonly commitTs: Ts;
  /** It is rolled back, or with `resolvesPessimistic` has no claim to its pessimistic locks any more. */
  readonly rolledBack: boolean;
  /** The primary's lock while the transaction is alive (or is an expired asynchronous commit). */
  readonly lock: LockInfo | null;
}

/** Asks secondaries of an asynchronous commit; one that is not locked will not be any more. */
export interface KvCheckSecondaryLocks extends KvRequest {
  readonly kind: 'kv.check-secondary-locks';
  readonly keys: readonly string[];
  readonly startTs: Ts;
}

export interface KvCheckSecondaryLocksResponse extends KvResponse {
  readonly kind: 'kv.check-secondary-locks-response';
  /** How many of the keys are locked; with all of them the transaction is committed. */
  readonly locked: number;
  readonly minCommitTs: Ts;
  /** Found committed; TS_ZERO otherwise. */
  readonly commitTs: Ts;
}

/** Carries a decision over to keys: commit at `commitTs`, or TS_ZERO for rollback. Keys without the lock stay as they are. */
export interface KvResolveLock extends KvCleanup {
  readonly kind: 'kv.resolve-lock';
  readonly startTs: Ts;
  readonly commitTs: Ts;
  readonly keys: readonly string[];
}

export interface KvResolveLockResponse extends KvResponse {
  readonly kind: 'kv.resolve-lock-response';
}

/** A transaction that takes long says that it is still alive. */
export interface KvTxnHeartBeat extends KvRequest {
  readonly kind: 'kv.txn-heart-beat';
  readonly primary: string;
  readonly startTs: Ts;
  readonly adviseTtlMs: number;
}

export interface KvTxnHeartBeatResponse extends KvResponse {
  readonly kind: 'kv.txn-heart-beat-response';
  readonly ttlMs: number;
}

/** The first phase of a flashback: the Region refuses transactions until the second is over. */
export interface KvPrepareFlashback extends KvRequest {
  readonly kind: 'kv.prepare-flashback';
}

/** The second: rolls all locks back, and gives each record a new version with its value as of `version`. One batch a request. */
export interface KvFlashback extends KvRequest {
  readonly kind: 'kv.flashback';
  readonly version: Ts;
  readonly startTs: Ts;
  readonly commitTs: Ts;
}

export interface KvFlashbackResponse extends KvResponse {
  readonly kind: 'kv.flashback-response';
  /** `more`: ask again. */
  readonly outcome: 'done' | 'more' | 'FlashbackNotPrepared';
}

/** What does not go through the scheduler. */
export type TxnReadMessage = KvGet | KvScanLock;
export type TxnReadResponse = KvGetResponse | KvScanLockResponse;

/** What does: everything but reads. */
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
