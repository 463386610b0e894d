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
import type { ZoneBook } from './zones.ts';

/** A proposal waiting for its index to be applied here: the callback of the real system, as data. */
export interface Proposal {
  readonly index: number;
  readonly term: number;
  readonly write: PendingWrite;
}

/** Leadership that PD wants handed over (`transfer.ts`). */
export interface PendingTransfer {
  readonly toStore: StoreId;
  readonly operator: number;
  readonly untilUs: number;
  /** When the target was asked last (monotonic µs), 0 before. */
  readonly askedUs: number;
  /** The target is ready, and the locks in memory are on their way into the log. */
  readonly awaitsLocks?: boolean;
}

/** What is known of one Region's reads. Replaced, never changed. */
export interface LoadSample {
  readonly windowStartUs: number;
  /** Reads in this window. */
  readonly reads: number;
  /** Keys of this window, drawn evenly from its reads. */
  readonly window: readonly string[];
  /** Hot windows so far, and their samples. */
  readonly hotWindows: number;
  readonly keys: readonly string[];
}

/** A read or a CDC registration waiting for its read index to be applied. */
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
  /** A transaction's command that owns its latches. */
  | { readonly type: 'txn'; readonly task: number }
  | { readonly type: 'capture'; readonly downstream: number; readonly version: number };

/** Committed entries on their way into the state machine. */
export interface ApplyTask {
  readonly entries: readonly Entry[];
  readonly responses: readonly RaftMessage[];
  /** Position of the next entry; the task is replaced as it advances. */
  readonly next: number;
}

/** Durable from the apply of PrepareMerge until CommitMerge or RollbackMerge. */
export interface MergeState {
  readonly target: Region;
  readonly minIndex: number;
  /** Index of the PrepareMerge. */
  readonly commit: number;
}

/** Whether this leader may stamp writes (TiKV's `max_ts_sync_status`). */
export interface SyncStatus {
  readonly term: number;
  readonly version: number;
  readonly synced: boolean;
  /** Generation `hlc`: how often the store's clock had asked PD when this term or version began. */
  readonly refreshes: number;
}

const NOT_SYNCED: SyncStatus = { term: 0, version: 0, synced: false, refreshes: 0 };

/** A candidate's count of its newest election (`ballots.ts`). Replaced, never changed. */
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

/** Frozen. */
export interface SentSnapshot {
  readonly term: number;
  /** When it left the store (monotonic µs); null while it waits in the queue or is being sent. */
  readonly leftUs: number | null;
  /** A neighbour of the receiver was asked to send it, and does not say how far it is. */
  readonly delegated?: true;
}

/**
 * One replica of a Region on this store: its raft node, what it has applied, and what waits for it.
 *
 *     durable (on disk or in the engine): storage, region, applied, mergeState, removed
 *     volatile (gone after a crash):      everything else
 *
 * A store has thousands: a map is null while it would be empty.
 */
export class Peer {
  // Fields that are read together stand together, in memory too. First those of every tick and every message.
  /** It is among those that the next poll looks at. */
  dirty = false;
  role: RaftRole = 'follower';
  /** Its Region has agreed to hibernate. */
  asleep = false;
  /** Whether a follower relies on its leader or doubts it, in TiKV's terms. See `hibernate.ts`. */
  groupState: 'ordered' | 'idle' | 'pre-chaos' | 'chaos' = 'ordered';
  /** Ticks that this follower slept through. */
  missedTicks = 0;
  raft: RawNode;
  /** Snapshots on their way, by peer. */
  snapshotsSent: Map<PeerId, SentSnapshot> | null = null;
  readonly id: PeerId;
  region: Region;
  readonly storage: MemoryStorage;
  committed = 0;
  /** Since when its next committed entry has waited to be applied. Only the frame reads it. */
  applyDueUs = 0;
  writes: readonly PendingWrite[] = SHARED_EMPTY_LIST;
  reads: readonly PendingRead[] = SHARED_EMPTY_LIST;
  /** Regions that a split made here while another store led this one: nobody may have campaigned for them yet. */
  unled: readonly RegionId[] = SHARED_EMPTY_LIST;
  mergeState: MergeState | null = null;
  ballot: Ballot | null = null;

