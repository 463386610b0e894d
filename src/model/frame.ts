import type { Catalogue } from './catalogue.ts';
import type { Cause } from './cause.ts';
import type { PdConfig, PdSchedulerName } from './config.ts';
import type { StoreOptionValues } from './settings/store-options.ts';
import type { ImportedRegionCounts } from './imported-counts.ts';
import type {
  ZoneId,
  CaptureId,
  ChangefeedId,
  ClusterName,
  PeerId,
  ProcessId,
  RegionId,
  StoreId,
} from './ids.ts';
import type { LeaderZone } from './placement/leader-zones.ts';
import type { Outcome } from './outcome.ts';
import type { Recoverability, UndoMode } from './recovery.ts';
import type { PeerRole } from './region.ts';
import type { RehearsalProgress } from './rehearsal.ts';
import type { RecoveryReport } from './report.ts';
import type { Schema } from './schema.ts';
import type { ProcessKind } from './servers.ts';
import type { ReplicaShortage } from './shortage.ts';
import type { FormattedRowChange } from './short-sql.ts';
import type { TargetKind } from './sink-uri.ts';
import type { SimTime } from './time.ts';
import type { SpanState, RaftRole } from './trace.ts';
import type { Ts } from './ts.ts';
import type { TransactionsRow } from './txn.ts';
import type { Caveat } from './verdict.ts';
import type { FaultStatement } from './words/faults.ts';
import type { ResolvedTsHoldReason } from './words/held.ts';
import type { OperatorStatement } from './words/operators.ts';
import type { WorkloadStatement } from './words/workloads.ts';
import type { StreamRow } from './streaming/rows.ts';
import type { QuorumRoundRow, TimerRow } from './waits.ts';
import type { ReadClientsState } from './read-rows.ts';

/**
 * A snapshot of the run: everything the page needs to draw any instant in `[at, validUntil)`, as rows of ids, numbers and short strings.
 * Besides frames, the UI may use only trace windows, series and inspections.
 */
export interface Frame {
  readonly at: SimTime;
  /**
   * The time of the simulator's next event, or the scenario's `untilUs` once the run has stopped. Until then only messages in flight and
   * timers move.
   */
  readonly validUntil: SimTime;
  readonly traceLength: number;
  readonly fingerprint: string;
  readonly run: RunState;
  readonly azs: readonly ZoneRow[];
  readonly processes: readonly ProcessRow[];
  readonly stores: readonly StoreRow[];
  readonly peers: readonly PeerRow[];
  /** The upstream Regions in key order, each at the newest epoch among its live peers, followed by the downstream cluster's. */
  readonly regions: readonly RegionRow[];
  readonly flights: readonly InFlightMessageRow[];
  /** The total number of messages in flight. `flights` may be capped. */
  readonly flightsTotal: number;
  /** The connections on which messages wait behind a network partition or for a handshake. */
  readonly backlogs: readonly ConnectionBacklogRow[];
  readonly pd: readonly PdRow[];
  /** Why the upstream PD is unavailable; null while it serves. */
  readonly pdCause: Cause | null;
  /** The latest period in which some Region lacked a replica; null if there was none, or after a disaster. */
  readonly shortage: ReplicaShortage | null;
  readonly etcd: EtcdRow | null;
  readonly captures: readonly CaptureRow[];
  readonly changefeeds: readonly ChangefeedRow[];
  /** Queues, object stores and databases that changefeeds write to. */
  readonly targets: readonly TargetRow[];
  /** The upstream tables; null in a scenario without `cluster.tables`. */
  readonly tables: TablesRow | null;
  readonly streams: readonly StreamRow[];
  readonly workloads: readonly WorkloadRow[];
  readonly load: LoadRow;
  /** The changes that each changefeed has yet to write to its target, as of the last sample. Empty unless the run is for the page. */
  readonly sinkBacklogs: readonly SinkBacklogRow[];
  /** The state of the `reads` workloads; null in a scenario without any. */
  readonly reads: ReadClientsState | null;
  /** The state of the transactions; null in a scenario without a transactional workload. */
  readonly transactions: TransactionsRow | null;
  readonly downstream: DownstreamRow | null;
  /** The run's outcome so far. The parts that come from invariant checks are as of their latest sample. */
  readonly outcome: Outcome;
  readonly checks: readonly CheckRow[];
  /** Warnings: guarantees that the user's actions gave up, and what the checks could not judge. */
  readonly caveats: readonly Caveat[];
  /** The alerts that the real systems' alert rules would raise now. */
  readonly alerts: readonly AlertRow[];
  readonly alertGauges: readonly AlertGauge[];
  /** What a disaster has cost so far; null without one. */
  readonly recovery: RecoveryReport | null;
  /** Which recovery methods would give up now; null in a run without syncpoints or a redo log. */
  readonly recoverability: Recoverability | null;
  /** The progress of an undo recovery; null until one has found its syncpoint. */
  readonly undo: UndoRecoveryRow | null;
  /** The progress of the change to a real cluster that the scenario rehearses; null in any other scenario. */
  readonly rehearsal: RehearsalProgress | null;
  /** The Region and replica counts, scaled to the real cluster; null unless the scenario was imported from one. */
  readonly census: ImportedRegionCounts | null;
  readonly faults: readonly FaultRow[];
  /** The upstream cluster's running timers and quorum rounds. Both lists are capped, and keep the oldest waits. */
  readonly timers: readonly TimerRow[];
  readonly rounds: readonly QuorumRoundRow[];
  /** Bytes per second over the last second of simulated time, for each ordered AZ pair with traffic. */
  readonly links: readonly LinkRow[];
  /** How log entries travel between upstream stores; null before the first entry is sent, and with more than twelve stores. */
  readonly replication: ReplicationRow | null;
}

