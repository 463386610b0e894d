import { INITIAL_LOG_INDEX } from '../../../model/events/raft.ts';
import { must } from '../../../base/assert.ts';
import { IdMap } from '../../../base/id-map.ts';
import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../../../base/lists.ts';
import type { Rng } from '../../../base/rng.ts';
import type { StringPool } from '../../../base/string-pool.ts';
import type { RuleSet, SystemConfig } from '../../../model/config.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ZoneId, ClusterName, PeerId, ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import type { Labels } from '../../../model/placement/labels.ts';
import type { DiskSpec } from '../../../model/placement/store-spec.ts';
import type { Region, RegionEpoch } from '../../../model/region.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { RawResolvedTs } from '../../../model/settings/cdc.ts';
import type { ActorContext, Message } from '../../../sim/actor.ts';
import type {
  Entry,
  LogFetch,
  MemoryStorage,
  Message as RaftMessage,
  RawNode,
  Settings,
  Snapshot,
} from '../../../raft/index.ts';
import { resolveConfig, startNode } from '../../../raft/index.ts';
import { PdMembers } from '../../pd/msg.ts';
import type { Step } from '../../pd/msg.ts';
import type { StoreOptionValues } from '../../../model/settings/store-options.ts';
import type { ReceivedSnapshot } from './snapshot-intake.ts';
import { KvEngine } from '../engine.ts';
import { ConcurrencyManager } from '../locks.ts';
import type { RegionRaftMessage } from '../msg.ts';
import { StoreTimestamps } from '../timestamps.ts';
import { serverLimitValue, type LoweredLimits } from '../../../model/server-limits.ts';
import type { QuorumReply } from './answers.ts';
import { Meter } from './meter.ts';
import { Peer } from './peer.ts';
import { SlowScore } from './slow-score.ts';
import { confStateOf, makePeerStorage } from './peer-storage.ts';
import { recoverApplied } from './unpersisted.ts';
import { ZoneTable } from './zones.ts';
import type {
  AtomicServer,
  ObservedCommand,
  RaftstoreObserver,
  ReadServer,
  ReplicaObserver,
  TxnServer,
} from './observers.ts';
import { bindFlagsToMidRunSwitch, ruleFlags } from '../../../model/rule-flags.ts';
import { RAFT_RULES, STORE_RULES, type StoreRules } from './rules.ts';

/** A store's configuration, shared by all its incarnations and clones. */
export interface StoreOptions {
  readonly process: ProcessId;
  readonly storeId: StoreId;
  readonly cluster: ClusterName;
  readonly zone: ZoneId;
  /** The settings in force. */
  readonly config: SystemConfig;
  /** The settings that were changed while the store ran. `config` includes them. */
  readonly changedOptions?: StoreOptionValues | undefined;
  readonly rules: RuleSet;
  readonly limits?: LoweredLimits | undefined;
  readonly pd: ProcessId;
  /** All members of PD, if there are others besides `pd`. */
  readonly pdMembers?: readonly ProcessId[];
  /** Regions with a peer here from the start. */
  readonly bootstrap: readonly Region[];
  /** The bootstrap Regions whose first leader is on this store. */
  readonly campaign: readonly RegionId[];
  /** The initial size of each Region. It counts towards the Region's size, but no engine holds the data. */
  readonly sizes?: ReadonlyMap<RegionId, { readonly bytes: number; readonly keys: number }>;
  /** Process of every store of the cluster. */
  readonly storeProcesses: ReadonlyMap<StoreId, ProcessId>;
  /** If this store reuses the network address of an earlier store: the process that first had that address. Absent for a new address. */
  readonly address?: ProcessId | undefined;
  /** The store's labels other than its zone. */
  readonly labels?: Labels | undefined;
  /** The disk's capacity. If absent, the disk never fills up. */
  readonly disk?: DiskSpec | undefined;
  /** True if the store holds only learners. */
  readonly learners?: true;
  /** Overrides the cluster's setting for the resolved ts of raw writes. */
  readonly rawResolvedTs?: RawResolvedTs;
  /** False if the store starts without a timestamp cache, because it expects no raw keys or `causalTs.cache` is off. */
  readonly cachesTimestamps?: boolean;
  /** True if the store also serves reads on followers (`replica-reads/`). */
  readonly hasReaders?: true;
  /** True if the store has lost its disk. */
  readonly diskLost?: true;
  /** The pool of values that all stores share, since replicas hold the same values. */
  readonly strings: StringPool;
  /** This store's random number generator for election timeouts, forked for each peer. */
  readonly rng: Rng;
}

