import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { CdcEventBatch, CdcResolved } from '../tikv/msg.ts';

type EventFeedMessage = CdcEventBatch | CdcResolved;

interface Waiting {
  readonly from: ProcessId;
  readonly changefeed: ChangefeedId;
  readonly messages: readonly EventFeedMessage[];
}

/**
 * Queues incoming events, per stream and in order, for changefeeds that are over their memory quota. Queued events are not reported to the
 * store as consumed, so the stream's flow-control window closes and later events wait at the store.
 *
 *     store ──window──▶ waiting ──room──▶ sorter ──quota──▶ sink ──▶ target
 */
export class Backpressure {
  private streams = new Map<string, Waiting>();

  /** Queues the message if its changefeed has no room, or earlier messages of its stream still wait. Returns true if it was queued. */
  holds(from: ProcessId, message: EventFeedMessage, hasRoom: (changefeed: ChangefeedId) => boolean): boolean {
    const changefeed = message.stream;
    if (changefeed === undefined) return false;
    const name = `${from}/${changefeed}`;
    const waitingStream = this.streams.get(name);
    if (waitingStream === undefined && hasRoom(changefeed)) return false;
    this.streams.set(name, { from, changefeed, messages: [...(waitingStream?.messages ?? []), message] });
    return true;
  }

  /** Removes and returns the next queued message whose changefeed has room, or returns null. */
  next(hasRoom: (changefeed: ChangefeedId) => boolean): {
    readonly from: ProcessId;
    readonly message: EventFeedMessage;
  } | null {
    for (const [name, { from, changefeed, messages }] of this.streams) {
      const [message, ...others] = messages;
      if (message === undefined || !hasRoom(changefeed)) continue;
      if (others.length === 0) this.streams.delete(name);
      else this.streams.set(name, { from, changefeed, messages: others });
      return { from, message };
    }
    return null;
  }

  /** Drops the queued messages of a store whose streams broke. */
  reset(from: ProcessId): void {
    for (const [name, waiting] of this.streams) if (waiting.from === from) this.streams.delete(name);
  }

  clone(): Backpressure {
    const copy = new Backpressure();
    copy.streams = new Map(this.streams);
    return copy;
  }
}
