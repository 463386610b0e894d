import type { Catalogue } from './catalogue.ts';
import type { Cause } from './cause.ts';
import type { PdSchedulerName } from './config.ts';
import type { ImportedCounts } from './imported-counts.ts';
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
import type { Outcome } from './outcome.ts';
import type { UndoMode } from './recovery.ts';
import type { PeerRole } from './region.ts';
import type { RehearsalProgress } from './rehearsal.ts';
import type { RecoveryReport } from './report.ts';
import type { Schema } from './schema.ts';
import type { ProcessKind } from './servers.ts';
import type { ReadableChange } from './short-sql.ts';
import type { TargetKind } from './sink-uri.ts';
import type { SimTime } from './time.ts';
import type { SpanState, RaftRole } from './trace.ts';
import type { Ts } from './ts.ts';
import type { TransactionsRow } from './txn.ts';
import type { Caveat } from './verdict.ts';
import type { FaultStatement } from './words/faults.ts';
import type { Held } from './words/held.ts';
import type { OperatorStatement } from './words/operators.ts';
import type { WorkloadStatement } from './words/workloads.ts';
import type { StreamRow } from './streaming/rows.ts';
import type { RoundRow, TimerRow } from './waits.ts';
import type { ReadsRow } from './read-rows.ts';

/**
 * Everything the page needs to draw any instant in `[at, validUntil)`, as rows of ids, numbers and short strings. Besides frames,
 * a view may use only trace windows, series and inspections.
 */
export interface Frame {
  readonly at: SimTime;
  /** The time of the next queue item. Until then only messages in flight and timers move. */
  readonly validUntil: SimTime;
  readonly traceLength: number;
  readonly fingerprint: string;
  readonly run: RunState;
  readonly azs: readonly ZoneRow[];
  readonly processes: readonly ProcessRow[];
  readonly stores: readonly StoreRow[];
  readonly peers: readonly PeerRow[];
  /** The upstream Regions in key order, each at the newest epoch among its live peers, followed by the second cluster's. */
  readonly regions: readonly RegionRow[];
  readonly flights: readonly FlightRow[];
  /** The total number of messages in flight. `flights` may be capped. */
  readonly flightsTotal: number;
  /** The connections on which messages wait. */
  readonly backlogs: readonly BacklogRow[];
  readonly pd: readonly PdRow[];
  /** Why the upstream PD serves nobody; null while it does. */
  readonly pdCause: Cause | null;
  readonly etcd: EtcdRow | null;
  readonly captures: readonly CaptureRow[];
  readonly changefeeds: readonly ChangefeedRow[];
  /** Queues, object stores and databases that changefeeds write to. */
  readonly targets: readonly TargetRow[];
  /** Null in a document without `cluster.tables`. */
  readonly tables: TablesRow | null;
  readonly streams: readonly StreamRow[];
  readonly workloads: readonly WorkloadRow[];
  /** Null in a document without readers. */
  readonly reads: ReadsRow | null;
  /** Null in a document without a workload of transactions. */
  readonly transactions: TransactionsRow | null;
  readonly downstream: DownstreamRow | null;
  /** How the run has gone so far. What the checks know is as of their latest sample. */
  readonly outcome: Outcome;
  readonly checks: readonly CheckRow[];
  /** Damage that the user chose, and what was not judged. */
  readonly caveats: readonly Caveat[];
  /** The alerts that the real alert rules would raise now. */
  readonly alerts: readonly AlertRow[];
  readonly alertGauges: readonly AlertGauge[];
  /** What a disaster has cost so far; null without one. */
  readonly recovery: RecoveryReport | null;
  /** Null until an undo has found its syncpoint. */
  readonly undo: UndoRow | null;
  /** Null in a document that rehearses no plan. */
  readonly rehearsal: RehearsalProgress | null;
  /** Null unless the document was made of a real cluster. */
  readonly census: ImportedCounts | null;
  readonly faults: readonly FaultRow[];
  /** Of the upstream cluster. Both are capped, and keep the oldest waits. */
  readonly timers: readonly TimerRow[];
  readonly rounds: readonly RoundRow[];
  /** Bytes per second over the last second of simulated time, for each ordered AZ pair with traffic. */
  readonly links: readonly LinkRow[];
  /** How log entries travel between upstream stores; null before the first one, and with more than twelve stores. */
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
  /** It is down, and the engine would refuse to restart it. */
  readonly isGone?: true;
  /** Wall clock minus true time, µs. */
  readonly clockOffsetUs: number;
}

