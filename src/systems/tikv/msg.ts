import type { CaptureId, ChangefeedId, PeerId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region, RegionEpoch } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { BusyReason, ClientFailure } from '../../model/words/clients.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { Message } from '../../sim/actor.ts';
import type { TxnMessage } from './txn/msg.ts';

/** Messages a TiKV store takes and gives. */

/* ---- between stores ---------------------------------------------------------------------------------- */

/** Raft messages of many Regions on one connection, flushed together (raftstore.raft-msg-flush-interval). */
export interface RaftBatch extends Message {
  readonly kind: 'raft.batch';
  readonly items: readonly RegionRaftMessage[];
  /** With hybrid clocks: the largest resolved ts that the sender has heard of (R-HLC-RESOLVED). */
  readonly promised?: Ts;
}

export interface RegionRaftMessage {
  readonly region: RegionId;
  readonly fromPeer: PeerId;
  readonly fromStore: StoreId;
  readonly toPeer: PeerId;
  /** Sender's epoch: a receiver with a newer one drops, an unknown peer is created lazily from it. */
  readonly epoch: RegionEpoch;
  readonly startKey: string;
  readonly endKey: string;
  readonly message: RaftMessage;
  /** With a broadcast: the stores of those it is to be passed on to. An agent may have yet to hear of a new member. */
  readonly targets?: readonly StoreId[] | undefined;
}

export interface LeaderInfo {
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly term: number;
  readonly epoch: RegionEpoch;
  /** The leader's safe ts; only in a cluster with readers. */
  readonly safe?: SafePair;
}

/** A replica that has applied `index` has every commit at or below `ts`, in the range that the Region has at `version`. */
export interface SafePair {
  readonly ts: Ts;
  readonly index: number;
  readonly version: number;
}

/** Asks another store whether it sees the same leaders (docs/protocols/change-data-capture.md#resolved-ts). */
export interface CheckLeader extends Message {
  readonly kind: 'cdc.check-leader';
  readonly id: number;
  readonly infos: readonly LeaderInfo[];
  /** What is to become the resolved ts. */
  readonly candidate: Ts;
}

export interface CheckLeaderResponse extends Message {
  readonly kind: 'cdc.check-leader-response';
  readonly id: number;
  readonly store: StoreId;
  /** Regions for which leader, term and epoch agree. */
  readonly regions: readonly RegionId[];
}

/** A source peer saw the epoch of its merge's target change: it wants the merge rolled back (R-ROLLBACK-MAJORITY). */
export interface WantRollback extends Message {
  readonly kind: 'raft.want-rollback';
  readonly region: RegionId;
  readonly store: StoreId;
  readonly commit: number;
  /** The target has no peer on this store any more: if the merge is over, the source's peer is a left-over. */
  readonly targetGone?: boolean;
}

/** Whoever knows that a peer is no longer a member tells it so: it may have missed its own removal. */
export interface GcPeer extends Message {
  readonly kind: 'raft.gc-peer';
  readonly region: RegionId;
  /** Peers up to this id are gone; ids are never used twice. */
  readonly peer: PeerId;
  readonly store: StoreId;
  /** The Region was merged into this one. The peer stays while the target's peer on its store may still absorb it. */
  readonly mergeTarget?: Region;
}

/** The store has no such peer any more. */
export interface GcPeerResponse extends Message {
  readonly kind: 'raft.gc-peer-response';
  readonly region: RegionId;
  readonly peer: PeerId;
}

/** RFC 0037: before it hands over, a leader asks whether the target would be ready at once. */
export interface PreTransfer extends Message {
  readonly kind: 'raft.pre-transfer';
  readonly region: RegionId;
  readonly store: StoreId;
  readonly peer: PeerId;
  readonly term: number;
  /** Last index of the leader's log. */
  readonly index: number;
  /** The target answers only once it has applied this entry, which has the leader's pessimistic locks. */
  readonly mustApply: number;
}