  // A leader's tick.
  /** Until then (monotonic µs) this leader may answer reads alone. */
  leaseUntilUs = 0;
  /** It has sent MsgTimeoutNow, and has committed nothing that it proposed since. */
  leaseSuspect = false;
  /** Leadership that this leader is to hand over. */
  transfer: PendingTransfer | null = null;
  /** Peers that PD was last told are behind. */
  reportedPending: readonly PeerId[] = SHARED_EMPTY_LIST;
  /** Members that were removed and have not confirmed that they are gone. Durable. */
  removed: readonly { readonly id: PeerId; readonly store: StoreId }[] = SHARED_EMPTY_LIST;
  /** When this leader heard of each other peer last (monotonic µs). */
  heardUs: Map<PeerId, number> | null = null;

  // Every write.
  term = 0;
  lead: PeerId = 0;
  vote: PeerId = 0;
  persisted: number;
  appliedIndex: number;
  appliedTerm: number;
  keys = 0;
  bytes = 0;
  /** Largest timestamp applied here. */
  maxTs: Ts = TS_ZERO;
  maxTsFrom: MaxTsOrigin = 'log';
  writesApplied = 0;
  /** Size of the log as applied here, and how often its collection was put off (`log-gc.ts`). */
  logBytes = 0;
  skippedLogGcs = 0;
  /** Its work in a lane has this tag, by which a fault can stall it. */
  readonly tag: string;
  /** Up to this index followers hear at once what is committed (`urgent.ts`); 0 when nothing is urgent. */
  urgentIndex = 0;
  /** Until this index is applied the log must be on disk before it is applied (`unpersisted.ts`); 0 when that is over. */
  persistFirst = 0;
  proposals: readonly Proposal[] = SHARED_EMPTY_LIST;
  applying: readonly ApplyTask[] = SHARED_EMPTY_LIST;
  /** Region whose local peer must catch up before the CommitMerge at the head of `applying` can go on. */
  waitsFor: RegionId = 0;
  /** Target whose CommitMerge waits for this peer. */
  awaitedBy: RegionId = 0;
  /** Reads whose index the quorum gave; served once it is applied here. */
  confirmed: readonly { readonly index: number; readonly read: PendingRead }[] = SHARED_EMPTY_LIST;
  /** CDC observes this peer under this id; 0 when nobody does. */
  observeId = 0;
  /** A leader asked this peer whether it is ready to take over. */
  preTransfer: Pick<PreTransfer, 'store' | 'term' | 'index' | 'mustApply'> | null = null;
  /** Pessimistic locks by encoded key (`memory-locks.ts`). */
  memoryLocks: Map<string, Lock> | null = null;
  /** Until this index is applied, new pessimistic locks go through the log. */
  locksLoggedUntil = 0;
  /** Proposals that will renew the lease when they commit: (index, time they were proposed). */
  leaseMarks: readonly { readonly index: number; readonly atUs: number }[] = SHARED_EMPTY_LIST;
  /** Own proposals that, once committed, let others serve this range before they are applied here. */
  suspects: readonly { readonly index: number; readonly why: 'split' | 'merge' }[] = SHARED_EMPTY_LIST;
  sync: SyncStatus = NOT_SYNCED;
  /** Ticks for which this leader has had nothing to do, and who sleeps already. */
  quietTicks = 0;
  sleepers: readonly PeerId[] = SHARED_EMPTY_LIST;

