import type { ProcessId } from '../../model/ids.ts';
import type { ViewDefinition } from '../../model/streaming/plan.ts';
import type { Epoch, FeedPosition, RestartCause, Row, ViewName } from '../../model/streaming/spec.ts';
import type { SystemStatement } from '../../model/streaming/sql.ts';
import type { SqlOutcome } from '../../model/words/streaming.ts';
import type { Message } from '../../sim/actor.ts';
import type { Version } from './version.ts';

/** The id of an actor. Each start of a view gets a new id, so messages for an earlier actor are dropped. */
export type ActorId = number;

/** The insertion (weight above 0) or deletion of a row. An update is two changes: one for the old value and one for the new. */
export interface Change {
  readonly row: Row;
  readonly weight: number;
}

/** A part of an upstream view's change log, which a downstream view reads for one barrier. It ends at the epoch `upTo`. */
export interface LogRead {
  readonly objects: readonly { readonly path: string; readonly changes: number }[];
  readonly upTo: Epoch;
  /** The upstream view's position in the changefeed, or null if it is unchanged. */
  readonly position: FeedPosition | null;
}

/** A barrier as one actor receives it. A barrier of epoch 0 only saves the progress of reading a snapshot. */
export interface Barrier {
  readonly epoch: Epoch;
  readonly checkpoint: boolean;
  /** True if the table must read nothing from the changefeed until the next barrier. */
  readonly hold: boolean;
  /**
   * By input, the part of the upstream log to read, or null if the barrier arrives through a channel. The list is empty for a table, and in
   * epoch 0.
   */
  readonly reads: readonly (LogRead | null)[];
}

/** The description of the object that an actor has uploaded for a checkpoint. */
export interface Upload {
  readonly path: string;
  /** True if the object contains the full state as well as the changes. */
  readonly whole: boolean;
  /** The epoch of the actor's previous checkpoint, to which the uploaded changes apply. 0 if there is none. */
  readonly prev: Epoch;
  readonly position: FeedPosition;
  readonly changes: number;
  readonly logBytes: number;
  readonly rows: number;
  readonly digest: number;
  readonly workUs: number;
  /** The number of rows of the snapshot, or of the changefeed, that the actor has yet to process. */
  readonly left: number;
}

export interface Outlet {
  readonly view: ViewName;
  readonly process: ProcessId;
  readonly actor: ActorId;
  readonly input: number;
}

export type ChannelItem =
  | { readonly is: 'rows'; readonly changes: readonly Change[] }
  | { readonly is: 'barrier'; readonly epoch: Epoch; readonly position: FeedPosition | null };

export interface Opening {
  readonly actor: ActorId;
  readonly view: ViewDefinition & { readonly id: number };
  /** The paths of the view's committed state. */
  readonly state: readonly string[];
  /** By input, the paths of the snapshot. Empty unless the view still has to read snapshots. */
  readonly snapshots: readonly (readonly string[])[];
}

/** The report that an actor has passed a barrier, and that its upload, if any, is durable. */
export interface Collected {
  readonly actor: ActorId;
  readonly epoch: Epoch;
  readonly upload: Upload | null;
}

/** The first of the two unary barrier calls. Each call covers all actors that a graph has on one node. */
export interface InjectBarrier {
  readonly kind: 'stream.inject-barrier';
  readonly barrier: number;
  readonly actors: readonly { readonly actor: ActorId; readonly barrier: Barrier }[];
}

export interface BarrierComplete {
  readonly kind: 'stream.barrier-complete';
  readonly epoch: Epoch;
  readonly actors: readonly ActorId[];
}

export type ToActor = { actor: ActorId } & (
  | { kind: 'stream.connect'; outlets: readonly Outlet[] }
  | { kind: 'stream.inject'; barrier: Barrier }
  | { kind: 'stream.rows' | 'stream.barrier'; sender: ActorId; input: number; seq: number; item: ChannelItem }
  | { kind: 'stream.credit'; receiver: ActorId; input: number; rows: number }
);

export type ToNode =
  | ToActor
  | InjectBarrier
  | BarrierComplete
  | { kind: 'stream.open'; opening: Opening }
  | { kind: 'stream.close'; actor: ActorId }
  | { kind: 'stream.fail-actor'; actor: ActorId }
  | { kind: 'stream.fail-upload' };

export type ToMeta =
  | { kind: 'stream.opened'; actor: ActorId }
  | ({ kind: 'stream.collected' } & Collected)
  | { kind: 'stream.inject-barrier-response'; barrier: number; actors: readonly ActorId[] }
  | { kind: 'stream.barrier-complete-response'; reports: readonly Collected[] }
  | { kind: 'stream.failed'; actors: readonly ActorId[]; cause: RestartCause; culprit: string }
  | { kind: 'stream.heartbeat'; node: number }
  | { kind: 'stream.unregister'; node: number }
  | { kind: 'stream.subscribe' }
  | { kind: 'stream.statement'; id: number; statement: SystemStatement }
  | { kind: 'stream.fail-commit' };

export type ToFrontend =
  | { kind: 'stream.sql'; text: string }
  | { kind: 'stream.version'; version: Version }
  | { kind: 'stream.statement-response'; id: number; ok: boolean; says: SqlOutcome };

const HEADER_BYTES = 64;
const ENTRY_BYTES = 32;

/** Returns the message with its size on the wire. A version is sized as a delta from the previous one. */
export function sized(body: ToNode | ToMeta | ToFrontend): Message {
  const rows = 'item' in body && body.item.is === 'rows' ? body.item.changes.length : 0;
  return {
    ...body,
    bytes: HEADER_BYTES + ENTRY_BYTES * ('version' in body ? body.version.views.length : rows),
  };
}
