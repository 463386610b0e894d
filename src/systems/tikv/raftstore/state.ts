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
import { KvEngine } from '../engine.ts';
import { ConcurrencyManager } from '../locks.ts';
import type { RegionRaftMessage } from '../msg.ts';
import { StoreTimestamps } from '../timestamps.ts';
import { serverLimitValue, type LoweredLimits } from '../../../model/server-limits.ts';
import type { GivenAnswer } from './answers.ts';
import { Meter } from './meter.ts';
import { Peer } from './peer.ts';
import { SlowScore } from './slow-score.ts';
import { confStateOf, makePeerStorage } from './peer-storage.ts';
import { recoverApplied } from './unpersisted.ts';
import { ZoneBook } from './zones.ts';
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

/** How a store is set up. Shared by all its incarnations and clones. */
export interface StoreOptions {
  readonly process: ProcessId;
  readonly storeId: StoreId;
  readonly cluster: ClusterName;
  readonly zone: ZoneId;
  readonly config: SystemConfig;
  readonly rules: RuleSet;
  readonly limits?: LoweredLimits | undefined;
  readonly pd: ProcessId;
  /** All members of PD, where there are more than `pd`. */
  readonly pdMembers?: readonly ProcessId[];
  /** Regions with a peer here from the start. */
  readonly bootstrap: readonly Region[];
  /** Of these, the ones whose leader starts here. */
  readonly campaign: readonly RegionId[];
  /** What Regions hold at the start: it counts in their size, but is in no engine. */
  readonly sizes?: ReadonlyMap<RegionId, { readonly bytes: number; readonly keys: number }>;
  /** Process of every store of the cluster. */
  readonly storeProcesses: ReadonlyMap<StoreId, ProcessId>;
  /** The first process that listened at its address; absent: the address is new. */
  readonly address?: ProcessId | undefined;
  /** Beside its zone. */
  readonly labels?: Labels | undefined;
  /** Absent: it never fills. */
  readonly disk?: DiskSpec | undefined;
  /** It holds learners only. */
  readonly learners?: true;
  /** In place of the cluster's setting. */
  readonly rawResolvedTs?: RawResolvedTs;
  /** False: it expects no raw keys, and asks PD for each timestamp. */
  readonly cachesTimestamps?: boolean;
  /** It serves reads on followers too (`replica-reads/`). */
  readonly hasReaders?: true;
  /** It has no disk any more. */
  readonly diskLost?: true;
  /** Where the values of all stores are kept: replicas have the same ones. */
  readonly strings: StringPool;
  /** This store's stream of chance, for election timeouts; forked per peer. */
  readonly rng: Rng;
}

/** What a flush of the disk makes durable for one peer. */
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

/** One fsync: what all peers of the store had to write (group commit). */
export interface WriteBatch {
  readonly kind: 'raft-log';
  readonly writes: readonly RaftWrite[];
}

/** A batch that observers hear of only after its clients were answered (R-OBSERVE-BEFORE-ACK off). */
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

/** A snapshot on its way from the engine to another store. */
export interface SnapshotWork {
  readonly kind: 'snapshot';
  readonly to: StoreId;
  readonly item: RegionRaftMessage;
}

/** Entries on their way from the disk, to be passed on. */
export interface LogRead {
  readonly kind: 'log-read';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly fetch: LogFetch;
}

/** What is left of destroyed peers of a Region. Durable. */
export interface Tombstone {
  /** The newest peer destroyed here; ids rise, so a higher one may come again. */
  readonly peer: PeerId;
  /** The Region itself is gone. */
  readonly merged: boolean;
  /** The Region as it was then. */
  readonly last?: Region;
  /** What it was merged into. */
  readonly target?: Region | undefined;
}

export type MemberStep = Extract<Step, { type: 'change-peer' | 'enter-joint' | 'leave-joint' }>;

/** A step of PD's that waits for its moment: tried at every tick. */
export interface PendingConfChange {
  readonly step: MemberStep;
  readonly epoch: RegionEpoch;
  readonly operator: number;
  readonly untilUs: number;
}

/** TiKV's initial log position: a bootstrapped or split-off Region begins after it. */
export const INIT_INDEX = 5;
export const INIT_TERM = 5;

/**
 * Everything a store holds. Behaviour is in functions, one idea a file, that take this and a context:
 *
 *     raft.batch / client / PD ──▶ peers (step, writes) ──▶ poll ──▶ disk, apply lane, other stores
 *                                        ▲                              │
 *                                        └──── written, worked ◀────────┘
 */
export class Store {
  readonly options: StoreOptions;
  readonly rules: StoreRules;
  /** The streams of its raft nodes are forked from this. */
  rng: Rng;
  engine: KvEngine;
  /** By Region. */
  peers = new IdMap<Peer>();
  /** Region → what was destroyed here: messages to such peers are ghosts. */
  tombstones = new Map<RegionId, Tombstone>();