/** The target has applied up to `applied`, close enough to what was asked. */
export interface PreTransferResponse extends Message {
  readonly kind: 'raft.pre-transfer-response';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly term: number;
  readonly applied: number;
}

/** The leader has nothing to do and asks its followers to stop their clocks with it (hibernate Regions). */
export interface HibernateAsk extends Message {
  readonly kind: 'raft.hibernate-ask';
  readonly region: RegionId;
  readonly store: StoreId;
  readonly peer: PeerId;
  readonly term: number;
  readonly commit: number;
}

/** The follower has stopped. */
export interface HibernateAnswer extends Message {
  readonly kind: 'raft.hibernate-answer';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly term: number;
}

/* ---- Region errors, with the real names ---------------------------------------------------------------- */

/**
 * The write was proposed, and its peer never saw what became of it: it may be committed. A real store gives the same two errors
 * without saying so (docs/protocols/raw-writes.md#lost-answers).
 */
interface MaybeCommitted {
  readonly undetermined?: boolean;
}

export type RegionError =
  | { readonly type: 'NotLeader'; readonly region: RegionId; readonly leaderStore: StoreId }
  | { readonly type: 'EpochNotMatch'; readonly regions: readonly Region[] }
  | ({ readonly type: 'RegionNotFound'; readonly region: RegionId } & MaybeCommitted)
  | { readonly type: 'KeyNotInRegion'; readonly region: RegionId }
  /** Another store has the address of the one that was asked. */
  | { readonly type: 'StoreNotMatch' }
  | ({ readonly type: 'StaleCommand' } & MaybeCommitted)
  | { readonly type: 'ServerIsBusy'; readonly reason: BusyReason }
  /** No timestamp is left for a raw write. The real answer is a plain text, and no Region error. */
  | { readonly type: 'TsoBatchUsedUp'; readonly reason: BusyReason }
  | { readonly type: 'MaxTimestampNotSynced' }
  | { readonly type: 'ProposalInMergingMode'; readonly region: RegionId }
  | { readonly type: 'ReadIndexNotReady' }
  /** A stale read is above this replica's safe ts. */
  | { readonly type: 'DataIsNotReady'; readonly safeTs: Ts }
  | { readonly type: 'FlashbackInProgress' }
  /** Raft took the proposal not in: leadership is being handed over. The real answer is a message without a kind. */
  | { readonly type: 'ProposalDropped' }
  /** A later writer has taken over (R-FENCE). Real stores know no such error. */
  | { readonly type: 'Fenced'; readonly scope: string };

/* ---- RawKV -------------------------------------------------------------------------------------------- */

/**
 * `request` names the operation in the trace; `call` is the caller's number for this attempt and comes back with
 * the answer.
 */

/** One pair is a plain put; several share one timestamp (docs/protocols/raw-writes.md#one-timestamp-per-batch). */
export interface RawWrite extends Message {
  readonly kind: 'raw.write';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  /** User keys; `value` null deletes. `sourceTs` is 0 except on the second cluster (hidden ground truth). */
  readonly pairs: readonly RawPair[];
  /** Only the newest token of a scope may write (R-FENCE); absent for ordinary clients. */
  readonly fence?: Fence;
}

/** `scope`: what is written by one writer at a time. A later writer has a larger token. */
export interface Fence {
  readonly scope: string;
  readonly token: number;
}

/** As the storage layer keeps it from its arrival on (monotonic µs): the cost before the propose is measured from there. */
export interface ReceivedWrite extends Pick<RawWrite, 'request' | 'call' | 'region' | 'epoch' | 'pairs'> {
  readonly receivedUs: number;
}

/** Who is to be answered. */
export interface Caller {
  readonly from: ProcessId;
  readonly request: number;
  readonly call: number;
}

export interface RawPair {
  readonly key: string;
  readonly value: string | null;
  readonly sourceTs: Ts;
  /** Seconds it shall live, by the clock of the store that stamps it; absent: for ever. */
  readonly ttlS?: number;
}

