import { SHARED_EMPTY_LIST, sliceOrSharedEmpty } from '../../../base/lists.ts';
import { workerTaskTagOfRegion } from '../../../model/fault-effect.ts';
import type { MaxTsOrigin } from '../../../model/frame.ts';
import type { PeerId, ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Peer as RegionPeer, Region } from '../../../model/region.ts';
import type { RaftRole } from '../../../model/trace.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Entry, MemoryStorage, Message as RaftMessage, RawNode } from '../../../raft/index.ts';
import type { Caller, PreTransfer, RawBatchGet, RawScan, ReceivedWrite, TxnReadMessage } from '../msg.ts';
import type { Lock } from '../txn-records.ts';
import type { PendingWrite } from './command.ts';
import type { ZoneTable } from './zones.ts';

/** A proposal that waits for its index to be applied here. It stands in for TiKV's callback. */
export interface Proposal {
  readonly index: number;
  readonly term: number;
  readonly write: PendingWrite;
}

/** A pending leader transfer that PD requested (`transfer.ts`). */
export interface PendingTransfer {
  readonly toStore: StoreId;
  readonly operator: number;
  readonly untilUs: number;
  /** The time at which the leader last sent the transfer target a pre-transfer request (monotonic µs), or 0 before the first. */
  readonly askedUs: number;
  /** True if the transfer target has caught up, and the leader waits for its in-memory pessimistic locks to be written to the log. */
  readonly awaitsLocks?: boolean;
}

/** One Region's read statistics for load-based splitting. Immutable. */
export interface LoadSample {
  readonly windowStartUs: number;
  /** The number of reads in the current window. */
  readonly reads: number;
  /** A uniform sample of the keys read in the current window. */
  readonly window: readonly string[];
  /** The number of consecutive hot windows so far. */
  readonly hotWindows: number;
  /** The keys sampled in the consecutive hot windows. */
  readonly keys: readonly string[];
}

/** A read, a write or a CDC registration that waits for a read index to confirm the leadership. */
export interface PendingRead {
  readonly context: string;
  readonly startedUs: number;
  readonly then: ReadContinuation;
}

export type ReadContinuation =
  | { readonly type: 'get'; readonly caller: Caller; readonly key: string; readonly version: number }
  | { readonly type: 'many'; readonly from: ProcessId; readonly message: RawBatchGet | RawScan }
  | { readonly type: 'atomic'; readonly task: number }
  | { readonly type: 'write'; readonly from: ProcessId; readonly message: ReceivedWrite }
  | { readonly type: 'txn-read'; readonly from: ProcessId; readonly message: TxnReadMessage }
  /** A transaction's command that holds its latches. */
  | { readonly type: 'txn'; readonly task: number }
  | { readonly type: 'capture'; readonly downstream: number; readonly version: number };

/** Committed entries that wait to be applied to the state machine. */
export interface ApplyTask {
  readonly entries: readonly Entry[];
  readonly responses: readonly RaftMessage[];
  /** The position in `entries` of the next entry to apply. To advance it, the whole task is replaced. */
  readonly next: number;
}

/** The state of a merge's source peer. Durable from the apply of PrepareMerge until CommitMerge or RollbackMerge. */
export interface MergeState {
  readonly target: Region;
  readonly minIndex: number;
  /** Index of the PrepareMerge. */
  readonly commit: number;
}

/** Records whether a leader may assign timestamps to writes (TiKV's `max_ts_sync_status`). */
export interface SyncStatus {
  readonly term: number;
  readonly version: number;
  readonly synced: boolean;
  /**
   * With hybrid clocks (generation `hlc`): the number of clock refresh requests that the store had sent to PD when this term or Region
   * version began.
   */
  readonly refreshes: number;
}

const NOT_SYNCED: SyncStatus = { term: 0, version: 0, synced: false, refreshes: 0 };

/** The votes that a candidate has counted in its latest election (`ballots.ts`). Immutable. */
export interface Ballot {
  readonly what: 'pre-vote' | 'vote';
  readonly term: number;
  readonly sinceUs: number;
  readonly ended: { readonly at: number; readonly isWon: boolean } | null;
  readonly counted: readonly {
    readonly store: StoreId;
    readonly atUs: number;
    readonly isGranted: boolean;
  }[];
}

/** A snapshot transfer in progress. Immutable. */
export interface SentSnapshot {
  readonly term: number;
  /** The time at which the snapshot was fully sent (monotonic µs). Null while it is queued or being sent. */
  readonly sentUs: number | null;
  /** True if a forwarding follower (agent) in the receiver's zone was asked to send the snapshot. It reports no progress to the leader. */
  readonly delegated?: true;
}

