import type { ProcessId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import type { Message, Timer } from './actor.ts';

/** An event in the simulation's queue. It is frozen, because keyframes share it. `seq` orders events with the same time. */
export type EventQueueItem = Delivery | LocalEventQueueItem;

/**
 * The fate of a message, unless something else stops it. `lost`: it breaks its connection, like a packet that is never resent, and later
 * messages on that connection are lost too. `discarded`: only this message is dropped. `buffered`: it has reached the machine of a paused
 * process, so a network cut can no longer stop it.
 */
type MessageOutcome = 'arrives' | 'lost' | 'discarded' | 'buffered';

export interface Delivery {
  readonly type: 'deliver';
  readonly seq: number;
  readonly cause: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** The removed process that the message was sent to, if `to` has taken over its address; otherwise null. */
  readonly meantFor: ProcessId | null;
  readonly message: Message;
  readonly sentAt: SimTime;
  readonly dueAt: SimTime;
  readonly epoch: number;
  /** Whether the message will be lost. Decided at sending, or by a user's action in flight, and applied when the message is due. */
  readonly outcome: MessageOutcome;
  /**
   * True if the message was added to the traffic totals when it was sent, because nothing blocked its path. Any other message is added only
   * if it arrives.
   */
  readonly isCounted: boolean;
}

export interface LocalEventQueueItem {
  readonly type:
    | 'start'
    | 'exit'
    | 'timer'
    | 'disk'
    | 'lane'
    | 'disconnected'
    /** A connection broke, as for `disconnected`, but because the peer was silent and not by a reset. */
    | 'timed-out'
    | 'closed-in-pause'
    | 'break'
    | 'ping-timeout'
    | 'retransmit';
  readonly seq: number;
  readonly cause: number;
  readonly to: ProcessId;
  readonly incarnation: number;
  readonly timer: Timer | null;
  /** The name of the work queue (lane) that has finished, or the peer's id if the event concerns a connection; otherwise ''. */
  readonly name: string;
  readonly epoch: number;
}