  // Now and then.
  /** Index of the newest snapshot that it sent: the receiver has no log up to there. */
  lastSnapshotSent = 0;
  /** The stores that it does without while its leadership is forced (`unsafe-recovery.ts`). */
  forcedWithout: readonly StoreId[] = SHARED_EMPTY_LIST;
  /** The target as it was when it absorbed this Region on other stores; null until one of them has said so. */
  mergedInto: Region | null = null;
  /** Stores that saw the merge's target move on and want it undone (R-ROLLBACK-MAJORITY). */
  rollbackVotes: readonly StoreId[] = SHARED_EMPTY_LIST;
  /** When the first of them said so (monotonic µs). */
  rollbackSinceUs = 0;
  /** Stores of senders that this peer does not know as members: it may have slept through their coming. */
  contacts: Map<PeerId, StoreId> | null = null;
  /** As a leader, the agent through which it last sent entries to a store. Only the trace needs it. */
  agents: Map<StoreId, StoreId> | null = null;
  /** Counter of writes and moment (monotonic µs) of the last heartbeat to PD. */
  reportedWrites = 0;
  reportedUs = 0;
  /** When it was noticed that there is no leader (monotonic µs); null while there is one. */
  leaderMissingUs: number | null = null;
  /** When the lease was last to be renewed without a read or a write, and under which context; null when that is over. */
  renewal: { readonly context: string; readonly startedUs: number } | null = null;
  /** The members whose zones this leader's raft node was told, as of that edition of the zone book. */
  zonesSent: { readonly region: Region; readonly edition: number } | null = null;
  /** What it knows of zones itself, where the store does not keep that for all. Replaced, never changed. */
  zones: ZoneBook | null = null;
  /** When it last passed its leader's entries on (monotonic µs); 0 before. */
  relayedUs = 0;
  readsServed = 0;
  reportedReads = 0;
  /** Reads that this leader served lately, sampled for a split by load. */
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

  /** A Region without range or peers: created by a message, filled by a snapshot. */
  get initialized(): boolean {
    return this.region.peers.length > 0;
  }

  /** The store of the leader this peer knows, 0 when it knows none. */
  get leaderStore(): StoreId {
    return this.peerById(this.lead)?.storeId ?? 0;
  }

  /** The store of a member, or of whoever wrote first to a peer without metadata; 0 for strangers. */
  storeOf(id: PeerId): StoreId {
    return this.peerById(id)?.storeId ?? this.contacts?.get(id) ?? 0;
  }

  peerById(id: PeerId): RegionPeer | null {
    for (const peer of this.region.peers) if (peer.id === id) return peer;
    return null;
  }

  /** The snapshot for `id` has arrived, or is given up. */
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
    copy.persistFirst = this.persistFirst;
    copy.writes = sliceOrSharedEmpty(this.writes);
    copy.proposals = sliceOrSharedEmpty(this.proposals);
    copy.applying = sliceOrSharedEmpty(this.applying);
    copy.waitsFor = this.waitsFor;
    copy.awaitedBy = this.awaitedBy;
    copy.reads = sliceOrSharedEmpty(this.reads);
    copy.confirmed = sliceOrSharedEmpty(this.confirmed);
    copy.leaseUntilUs = this.leaseUntilUs;
    copy.leaseSuspect = this.leaseSuspect;
    copy.leaseMarks = sliceOrSharedEmpty(this.leaseMarks);
    copy.suspects = this.suspects;
    copy.sync = this.sync;
    copy.observeId = this.observeId;
    copy.snapshotsSent = this.snapshotsSent && new Map(this.snapshotsSent);
    copy.rollbackVotes = sliceOrSharedEmpty(this.rollbackVotes);
    copy.rollbackSinceUs = this.rollbackSinceUs;
    copy.ballot = this.ballot;
    copy.mergedInto = this.mergedInto;
    copy.agents = this.agents && new Map(this.agents);
    copy.contacts = this.contacts && new Map(this.contacts);
    copy.removed = sliceOrSharedEmpty(this.removed);
    copy.lastSnapshotSent = this.lastSnapshotSent;
    copy.forcedWithout = this.forcedWithout;
    copy.reportedPending = this.reportedPending;
    copy.reportedWrites = this.reportedWrites;
    copy.reportedUs = this.reportedUs;
    copy.leaderMissingUs = this.leaderMissingUs;
    copy.heardUs = this.heardUs && new Map(this.heardUs);
    copy.renewal = this.renewal;
    copy.unled = this.unled;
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
    copy.quietTicks = this.quietTicks;
    copy.sleepers = sliceOrSharedEmpty(this.sleepers);
    copy.writesApplied = this.writesApplied;
    copy.readsServed = this.readsServed;
    copy.reportedReads = this.reportedReads;
    copy.load = this.load;
    return copy;
  }
}