/** A run is `ended` at `untilUs` or when drained, `violated` when `stopOnViolation` stopped it, and `full` at its memory budget. */
export type RunState = 'running' | 'ended' | 'violated' | 'full';

export interface ZoneRow {
  readonly id: ZoneId;
  readonly name: string;
}

export type ProcessHealth = 'up' | 'down' | 'paused';

export interface ProcessRow {
  readonly id: ProcessId;
  readonly kind: ProcessKind;
  readonly cluster: ClusterName;
  readonly az: ZoneId;
  readonly health: ProcessHealth;
  /** True if the process is down and the engine would refuse to restart it. */
  readonly isGone?: true;
  /** True if the process is shutting down, and no restart is queued. */
  readonly isStopping?: true;
  /** Wall clock minus true time, µs. */
  readonly clockOffsetUs: number;
}

export interface StoreRow {
  readonly id: StoreId;
  readonly process: ProcessId;
  readonly cluster: ClusterName;
  readonly az: ZoneId;
  readonly health: ProcessHealth;
  /** The store's state in PD: serving, being emptied, or removed permanently. */
  readonly service: 'Up' | 'Offline' | 'Tombstone';
  /** True if PD's evict-leader scheduler keeps leaders off the store. */
  readonly evicted: boolean;
  /** True if the store has lost its disk, so it cannot restart. */
  readonly diskLost: boolean;
  /** The duration of the store's newest fsync, in µs; null before the first. */
  readonly fsyncUs: number | null;
  /** Entries waiting for the disk, entries committed and not applied, and tasks waiting in the CDC endpoint. */
  readonly raftLogQueue: number;
  readonly applyQueue: number;
  readonly cdcQueue: number;
  /** The share of the store's CDC memory quota that is used by changes waiting to be sent to captures. */
  readonly cdcQuotaUsed: number;
  /** The settings that `storeConfig` has changed on this store. The others are the scenario's. */
  readonly changedOptions?: StoreOptionValues;
  readonly leaders: number;
  readonly peers: number;
  /**
   * The store's hybrid clock if it has one; otherwise its next cached timestamp, or the last one if the cache is empty. TS_ZERO before the
   * first.
   */
  readonly clockTs: Ts;
  /** True if the store's timestamp cache is empty and PD does not refill it. */
  readonly isOutOfTimestamps?: true;
  /** The last jump of the store's hybrid clock past a timestamp of another store. Only with hybrid clocks. */
  readonly lifted?: { readonly from: Ts; readonly to: Ts };
  /** Timestamps left in the causal provider's cache. */
  readonly tsCached: number;
  /** The store's own rating of its disk, from 1 (healthy) to 100 (slow). */
  readonly slowScore: number;
  /** Mean time that a raw write spent in the storage layer before it was proposed, µs; null before the first. */
  readonly preProposeUs: number | null;
}