/** The Raft state that one fsync persists for one peer. */
export interface RaftWrite {
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly entries: readonly Entry[];
  readonly term: number;
  readonly vote: PeerId;
  readonly commit: number;
  readonly hasHardState: boolean;
  readonly snapshot: Snapshot | null;
  readonly responses: readonly RaftMessage[];
}

/** The writes of all the store's peers that share one fsync (group commit). */
export interface WriteBatch {
  readonly kind: 'raft-log';
  readonly writes: readonly RaftWrite[];
}

/** An applied batch that is reported to the observers only after its clients got their replies (with the rule R-OBSERVE-BEFORE-ACK off). */
export interface LateObservation {
  readonly kind: 'observe';
  readonly region: RegionId;
  readonly observeId: number;
  readonly commands: readonly ObservedCommand[];
}

export interface ApplyWork {
  readonly kind: 'apply';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly entries: readonly Entry[];
  readonly responses: readonly RaftMessage[];
}

/** A snapshot that is queued to be read from the engine and sent to another store. */
export interface SnapshotWork {
  readonly kind: 'snapshot';
  readonly to: StoreId;
  readonly item: RegionRaftMessage;
}

/** A queued read of log entries from disk, which are to be sent to another peer. */
export interface LogRead {
  readonly kind: 'log-read';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly fetch: LogFetch;
}

/** The record of a Region's destroyed peers on this store. Durable. */
export interface Tombstone {
  /** The id of the newest peer destroyed here. Ids only increase, so a peer with a higher id may still be created. */
  readonly peer: PeerId;
  /** True if the Region itself was merged away. */
  readonly merged: boolean;
  /** The Region's metadata at the time of the merge. */
  readonly last?: Region;
  /** The Region that this one was merged into. */
  readonly target?: Region | undefined;
}

export type MemberStep = Extract<Step, { type: 'change-peer' | 'enter-joint' | 'leave-joint' }>;

/** A membership change from PD that cannot be proposed yet, and is retried at every tick. */
export interface PendingConfChange {
  readonly step: MemberStep;
  readonly epoch: RegionEpoch;
  readonly operator: number;
  readonly untilUs: number;
}

/** TiKV's initial log position: a bootstrapped or split-off Region begins after it. */
const INIT_INDEX = INITIAL_LOG_INDEX;
export const INIT_TERM = 5;

/**
 * All state of a store. The behaviour is in functions that take this state and a context, one topic per file:
 *
 *     raft.batch / client / PD ──▶ peers (step, writes) ──▶ poll ──▶ disk, apply lane, other stores
 *                                        ▲                              │
 *                                        └──── written, worked ◀────────┘
 */
export class Store {
  /** The store's options. They are replaced when an operator changes a setting, so do not cache `options.config`. */
  options: StoreOptions;
  readonly rules: StoreRules;
  /** The generator from which the store's Raft nodes fork their own random number generators. */
  rng: Rng;
  engine: KvEngine;
  /** The store's peers, by Region. */
  peers = new IdMap<Peer>();
  /** The tombstones of destroyed peers, by Region. Messages to such peers are dropped. */
  tombstones = new Map<RegionId, Tombstone>();

