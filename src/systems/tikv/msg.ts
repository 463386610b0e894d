import type { CaptureId, ChangefeedId, PeerId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region, RegionEpoch } from '../../model/region.ts';
import type { StoreOption } from '../../model/settings/store-options.ts';
import type { Ts } from '../../model/ts.ts';
import type { BusyReason, ClientFailure } from '../../model/words/clients.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { Message } from '../../sim/actor.ts';
import type { TxnMessage } from './txn/msg.ts';

/** The messages that a TiKV store receives and sends. */

/* ---- from an operator -------------------------------------------------------------------------------- */

/** `POST /config` on the store's status port, which `SET CONFIG tikv` sends. `value` is in µs, in bytes or a count. */
export interface SetStoreConfig extends Message {
  readonly kind: 'kv.set-config';
  readonly name: StoreOption;
  readonly value: number;
}

/* ---- between stores ---------------------------------------------------------------------------------- */

/** Raft messages of many Regions on one connection, flushed together (raftstore.raft-msg-flush-interval). */
export interface RaftBatch extends Message {
  readonly kind: 'raft.batch';
  readonly items: readonly RegionRaftMessage[];
  /** With hybrid clocks: the largest resolved ts known to the sender (R-HLC-RESOLVED). */
  readonly promised?: Ts;
}

export interface RegionRaftMessage {
  readonly region: RegionId;
  readonly fromPeer: PeerId;
  readonly fromStore: StoreId;
  readonly toPeer: PeerId;
  /** The sender's epoch, by which the receiver recognises and drops the messages of a removed peer. */
  readonly epoch: RegionEpoch;
  readonly startKey: string;
  readonly endKey: string;
  readonly message: RaftMessage;
  /**
   * For a MsgBroadcast: the stores of the peers to forward it to. The forwarding follower (agent) may not know a new member's store yet.
   */
  readonly targets?: readonly StoreId[] | undefined;
}

export interface LeaderInfo {
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly term: number;
  readonly epoch: RegionEpoch;
  /** The leader's safe ts; only in a cluster with a `reads` workload. */
  readonly safe?: SafePair;
}

/**
 * A safe ts with its log index. A replica that has applied `index` has every commit at or below `ts`, in the Region's range at `version`.
 */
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
  /** The timestamp that becomes the resolved ts if a quorum confirms the leader. */
  readonly candidate: Ts;
}

export interface CheckLeaderResponse extends Message {
  readonly kind: 'cdc.check-leader-response';
  readonly id: number;
  readonly store: StoreId;
  /** The Regions for which the responder sees the same leader, term and epoch. */
  readonly regions: readonly RegionId[];
}

/** A source peer's request to roll back a merge, sent when it sees that the target's epoch has changed (R-ROLLBACK-MAJORITY). */
export interface WantRollback extends Message {
  readonly kind: 'raft.want-rollback';
  readonly region: RegionId;
  readonly store: StoreId;
  readonly commit: number;
  /** True if the merge's target Region no longer has a peer on the sender's store. If the merge has finished, the sending peer is stale. */
  readonly targetGone?: boolean;
}

/** Notifies a peer that it is no longer a member, as it may have missed its own removal. Any store that knows this can send it. */
export interface GcPeer extends Message {
  readonly kind: 'raft.gc-peer';
  readonly region: RegionId;
  /** Every peer of the Region on the receiving store with this id or a lower one has been removed. Peer ids are never reused. */
  readonly peer: PeerId;
  readonly store: StoreId;
  /** The Region that `region` was merged into. The receiving store keeps its source peer while a local peer of the target may absorb it. */
  readonly mergeTarget?: Region;
}

/** Confirms that the store no longer has the peer. */
export interface GcPeerResponse extends Message {
  readonly kind: 'raft.gc-peer-response';
  readonly region: RegionId;
  readonly peer: PeerId;
}

/** The leader's check, before a leader transfer, that the peer that is to become leader could serve immediately (RFC 0037). */
export interface PreTransfer extends Message {
  readonly kind: 'raft.pre-transfer';
  readonly region: RegionId;
  readonly store: StoreId;
  readonly peer: PeerId;
  readonly term: number;
  /** Last index of the leader's log. */
  readonly index: number;
  /**
   * The index of the entry that holds the leader's in-memory pessimistic locks, or 0. The transfer target replies only after applying it.
   */
  readonly mustApply: number;
}

/** The transfer target's reply: it has applied up to `applied`, which is close enough to the leader's last index. */
export interface PreTransferResponse extends Message {
  readonly kind: 'raft.pre-transfer-response';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly term: number;
  readonly applied: number;
}

/** An idle leader's request that its followers stop ticking along with it (Hibernate Region). */
export interface HibernateAsk extends Message {
  readonly kind: 'raft.hibernate-ask';
  readonly region: RegionId;
  readonly store: StoreId;
  readonly peer: PeerId;
  readonly term: number;
  readonly commit: number;
}