export interface PeerRow {
  readonly region: RegionId;
  readonly store: StoreId;
  readonly peer: PeerId;
  readonly role: RaftRole;
  readonly learner: boolean;
  /** The peer's role in the Region's membership. `incoming` and `demoting` occur in a joint configuration. */
  readonly member: PeerRole;
  readonly term: number;
  /** Peer id of the leader this peer follows; 0 for none. */
  readonly lead: PeerId;
  readonly commit: number;
  readonly applied: number;
  /** True if the peer has committed entries on its disk whose apply has been due for at least 100 ms. */
  readonly isApplyLate?: true;
  readonly last: number;
  readonly persisted: number;
  /** Share of the election timeout still left, 0 … 1; 1 for a leader. At 0 the peer campaigns. */
  readonly electionLeft: number;
  /** A candidate's granted and rejected votes, and the number of voters. All are 0 when it is not campaigning. */
  readonly votesGranted: number;
  readonly votesRejected: number;
  readonly votesNeeded: number;
  /** When the leader's lease expires unless it is renewed; 0 while the peer would serve no lease read. */
  readonly leaseUntil: SimTime;
  /** With hybrid clocks only: the largest timestamp of the Region that the peer knows, and where that came from. */
  readonly maxTs?: Ts;
  readonly maxTsFrom?: MaxTsOrigin;
  /** The peer's special state, if any. `relaying`: it forwards its leader's entries to other replicas in its zone. */
  readonly note: '' | 'snapshot' | 'merging' | 'syncing-ts' | 'hibernated' | 'transferring' | 'relaying';
  /**
   * This replica's own encoded range and epoch version, if they differ from its `RegionRow` (during a split or merge) or there is no such
   * row. Absent while the replica waits for its first snapshot.
   */
  readonly own?: { readonly startKey: string; readonly endKey: string; readonly version: number };
}

export interface RegionRow {
  readonly id: RegionId;
  readonly cluster: ClusterName;
  /** The encoded boundaries, for hit tests and actions, and their readable forms. */
  readonly startKey: string;
  readonly endKey: string;
  readonly startWords: string;
  readonly endWords: string;
  readonly confVer: number;
  readonly version: number;
  /** The store that leads the Region; 0 if none does. */
  readonly leader: StoreId;
  readonly stores: readonly StoreId[];
  /** The number of the Region's replicas that are learners; absent if none is. */
  readonly learners?: number;
  /** Largest timestamp applied by the leader. */
  readonly maxTs: Ts;
  /**
   * The last resolved ts that the leader's store published for the Region; TS_ZERO without a leader, or if no capture subscribes to the
   * Region.
   */
  readonly resolvedTs: Ts;
  /** The highest resolved ts published for the Region's keys. Present only if it exceeds `resolvedTs`, as after a split or without a leader. */
  readonly publishedTs?: Ts;
  /** The lowest checkpoint of the changefeeds whose ranges overlap the Region; TS_ZERO if none does. */
  readonly checkpointTs: Ts;
  /** The unapplied raw writes and the transaction locks that hold the resolved ts back; oldest first, at most 32. */
  readonly inFlight: readonly InFlightWrite[];
  readonly inFlightTotal: number;
  /** What holds the Region's resolved ts back: the lack of a leader, or what the leader's store reports. Null if that store reports nothing. */
  readonly heldBy: ResolvedTsHoldReason | null;
  /** True if the Region's resolved ts is late, or missing while its changefeed waits. The first 32 such Regions also have a `cause`. */
  readonly isLate?: true;
  readonly cause?: Cause;
  /**
   * True if the Region has at least two distinct keys, so it can be split in the middle. The field `keys` cannot show this, since it counts
   * versions.
   */
  readonly hasTwoKeys: boolean;
  /** The Region's approximate number of keys, counting each version, and of bytes. */
  readonly keys: number;
  readonly bytes: number;
  /** The Region's writes and reads per second over the last second. */
  readonly writeQps: number;
  readonly readQps: number;
}