  locks = new ConcurrencyManager();
  timestamps: StoreTimestamps;
  /** Which member of PD this store talks to. */
  pd: PdMembers;
  /** The connection to PD was lost: the next member that answers must hear of this store's Regions. */
  reportToPd = false;
  observers: RaftstoreObserver[] = [];
  /** Who finishes reads and writes that waited for a read index; attached by the actor. */
  readServer: ReadServer | null = null;
  /** Who hears of atomic commands' writes; attached by the actor. */
  atomicServer: AtomicServer | null = null;
  /** Who finishes transactions' commands; attached by the actor. */
  txnServer: TxnServer | null = null;
  /** Attached by the actor in a cluster with readers. */
  replicaReads: ReplicaObserver | null = null;
  /** Peers with something to do at the next poll, in the order they were touched. */
  dirty: readonly RegionId[] = SHARED_EMPTY_LIST;
  pollScheduled = false;
  outbox = new Map<StoreId, readonly RegionRaftMessage[]>();
  /** Something waits in the outbox. */
  posted = false;
  /** An fsync is under way; what comes meanwhile goes into the next one. */
  writing = false;
  /** How slow its disk is, as it tells PD. */
  slowScore = new SlowScore();
  writeQueue: readonly RaftWrite[] = SHARED_EMPTY_LIST;
  /** First messages to Regions that a split has yet to create here, by Region. */
  early = new Map<RegionId, RegionRaftMessage>();
  /** Regions whose snapshot has arrived and waits for its turn, and when the last of these is written (monotonic µs). */
  incoming: readonly RegionId[] = SHARED_EMPTY_LIST;
  intakeUntilUs = 0;
  /** Splits that wait for ids from PD, by request id. */
  splitAsks = new Map<
    number,
    {
      readonly region: RegionId;
      readonly epoch: RegionEpoch;
      readonly splitKeys: readonly string[];
      readonly operator: number;
    }
  >();
  /** Merges asked for and not yet proposed: tried again until they can be. */
  pendingMerges = new Map<
    RegionId,
    { readonly target: Region; readonly operator: number; readonly untilUs: number }
  >();
  /** Changes of peers that PD asked for and that cannot be proposed yet. */
  pendingConfChanges = new Map<RegionId, PendingConfChange>();
  /** The newest token of each scope that has written here (R-FENCE). Durable: it belongs with the data. */
  fences = new Map<string, number>();
  /** Stores that an unsafe recovery gave up: their Raft messages are dropped. Durable. */
  failedStores: readonly StoreId[] = SHARED_EMPTY_LIST;
  /** Raw writes proposed here, and how long they had been in the storage layer by then, µs. */
  proposedWrites = 0;
  preProposeUs = 0;
  /** Up to where old versions may be gone: it has collected them, or the sender of a snapshot had. */
  gcSafePoint = TS_ZERO;
  nextId = 1;
  incarnation = 1;
  /** Until then (monotonic µs) it hears no request for a vote (R-NO-EARLY-VOTE). */
  noVotesUntilUs = 0;
  /** When its peers tick next (monotonic µs). */
  nextTickUs = 0;
  /** What it has lately told those who count a majority (`answers.ts`). */
  answers = new Map<string, GivenAnswer>();
  applyQueued = 0;
  /** What it has sent to which store, in all its lives: a bill does not vanish with a process. */
  meter = new Meter();
  /** Where the stores are, as far as this one was told. */
  zones = new ZoneBook();

