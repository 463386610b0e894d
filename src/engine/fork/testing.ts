import type { TimedViolation, SentMessage } from '../../model/fork.ts';
import { ms, parseTestTrace, type TestTrace } from '../../model/fork-testing.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { RaceDiagramScope } from './history/scope.ts';
import type { HandledQueueItem } from './recording.ts';
import type { DecisiveStepSearchResult } from './search.ts';
import type { TimeSlicedTask } from './time-slicing.ts';

/** Test helpers that build queue items and search results. All times are given in ms. */

export const raceDiagramScopeOfTrace = (
  { cards, records }: TestTrace,
  origin: TimedViolation,
): RaceDiagramScope => new RaceDiagramScope(cards, origin, records);

/** Builds a fake queue item that delivers a message, sent while the item `cause` was handled. */
export function fakeDeliveryItem(cause: number, { to, at, ...message }: SentMessage): HandledQueueItem {
  return { cause, at, by: to, isTimer: false, lane: '', message };
}

/** A queue item that does not deliver a message. */
export function fakeWorkItem(
  cause: number,
  time: number,
  by: string,
  more: Partial<HandledQueueItem> = {},
): HandledQueueItem {
  return { cause, at: ms(time), by, isTimer: false, lane: '', message: null, ...more };
}

export const queueItemMap = (
  items: Readonly<Record<number, HandledQueueItem>>,
): Map<number, HandledQueueItem> =>
  new Map(Object.entries(items).map(([item, handled]) => [Number(item), handled]));

export const recordTimesMs = (records: readonly Pick<TraceRecord, 'at'>[]): number[] =>
  records.map(({ at }) => at / US_PER_MS);

/** Runs a time-sliced computation to its end, and returns its result with the progress values that it reported. */
export function runTimeSlicedTask<Result>(work: TimeSlicedTask<Result>): {
  result: Result;
  progress: number[];
} {
  const progress: number[] = [];
  for (let next = work.next(); ; next = work.next()) {
    if (next.done === true) return { result: next.value, progress };
    progress.push(next.value);
  }
}

/**
 * Builds a fake result of the search for the step at which a rule matters. `broken` is the test trace with the rule off, in which `!` marks
 * that step. `saved` is the trace from that step on with the rule on.
 */
export function fakeSearchResult(
  broken: string,
  saved = '',
  items: Readonly<Record<number, HandledQueueItem>> = {},
): DecisiveStepSearchResult & TestTrace {
  const trace = parseTestTrace(broken);
  const [event] = trace.cards.find(({ isStep }) => isStep)?.events ?? [];
  const record = trace.records.find((each) => each.event === event);
  const step =
    record === undefined ? null : { step: 0, at: record.at, by: record.by, item: record.item, n: record.n };
  const laterRecords = parseTestTrace(saved).records.map((each) => ({
    ...each,
    n: each.n + (step?.n ?? 0),
    item: -1,
  }));
  return {
    ...trace,
    broken: { records: [...trace.records], items: queueItemMap(items), leases: [] },
    step,
    saved: { records: laterRecords, leases: [] },
    ending: 'clean',
  };
}