  locks = new ConcurrencyManager();
  timestamps: StoreTimestamps;
  /** PD's members, and the one that this store sends its requests to. */
  pd: PdMembers;
  /** True if the connection to PD was lost, so this store must report its Regions to the next member that replies. */
  reportToPd = false;
  /** True while the store waits in a graceful shutdown for PD to move its leaders away. */
  isStopping = false;
  /** The time of the last periodic report of down peers, or else of the store's start (monotonic µs). Used only for display. */
  downPeersReportedUs = 0;
  observers: RaftstoreObserver[] = [];
  /** Completes the reads and writes that waited for a read index. Set by `StoreActor`. */
  readServer: ReadServer | null = null;
  /** Completes atomic commands after their writes. Set by `StoreActor`. */
  atomicServer: AtomicServer | null = null;
  /** Completes transactions' commands. Set by `StoreActor`. */
  txnServer: TxnServer | null = null;
  /** The observer for follower and stale reads. Set by `StoreActor` in a cluster with a `reads` workload. */
  replicaReads: ReplicaObserver | null = null;
  /** The Regions whose peers have work for the next poll, in the order in which they were marked. */
  dirty: readonly RegionId[] = SHARED_EMPTY_LIST;
  pollScheduled = false;
  outbox = new Map<StoreId, readonly RegionRaftMessage[]>();
  /** True if the outbox has messages. */
  hasOutgoing = false;
  /** True if an fsync is in progress. Writes queued meanwhile go into the next one. */
  writing = false;
  /** The slowness of the store's disk, as reported to PD. */
  slowScore = new SlowScore();
  writeQueue: readonly RaftWrite[] = SHARED_EMPTY_LIST;
  /** The latest Raft message for each Region that a split has yet to create here. */
  pendingMessages = new Map<RegionId, RegionRaftMessage>();
  /** The received snapshots that are queued to be written, oldest first. */
  receivingSnapshots: readonly ReceivedSnapshot[] = SHARED_EMPTY_LIST;
  /** The time by which all received snapshots will be written (monotonic µs). */
  receiveBusyUntilUs = 0;
  /** Splits that wait for ids from PD, by request id. */
  pendingSplits = new Map<
    number,
    {
      readonly region: RegionId;
      readonly epoch: RegionEpoch;
      readonly splitKeys: readonly string[];
      readonly operator: number;
    }
  >();
  /** By source Region, the merges that PD requested and that cannot be proposed yet. They are retried at every tick. */
  pendingMerges = new Map<
    RegionId,
    { readonly target: Region; readonly operator: number; readonly untilUs: number }
  >();
  /** By Region, the membership changes that PD requested and that cannot be proposed yet. */
  pendingConfChanges = new Map<RegionId, PendingConfChange>();
  /** By scope, the newest fencing token that a write has brought to this store (R-FENCE). Durable, like the data. */
  fences = new Map<string, number>();
  /** The stores that an unsafe recovery declared failed. Their Raft messages are dropped. Durable. */
  failedStores: readonly StoreId[] = SHARED_EMPTY_LIST;
  /** The number of raw writes proposed here. */
  proposedWrites = 0;
  /** The total time from arrival to proposal of the raw writes proposed here. */
  preProposeUs = 0;
  /** The timestamp up to which old versions may have been collected, by this store or by the sender of a snapshot. */
  gcSafePoint = TS_ZERO;
  nextId = 1;
  incarnation = 1;
  /** The time (monotonic µs) until which the store ignores vote requests (R-NO-EARLY-VOTE). */
  noVotesUntilUs = 0;
  /** The time of the peers' next tick (monotonic µs). */
  nextTickUs = 0;
  /** The store's recent replies to quorum requests, kept for display (`answers.ts`). */
  answers = new Map<string, QuorumReply>();
  applyQueued = 0;
  /** The traffic sent to each other store. Kept across restarts, since the network cost is computed over the whole run. */
  meter = new Meter();
  /** The stores' zones, as last reported by PD. */
  zones = new ZoneTable();

  constructor(
    options: StoreOptions,
    /** The Raft settings that all peers of the store share. */
    private readonly raftSettings: Settings = raftSettingsOf(options),
  ) {
    this.options = options;
    this.rng = options.rng.clone();
    this.engine = KvEngine.over(options.strings);
    this.pd = new PdMembers(options.pdMembers ?? [options.pd]);
    this.timestamps = new StoreTimestamps(options.config, options.rules, this.pd, options.cachesTimestamps);
    this.rules = ruleFlags(options.rules, STORE_RULES);
  }

  get storeId(): StoreId {
    return this.options.storeId;
  }

  /** True if raw writes take no memory lock (docs/protocols/change-data-capture.md#resolved-ts-without-locks). */
  get lockFree(): boolean {
    return (this.options.rawResolvedTs ?? this.options.config.cdc.rawResolvedTs) === 'lock-free';
  }

  /** True if the raftstore assigns the timestamps of raw writes, instead of the storage layer. */
  get stampsAtPropose(): boolean {
    return this.timestamps.clock !== null || this.lockFree;
  }

  peer(region: RegionId): Peer {
    return must(this.peers.get(region), `peer of region ${region} on store ${this.storeId}`);
  }