export interface InFlightWrite {
  /**
   * The kind of lock. A memory lock exists only on this store, a transaction's lock is part of the Region's data, and a lock-free store
   * takes none.
   */
  readonly lock: 'memory' | 'transaction' | 'none';
  /** The write's timestamp; for a transaction, its start ts. */
  readonly ts: Ts;
  readonly key: string;
  readonly sinceUs: number;
}

/** The protocol that a message belongs to. Each has its own colour. */
export type MessageFamily = 'raft' | 'client' | 'pd' | 'cdc' | 'sink' | 'etcd' | 'capture' | 'check-leader';
/** How a message is drawn: filled for a request, hollow with + or − for a reply. */
export type MessageIconShape = 'request' | 'accepted' | 'rejected' | 'stream';

export interface InFlightMessageRow {
  /** The message's sequence number in the simulator's queue, which is stable while it is in flight. */
  readonly id: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** The message's short label, such as `append` or `vote reply`. */
  readonly label: string;
  readonly shape: MessageIconShape;
  readonly family: MessageFamily;
  /** The Region that the message concerns; 0 for none or several. */
  readonly region: RegionId;
  /** The number of messages that this in-flight message represents; a Raft batch has many. */
  readonly count: number;
  readonly sentAt: SimTime;
  readonly dueAt: SimTime;
  readonly bytes: number;
  /** True if the message is expected to be lost, for example because its connection is broken or the receiver is down. */
  readonly doomed: boolean;
  /** True if the message is waiting behind a network partition or for a handshake, and may still arrive. */
  readonly waits?: true;
  /** A Raft message that is a rejection, or that its receiver would turn away: its sender was removed, or there is no such replica. */
  readonly refused?: true;
}

/** The messages that wait on one direction of a connection, behind a network partition or for a handshake. */
export interface ConnectionBacklogRow {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly messages: number;
  /** True if the network link works again, but the new connection is not open yet. */
  readonly isReconnecting: boolean;
}

export interface PdRow {
  readonly process: ProcessId;
  readonly cluster: ClusterName;
  readonly leader: boolean;
  readonly tso: Ts;
  /** The upper bound of the persisted TSO window, in ms of PD's clock. */
  readonly savedMs: number;
  readonly operators: readonly OperatorStatement[];
  /**
   * The Regions for which this PD member knows no leader, or whose known leader is down or paused. Present only if there are any, and only
   * on the PD member that serves requests.
   */
  readonly unheard?: readonly RegionId[];
  /** PD's schedulers and checkers that are on. Present only on the upstream PD member that serves requests. */
  readonly schedulers?: readonly PdSchedulerName[];
  /** The zones that `placeLeaders` keeps leaders in or out of. Set only on the PD member that has `schedulers`, and absent if empty. */
  readonly leaderZones?: readonly LeaderZone[];
  /** PD's settings that `pdConfig` has changed. Set only on the PD member that has `schedulers`, and absent if empty. */
  readonly changedSettings?: Partial<PdConfig>;
}

export interface EtcdRow {
  readonly process: ProcessId;
  /** Whether etcd is embedded in PD. If so, `process` is its leader, or else its most up-to-date member. */
  readonly insidePd: boolean;
  readonly revision: number;
  /** The owner capture, and the time left on its lease in µs (0 without an owner). */
  readonly owner: CaptureId | null;
  readonly ownerProcess: ProcessId | null;
  readonly ownerLeaseLeftUs: number;
  readonly leases: number;
}