/** A follower's confirmation that it has stopped ticking. */
export interface HibernateAnswer extends Message {
  readonly kind: 'raft.hibernate-answer';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly term: number;
}

/* ---- Region errors, with the real names ---------------------------------------------------------------- */

/**
 * Marks an error for a proposed write whose outcome the peer never learned: the write may be committed. A real store returns RegionNotFound
 * and StaleCommand without this flag (docs/protocols/raw-writes.md#lost-responses).
 */
interface MaybeCommitted {
  readonly undetermined?: boolean;
}

export type RegionError =
  | { readonly type: 'NotLeader'; readonly region: RegionId; readonly leaderStore: StoreId }
  | { readonly type: 'EpochNotMatch'; readonly regions: readonly Region[] }
  | ({ readonly type: 'RegionNotFound'; readonly region: RegionId } & MaybeCommitted)
  | { readonly type: 'KeyNotInRegion'; readonly region: RegionId }
  /** The address now belongs to a different store than the request was meant for. */
  | { readonly type: 'StoreNotMatch' }
  | ({ readonly type: 'StaleCommand' } & MaybeCommitted)
  | { readonly type: 'ServerIsBusy'; readonly reason: BusyReason }
  /** No timestamp is left for a raw write. Real TiKV returns a plain error string, not a Region error. */
  | { readonly type: 'TsoBatchUsedUp'; readonly reason: BusyReason }
  | { readonly type: 'MaxTimestampNotSynced' }
  | { readonly type: 'ProposalInMergingMode'; readonly region: RegionId }
  | { readonly type: 'ReadIndexNotReady'; readonly reason: 'split' | 'merge' }
  /** A stale read is above this replica's safe ts. */
  | { readonly type: 'DataIsNotReady'; readonly safeTs: Ts }
  | { readonly type: 'FlashbackInProgress' }
  /** The proposal was dropped because of a leader transfer, or by a forced leader. Real TiKV returns an error with only a message. */
  | { readonly type: 'ProposalDropped' }
  /** A later writer has taken over (R-FENCE). Real TiKV has no such error. */
  | { readonly type: 'Fenced'; readonly scope: string };

/* ---- RawKV -------------------------------------------------------------------------------------------- */

/**
 * In all requests, `request` identifies the client's operation in the trace. `call` identifies this attempt at the request, and the
 * response echoes it.
 */

/** A write of one or more pairs, which all share one timestamp (docs/protocols/raw-writes.md#one-timestamp-per-batch). */
export interface RawWrite extends Message {
  readonly kind: 'raw.write';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  /**
   * The pairs, with user keys. A null `value` deletes. `sourceTs` is the original timestamp of a pair copied from another cluster, else
   * TS_ZERO. The store only traces it, for the checks.
   */
  readonly pairs: readonly RawPair[];
  /** The writer's fencing token: only the newest token of a scope may write (R-FENCE). Absent for ordinary clients. */
  readonly fence?: Fence;
}

/** A fencing token. `scope` names the data that only one writer may write at a time. A later writer has a larger token. */
export interface Fence {
  readonly scope: string;
  readonly token: number;
}

/** A write in the storage layer, with its arrival time (monotonic µs). The latency before the proposal is measured from that time. */
export interface ReceivedWrite extends Pick<RawWrite, 'request' | 'call' | 'region' | 'epoch' | 'pairs'> {
  readonly receivedUs: number;
}

/** The sender and ids of a request, needed to reply to it. */
export interface Caller {
  readonly from: ProcessId;
  readonly request: number;
  readonly call: number;
}

export interface RawPair {
  readonly key: string;
  readonly value: string | null;
  readonly sourceTs: Ts;
  /** The time to live in seconds, by the clock of the store that timestamps the write. Absent if the value never expires. */
  readonly ttlS?: number;
}

export interface RawWriteResponse extends Message {
  readonly kind: 'raw.write-response';
  readonly request: number;
  readonly call: number;
  readonly ts: Ts;
  readonly error: RegionError | null;
  /** Set if the request failed permanently: no retry can succeed, on any store. */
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
  /** Set if the request failed permanently: no retry can succeed, on any store. */
  readonly never?: ClientFailure;
}

/** A read of several keys of one Region, from one snapshot. */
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
  /** One result for each requested key, in request order. */
  readonly found: readonly RawFound[];
  readonly error: RegionError | null;
  readonly never?: ClientFailure;
}

/** The result for one key. If the key is absent, `value` is null and `ts` is that of the tombstone or expired version, or TS_ZERO. */
export interface RawFound {
  readonly value: string | null;
  readonly ts: Ts;
}

