import type { SentMessage } from '../../model/fork.ts';
import type { HandledQueueItem } from './recording.ts';

const HOPS_MAX = 12;
/** When following an event's causes, a timer up to this long is passed through, since it is only a store batching its work. */
const POLL_US = 1_000;
/** The most messages shown as leading to one event: a request and its reply. Longer chains explain nothing. */
const MESSAGES_MAX = 2;

/**
 * Returns the last few messages that led to the queue item `last`, oldest first, going back no further than the nearest item in `sources`.
 * `source` is that item's index, or −1 if the chain ends before it reaches one.
 */
export function causalMessageChainTo(
  items: ReadonlyMap<number, HandledQueueItem>,
  last: number,
  sources: readonly number[],
): { readonly source: number; readonly messages: readonly SentMessage[] } {
  const messages: SentMessage[] = [];
  let item = items.get(last);
  for (let hops = 0; item !== undefined && hops < HOPS_MAX; hops++) {
    const cause = items.get(item.cause);
    // Stop following causes at a long timer, and at work that only queued behind its predecessor: both merely come after their recorded
    // cause.
    if ((item.isTimer && item.at - (cause?.at ?? 0) > POLL_US) || (item.lane && item.lane === cause?.lane))
      break;
    // Stop following causes at a broken connection, whose cause is a message that never arrived.
    if (cause !== undefined && cause.by !== (item.message?.from ?? item.by)) break;
    if (item.message !== null) {
      if (messages.length === MESSAGES_MAX) break;
      messages.unshift({ ...item.message, to: item.by, at: item.at });
    }
    if (sources.includes(item.cause)) return { source: sources.lastIndexOf(item.cause), messages };
    item = cause;
  }
  return { source: -1, messages };
}

/** Returns the delivered messages that a queue item sent. */
export function messagesSentWhileHandling(
  items: ReadonlyMap<number, HandledQueueItem>,
  source: number,
): readonly SentMessage[] {
  return [...items.values()].flatMap(({ cause, message, by, at }) =>
    cause === source && message !== null ? { ...message, to: by, at } : [],
  );
}
