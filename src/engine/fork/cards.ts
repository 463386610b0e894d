import type { ExplanationArrow, ExplanationCard, ForkExplanation } from '../../model/fork.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { FAULT_EVENT_KINDS, type ExplainingEvents } from './choose.ts';
import { messagesSentWhileHandling, causalMessageChainTo } from './messages.ts';
import { processesAffectedBy } from './relevance.ts';
import type { DecisiveStepSearchResult } from './search.ts';
import { recordsOfKind, type ExplainingRecord } from './evidence-finders.ts';

const TOGETHER_MAX = 3;
const PLAIN = { isStep: false, healedAt: null, appliedAt: null, messages: [] };

/** Builds the cards that explain a violation, one per chosen event, and the arrows for the messages between the cards. */
export function buildExplanationCards(
  { broken: { records, items }, step }: DecisiveStepSearchResult,
  { history, instead }: ExplainingEvents,
): Pick<ForkExplanation, 'cards' | 'arrows' | 'instead'> {
  const actor = step?.by ?? '';
  const placed = history
    .filter(({ item }) => item !== step?.item)
    .map((record) => ({ n: record.n, item: record.item, card: cardOf(record, records, actor) }));
  if (step !== null) {
    const events = history.filter(({ item }) => item === step.item).map(({ event }) => event);
    const card = { ...PLAIN, at: step.at, process: actor, events, isStep: true };
    placed.splice(placed.filter(({ n }) => n < step.n).length, 0, { ...step, card });
  }

  const sources = placed.map(({ item }) => item);
  const arrows: ExplanationArrow[] = [];
  const cards = placed.map(({ item, card }, to): ExplanationCard => {
    const { source: from, messages } = causalMessageChainTo(items, item, sources);
    if (from >= 0 && messages.length > 0) arrows.push({ from, to, messages });
    return { ...card, messages };
  });
  // Match `cdc.resolved` messages to events by their timestamp. Following causes would miss them, because a capture acts on a resolved ts
  // only at its next tick.
  for (const [from, item] of sources.entries())
    for (const message of messagesSentWhileHandling(items, item).filter(
      ({ kind }) => kind === 'cdc.resolved',
    )) {
      const to = cards.findIndex(
        (card) =>
          card.process === message.to &&
          card.at >= message.at &&
          watermarkOf(card) === (watermarkOf(cards[from]) ?? -1),
      );
      if (to > from && !arrows.some((arrow) => arrow.to === to))
        arrows.push({ from, to, messages: [message] });
    }
  return { cards, arrows, instead: instead.map((record) => cardOf(record, [], actor)) };
}

function watermarkOf(card: ExplanationCard | undefined): number | null {
  const event = card?.events[0];
  if (event?.kind === 'changefeed.checkpoint') return event.checkpoint;
  return event?.kind === 'cdc.resolved' || event?.kind === 'puller.resolved' ? event.ts : null;
}

function cardOf(record: ExplainingRecord, records: readonly TraceRecord[], actor: string): ExplanationCard {
  const { at, event } = record;
  const ends = processesAffectedBy(record);
  const card = { ...PLAIN, at, process: ends.includes(actor) ? actor : (ends[0] ?? ''), events: [event] };
  if (event.kind === 'raw.proposed' || event.kind === 'txn.commit-proposed') {
    const applied = recordsOfKind(records, 'raft.applied').find(
      ({ event: { store, region, from, terms } }) =>
        store === event.store && region === event.region && terms[event.index - from] === event.term,
    );
    return { ...card, appliedAt: applied?.at ?? null };
  }
  if (!FAULT_EVENT_KINDS.includes(event.kind)) return card;
  const healOf = ({ n, event: fault }: ExplainingRecord) =>
    records.find(
      (each) =>
        each.n > n && each.event.kind === 'fault.healed' && 'id' in fault && each.event.id === fault.id,
    )?.at ?? null;
  const healedAt = healOf(record);
  const others = recordsOfKind(records, event.kind).filter(
    (each) => each !== record && each.at === at && healOf(each) === healedAt,
  );
  const together = [record, ...others].slice(0, TOGETHER_MAX).sort((a, b) => a.n - b.n);
  return { ...card, healedAt, events: together.map((each) => each.event) };
}
