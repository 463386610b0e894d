import type { TimedViolation, SentMessage } from '../../model/fork.ts';
import { ms, traceOf, type Trace } from '../../model/fork-testing.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { HistoryScope } from './history/scope.ts';
import type { HandledItem } from './recording.ts';
import type { StepSearchResult } from './search.ts';
import type { SlicedWork } from './work.ts';

/** Test helpers that build queue items and search results. All times are given in ms. */

export const focusOf = ({ cards, records }: Trace, origin: TimedViolation): HistoryScope =>
  new HistoryScope(cards, origin, records);

/** The queue item that delivers a message which the item `cause` has sent. */
export function deliveryOf(cause: number, { to, at, ...message }: SentMessage): HandledItem {
  return { cause, at, by: to, isTimer: false, lane: '', message };
}

/** A queue item that does not deliver a message. */
export function workOf(
  cause: number,
  time: number,
  by: string,
  more: Partial<HandledItem> = {},
): HandledItem {
  return { cause, at: ms(time), by, isTimer: false, lane: '', message: null, ...more };
}

export const itemsOf = (items: Readonly<Record<number, HandledItem>>): Map<number, HandledItem> =>
  new Map(Object.entries(items).map(([item, handled]) => [Number(item), handled]));

export const timesOf = (records: readonly Pick<TraceRecord, 'at'>[]): number[] =>
  records.map(({ at }) => at / US_PER_MS);

/** Runs a search to its end, and returns its result with the progress that it has reported. */
export function finish<Result>(work: SlicedWork<Result>): { result: Result; progress: number[] } {
  const progress: number[] = [];
  for (let next = work.next(); ; next = work.next()) {
    if (next.done === true) return { result: next.value, progress };
    progress.push(next.value);
  }
}

/** The result of a search: the trace `broken`, whose record with `!` is the rule's step, and the trace `saved` from that step on. */
export function searchOf(
  broken: string,
  saved = '',
  items: Readonly<Record<number, HandledItem>> = {},
): StepSearchResult & Trace {
  const trace = traceOf(broken);
  const [event] = trace.cards.find(({ isStep }) => isStep)?.events ?? [];
  const record = trace.records.find((each) => each.event === event);
  const step =
    record === undefined ? null : { step: 0, at: record.at, by: record.by, item: record.item, n: record.n };
  const later = traceOf(saved).records.map((each) => ({ ...each, n: each.n + (step?.n ?? 0), item: -1 }));
  return {
    ...trace,
    broken: { records: [...trace.records], items: itemsOf(items), leases: [] },
    step,
    saved: { records: later, leases: [] },
    ending: 'clean',
  };
}