  processOf(store: StoreId): ProcessId {
    return must(this.options.storeProcesses.get(store), `process of store ${store}`);
  }

  /** Queues the peer for the next poll. */
  markDirty(peer: Peer): void {
    if (!peer.dirty) this.dirty = appendedTo(this.dirty, peer.region.id);
    peer.dirty = true;
  }

  /** Queues the peer for the next poll, and schedules that poll. */
  touch(peer: Peer, ctx: ActorContext): void {
    this.markDirty(peer);
    if (this.pollScheduled) return;
    this.pollScheduled = true;
    ctx.setTimer(this.options.config.store.pollUs, { kind: 'poll' });
  }

  sendPd(message: Message, ctx: ActorContext): void {
    ctx.send(this.pd.current, message);
  }

  /** Creates a Raft node over `storage`, with this store's settings. */
  makeRaft(region: RegionId, id: PeerId, storage: MemoryStorage, applied: number): RawNode {
    return startNode({
      id,
      rng: this.rng.fork(`raft/${region}/${id}/${this.incarnation}`),
      storage,
      applied,
      settings: this.raftSettings,
    });
  }

  /** Creates the peer of a new Region, at the bootstrap or in a split. */
  createPeer(region: Region, id: PeerId): Peer {
    const storage = makePeerStorage();
    storage.applySnapshot({
      index: INIT_INDEX,
      term: INIT_TERM,
      confState: confStateOf(region),
      data: null,
    });
    storage.setHardState({ term: INIT_TERM, vote: 0, commit: INIT_INDEX });
    const raft = this.makeRaft(region.id, id, storage, INIT_INDEX);
    const peer = new Peer(region, id, storage, raft, INIT_INDEX, INIT_TERM);
    peer.term = INIT_TERM;
    this.peers.set(region.id, peer);
    return peer;
  }

  /** Returns a copy without observers. The actor attaches its own. */
  clone(): Store {
    const copy = new Store(this.options, this.raftSettings);
    copy.rng = this.rng.clone();
    copy.engine = this.engine.clone();
    for (const peer of this.peers.values()) copy.peers.set(peer.region.id, peer.clone());
    for (const [id, tombstone] of this.tombstones) copy.tombstones.set(id, tombstone);
    copy.locks = this.locks.clone();
    copy.pd = this.pd.clone();
    copy.isStopping = this.isStopping;
    copy.downPeersReportedUs = this.downPeersReportedUs;
    copy.reportToPd = this.reportToPd;
    copy.timestamps = this.timestamps.clone(copy.pd);
    copy.hasOutgoing = this.hasOutgoing;
    copy.dirty = sliceOrSharedEmpty(this.dirty);
    copy.pollScheduled = this.pollScheduled;
    for (const [store, messages] of this.outbox) copy.outbox.set(store, sliceOrSharedEmpty(messages));
    copy.writing = this.writing;
    copy.slowScore = this.slowScore.clone();
    copy.writeQueue = sliceOrSharedEmpty(this.writeQueue);
    for (const [region, message] of this.pendingMessages) copy.pendingMessages.set(region, message);
    for (const [id, ask] of this.pendingSplits) copy.pendingSplits.set(id, ask);
    for (const [id, pending] of this.pendingMerges) copy.pendingMerges.set(id, pending);
    for (const [id, pending] of this.pendingConfChanges) copy.pendingConfChanges.set(id, pending);
    copy.receivingSnapshots = this.receivingSnapshots;
    copy.receiveBusyUntilUs = this.receiveBusyUntilUs;
    copy.fences = new Map(this.fences);
    copy.failedStores = this.failedStores;
    copy.proposedWrites = this.proposedWrites;
    copy.preProposeUs = this.preProposeUs;
    copy.gcSafePoint = this.gcSafePoint;
    copy.nextId = this.nextId;
    copy.incarnation = this.incarnation;
    copy.noVotesUntilUs = this.noVotesUntilUs;
    copy.nextTickUs = this.nextTickUs;
    copy.answers = new Map(this.answers);
    copy.applyQueued = this.applyQueued;
    copy.meter = this.meter.clone();
    copy.zones = this.zones.clone();
    return copy;
  }