export interface StoreRow {
  readonly id: StoreId;
  readonly process: ProcessId;
  readonly cluster: ClusterName;
  readonly az: ZoneId;
  readonly health: ProcessHealth;
  /** Its state in PD: serving, being emptied, or removed for good. */
  readonly service: 'Up' | 'Offline' | 'Tombstone';
  /** PD's evict-leader scheduler keeps leaders off it. */
  readonly evicted: boolean;
  /** Its disk is gone, so it cannot restart. */
  readonly diskLost: boolean;
  /** Median of the last fsyncs, µs; null before the first. */
  readonly fsyncUs: number | null;
  /** Entries waiting for the disk, entries committed and not applied, rows waiting in the CDC endpoint. */
  readonly raftLogQueue: number;
  readonly applyQueue: number;
  readonly cdcQueue: number;
  /** The share of its memory quota that changes waiting for captures use. */
  readonly cdcQuotaUsed: number;
  readonly leaders: number;
  readonly peers: number;
  /** The largest timestamp this store has issued (or would issue next); TS_ZERO before the first. */
  readonly clockTs: Ts;
  /** Its cache is empty, and PD gives it no more. */
  readonly isOutOfTimestamps?: true;
  /** Only of a hybrid clock: its last jump past a timestamp of another store. */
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
  /** Its role in the Region's membership. `incoming` and `demoting` occur in a joint configuration. */
  readonly member: PeerRole;
  readonly term: number;
  /** Peer id of the leader this peer follows; 0 for none. */
  readonly lead: PeerId;
  readonly commit: number;
  readonly applied: number;
  /** It has committed entries on its disk to apply, and has applied none for 100 ms. */
  readonly isApplyLate?: true;
  readonly last: number;
  readonly persisted: number;
  /** Share of the election timeout still left, 0 … 1; 1 for a leader. At 0 the peer campaigns. */
  readonly electionLeft: number;
  /** A candidate's granted and rejected votes, and the number of voters. All are 0 when it is not campaigning. */
  readonly votesGranted: number;
  readonly votesRejected: number;
  readonly votesNeeded: number;
  /** When its lease runs out unless it is renewed; 0 while it would answer no read alone. */
  readonly leaseUntil: SimTime;
  /** Only with hybrid clocks: the largest timestamp of its Region that it knows, and where that came from. */
  readonly maxTs?: Ts;
  readonly maxTsFrom?: MaxTsOrigin;
  /** A special state, if any. `relaying`: it forwards its leader's entries to other replicas in its zone. */
  readonly note: '' | 'snapshot' | 'merging' | 'syncing-ts' | 'hibernated' | 'transferring' | 'relaying';
  /**
   * The encoded range and the epoch version as this replica has them, in the middle of a split or merge. Absent where they are those
   * of its Region's row, and while it waits for its first snapshot. Present if its Region has no row.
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
  /** Store that leads it, 0 when none does. */
  readonly leader: StoreId;
  readonly stores: readonly StoreId[];
  /** How many of them have no vote. Absent: none. */
  readonly learners?: number;
  /** Largest timestamp applied by the leader. */
  readonly maxTs: Ts;
  /** Last resolved ts the leader's store published for it; TS_ZERO when nobody captures it. */
  readonly resolvedTs: Ts;
  /** The highest resolved ts published for its keys. Only where that is above `resolvedTs`, as after a split or without a leader. */
  readonly publishedTs?: Ts;
  /** Checkpoint of the changefeed covering it; TS_ZERO when none does. */
  readonly checkpointTs: Ts;
  /** The unapplied raw writes and the transaction locks that hold the resolved ts back; oldest first, at most 32. */
  readonly inFlight: readonly InFlightWrite[];
  readonly inFlightTotal: number;
  /** What its leader's store says of its resolved ts; null when it has nothing to say. */
  readonly heldBy: Held | null;
  /** Its resolved ts is late, or missing while its changefeed waits. The first 32 such Regions have their cause. */
  readonly isLate?: true;
  readonly cause?: Cause;
  /** It can be split in the middle. `keys` does not tell, since it counts versions. */
  readonly hasTwoKeys: boolean;
  /** Approximate number of keys and bytes. */
  readonly keys: number;
  readonly bytes: number;
  /** Writes and reads applied per second over the last second. */
  readonly writeQps: number;
  readonly readQps: number;
}

export interface InFlightWrite {
  /** A memory lock exists only on this store. A transaction's lock is part of the Region's data. A lock-free store takes none. */
  readonly lock: 'memory' | 'transaction' | 'none';
  /** For a transaction, its start ts. */
  readonly ts: Ts;
  readonly key: string;
  readonly sinceUs: number;
}

