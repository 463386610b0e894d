import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { CdcEventBatch, CdcResolved } from '../tikv/msg.ts';

type EventFeedMessage = CdcEventBatch | CdcResolved;

interface Waiting {
  readonly from: ProcessId;
  readonly changefeed: ChangefeedId;
  readonly messages: readonly EventFeedMessage[];
}

/**
 * What came for changefeeds that have no room, by stream and in order. It is taken in when there is room again; until then the store
 * is told of nothing that was taken, so the stream's window closes, and what follows waits there.
 *
 *     store ──window──▶ waiting ──room──▶ sorter ──quota──▶ sink ──▶ target
 */
export class Backpressure {
  private streams = new Map<string, Waiting>();

  /** True when the message has to wait. */
  holds(from: ProcessId, message: EventFeedMessage, hasRoom: (changefeed: ChangefeedId) => boolean): boolean {
    const changefeed = message.stream;
    if (changefeed === undefined) return false;
    const name = `${from}/${changefeed}`;
    const waiting = this.streams.get(name);
    if (waiting === undefined && hasRoom(changefeed)) return false;
    this.streams.set(name, { from, changefeed, messages: [...(waiting?.messages ?? []), message] });
    return true;
  }

  /** The next message for which there is room now, null without one. */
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

  /** The streams of the store broke: nothing of them counts any more. */
  reset(from: ProcessId): void {
    for (const [name, waiting] of this.streams) if (waiting.from === from) this.streams.delete(name);
  }

  clone(): Backpressure {
    const copy = new Backpressure();
    copy.streams = new Map(this.streams);
    return copy;
  }
}