/**
 * One replica of a Region on this store: its raft node, its apply state, and its pending requests.
 *
 *     durable (on disk or in the engine): storage, region, appliedIndex, appliedTerm, mergeState, removed, keys, bytes, maxTs, maxTsFrom
 *     volatile (gone after a crash):      everything else
 *
 * A store has thousands of peers, so their maps are null while empty, to save memory.
 */
export class Peer {
  // Fields that are read together are declared together, to be adjacent in memory. First come those read at every tick and message.
  /** True if the peer is queued for the next poll. */
  dirty = false;
  role: RaftRole = 'follower';
  /** True if the peer has agreed to hibernate. */
  asleep = false;
  /** A follower's hibernation state, with TiKV's names. See `hibernate.ts`. */
  groupState: 'ordered' | 'idle' | 'pre-chaos' | 'chaos' = 'ordered';
  /** The number of Raft ticks that this follower skipped while it was idle or hibernating. */
  missedTicks = 0;
  raft: RawNode;
  /** The snapshot transfers in progress, by receiving peer. */
  snapshotsSent: Map<PeerId, SentSnapshot> | null = null;
  readonly id: PeerId;
  region: Region;
  readonly storage: MemoryStorage;
  committed = 0;
  /** The time since which the next committed entry has waited to be applied. Used only for display. */
  applyDueUs = 0;
  writes: readonly PendingWrite[] = SHARED_EMPTY_LIST;
  reads: readonly PendingRead[] = SHARED_EMPTY_LIST;
  /** The Regions that a split created here while another store led the parent. Possibly no peer has campaigned for them yet. */
  uncampaignedChildren: readonly RegionId[] = SHARED_EMPTY_LIST;
  mergeState: MergeState | null = null;
  ballot: Ballot | null = null;

  // Fields read at a leader's tick.
  /** The end of the leader lease (monotonic µs). Until then the leader may serve reads locally. */
  leaseUntilUs = 0;
  /** True if the leader has sent MsgTimeoutNow, and no entry that it proposed since has been committed. */
  leaseSuspect = false;
  /** The pending transfer of this peer's leadership. */
  transfer: PendingTransfer | null = null;
  /** The peers that the last heartbeat to PD reported as pending (lagging). */
  reportedPending: readonly PeerId[] = SHARED_EMPTY_LIST;
  /** The removed members that have not yet confirmed their destruction. Durable. */
  removed: readonly { readonly id: PeerId; readonly store: StoreId }[] = SHARED_EMPTY_LIST;
  /** By peer, the time of the last heartbeat response that this leader received, or else of its election (monotonic µs). */
  peerHeartbeatsUs: Map<PeerId, number> | null = null;

  // Fields that every write command reads, declared together for memory locality.
  term = 0;
  lead: PeerId = 0;
  vote: PeerId = 0;
  persisted: number;
  appliedIndex: number;
  appliedTerm: number;
  keys = 0;
  bytes = 0;
  /** The largest timestamp that this replica knows in its Region (`region-max-ts.ts`). */
  maxTs: Ts = TS_ZERO;
  maxTsFrom: MaxTsOrigin = 'log';
  writesApplied = 0;
  /** The size of the applied part of the log. */
  logBytes = 0;
  /** The number of times in a row that log compaction was postponed (`log-gc.ts`). */
  skippedLogGcs = 0;
  /** The tag that marks this peer's tasks in the store's worker queues, so that a fault can stall the tasks of one Region. */
  readonly tag: string;
  /** Up to this index, the leader broadcasts a new commit index immediately (`urgent.ts`). 0 if nothing is urgent. */
  urgentIndex = 0;
  /**
   * Until this index is applied, entries must be persisted before they are applied (`unpersisted.ts`). 0 if there is no such restriction.
   */
  persistBeforeApplyIndex = 0;
  proposals: readonly Proposal[] = SHARED_EMPTY_LIST;
  applying: readonly ApplyTask[] = SHARED_EMPTY_LIST;
  /** The source Region whose local peer must catch up before this peer can apply its next entry, a CommitMerge. 0 if there is none. */
  awaitedSource: RegionId = 0;
  /** The target Region whose CommitMerge waits for this peer, or 0. */
  awaitedBy: RegionId = 0;
  /** Reads whose read index a quorum has confirmed. Each is served once its index is applied here. */
  confirmed: readonly { readonly index: number; readonly read: PendingRead }[] = SHARED_EMPTY_LIST;
  /** The id under which CDC observes this peer, or 0 if it is not observed. */
  observeId = 0;
  /** The leader's pending request to confirm that this peer is ready for a leader transfer. */
  preTransfer: Pick<PreTransfer, 'store' | 'term' | 'index' | 'mustApply'> | null = null;
  /** Pessimistic locks by encoded key (`memory-locks.ts`). */
  memoryLocks: Map<string, Lock> | null = null;
  /** Until this index is applied, new pessimistic locks go through the log. */
  locksLoggedUntil = 0;
  /** The index and proposal time of each entry that will renew the lease when it commits. */
  leaseProposals: readonly { readonly index: number; readonly atUs: number }[] = SHARED_EMPTY_LIST;
  /** The splits and merges that this leader proposed. Once committed, they let other peers serve the range before they are applied here. */
  pendingRangeChanges: readonly { readonly index: number; readonly why: 'split' | 'merge' }[] =
    SHARED_EMPTY_LIST;
  sync: SyncStatus = NOT_SYNCED;
  /** The number of ticks for which this leader has been idle. */
  idleTicks = 0;
  /** The followers that have agreed to hibernate. */
  hibernateVotes: readonly PeerId[] = SHARED_EMPTY_LIST;