  constructor(
    options: StoreOptions,
    /** Of all its peers. */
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

  /** Raw writes take no memory lock (docs/protocols/change-data-capture.md#resolved-ts-without-locks). */
  get lockFree(): boolean {
    return (this.options.rawResolvedTs ?? this.options.config.cdc.rawResolvedTs) === 'lock-free';
  }

  /** The raftstore gives raw writes their timestamps, and not the storage layer. */
  get stampsAtPropose(): boolean {
    return this.timestamps.clock !== null || this.lockFree;
  }

  peer(region: RegionId): Peer {
    return must(this.peers.get(region), `peer of region ${region} on store ${this.storeId}`);
  }

  processOf(store: StoreId): ProcessId {
    return must(this.options.storeProcesses.get(store), `process of store ${store}`);
  }

  /** The next poll looks at it. */
  markDirty(peer: Peer): void {
    if (!peer.dirty) this.dirty = appendedTo(this.dirty, peer.region.id);
    peer.dirty = true;
  }

  /** Has work: a poll is due. */
  touch(peer: Peer, ctx: ActorContext): void {
    this.markDirty(peer);
    if (this.pollScheduled) return;
    this.pollScheduled = true;
    ctx.setTimer(this.options.config.store.pollUs, { kind: 'poll' });
  }

  sendPd(message: Message, ctx: ActorContext): void {
    ctx.send(this.pd.current, message);
  }

  /** A raft node over `storage`, as this store configures it. */
  makeRaft(region: RegionId, id: PeerId, storage: MemoryStorage, applied: number): RawNode {
    return startNode({
      id,
      rng: this.rng.fork(`raft/${region}/${id}/${this.incarnation}`),
      storage,
      applied,
      settings: this.raftSettings,
    });
  }

  /** A peer of a Region that begins here: at the bootstrap or by a split. */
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

  /** Without observers: the actor attaches its own. */
  clone(): Store {
    const copy = new Store(this.options, this.raftSettings);
    copy.rng = this.rng.clone();
    copy.engine = this.engine.clone();
    for (const peer of this.peers.values()) copy.peers.set(peer.region.id, peer.clone());
    for (const [id, tombstone] of this.tombstones) copy.tombstones.set(id, tombstone);
    copy.locks = this.locks.clone();
    copy.pd = this.pd.clone();
    copy.reportToPd = this.reportToPd;
    copy.timestamps = this.timestamps.clone(copy.pd);
    copy.posted = this.posted;
    copy.dirty = sliceOrSharedEmpty(this.dirty);
    copy.pollScheduled = this.pollScheduled;
    for (const [store, messages] of this.outbox) copy.outbox.set(store, sliceOrSharedEmpty(messages));
    copy.writing = this.writing;
    copy.slowScore = this.slowScore.clone();
    copy.writeQueue = sliceOrSharedEmpty(this.writeQueue);
    for (const [region, message] of this.early) copy.early.set(region, message);
    for (const [id, ask] of this.splitAsks) copy.splitAsks.set(id, ask);
    for (const [id, pending] of this.pendingMerges) copy.pendingMerges.set(id, pending);
    for (const [id, pending] of this.pendingConfChanges) copy.pendingConfChanges.set(id, pending);
    copy.incoming = this.incoming;
    copy.intakeUntilUs = this.intakeUntilUs;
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

  /** What a new process finds: durable raft state, the engine with its apply positions, tombstones. */
  afterCrash(): Store {
    const next = new Store(this.options, this.raftSettings);
    next.rng = this.rng.clone();
    next.incarnation = this.incarnation + 1;
    // Ids of requests to PD must not be taken for those of the former process.
    next.nextId = this.nextId + 1_000_000;
    next.engine = this.engine;
    next.fences = this.fences;
    next.gcSafePoint = this.gcSafePoint;
    next.timestamps.promise(this.timestamps.promised);
    next.failedStores = this.failedStores;
    next.meter = this.meter;
    // A yes may be lost with the process. A refusal that has arrived still needs its reason.
    for (const [key, answer] of this.answers) if (answer.refusal !== null) next.answers.set(key, answer);
    for (const [id, tombstone] of this.tombstones) next.tombstones.set(id, tombstone);
    for (const old of this.peers.values()) {
      if (!old.initialized) continue;
      const { id } = old.region;
      const { storage } = old;
      const { term, vote, commit } = storage.hardState;
      recoverApplied(old);
      // Applying runs ahead of the durable commit index.
      storage.setHardState({ term, vote, commit: Math.max(commit, old.appliedIndex) });
      storage.releaseSnapshot();
      storage.takeSnapshotWanted();
      const raft = next.makeRaft(id, old.id, storage, old.appliedIndex);
      const peer = new Peer(old.region, old.id, storage, raft, old.appliedIndex, old.appliedTerm);
      // Without the flag it takes proposals, and lets go of log that the merge still needs (tikv#5868).
      peer.mergeState = this.rules.mergeFlagRestore ? old.mergeState : null;
      peer.removed = old.removed;
      peer.keys = old.keys;
      peer.bytes = old.bytes;
      peer.maxTs = old.maxTs;
      peer.maxTsFrom = old.maxTsFrom;
      peer.term = term;
      peer.vote = vote;
      next.peers.set(id, peer);
    }
    return next;
  }
}

/** How a store configures raft. */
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
    // Not settings of TiKV's but what raft-rs always does.
    voteCarriesCommit: true,
    responsesCarryCommit: true,
    // A leader that has become a learner must not go on (raftstore does this in on_ready_change_peer).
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
  // The core reads only its settings, and knows of no switch.
  for (const [id, , flag] of RAFT_RULES) bindFlagsToMidRunSwitch(settings.rules, rules, { [flag]: id });
  if (raft.preVote) bindFlagsToMidRunSwitch(settings, rules, { preVote: 'R-PREVOTE' });
  if (raft.checkQuorum) bindFlagsToMidRunSwitch(settings, rules, { checkQuorum: 'R-CHECK-QUORUM' });
  return settings;
}