/** A scan of one Region's live keys in order, each with its newest version. */
export interface RawScan extends Message {
  readonly kind: 'raw.scan';
  readonly request: number;
  readonly call: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  /** The start of the encoded, half-open range. The client must send the part outside this Region to other Regions. */
  readonly startKey: string;
  readonly endKey: string;
  readonly limit: number;
  /** True to scan in descending key order. */
  readonly reverse: boolean;
  readonly keyOnly: boolean;
  /** Set by a backup: each row also carries its timestamp and expiry time. */
  readonly versions?: true;
  /** For a backup: the store first flushes its cached timestamps, so that later writes are stamped above the backup ts. */
  readonly flushes?: boolean;
}

export interface RawScanResponse extends Message {
  readonly kind: 'raw.scan-response';
  readonly request: number;
  readonly call: number;
  /** The rows in scan order. `value` is '' in a key-only scan. */
  readonly rows: readonly ScannedRow[];
  /** The reason why the flush before a backup failed. If set, there are no rows. */
  readonly flushError?: BusyReason;
  readonly error: RegionError | null;
  readonly never?: ClientFailure;
}

export interface ScannedRow {
  readonly key: string;
  readonly value: string;
  /** The version's timestamp, if the scan asked for versions. */
  readonly ts?: Ts;
  /** The expiry time in Unix seconds (0 for never), if the scan asked for versions. */
  readonly expireS?: number;
}

/** A compare-and-swap: writes `value` (null for a tombstone) if the key holds `expected` (null for no value). */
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
  /** The key's value before the operation. */
  readonly previous: string | null;
  /** The timestamp of the new version, or TS_ZERO if nothing was written. */
  readonly ts: Ts;
  readonly error: RegionError | null;
  /** Set if the request failed permanently: no retry can succeed, on any store. */
  readonly never?: ClientFailure;
}

/* ---- change data: the event feed ------------------------------------------------------------------------ */

/** A request to subscribe to one Region. Its keys are encoded. */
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
  /** True to omit rows that a changefeed wrote to this cluster. */
  readonly filterLoop?: true | undefined;
  /** True if the changefeed has its own stream, so that it delays no other changefeed when it is slow. */
  readonly ownStream?: true;
}

export interface CdcDeregister extends Message {
  readonly kind: 'cdc.deregister';
  readonly requestId: number;
  readonly region: RegionId;
}

export interface CdcRow {
  /** The user key. */
  readonly key: string;
  /** The value, or null for a delete. */
  readonly value: string | null;
  readonly ts: Ts;
  /** The Unix time in seconds at which the value expires. Absent if it never does. */
  readonly expireS?: number;
  /** For a transaction's row: the transaction's start ts. */
  readonly startTs?: Ts;
  /** For a transaction's row: the key's previous value. */
  readonly oldValue?: string | null;
}

/**
 * A row of a transaction (cdcpb.Event.LogType). PREWRITE carries the value, and the receiver matches it with a later COMMIT or ROLLBACK.
 * COMMITTED needs no matching; it comes from the incremental scan or a one-phase commit.
 */
export interface CdcTxnRow {
  readonly phase: 'prewrite' | 'commit' | 'rollback' | 'committed';
  readonly key: string;
  readonly op: 'put' | 'delete';
  readonly value: string | null;
  /** The key's previous value, or null if it had none. TiCDC always requests it (tiflow: cdc/kv/shared_client.go). */
  readonly oldValue: string | null;
  readonly startTs: Ts;
  /** The id of the cluster that a changefeed copied the row from (txn_source). Absent if an application wrote it. */
  readonly source?: number | undefined;
  /** The commit ts, or TS_ZERO for PREWRITE and ROLLBACK. */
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
  /** The rows of transactions in order, if there are any. */
  readonly txns?: readonly CdcTxnRow[];
  /** True if this batch ends the incremental scan. */
  readonly initialized: boolean;
  readonly error: CdcError | null;
  /** The changefeed whose own stream carried the batch. Absent on the capture's shared stream. */
  readonly stream?: ChangefeedId;
}

/** One resolved ts for many subscriptions on a store. */
export interface CdcResolved extends Message {
  readonly kind: 'cdc.resolved';
  readonly ts: Ts;
  readonly regions: readonly RegionId[];
  readonly requestIds: readonly number[];
  readonly stream?: ChangefeedId;
}

/** Flow control: a capture has consumed this many bytes of its event feed, so as many more may be sent (like HTTP/2's WINDOW_UPDATE). */
export interface CdcWindowUpdate extends Message {
  readonly kind: 'cdc.window-update';
  readonly consumed: number;
  readonly stream?: ChangefeedId;
}
export type * from './txn/msg.ts';

/** A leaderless peer's request to check whether it is still a member of its Region. */
export interface CheckStalePeer extends Message {
  readonly kind: 'raft.check-stale-peer';
  readonly confVer: number;
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly store: StoreId;
  /** True if the asking peer is the source of a merge, and its store no longer has a peer of the target Region. */
  readonly mergedElsewhere: boolean;
}

export type TikvMessage =
  | SetStoreConfig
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