  // Fields that are rarely read.
  /** The index of the latest snapshot that this peer sent. The receiver has no log entries up to that index. */
  lastSnapshotSent = 0;
  /** The failed stores that this peer excludes while it is a forced leader (`unsafe-recovery.ts`). */
  forcedWithout: readonly StoreId[] = SHARED_EMPTY_LIST;
  /** The merge target as it was when it absorbed this Region on other stores. Null until one of them reports the merge. */
  mergedInto: Region | null = null;
  /** The stores that saw the merge target's epoch change, and requested a rollback (R-ROLLBACK-MAJORITY). */
  rollbackVotes: readonly StoreId[] = SHARED_EMPTY_LIST;
  /** The time of the first rollback request (monotonic µs). */
  rollbackSinceUs = 0;
  /** The stores of peers that are not in this peer's membership, as it may not have applied their addition yet. */
  peerCache: Map<PeerId, StoreId> | null = null;
  /**
   * By receiving store, the store of the follower (agent) through which this leader last sent entries there, or 0 if it sent them directly.
   * Only the trace needs it.
   */
  agents: Map<StoreId, StoreId> | null = null;
  /** The count of applied writes as of the last heartbeat to PD. */
  reportedWrites = 0;
  /** The peers that this leader last reported to PD as down. */
  reportedDown: readonly PeerId[] = SHARED_EMPTY_LIST;
  /** The last time at which this leader was found hibernating (monotonic µs). Its followers were not expected to respond until then. */
  hibernatingAtUs = 0;
  /** The time of the last heartbeat to PD (monotonic µs). */
  reportedUs = 0;
  /** The time at which the stale check first found no leader (monotonic µs). Null while there is a leader. */
  leaderMissingUs: number | null = null;
  /** The read index request in flight that renews an idle leader's lease, or null. */
  renewal: { readonly context: string; readonly startedUs: number } | null = null;
  /** The Region metadata and zone table version from which this leader last gave its Raft node the members' zones, to detect a change. */
  zonesSent: { readonly region: Region; readonly zonesVersion: number } | null = null;
  /**
   * This peer's own table of the stores' zones, used if the store does not keep one for all its peers. Replaced, never changed in place.
   */
  zones: ZoneTable | null = null;
  /** The time at which this peer last forwarded its leader's entries (monotonic µs), or 0 if it never has. */
  relayedUs = 0;
  readsServed = 0;
  reportedReads = 0;
  /** A sample of the reads that this leader served recently, for load-based splitting. */
  load: LoadSample | null = null;

  constructor(
    region: Region,
    id: PeerId,
    storage: MemoryStorage,
    raft: RawNode,
    appliedIndex: number,
    appliedTerm: number,
  ) {
    this.region = region;
    this.id = id;
    this.tag = workerTaskTagOfRegion(region.id);
    this.storage = storage;
    this.raft = raft;
    this.appliedIndex = appliedIndex;
    this.appliedTerm = appliedTerm;
    this.persisted = storage.lastIndex();
    this.committed = appliedIndex;
  }

  get isLeader(): boolean {
    return this.role === 'leader';
  }

  /** False for a peer that a Raft message created and that has no Region metadata yet. A snapshot initializes it. */
  get initialized(): boolean {
    return this.region.peers.length > 0;
  }

  /** The store of the leader that this peer knows, or 0 if it knows none. */
  get leaderStore(): StoreId {
    return this.peerById(this.lead)?.storeId ?? 0;
  }