  /** Returns the state that a restarted process finds: the durable Raft state, the engine with its applied indexes, and the tombstones. */
  afterCrash(): Store {
    const next = new Store(this.options, this.raftSettings);
    next.rng = this.rng.clone();
    next.incarnation = this.incarnation + 1;
    // Ids of requests to PD must differ from those used before the restart.
    next.nextId = this.nextId + 1_000_000;
    next.engine = this.engine;
    next.fences = this.fences;
    next.gcSafePoint = this.gcSafePoint;
    next.timestamps.promise(this.timestamps.promised);
    next.failedStores = this.failedStores;
    next.meter = this.meter;
    // Of the replies recorded for display, keep only refusals: a delivered one is still shown with its reason, whereas a granted vote may
    // be lost in the crash.
    for (const [key, answer] of this.answers) if (answer.refusal !== null) next.answers.set(key, answer);
    for (const [id, tombstone] of this.tombstones) next.tombstones.set(id, tombstone);
    for (const existingPeer of this.peers.values()) {
      if (!existingPeer.initialized) continue;
      const { id } = existingPeer.region;
      const { storage } = existingPeer;
      const { term, vote, commit } = storage.hardState;
      recoverApplied(existingPeer);
      // The applied index may be ahead of the durable commit index.
      storage.setHardState({ term, vote, commit: Math.max(commit, existingPeer.appliedIndex) });
      storage.releaseSnapshot();
      storage.takeSnapshotWanted();
      const raft = next.makeRaft(id, existingPeer.id, storage, existingPeer.appliedIndex);
      const peer = new Peer(
        existingPeer.region,
        existingPeer.id,
        storage,
        raft,
        existingPeer.appliedIndex,
        existingPeer.appliedTerm,
      );
      // Without its merge state, the peer accepts proposals and compacts log entries that the merge still needs (tikv#5868).
      peer.mergeState = this.rules.mergeFlagRestore ? existingPeer.mergeState : null;
      peer.removed = existingPeer.removed;
      peer.keys = existingPeer.keys;
      peer.bytes = existingPeer.bytes;
      peer.maxTs = existingPeer.maxTs;
      peer.maxTsFrom = existingPeer.maxTsFrom;
      peer.term = term;
      peer.vote = vote;
      next.peers.set(id, peer);
    }
    return next;
  }
}

/** Returns the Raft settings for a store's peers. */
function raftSettingsOf({ config, rules, limits }: StoreOptions): Settings {
  const { raft, replication } = config;
  const settings = resolveConfig({
    electionTick: raft.electionTicks,
    heartbeatTick: raft.heartbeatTicks,
    maxSizePerMsg: raft.maxSizePerMsgBytes,
    maxInflightMsgs: raft.maxInflightMsgs,
    maxCommittedSizePerReady: serverLimitValue(limits, 'raft.apply-bytes'),
    preVote: raft.preVote && ruleOn(rules, 'R-PREVOTE'),
    checkQuorum: raft.checkQuorum && ruleOn(rules, 'R-CHECK-QUORUM'),
    asyncStorageWrites: true,
    disableProposalForwarding: true,
    skipBcastCommit: true,
    // TiKV has no settings for these two options: raft-rs always behaves this way.
    voteCarriesCommit: true,
    responsesCarryCommit: true,
    // A leader that has become a learner must step down (raftstore does this in on_ready_change_peer).
    stepDownOnRemoval: true,
    groupCommit: replication.groupCommit,
    asyncLogFetch: replication.mode !== 'leader',
    relay:
      replication.mode === 'leader'
        ? null
        : {
            mode: replication.mode,
            agent: replication.agent,
            after: replication.relayAfter,
            onReject: replication.onReject,
            afterMiss: replication.afterMiss,
            snapshotFrom: replication.snapshotFrom,
          },
    rules: { off: RAFT_RULES.filter(([id]) => !ruleOn(rules, id)).map(([, name]) => name) },
  });
  // The Raft core reads only its settings, so bind their flags to the rules: switching a rule during a run then switches its flag.
  for (const [id, , flag] of RAFT_RULES) bindFlagsToMidRunSwitch(settings.rules, rules, { [flag]: id });
  if (raft.preVote) bindFlagsToMidRunSwitch(settings, rules, { preVote: 'R-PREVOTE' });
  if (raft.checkQuorum) bindFlagsToMidRunSwitch(settings, rules, { checkQuorum: 'R-CHECK-QUORUM' });
  return settings;
}
