import type { ExplanationArrow, ExplanationCard, ForkExplanation } from '../../model/fork.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { FAULT_EVENT_KINDS, type ExplainingEvents } from './choose.ts';
import { messagesSentWhileHandling, causalMessageChainTo } from './messages.ts';
import { processesAffectedBy } from './relevance.ts';
import type { DecisiveStepSearchResult } from './search.ts';
import { recordsOfKind, type ExplainingRecord } from './evidence-finders.ts';

const TOGETHER_MAX = 3;
const CARD_DEFAULTS = { isStep: false, healedAt: null, appliedAt: null, messages: [] };

/** Builds the cards that explain a violation, one per chosen event, and the arrows for the messages between the cards. */
export function buildExplanationCards(
  { broken: { records, items }, step }: DecisiveStepSearchResult,
  { history, instead }: ExplainingEvents,
): Pick<ForkExplanation, 'cards' | 'arrows' | 'instead'> {
  const actor = step?.by ?? '';
  const placedCards = history
    .filter(({ item }) => item !== step?.item)
    .map((record) => ({ n: record.n, item: record.item, card: cardOf(record, records, actor) }));
  if (step !== null) {
    const events = history.filter(({ item }) => item === step.item).map(({ event }) => event);
    const card = { ...CARD_DEFAULTS, at: step.at, process: actor, events, isStep: true };
    placedCards.splice(placedCards.filter(({ n }) => n < step.n).length, 0, { ...step, card });
  }

  const sourceItems = placedCards.map(({ item }) => item);
  const arrows: ExplanationArrow[] = [];
  const cards = placedCards.map(({ item, card }, to): ExplanationCard => {
    const { source: from, messages } = causalMessageChainTo(items, item, sourceItems);
    if (from >= 0 && messages.length > 0) arrows.push({ from, to, messages });
    return { ...card, messages };
  });
  // Match `cdc.resolved` messages to events by their timestamp. Following causes would miss them, because a capture acts on a resolved ts
  // only at its next tick.
  for (const [from, item] of sourceItems.entries())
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
  const affectedProcesses = processesAffectedBy(record);
  const card = {
    ...CARD_DEFAULTS,
    at,
    process: affectedProcesses.includes(actor) ? actor : (affectedProcesses[0] ?? ''),
    events: [event],
  };
  if (event.kind === 'raw.proposed' || event.kind === 'txn.commit-proposed') {
    const applyRecord = recordsOfKind(records, 'raft.applied').find(
      ({ event: { store, region, from, terms } }) =>
        store === event.store && region === event.region && terms[event.index - from] === event.term,
    );
    return { ...card, appliedAt: applyRecord?.at ?? null };
  }
  if (!FAULT_EVENT_KINDS.includes(event.kind)) return card;
  const healRecordOf = ({ n, event: fault }: ExplainingRecord) =>
    records.find(
      (each) =>
        each.n > n && each.event.kind === 'fault.healed' && 'id' in fault && each.event.id === fault.id,
    )?.at ?? null;
  const healedAt = healRecordOf(record);
  const otherRecords = recordsOfKind(records, event.kind).filter(
    (each) => each !== record && each.at === at && healRecordOf(each) === healedAt,
  );
  const together = [record, ...otherRecords].slice(0, TOGETHER_MAX).sort((a, b) => a.n - b.n);
  return { ...card, healedAt, events: together.map((each) => each.event) };
}
