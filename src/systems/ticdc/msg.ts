import type { CaptureId, ChangefeedId } from '../../model/ids.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import type { Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { SinkError } from '../../model/words/servers.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages of the capture cluster: from the console to a capture, and between owner and captures. */

/** What a person asks for when creating a changefeed. Keys are user keys; '' is "no bound". */
export interface ChangefeedSpec extends DisasterRecoverySpec {
  readonly id: ChangefeedId;
  readonly startKey: string;
  readonly endKey: string;
  /** Rules that choose among the tables of that range by name; absent: all. */
  readonly filter?: readonly string[];
  /** How many spans the range is divided into; at least 1. */
  readonly spans: number;
  /** `beginning` also copies what was written before; `now` starts at a TSO taken by the owner. */
  readonly startTs: 'now' | 'beginning' | Ts;
  /** Where it writes to; absent: the downstream TiKV cluster. */
  readonly sink?: string;
  /** It ends when it has written everything up to here; absent: it goes on. */
  readonly targetTs?: Ts;
  /** It marks what it writes, and leaves out what another changefeed has marked. */
  readonly bdrMode?: boolean;
  /** User keys at which its spans are divided. */
  readonly splitKeys?: readonly string[];
  /** How many changefeeds had this name before; absent: none. */
  readonly generation?: number;
}

/** A changefeed's share of the key space, in user keys. `id` is how it is written: `[a, n)`. */
export interface Span {
  readonly id: string;
  readonly startKey: string;
  readonly endKey: string;
  /** The id of the table that it is of, in a document with tables. */
  readonly table?: number;
}

/** States of a span on one capture (docs/protocols/capture-cluster.md#moving-a-span). */
export type TableState = 'Absent' | 'Preparing' | 'Prepared' | 'Replicating' | 'Stopping' | 'Stopped';

export interface TableStatus {
  readonly span: string;
  /** As in its `Span`. */
  readonly table?: number;
  readonly state: TableState;
  readonly checkpoint: Ts;
  readonly resolved: Ts;
  /** What holds the checkpoint on this capture, outermost first, each a few words. */
  readonly heldBy: readonly ResolvedTsHoldReason[];
  /** What its sink has failed with. */
  readonly error?: SinkError;
  /** Why its sink is being rebuilt. */
  readonly warning?: SinkError;
}

/* ---- from the console ------------------------------------------------------------------------------- */

/** Creates a changefeed; to any capture. Creating one that exists does nothing. */
export interface CreateChangefeed extends Message {
  readonly kind: 'ticdc.create-changefeed';
  readonly spec: ChangefeedSpec;
}

/** The owner gives up its ownership and campaigns again. */
export interface ResignOwner extends Message {
  readonly kind: 'ticdc.resign-owner';
}

/** Moves one span to the capture that runs in `toProcess`; to the owner. Ignored unless the span is Replicating. */
export interface MoveSpan extends Message {
  readonly kind: 'ticdc.move-span';
  readonly changefeed: ChangefeedId;
  readonly span: string;
  readonly toProcess: string;
}

/** Stops a changefeed, lets it go on from its checkpoint, or removes it; to the owner. */
export interface SetChangefeed extends Message {
  readonly kind: 'ticdc.set-changefeed';
  readonly changefeed: ChangefeedId;
  readonly to: 'stopped' | 'normal' | 'removed';
  /** With `normal`: it goes on from here instead (--overwrite-checkpoint-ts). */
  readonly checkpoint?: 'now' | Ts;
}

/** Changes what a changefeed is; to the owner. It goes on from its checkpoint, with new spans. */
export interface UpdateChangefeed extends Message {
  readonly kind: 'ticdc.update-changefeed';
  readonly changefeed: ChangefeedId;
  readonly change: Pick<ChangefeedSpec, 'sink' | 'targetTs' | 'splitKeys' | 'filter'>;
}

/** The capture that runs in `process` is to give its spans away. The owner passes it on. */
export interface DrainCapture extends Message {
  readonly kind: 'ticdc.drain-capture';
  readonly process: string;
}

/* ---- between owner and captures ------------------------------------------------------------------------ */

interface OwnerHeader extends Message {
  readonly changefeed: ChangefeedId;
  readonly changefeedEpoch: number;
  readonly ownerRevision: number;
  /** The incarnation it is meant for: a process that started again is another capture. */
  readonly capture: CaptureId;
}

interface AgentHeader extends Message {
  readonly changefeed: ChangefeedId;
  readonly changefeedEpoch: number;
  readonly ownerRevision: number;
  readonly capture: CaptureId;
  readonly processorEpoch: number;
}

/** Asks a capture for the state of its tables, and of `spans` even when it has no such table. */
export interface Heartbeat extends OwnerHeader {
  readonly kind: 'ticdc.heartbeat';
  readonly spans: readonly string[];
  /** Nothing later may go downstream; absent: no syncpoint is due. */
  readonly barrier?: Ts;
  /** Nor anything later than this: the redo log reaches up to here. Absent: there is none, or the owner does not know yet. */
  readonly durable?: Ts;
  /** Absent in a document without tables. */
  readonly ddl?: DdlBarriers;
}

/** Nothing later may go downstream, since a schema change comes first or may do so. */
export interface DdlBarriers {
  readonly global: Ts;
  readonly tables: readonly { readonly table: number; readonly ts: Ts }[];
}

export interface HeartbeatResponse extends AgentHeader {
  readonly kind: 'ticdc.heartbeat-response';
  readonly tables: readonly TableStatus[];
  /** Each coordinator learns it from the capture itself, so a drain outlives owners and epochs. */
  readonly drained?: true;
}

/** `secondary`: prepare without writing downstream. `checkpoint`: replicate what is later than this. */
export interface DispatchTable extends OwnerHeader {
  readonly kind: 'ticdc.dispatch-table';
  readonly processorEpoch: number;
  readonly span: Span;
  readonly action: 'add' | 'remove';
  readonly secondary: boolean;
  readonly checkpoint: Ts;
  /** Grows with every change in etcd: a later writer of a span has a larger one (R-FENCE). */
  readonly token: number;
}

export interface DispatchTableResponse extends AgentHeader {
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
