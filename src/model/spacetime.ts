import type { MessageContent } from './flow.ts';
import type { MessageFamily, MessageIconShape } from './frame.ts';
import type { ProcessId, RegionId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { TraceEvent } from './trace.ts';

/**
 * A time range of the run as a Lamport space-time diagram, with processes as lines and messages between them. It has every queue item
 * handled in `[from, to]`, the item that caused each, and what was observed meanwhile. Beyond the computed part of the run, only messages
 * in flight are known.
 */
export interface SpaceTimeDiagramData {
  readonly from: SimTime;
  readonly to: SimTime;
  /** The queue items, in the order in which they were handled. */
  readonly items: readonly SpaceTimeItem[];
  /** Messages sent in the window that had not arrived at its end. */
  readonly pending: readonly SpaceTimeMessage[];
  readonly notes: readonly SpaceTimeNote[];
  /** True if the diagram ends earlier than requested, because more happened than it can hold. */
  readonly cut: boolean;
}

export interface SpaceTimeItem {
  /** The item's sequence number. `cause` is that of the item whose handling created it, or 0 for a user's command. */
  readonly seq: number;
  readonly cause: number;
  /** When `process` handled the item. */
  readonly at: SimTime;
  readonly process: ProcessId;
  readonly type: 'message' | 'timer' | 'disk' | 'work' | 'other';
  /** The kind of timer or work; '' for a message or a disk write. */
  readonly label: string;
  /** The delivered message; null unless `type` is `message`. */
  readonly message: SpaceTimeMessage | null;
}

export interface SpaceTimeMessage {
  readonly seq: number;
  readonly cause: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly sentAt: SimTime;
  /** When the message arrives, or would have arrived. */
  readonly dueAt: SimTime;
  readonly label: string;
  readonly family: MessageFamily;
  readonly shape: MessageIconShape;
  /** The Region that the message concerns; 0 for none or several. */
  readonly region: RegionId;
  readonly bytes: number;
  /** True if the message was lost in transit. */
  readonly dropped: boolean;
  /** True if the message is waiting behind a network partition or for a handshake, and may still arrive. */
  readonly waits?: true;
  /** What the message carries. Present only if the caller asked for contents, as the page does. */
  readonly content?: MessageContent;
}

/** A trace event that the space-time diagram shows as a mark on a process's line. */
export interface SpaceTimeNote {
  readonly n: number;
  readonly at: SimTime;
  readonly process: ProcessId;
  readonly item: number;
  readonly event: TraceEvent;
}