export interface CaptureRow {
  readonly process: ProcessId;
  /** The id of this incarnation of the capture; '' before it has registered. */
  readonly capture: CaptureId;
  readonly az: ZoneId;
  readonly health: ProcessHealth;
  readonly owner: boolean;
  /** True if the capture was drained: it takes no spans and does not campaign for owner until it restarts. */
  readonly drained: boolean;
  readonly spans: readonly CaptureSpanRow[];
  readonly sorterDepth: number;
  /** Rows handed to the downstream client and not acknowledged. */
  readonly sinkInFlight: number;
  /** The lowest of the timestamps up to which the capture's sorters may release rows. */
  readonly gateTs: Ts;
  readonly eventsPerS: number;
}

export interface CaptureSpanRow {
  readonly changefeed: ChangefeedId;
  readonly span: string;
  readonly startWords: string;
  readonly endWords: string;
  readonly tableState: 'Absent' | 'Preparing' | 'Prepared' | 'Replicating' | 'Stopping' | 'Stopped';
  readonly resolvedTs: Ts;
  readonly checkpointTs: Ts;
  /** True if the span's resolved ts is late. */
  readonly isLate?: true;
  readonly isCheckpointLate?: true;
  readonly regionsInitialized: number;
  readonly regions: number;
  /** The span's ranges without a working subscription, in key order. Absent if there are none, and during the span's first scan. */
  readonly gaps?: readonly SubscriptionGap[];
}

/**
 * A range of encoded keys whose subscription has ended. It is `scanning` from the capture's next request until the store's scan has
 * arrived.
 */
export interface SubscriptionGap {
  readonly startKey: string;
  readonly endKey: string;
  readonly state: 'ended' | 'scanning';
  /** The store's last error; null if the stream broke. */
  readonly error: string | null;
}

export interface ChangefeedRow {
  readonly id: ChangefeedId;
  /** True for the reverse changefeed of BDR mode, which reads no upstream Region. */
  readonly copiesBack?: true;
  readonly state: string;
  readonly checkpointTs: Ts;
  readonly resolvedTs: Ts;
  /** The lags of the checkpoint and the resolved ts behind PD's clock, in µs; null before there is a first value. */
  readonly checkpointLagUs: number | null;
  readonly resolvedLagUs: number | null;
  /** Spans as the owner sees them. */
  readonly spans: readonly {
    readonly span: string;
    readonly startWords: string;
    readonly endWords: string;
    readonly state: SpanState;
    readonly primary: CaptureId | null;
    readonly secondary: CaptureId | null;
    readonly checkpointTs: Ts;
    /** True if the span's checkpoint is late. */
    readonly isLate?: true;
    /** The span's table, in a scenario with tables. */
    readonly table?: { readonly id: number; readonly name: string };
  }[];
  /** The span that sets the checkpoint, as the owner reports it; absent if the checkpoint is waiting for something else. */
  readonly slowestSpan?: string;
  /** The changefeed's pending schema changes; absent in a scenario without tables. */
  readonly ddl?: DdlRow;
  /**
   * What holds the changefeed's checkpoint back, outermost reason first; usually its slowest span. The root cause of a lag is in
   * `outcome.delivery`.
   */
  readonly heldBy: readonly ResolvedTsHoldReason[];
}

/** The schema changes that a changefeed's owner knows of and has not finished. */
export interface DdlRow {
  /** The resolved ts of the DDL job table. No table is replicated beyond it. */
  readonly resolvedTs: Ts;
  /** The pending schema changes, in the order of their commit ts. */
  readonly pending: readonly {
    readonly verb: string;
    readonly table: string;
    /** The table that the schema change is a barrier for; null for all tables. */
    readonly tableId: number | null;
    readonly ts: Ts;
    /** The time since the schema change was sent downstream; null until it is. */
    readonly runningUs: number | null;
  }[];
}

