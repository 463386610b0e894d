import type { CaptureId, ChangefeedId } from '../../model/ids.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import type { Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { SinkError } from '../../model/words/servers.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages of the capture cluster: an administrator's requests from the console to a capture, and those between owner and captures. */

/** The configuration of a changefeed. Keys are user keys, and '' means no bound. */
export interface ChangefeedSpec extends DisasterRecoverySpec {
  readonly id: ChangefeedId;
  readonly startKey: string;
  readonly endKey: string;
  /** Filter rules that select tables in the range by name. Absent means all tables. */
  readonly filter?: readonly string[];
  /** How many spans the range is divided into; at least 1. */
  readonly spans: number;
  /** The start ts. `beginning` also replicates all earlier writes, and `now` starts at a TSO that the owner takes. */
  readonly startTs: 'now' | 'beginning' | Ts;
  /** The sink URI. Absent means the downstream TiKV cluster. */
  readonly sink?: string;
  /** The ts at which the changefeed finishes, once it has written everything up to it. Absent means never. */
  readonly targetTs?: Ts;
  /** True for bidirectional replication: the changefeed marks its writes, and skips writes that another changefeed has marked. */
  readonly bdrMode?: boolean;
  /** Additional user keys at which the changefeed's spans are divided. */
  readonly splitKeys?: readonly string[];
  /** The number of earlier changefeeds with this name. Absent means 0. */
  readonly generation?: number;
}

/** A part of a changefeed's key range, in user keys. `id` is the range as text, such as `[a, n)`. */
export interface Span {
  readonly id: string;
  readonly startKey: string;
  readonly endKey: string;
  /** The id of the table that the span belongs to, in a scenario with tables. */
  readonly table?: number;
}

/** States of a span on one capture (docs/protocols/capture-cluster.md#moving-a-span). */
export type TableState = 'Absent' | 'Preparing' | 'Prepared' | 'Replicating' | 'Stopping' | 'Stopped';

export interface TableStatus {
  readonly span: string;
  /** The id of the table that the span belongs to, as in `Span.table`. */
  readonly table?: number;
  readonly state: TableState;
  readonly checkpoint: Ts;
  readonly resolved: Ts;
  /** The reasons that hold back the span's checkpoint on this capture, outermost first. */
  readonly heldBy: readonly ResolvedTsHoldReason[];
  /** The fatal error of the span's sink, puller or redo writer, if any. */
  readonly error?: SinkError;
  /** The error for which the span's sink is being rebuilt, if any. */
  readonly warning?: SinkError;
}

/* ---- from the console ------------------------------------------------------------------------------- */

/** Asks any capture to create a changefeed. It does nothing if the changefeed exists. */
export interface CreateChangefeed extends Message {
  readonly kind: 'ticdc.create-changefeed';
  readonly spec: ChangefeedSpec;
}

/** Asks the owner to resign and then campaign again. */
export interface ResignOwner extends Message {
  readonly kind: 'ticdc.resign-owner';
}

/** Asks the owner to move one span to the capture in `toProcess`. Ignored unless the span is Replicating. */
export interface MoveSpan extends Message {
  readonly kind: 'ticdc.move-span';
  readonly changefeed: ChangefeedId;
  readonly span: string;
  readonly toProcess: string;
}

/** Asks the owner to stop a changefeed, resume it from its checkpoint, or remove it. */
export interface SetChangefeed extends Message {
  readonly kind: 'ticdc.set-changefeed';
  readonly changefeed: ChangefeedId;
  readonly to: 'stopped' | 'normal' | 'removed';
  /** When resuming (`to` is `normal`), the ts to resume from instead of the checkpoint (--overwrite-checkpoint-ts). */
  readonly checkpoint?: 'now' | Ts;
}

/** Asks the owner to change a changefeed's configuration. The changefeed continues from its checkpoint, with new spans. */
export interface UpdateChangefeed extends Message {
  readonly kind: 'ticdc.update-changefeed';
  readonly changefeed: ChangefeedId;
  readonly change: Pick<ChangefeedSpec, 'sink' | 'targetTs' | 'splitKeys' | 'filter'>;
}

/** Asks the capture in `process` to give up its spans. The owner forwards the message to it. */
export interface DrainCapture extends Message {
  readonly kind: 'ticdc.drain-capture';
  readonly process: string;
}

/* ---- between owner and captures ------------------------------------------------------------------------ */

interface OwnerHeader extends Message {
  readonly changefeed: ChangefeedId;
  readonly changefeedEpoch: number;
  readonly ownerRevision: number;
  /** The id of the capture that the message is for. A restarted process has a new id. */
  readonly capture: CaptureId;
}

interface AgentHeader extends Message {
  readonly changefeed: ChangefeedId;
  readonly changefeedEpoch: number;
  readonly ownerRevision: number;
  readonly capture: CaptureId;
  readonly processorEpoch: number;
}

/** Asks a capture for the state of all its tables, and of each of `spans` even if the capture does not have it. */
export interface Heartbeat extends OwnerHeader {
  readonly kind: 'ticdc.heartbeat';
  readonly spans: readonly string[];
  /** The syncpoint barrier: no later row may go downstream. Absent if the changefeed has no syncpoints. */
  readonly barrier?: Ts;
  /** The redo log's durable ts: no later row may go downstream. Absent without a redo log, or while the owner does not know it. */
  readonly durable?: Ts;
  /** The DDL barriers. Absent in a scenario without tables. */
  readonly ddl?: DdlBarriers;
}

/**
 * The timestamps after which no row may go downstream, for all tables and per table, because a schema change may have to be executed first.
 */
export interface DdlBarriers {
  readonly global: Ts;
  readonly tables: readonly { readonly table: number; readonly ts: Ts }[];
}

export interface HeartbeatResponse extends AgentHeader {
  readonly kind: 'ticdc.heartbeat-response';
  readonly tables: readonly TableStatus[];
  /** True if the capture is draining. Each coordinator learns this from the capture itself, so a drain outlives owners and epochs. */
  readonly drained?: true;
  /** The error with which the capture's sink failed to connect, if any. */
  readonly error?: SinkError;
}

/**
 * Tells a capture to add or remove a span. With `secondary`, the capture only prepares the span, and writes nothing. The span replicates
 * the changes after `checkpoint`.
 */
export interface DispatchTable extends OwnerHeader {
  readonly kind: 'ticdc.dispatch-table';
  readonly processorEpoch: number;
  readonly span: Span;
  readonly action: 'add' | 'remove';
  readonly secondary: boolean;
  readonly checkpoint: Ts;
  /** The fencing token, which is the owner's newest etcd revision. A later writer of a span has a higher one (R-FENCE). */
  readonly token: number;
}

interface DispatchTableResponse extends AgentHeader {
  readonly kind: 'ticdc.dispatch-table-response';
  readonly table: TableStatus;
}

export type OwnerToAgent = Heartbeat | DispatchTable;
export type AgentToOwner = HeartbeatResponse | DispatchTableResponse;
export type ConsoleMessage =
  | CreateChangefeed
  | ResignOwner
  | MoveSpan
  | SetChangefeed
  | UpdateChangefeed
  | DrainCapture;
export type TicdcMessage = ConsoleMessage | OwnerToAgent | AgentToOwner;
