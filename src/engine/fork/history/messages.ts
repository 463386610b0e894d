import { isSlowMessage } from '../../../model/fork.ts';
import type { ExplanationArrow, ExplanationCard, SentMessage } from '../../../model/fork.ts';
import type { RaceDiagramMessage } from '../../../model/race-diagram.ts';
import { isEventOfKind } from './states.ts';
import { messagesSentWhileHandling, causalMessageChainTo } from '../messages.ts';
import type { HandledQueueItem } from '../recording.ts';
import type { RaceDiagramBarWithTrace } from './bars.ts';
import type { RaceDiagramScope } from './scope.ts';

/** The kinds of message that a race diagram may draw as the cause of a displayed event, even if the message was not slow. */
const CAUSAL_MESSAGE_KINDS: readonly string[] = [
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
 * Returns the messages that the timeline diagram of a race draws: a selection of those that lead to or from a displayed event, and a slow
 * one that begins a lease or a scan.
 */
export function raceDiagramMessages(
  arrows: readonly ExplanationArrow[],
  bars: readonly RaceDiagramBarWithTrace[],
  items: ReadonlyMap<number, HandledQueueItem>,
  scope: RaceDiagramScope,
): RaceDiagramMessage[] {
  // A message to a frozen process waits in its socket, so its delay is not the network's.
  const isHeld = ({ to, at }: SentMessage) =>
    bars.some((bar) => bar.state === 'frozen' && bar.lane === to && bar.to === at);
  const first = scope.cards[0]?.at ?? 0;
  const allMessages = [
    ...arrows.flatMap(({ messages }) =>
      (messages.length === 1 || messages.some(isSlowMessage)) && !messages.some(isHeld) ? messages : [],
    ),
    ...scope.cards.flatMap((card) => ofCard(card, items, scope)),
    ...bars.flatMap(({ state, from, item }) =>
      (state === 'lease' || state === 'scans') && from > first
        ? causalMessageChainTo(items, item, []).messages.slice(-1).filter(isSlowMessage)
        : [],
    ),
  ].filter(
    (each) => each.from !== 'console' && each.from !== each.to && each.at <= scope.origin.at && !isHeld(each),
  );
  const isSameMessage = (a: SentMessage, b: SentMessage) =>
    a.from === b.from && a.to === b.to && a.sentAt === b.sentAt;
  return allMessages
    .filter((message) => allMessages.find((each) => isSameMessage(each, message)) === message)
    .map(({ kind, from, to, sentAt, at, batch = [] }) => ({
      kind,
      from,
      to,
      sentAt,
      at,
      types: batch.flatMap(([region, type]) => (scope.regions.has(region) ? type : [])),
    }));
}

function ofCard(
  { events: [event], messages, isStep }: ExplanationCard,
  items: ReadonlyMap<number, HandledQueueItem>,
  scope: RaceDiagramScope,
): SentMessage[] {
  const record = scope.past.find((each) => each.event === event);
  const last = messages.slice(-1);
  if (event === undefined || record === undefined) return isStep ? last.filter(isSlowMessage) : [];
  if (isEventOfKind(event, 'cdc.resolved', 'cdc.sent')) {
    const kind = event.kind === 'cdc.sent' ? 'cdc.events' : event.kind;
    return messagesSentWhileHandling(items, record.item)
      .filter((message) => message.kind === kind)
      .slice(0, 1);
  }
  // For a replicated write, show which capture sent it.
  if (event.kind === 'raw.proposed' && event.sourceTs > 0)
    return last.filter(({ from }) => from.startsWith('capture'));
  const isAnswer = isEventOfKind(event, 'client.acked', 'txn.read');
  return last.filter(
    (message) =>
      (CAUSAL_MESSAGE_KINDS.includes(message.kind) && isAnswer === message.kind.endsWith('response')) ||
      (isStep && isSlowMessage(message)),
  );
}