/** The protocol that a message belongs to. Each has its own colour. */
export type FlightFamily = 'raft' | 'client' | 'pd' | 'cdc' | 'sink' | 'etcd' | 'capture' | 'check-leader';
/** How a message is drawn: filled for a request, hollow with + or − for a reply. */
export type FlightShape = 'request' | 'accepted' | 'rejected' | 'stream';

export interface FlightRow {
  /** Its sequence number in the queue, which is stable while it is in flight. */
  readonly id: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** `MsgAppend`, `MsgRequestVote`, `raw.put` … */
  readonly label: string;
  readonly shape: FlightShape;
  readonly family: FlightFamily;
  /** Region it is about, 0 when none or several. */
  readonly region: RegionId;
  /** Messages it carries (a raft batch carries many). */
  readonly count: number;
  readonly sentAt: SimTime;
  readonly dueAt: SimTime;
  readonly bytes: number;
  /** When set it will not arrive: its connection is broken or the receiver is down. */
  readonly doomed: boolean;
  /** It waits behind a cut or for a handshake, and may still arrive. */
  readonly waits?: true;
  /** A Raft message that is a rejection, or that its receiver would turn away: its sender was removed, or there is no such replica. */
  readonly refused?: true;
}

/** What waits on one direction of a connection, behind a cut or for a handshake. */
export interface BacklogRow {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly messages: number;
  /** The link works again, but the new connection is not open yet. */
  readonly isReconnecting: boolean;
}

export interface PdRow {
  readonly process: ProcessId;
  readonly cluster: ClusterName;
  readonly leader: boolean;
  readonly tso: Ts;
  /** Upper bound of the durable window, ms of PD's clock. */
  readonly savedMs: number;
  readonly operators: readonly OperatorStatement[];
  /** Regions whose leader has not reported to this member yet, or has stopped, so that it takes no order for them. Only of the member that serves. */
  readonly unheard?: readonly RegionId[];
  /** The schedulers and checkers that are on. Only of the upstream member that serves. */
  readonly schedulers?: readonly PdSchedulerName[];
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
  /** Identity of this incarnation; '' before it registered. */
  readonly capture: CaptureId;
  readonly az: ZoneId;
  readonly health: ProcessHealth;
  readonly owner: boolean;
  /** It takes no spans and does not campaign, until it restarts. */
  readonly drained: boolean;
  readonly spans: readonly CaptureSpanRow[];
  readonly sorterDepth: number;
  /** Rows handed to the downstream client and not acknowledged. */
  readonly sinkInFlight: number;
  /** The sorter releases rows up to this timestamp. */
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
  /** Its resolved ts is late. */
  readonly isLate?: true;
  readonly isCheckpointLate?: true;
  readonly regionsInitialized: number;
  readonly regions: number;
  /** In key order. Absent while there is none, and so during a span's first scan. */
  readonly gaps?: readonly SubscriptionGap[];
}

/** Encoded keys whose subscription has ended. They are `scanning` from the capture's next request until the store's scan has arrived. */
export interface SubscriptionGap {
  readonly startKey: string;
  readonly endKey: string;
  readonly state: 'ended' | 'scanning';
  /** The store's last error; null if the stream broke. */
  readonly error: string | null;
}

export interface ChangefeedRow {
  readonly id: ChangefeedId;
  /** The second direction of BDR mode: it reads no upstream Region. */
  readonly copiesBack?: true;
  readonly state: string;
  readonly checkpointTs: Ts;
  readonly resolvedTs: Ts;
  /** `pd now − ts`, µs; null before the first. */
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
    /** Its checkpoint is late. */
    readonly isLate?: true;
    /** The table that it is of, in a document with tables. */
    readonly table?: { readonly id: number; readonly name: string };
  }[];
  /** Absent in a document without tables. */
  readonly ddl?: DdlRow;
  /** What the owner has last heard of its slowest span, outermost first. The cause of a lag is in `outcome.delivery`. */
  readonly heldBy: readonly Held[];
}

/** The schema changes that the owner knows of and is not done with. */
export interface DdlRow {
  /** Of the job table: no table passes it. */
  readonly resolvedTs: Ts;
  /** In the order of their commit ts. */
  readonly pending: readonly {
    readonly verb: string;
    readonly table: string;
    /** The table that it bars; null: all of them. */
    readonly tableId: number | null;
    readonly ts: Ts;
    /** Since it was sent downstream; null until then. */
    readonly runningUs: number | null;
  }[];
}

/** The tables upstream. */
export interface TablesRow {
  /** As they will be once all submitted schema changes are done. */
  readonly submitted: Schema;
  /** With the schema changes that are committed. */
  readonly catalogue: Catalogue;
  /** The number of rows, by table id. A table without rows is absent. */
  readonly rows: Readonly<Record<number, number>>;
  /** The rules of each changefeed that has a filter. */
  readonly filters: readonly { readonly changefeed: ChangefeedId; readonly rules: readonly string[] }[];
}