/** The tables upstream. */
export interface TablesRow {
  /** The tables as they will be once all submitted schema changes are done. */
  readonly submitted: Schema;
  /** The schema history, with only the committed schema changes. */
  readonly catalogue: Catalogue;
  /** The number of rows, by table id. A table without rows is absent. */
  readonly rows: Readonly<Record<number, number>>;
  /** The rules of each changefeed that has a filter. */
  readonly filters: readonly { readonly changefeed: ChangefeedId; readonly rules: readonly string[] }[];
}

/** A table of an SQL database. */
export interface SqlTableRow {
  readonly name: string;
  /** The table's columns, without the primary key. */
  readonly columns: readonly string[];
  readonly indexes: readonly string[];
  readonly rows: number;
}

/** What a changefeed has written to a queue, object store or SQL database, by partition, folder or table. */
export interface TargetRow {
  readonly changefeed: ChangefeedId;
  readonly process: ProcessId;
  readonly kind: TargetKind;
  readonly health: ProcessHealth;
  readonly parts: readonly SinkPartitionProgress[];
  /** The sink's `worker-count`; absent unless the sink writes to a SQL database. */
  readonly workers?: number;
  /** The target's tables. Only for a SQL database, in a scenario with `cluster.tables`. */
  readonly tables?: readonly SqlTableRow[];
  /** How the changefeed's target differs from upstream; null before there is anything to compare. */
  readonly difference: Omit<DownstreamRow, 'drained'> | null;
  /** For a database with a bank's accounts: each balance, their sum, and the constant sum upstream. Otherwise null. */
  readonly balances: {
    readonly each: readonly number[];
    readonly sum: number;
    readonly expected: number;
  } | null;
  /** The consumer that rebuilds tables from the topic; null without one. */
  readonly reader: TopicConsumerRow | null;
}

export interface TopicConsumerRow {
  readonly process: ProcessId;
  /** The number of rows that the consumer holds. */
  readonly rows: number;
  /** The number of duplicate messages that the consumer has read. */
  readonly repeated: number;
  /** How often an older version of a record came after a newer one. */
  readonly backwards: number;
  /** The number of rows with a new column that the consumer read before the schema change that added the column. */
  readonly beforeDdl: number;
}

export interface SinkPartitionProgress {
  readonly name: string;
  /** The number of messages in a partition, files in a folder, or rows in a table. */
  readonly count: number;
  /** The watermark: everything up to it has been written. TS_ZERO before the first one. */
  readonly upToTs: Ts;
}

export interface WorkloadRow {
  readonly id: string;
  readonly process: ProcessId;
  readonly says: WorkloadStatement;
  readonly issued: number;
  readonly acked: number;
  readonly failed: number;
  readonly unknown: number;
  readonly inFlight: number;
  /** The number of operations that the workload plans; 0 if it is endless. */
  readonly total: number;
}

export interface WriteRate {
  /** The raw writes and transactions that are acknowledged in a second. */
  readonly writesPerS: number;
  /** The share of the answered attempts that were aborted, from 0 to 1. */
  readonly abortedShare: number;
}

/**
 * The clients' load: its multiplier, and the write rate over the last three seconds or since the multiplier changed. The rate is 0 once the
 * writes have stopped.
 */
export interface LoadRow extends WriteRate {
  readonly times: number;
  /** An estimate of the load at × 1, in raw writes a second. A transaction counts as two. */
  readonly plannedPerS: number;
}

export interface SinkBacklogRow {
  readonly changefeed: ChangefeedId;
  /** The changes since the changefeed's creation that have taken effect, and that neither its sinks have written nor its checkpoint has passed. */
  readonly changes: number;
  /** Whether the sinks have written clearly more or fewer changes in the last second than there were new ones. */
  readonly trend: 'gaining' | 'losing' | 'level';
  /** The last periods in which the checkpoint lagged more than a healthy one does, oldest first. `until` is null while one lasts. */
  readonly latePeriods: readonly { readonly from: SimTime; readonly until: SimTime | null }[];
}

export interface DownstreamRow {
  /** The number of live keys upstream, and how the downstream cluster compares now. */
  readonly keys: number;
  readonly equal: number;
  readonly missing: number;
  readonly stale: number;
  readonly extra: number;
  readonly drained: boolean;
}

