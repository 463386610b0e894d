import { CHECKS } from '../../checks/index.ts';
import type { ExplanationEventKind, TimedViolation } from '../../model/fork.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { RuleEventKinds } from './rule-events.ts';
import {
  unrelatedEventPredicate,
  isNotableEvent,
  DECISIVE_STEP_SCORE_BONUS,
  eventRelevanceScorer,
} from './relevance.ts';
import type { DecisiveStepSearchResult } from './search.ts';
import {
  newEventsFinder,
  violatingWriteFinder,
  recordsOfKind,
  type ExplainingRecord,
} from './evidence-finders.ts';
import { evidenceFindersOf } from './evidence.ts';

/** The maximum number of event cards that explain a violation, including the card of the step at which the disabled rule matters. */
const CARDS_MAX = 6;

export const FAULT_EVENT_KINDS: readonly ExplanationEventKind[] = [
  'fault.began',
  'process.crashed',
  'process.paused',
];

export interface ExplainingEvents {
  /**
   * The events chosen to explain the violation, from the run with the protocol rule off, in trace order. Events of the step at which the
   * rule matters are shown together.
   */
  readonly history: readonly ExplainingRecord[];
  readonly instead: readonly ExplainingRecord[];
}

/**
 * Chooses the events that explain a violation: first those that the violation names, then those that concern the disabled protocol rule,
 * then the faults needed to cause it.
 */
export function chooseExplainingEvents(
  { broken, step, saved }: DecisiveStepSearchResult,
  origin: TimedViolation,
  concerns: RuleEventKinds,
  areFaultsNeeded: boolean,
): ExplainingEvents {
  const pastRecords = recordsBeforeViolation(broken.records, origin);
  const finders = evidenceFindersOf(origin.says);
  const evidence = [
    ...(finders.length > 0 ? finders : [violatingWriteFinder(origin.says)]),
    newEventsFinder(CHECKS.find(({ id }) => id === origin.check)?.kinds ?? []),
  ].flatMap((finder) => finder(pastRecords));
  const relevance = eventRelevanceScorer(evidence, step?.by ?? '');
  const isUnrelated = unrelatedEventPredicate(evidence, pastRecords);
  const isOfStep = ({ item }: TraceRecord) => item === step?.item;
  const isAfterStep = (record: TraceRecord) => record.n >= (step?.n ?? Infinity) && !isOfStep(record);
  const recordsBeforeStep = pastRecords.filter((record) => !isAfterStep(record)).reverse();
  const after = pastRecords.filter(isAfterStep);

  const chosenRecords = new Set<ExplainingRecord>();
  const add = (record: ExplainingRecord | undefined) => {
    const cardCount = [...chosenRecords].filter((each) => !isOfStep(each)).length + Number(step !== null);
    if (record !== undefined && (isOfStep(record) || cardCount < CARDS_MAX)) chosenRecords.add(record);
  };
  /** Returns the most relevant record of these kinds. `records` is ordered nearest first, so the nearest wins a tie. */
  const bestRecordOf = (records: readonly TraceRecord[], kinds: readonly ExplanationEventKind[]) => {
    const score = (record: ExplainingRecord) =>
      relevance(record) + (isOfStep(record) ? DECISIVE_STEP_SCORE_BONUS : 0);
    return records
      .filter((record): record is ExplainingRecord =>
        (kinds as readonly string[]).includes(record.event.kind),
      )
      .filter((record) => !chosenRecords.has(record) && isNotableEvent(record))
      .filter((record) => isOfStep(record) || !isUnrelated(record))
      .reduce<ExplainingRecord | undefined>(
        (a, b) => (a === undefined || score(b) > score(a) ? b : a),
        undefined,
      );
  };

  evidence.forEach(add);
  for (const kind of concerns.before ?? []) add(bestRecordOf(recordsBeforeStep, [kind]));
  for (const kind of concerns.after ?? [])
    add(bestRecordOf(step === null ? recordsBeforeStep : after, [kind]));
  // Choose only one of several simultaneous faults of a kind, since the explanation shows them together.
  const isNew = (record: TraceRecord) =>
    ![...chosenRecords].some(({ at, event }) => at === record.at && event.kind === record.event.kind);
  const commandItems = new Set(
    pastRecords.flatMap(({ item, event }) => (event.kind === 'command.applied' ? item : [])),
  );
  const neededRecords = pastRecords.filter(({ item }) => areFaultsNeeded && commandItems.has(item)).reverse();
  for (let i = 0; i < CARDS_MAX; i++) add(bestRecordOf(neededRecords.filter(isNew), FAULT_EVENT_KINDS));

  const recordsFromStep = saved.records.filter(({ n }) => n >= (step?.n ?? Infinity));
  const actorRecords = recordsFromStep.filter(({ by }) => by === step?.by);
  const alternativeRecords = [
    concerns.instead &&
      (bestRecordOf(actorRecords, [concerns.instead]) ?? bestRecordOf(recordsFromStep, [concerns.instead])),
    sameRead(evidence, recordsFromStep),
  ];
  const inOrder = (records: Iterable<ExplainingRecord | undefined>) =>
    [...records].filter((record) => record !== undefined).sort((a, b) => a.n - b.n);
  return { history: inOrder(chosenRecords), instead: inOrder(alternativeRecords) };
}

/** Returns the trace records that precede a violation. */
export function recordsBeforeViolation(
  records: readonly TraceRecord[],
  { at, check }: TimedViolation,
): readonly TraceRecord[] {
  const end = records.findIndex(
    ({ at: when, event }) => when === at && event.kind === 'check.violated' && event.check === check,
  );
  return records.slice(0, end);
}

/** Finds the read that returned a wrong value, in the rerun with the protocol rule on. Returns its record only if the value differs there. */
function sameRead(
  evidence: readonly ExplainingRecord[],
  records: readonly TraceRecord[],
): ExplainingRecord | undefined {
  const readAck = recordsOfKind(evidence, 'client.acked').find(({ event }) => event.op === 'get')?.event;
  return recordsOfKind(records, 'client.acked').find(
    ({ event }) =>
      event.op === 'get' &&
      event.request === readAck?.request &&
      event.key === readAck.key &&
      event.value !== readAck.value,
  );
}