/** A table of an SQL database. */
export interface SqlTableRow {
  readonly name: string;
  /** Without the primary key. */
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
  readonly parts: readonly TargetPart[];
  /** Of a database, in a document with `cluster.tables`. */
  readonly tables?: readonly SqlTableRow[];
  /** How the target differs from upstream; null before there is anything to compare. */
  readonly difference: Omit<DownstreamRow, 'drained'> | null;
  /** For a database with a bank's accounts: each balance, their sum, and the constant sum upstream. Otherwise null. */
  readonly balances: {
    readonly each: readonly number[];
    readonly sum: number;
    readonly expected: number;
  } | null;
  /** The consumer that rebuilds tables from the topic; null without one. */
  readonly reader: ReaderRow | null;
}

export interface ReaderRow {
  readonly process: ProcessId;
  /** The number of rows that it holds. */
  readonly rows: number;
  /** The number of duplicate messages that it has read. */
  readonly repeated: number;
  /** How often an older version of a record came after a newer one. */
  readonly backwards: number;
  /** The number of rows that it read with a new column before it read the schema change that added it. */
  readonly beforeDdl: number;
}

export interface TargetPart {
  readonly name: string;
  /** Messages, files or rows. */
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
  /** Planned operations, 0 when endless. */
  readonly total: number;
}

export interface DownstreamRow {
  /** The number of live keys upstream, and how the second cluster compares now. */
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
  /** A client, or the reader of a target, can see a violation. */
  readonly noticeable: boolean;
  readonly evaluations: number;
  readonly violations: number;
}

export interface AlertRow {
  /** Unique for each rule and series. */
  readonly id: string;
  /** The rule's name, its expression, and for how many seconds that must hold. */
  readonly alert: string;
  readonly expr: string;
  readonly forS: number;
  readonly summary: string;
  /** The labels of the series that fires. */
  readonly series: string;
  readonly since: SimTime;
}

/** How close a rule is to firing, in the series that is closest. */
export interface AlertGauge extends Pick<AlertRow, 'alert' | 'expr' | 'forS'> {
  /** Null while the metric has no series. */
  readonly value: number | null;
  readonly comparison: '<' | '==' | '>=' | '>';
  readonly threshold: number;
  /** For how many seconds the comparison has been true; null while it is false. */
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
  /** What a provider would bill for a month of this; 0 within a zone. */
  readonly usdPerMonth: number;
  readonly cut: boolean;
  /** The one-way latency that faults add, µs. */
  readonly addUs: number;
  /** The loss rate that faults cause, in parts per million. */
  readonly lossPpm: number;
}

/** Measured over the last second in which entries were sent, so it keeps its figures when the load ends. */
export interface ReplicationRow {
  readonly copies: readonly { readonly from: StoreId; readonly to: StoreId; readonly bytesPerS: number }[];
  /** The bill for all traffic between zones. */
  readonly usdPerMonth: number;
  /** Of the first Region. Absent where the leader sends every copy. */
  readonly relaying?: RelayingRow;
}

/** Indexes of a log, both included. It is empty if `last` is the smaller. */
interface EntryRange {
  readonly first: number;
  readonly last: number;
}

export interface RelayingRow {
  /** The table from which the leader chooses agents. */
  readonly zones: readonly { readonly zone: string; readonly stores: readonly StoreId[] }[];
  /** Broadcasts and agents' appends in flight, with the entries that they carry. A broadcast has a range for each neighbour. */
  readonly messages: readonly (EntryRange & {
    readonly from: StoreId;
    readonly to: StoreId;
    readonly isBroadcast: boolean;
    readonly ranges: readonly (EntryRange & { readonly store: StoreId })[];
  })[];
  /** Entries for which an agent waits on its disk. */
  readonly reads: readonly (EntryRange & { readonly store: StoreId })[];
}

/** How far an undo has come. */
export interface UndoRow {
  readonly mode: UndoMode;
  readonly phase: 'reads' | 'writes' | 'over';
  /** When that phase began; of the last one, when the writing did. */
  readonly since: SimTime;
  readonly total: number;
  /** The transactions around the one that it is writing, each with its first rows. `ts` is of the first commit that it takes back. */
  readonly inverses: readonly {
    readonly number: number;
    readonly state: 'next' | 'running' | 'done';
    readonly ts: Ts;
    readonly rows: readonly ReadableChange[];
    readonly count: number;
  }[];
}

export type MaxTsOrigin = 'log' | 'snapshot' | 'split' | 'merge';