export interface RawWriteResponse extends Message {
  readonly kind: 'raw.write-response';
  readonly request: number;
  readonly call: number;
  readonly ts: Ts;
  readonly error: RegionError | null;
  /** It will never be carried out, wherever it is sent; absent: it may be. */
  readonly never?: ClientFailure;
}

export interface RawGet extends Message {
  readonly kind: 'raw.get';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  readonly key: string;
}

export interface RawGetResponse extends Message {
  readonly kind: 'raw.get-response';
  readonly request: number;
  readonly call: number;
  readonly value: string | null;
  readonly ts: Ts;
  readonly error: RegionError | null;
  /** It will never be carried out, wherever it is sent; absent: it may be. */
  readonly never?: ClientFailure;
}

/** Several keys of one Region, read at one moment. */
export interface RawBatchGet extends Message {
  readonly kind: 'raw.batch-get';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  readonly keys: readonly string[];
}

export interface RawBatchGetResponse extends Message {
  readonly kind: 'raw.batch-get-response';
  readonly request: number;
  readonly call: number;
  /** One for each key asked for, in that order. */
  readonly found: readonly RawFound[];
  readonly error: RegionError | null;
  readonly never?: ClientFailure;
}

/** `value` null: absent; `ts` then is that of the tombstone or of the version that expired, or TS_ZERO. */
export interface RawFound {
  readonly value: string | null;
  readonly ts: Ts;
}

/** Live keys of one Region in order, each with its newest version. */
export interface RawScan extends Message {
  readonly kind: 'raw.scan';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  /** Encoded, half-open; what lies outside of the Region is the client's to ask others for. */
  readonly startKey: string;
  readonly endKey: string;
  readonly limit: number;
  /** From the end backwards. */
  readonly reverse: boolean;
  readonly keyOnly: boolean;
  /** For a backup: each row comes with its timestamp and the end of its life. */
  readonly versions?: true;
  /** For a backup: the store first flushes its cached timestamps, so that later writes are stamped above the backup ts. */
  readonly flushes?: boolean;
}

export interface RawScanResponse extends Message {
  readonly kind: 'raw.scan-response';
  readonly request: number;
  readonly call: number;
  /** In the order of the scan; `value` '' when only keys were asked for. */
  readonly rows: readonly ScannedRow[];
  /** Why the flush before a backup failed. There are no rows then. */
  readonly flushError?: BusyReason;
  readonly error: RegionError | null;
  readonly never?: ClientFailure;
}

export interface ScannedRow {
  readonly key: string;
  readonly value: string;
  /** Where versions were asked for. `expireS` 0: it lives for ever. */
  readonly ts?: Ts;
  readonly expireS?: number;
}

/** Writes `value` (null: a tombstone) if the key holds `expected` (null: nothing). */
export interface RawCas extends Message {
  readonly kind: 'raw.cas';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  readonly key: string;
  readonly expected: string | null;
  readonly value: string | null;
}

export interface RawCasResponse extends Message {
  readonly kind: 'raw.cas-response';
  readonly request: number;
  readonly call: number;
  readonly succeeded: boolean;
  /** What the key held. */
  readonly previous: string | null;
  /** Of the new version, TS_ZERO when nothing was written. */
  readonly ts: Ts;
  readonly error: RegionError | null;
  /** It will never be carried out, wherever it is sent; absent: it may be. */
  readonly never?: ClientFailure;
}

/* ---- change data: the event feed ------------------------------------------------------------------------ */

/** Subscribes to one Region. Keys encoded. */
export interface CdcRegister extends Message {
  readonly kind: 'cdc.register';
  readonly requestId: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  readonly checkpointTs: Ts;
  readonly startKey: string;
  readonly endKey: string;
  readonly capture: CaptureId;
  readonly changefeed: ChangefeedId;
  /** Leave out what a changefeed has written here. */
  readonly filterLoop?: true | undefined;
  /** The changefeed has a stream of its own, so that it holds up no other one when it is slow. */
  readonly ownStream?: true;
}