export interface CheckRow {
  readonly id: string;
  readonly title: string;
  /** True if a client, or a consumer of a changefeed's target, can notice a violation of this check. */
  readonly noticeable: boolean;
  readonly evaluations: number;
  readonly violations: number;
}

export interface AlertRow {
  /** An id that is unique for each alert rule and series. */
  readonly id: string;
  /** The alert rule's name, its expression, and the number of seconds for which that must hold. */
  readonly alert: string;
  readonly expr: string;
  readonly forS: number;
  readonly summary: string;
  /** The labels of the metric series for which the alert fires. */
  readonly series: string;
  readonly since: SimTime;
}

/** How close an alert rule is to firing, for the metric series that is closest. */
export interface AlertGauge extends Pick<AlertRow, 'alert' | 'expr' | 'forS'> {
  /** The current value of the alert rule's metric; null while it has no series. */
  readonly value: number | null;
  readonly comparison: '<' | '==' | '>=' | '>';
  readonly threshold: number;
  /** For how many seconds the alert rule's condition has been true; null while it is false. */
  readonly heldS: number | null;
}

export interface FaultRow {
  readonly id: string;
  readonly fault: string;
  readonly says: FaultStatement;
  readonly since: SimTime;
}

export interface LinkRow {
  readonly from: ZoneId;
  readonly to: ZoneId;
  readonly bytesPerS: number;
  readonly messagesPerS: number;
  /** What a cloud provider would bill for a month of this traffic; 0 within a zone. */
  readonly usdPerMonth: number;
  readonly cut: boolean;
  /** The one-way latency that faults add, µs. */
  readonly addUs: number;
  /** The loss rate that faults cause, in parts per million. */
  readonly lossPpm: number;
}

/**
 * Raft replication traffic between stores. Measured over the last second in which entries were sent, so the values remain when the load
 * ends.
 */
export interface ReplicationRow {
  readonly copies: readonly { readonly from: StoreId; readonly to: StoreId; readonly bytesPerS: number }[];
  /** The monthly cost of all traffic between zones, in US dollars. */
  readonly usdPerMonth: number;
  /** The follower replication state of the first Region; absent if the leader sends every copy itself. */
  readonly relaying?: FollowerRelayRow;
}

/** An inclusive range of Raft log indexes; empty if `last` is less than `first`. */
interface EntryRange {
  readonly first: number;
  readonly last: number;
}

export interface FollowerRelayRow {
  /** The stores of each zone, from which the leader chooses its relay agents. */
  readonly zones: readonly { readonly zone: string; readonly stores: readonly StoreId[] }[];
  /**
   * The leader's broadcasts and the agents' appends in flight, with the entries that they carry. A broadcast has a range for each store
   * that the agent relays to.
   */
  readonly messages: readonly (EntryRange & {
    readonly from: StoreId;
    readonly to: StoreId;
    readonly isBroadcast: boolean;
    readonly ranges: readonly (EntryRange & { readonly store: StoreId })[];
  })[];
  /** The entries that each relay agent is waiting to read from its disk. */
  readonly reads: readonly (EntryRange & { readonly store: StoreId })[];
}

/** The progress of an undo recovery. */
export interface UndoRecoveryRow {
  readonly mode: UndoMode;
  readonly phase: 'reads' | 'writes' | 'over';
  /** When the undo recovery's current phase began; in the phase `over`, when its writing began. */
  readonly since: SimTime;
  readonly total: number;
  /**
   * The undo recovery's inverse transactions just before and after the one being written, each with its first rows. `ts` is the timestamp
   * of the first commit that the transaction undoes.
   */
  readonly inverses: readonly {
    readonly number: number;
    readonly state: 'next' | 'running' | 'done';
    readonly ts: Ts;
    readonly rows: readonly FormattedRowChange[];
    readonly count: number;
  }[];
}

export type MaxTsOrigin = 'log' | 'snapshot' | 'split' | 'merge';
