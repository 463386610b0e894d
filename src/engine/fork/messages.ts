import type { SentMessage } from '../../model/fork.ts';
import type { Handled } from './recording.ts';

const HOPS_MAX = 12;
/** A store sets a timer this short to batch its work. */
const POLL_US = 1_000;
/** A request and its reply. Longer chains explain nothing. */
const MESSAGES_MAX = 2;

/** The messages that led to a queue item, oldest first, back to the nearest of `sources`. `source` is −1 if they reach none. */
export function messagesTo(
  items: ReadonlyMap<number, Handled>,
  last: number,
  sources: readonly number[],
): { readonly source: number; readonly messages: readonly SentMessage[] } {
  const messages: SentMessage[] = [];
  let item = items.get(last);
  for (let hops = 0; item !== undefined && hops < HOPS_MAX; hops++) {
    const cause = items.get(item.cause);
    // A longer timer only follows its cause in time, and so does work that stood behind it in a queue.
    if ((item.isTimer && item.at - (cause?.at ?? 0) > POLL_US) || (item.lane && item.lane === cause?.lane))
      break;
    // A broken connection is caused by a message that never arrived.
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

/** What a queue item has sent. */
export function messagesFrom(items: ReadonlyMap<number, Handled>, source: number): readonly SentMessage[] {
  return [...items.values()].flatMap(({ cause, message, by, at }) =>
    cause === source && message !== null ? { ...message, to: by, at } : [],
  );
}