  /** Returns the store of a member, or of another peer that has contacted this one. Returns 0 for an unknown peer. */
  storeOf(id: PeerId): StoreId {
    return this.peerById(id)?.storeId ?? this.peerCache?.get(id) ?? 0;
  }

  peerById(id: PeerId): RegionPeer | null {
    for (const peer of this.region.peers) if (peer.id === id) return peer;
    return null;
  }

  /** Records the state of the snapshot transfer to peer `id`. */
  noteSnapshot(id: PeerId, sent: SentSnapshot): void {
    (this.snapshotsSent ??= new Map()).set(id, sent);
  }

  forgetSnapshot(id: PeerId): void {
    this.snapshotsSent?.delete(id);
    if (this.snapshotsSent?.size === 0) this.snapshotsSent = null;
  }

  clone(): Peer {
    const storage = this.storage.clone();
    const copy = new Peer(
      this.region,
      this.id,
      storage,
      this.raft.clone({ storage }),
      this.appliedIndex,
      this.appliedTerm,
    );
    copy.mergeState = this.mergeState;
    copy.keys = this.keys;
    copy.bytes = this.bytes;
    copy.maxTs = this.maxTs;
    copy.maxTsFrom = this.maxTsFrom;
    copy.dirty = this.dirty;
    copy.role = this.role;
    copy.term = this.term;
    copy.lead = this.lead;
    copy.vote = this.vote;
    copy.committed = this.committed;
    copy.applyDueUs = this.applyDueUs;
    copy.persisted = this.persisted;
    copy.urgentIndex = this.urgentIndex;
    copy.logBytes = this.logBytes;
    copy.skippedLogGcs = this.skippedLogGcs;
    copy.persistBeforeApplyIndex = this.persistBeforeApplyIndex;
    copy.writes = sliceOrSharedEmpty(this.writes);
    copy.proposals = sliceOrSharedEmpty(this.proposals);
    copy.applying = sliceOrSharedEmpty(this.applying);
    copy.awaitedSource = this.awaitedSource;
    copy.awaitedBy = this.awaitedBy;
    copy.reads = sliceOrSharedEmpty(this.reads);
    copy.confirmed = sliceOrSharedEmpty(this.confirmed);
    copy.leaseUntilUs = this.leaseUntilUs;
    copy.leaseSuspect = this.leaseSuspect;
    copy.leaseProposals = sliceOrSharedEmpty(this.leaseProposals);
    copy.pendingRangeChanges = this.pendingRangeChanges;
    copy.sync = this.sync;
    copy.observeId = this.observeId;
    copy.snapshotsSent = this.snapshotsSent && new Map(this.snapshotsSent);
    copy.rollbackVotes = sliceOrSharedEmpty(this.rollbackVotes);
    copy.rollbackSinceUs = this.rollbackSinceUs;
    copy.ballot = this.ballot;
    copy.mergedInto = this.mergedInto;
    copy.agents = this.agents && new Map(this.agents);
    copy.peerCache = this.peerCache && new Map(this.peerCache);
    copy.removed = sliceOrSharedEmpty(this.removed);
    copy.lastSnapshotSent = this.lastSnapshotSent;
    copy.forcedWithout = this.forcedWithout;
    copy.reportedPending = this.reportedPending;
    copy.reportedDown = this.reportedDown;
    copy.hibernatingAtUs = this.hibernatingAtUs;
    copy.reportedWrites = this.reportedWrites;
    copy.reportedUs = this.reportedUs;
    copy.leaderMissingUs = this.leaderMissingUs;
    copy.peerHeartbeatsUs = this.peerHeartbeatsUs && new Map(this.peerHeartbeatsUs);
    copy.renewal = this.renewal;
    copy.uncampaignedChildren = this.uncampaignedChildren;
    copy.zonesSent = this.zonesSent;
    copy.relayedUs = this.relayedUs;
    copy.zones = this.zones;
    copy.transfer = this.transfer;
    copy.preTransfer = this.preTransfer;
    copy.memoryLocks = this.memoryLocks && new Map(this.memoryLocks);
    copy.locksLoggedUntil = this.locksLoggedUntil;
    copy.asleep = this.asleep;
    copy.groupState = this.groupState;
    copy.missedTicks = this.missedTicks;
    copy.idleTicks = this.idleTicks;
    copy.hibernateVotes = sliceOrSharedEmpty(this.hibernateVotes);
    copy.writesApplied = this.writesApplied;
    copy.readsServed = this.readsServed;
    copy.reportedReads = this.reportedReads;
    copy.load = this.load;
    return copy;
  }
}
