import { isSlow } from '../../../model/fork.ts';
import type { CardArrow, EventCard, SentMessage } from '../../../model/fork.ts';
import type { HistoryMessage } from '../../../model/history.ts';
import { isOfKind } from './states.ts';
import { messagesFrom, messagesTo } from '../messages.ts';
import type { HandledItem } from '../recording.ts';
import type { TracedBar } from './bars.ts';
import type { HistoryScope } from './scope.ts';

/** The kinds of messages that the timeline diagram of a race draws even when they are not slow. */
const TELLING: readonly string[] = [
  'raw.get-response',
  'raw.write-response',
  'raw.cas-response',
  'kv.get-response',
  'cdc.register',
  'cdc.deregister',
  'cdc.resolved',
  'cdc.events',
  'raft.gc-peer',
];

/**
 * Returns the messages that the timeline diagram of a race draws: those that lead to or from a displayed event, and a slow one that begins
 * a lease or a scan.
 */
export function historyMessagesOf(
  arrows: readonly CardArrow[],
  bars: readonly TracedBar[],
  items: ReadonlyMap<number, HandledItem>,
  focus: HistoryScope,
): HistoryMessage[] {
  // A message to a frozen process waits in its socket, so its delay is not the network's.
  const isHeld = ({ to, at }: SentMessage) =>
    bars.some((bar) => bar.state === 'frozen' && bar.lane === to && bar.to === at);
  const first = focus.cards[0]?.at ?? 0;
  const all = [
    ...arrows.flatMap(({ messages }) =>
      (messages.length === 1 || messages.some(isSlow)) && !messages.some(isHeld) ? messages : [],
    ),
    ...focus.cards.flatMap((card) => ofCard(card, items, focus)),
    ...bars.flatMap(({ state, from, item }) =>
      (state === 'lease' || state === 'scans') && from > first
        ? messagesTo(items, item, []).messages.slice(-1).filter(isSlow)
        : [],
    ),
  ].filter(
    (each) => each.from !== 'console' && each.from !== each.to && each.at <= focus.origin.at && !isHeld(each),
  );
  const isSame = (a: SentMessage, b: SentMessage) =>
    a.from === b.from && a.to === b.to && a.sentAt === b.sentAt;
  return all
    .filter((message) => all.find((each) => isSame(each, message)) === message)
    .map(({ kind, from, to, sentAt, at, batch = [] }) => ({
      ...{ kind, from, to, sentAt, at },
      types: batch.flatMap(([region, type]) => (focus.regions.has(region) ? type : [])),
    }));
}

function ofCard(
  { events: [event], messages, isStep }: EventCard,
  items: ReadonlyMap<number, HandledItem>,
  focus: HistoryScope,
): SentMessage[] {
  const record = focus.past.find((each) => each.event === event);
  const last = messages.slice(-1);
  if (event === undefined || record === undefined) return isStep ? last.filter(isSlow) : [];
  if (isOfKind(event, 'cdc.resolved', 'cdc.sent')) {
    const kind = event.kind === 'cdc.sent' ? 'cdc.events' : event.kind;
    return messagesFrom(items, record.item)
      .filter((message) => message.kind === kind)
      .slice(0, 1);
  }
  // For a replicated write, show which capture sent it.
  if (event.kind === 'raw.proposed' && event.sourceTs > 0)
    return last.filter(({ from }) => from.startsWith('capture'));
  const isAnswer = isOfKind(event, 'client.acked', 'txn.read');
  return last.filter(
    (message) =>
      (TELLING.includes(message.kind) && isAnswer === message.kind.endsWith('response')) ||
      (isStep && isSlow(message)),
  );
}