export interface CdcDeregister extends Message {
  readonly kind: 'cdc.deregister';
  readonly requestId: number;
  readonly region: RegionId;
}

export interface CdcRow {
  /** User key; value null is a delete. */
  readonly key: string;
  readonly value: string | null;
  readonly ts: Ts;
  /** UNIX second from which the value counts as absent; absent: never. */
  readonly expireS?: number;
  /** Of a transaction's row: its start ts, and what was there before. */
  readonly startTs?: Ts;
  readonly oldValue?: string | null;
}

/**
 * A row of a transaction (cdcpb.Event.LogType). PREWRITE has the value, COMMIT and ROLLBACK end it: who receives them
 * matches them. COMMITTED is complete: from the incremental scan.
 */
export interface CdcTxnRow {
  readonly phase: 'prewrite' | 'commit' | 'rollback' | 'committed';
  readonly key: string;
  readonly op: 'put' | 'delete';
  readonly value: string | null;
  /** What the key was before, null when it was not there. TiCDC always asks for it (tiflow: cdc/kv/shared_client.go). */
  readonly oldValue: string | null;
  readonly startTs: Ts;
  /** Id of the cluster that a changefeed has copied it from (txn_source); absent: an application wrote it. */
  readonly source?: number | undefined;
  /** TS_ZERO for PREWRITE and ROLLBACK. */
  readonly commitTs: Ts;
}

export type CdcError =
  | { readonly type: 'NotLeader'; readonly leaderStore: StoreId }
  | { readonly type: 'EpochNotMatch'; readonly regions: readonly Region[] }
  | { readonly type: 'RegionNotFound' }
  | { readonly type: 'DuplicateRequest' }
  | { readonly type: 'ServerIsBusy' }
  | { readonly type: 'Congested' };

/** Rows and state changes of one subscription, in order. */
export interface CdcEventBatch extends Message {
  readonly kind: 'cdc.events';
  readonly region: RegionId;
  readonly requestId: number;
  readonly rows: readonly CdcRow[];
  /** Rows of transactions, in order; absent: none. */
  readonly txns?: readonly CdcTxnRow[];
  /** The incremental scan ended before this point of the stream. */
  readonly initialized: boolean;
  readonly error: CdcError | null;
  /** On whose own stream it came. */
  readonly stream?: ChangefeedId;
}

/** Store-level: one ts for many subscriptions. */
export interface CdcResolved extends Message {
  readonly kind: 'cdc.resolved';
  readonly ts: Ts;
  readonly regions: readonly RegionId[];
  readonly requestIds: readonly number[];
  readonly stream?: ChangefeedId;
}

/** A capture took in this much of its event feed: as much may follow (what HTTP/2 does with a window of the stream). */
export interface CdcWindowUpdate extends Message {
  readonly kind: 'cdc.window-update';
  readonly consumed: number;
  readonly stream?: ChangefeedId;
}
export type * from './txn/msg.ts';

/** A peer without a leader asks whether it still belongs. */
export interface CheckStalePeer extends Message {
  readonly kind: 'raft.check-stale-peer';
  readonly confVer: number;
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly store: StoreId;
  /** It is the source of a merge whose target is not on its store any more. */
  readonly mergedElsewhere: boolean;
}

export type TikvMessage =
  | TxnMessage
  | RaftBatch
  | WantRollback
  | GcPeer
  | GcPeerResponse
  | CheckStalePeer
  | PreTransfer
  | PreTransferResponse
  | HibernateAsk
  | HibernateAnswer
  | CheckLeader
  | CheckLeaderResponse
  | RawWrite
  | RawWriteResponse
  | RawGet
  | RawBatchGet
  | RawBatchGetResponse
  | RawScan
  | RawScanResponse
  | RawGetResponse
  | RawCas
  | RawCasResponse
  | CdcRegister
  | CdcDeregister
  | CdcWindowUpdate
  | CdcEventBatch
  | CdcResolved;
