import { must } from '../base/assert.ts';
import type { ExplanationCard, ExplanationEvent, TimedViolation, SentMessage } from './fork.ts';
import { US_PER_MS } from './time.ts';
import type { TraceEvent, TraceRecord } from './trace.ts';
import type { ViolationStatement } from './words/violations/index.ts';

/** Test helpers that build traces, messages and the event cards that explain a violation. All times are given in ms. */

export const ms = (time: number): number => time * US_PER_MS;

/** Parses `KIND FIELD=VALUE…` into an event that has only those fields. A value is JSON, or else a string. */
export function parseTestEvent(text: string): TraceEvent {
  const [kind, ...fields] = must(text.match(/("[^"]*"|\S)+/g), 'an event');
  const entries = fields.map((field) => {
    const [name = '', value = ''] = field.split('=');
    return [name, /^([\d["]|null$)/.test(value) ? (JSON.parse(value) as unknown) : value] as const;
  });
  return { kind, ...Object.fromEntries(entries) } as TraceEvent;
}

interface CardRecord extends TraceRecord {
  readonly event: ExplanationEvent;
}

export interface TestTrace {
  readonly records: readonly CardRecord[];
  /** One event card for each line of the test trace that is marked with `*` or `!`. */
  readonly cards: readonly ExplanationCard[];
}

/**
 * Parses a test trace, with lines of `[MARK] TIME[#ITEM] PROCESS KIND FIELD=VALUE…`. The mark `*` shows the record in the violation's
 * explanation, and `!` shows it as the step at which the disabled rule matters. The process `-` is the simulator itself. By default, a
 * record's queue item is its line number, from 1.
 */
export function parseTestTrace(text: string): TestTrace {
  const cards: ExplanationCard[] = [];
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const records = lines.map((line, n): CardRecord => {
    const [, mark, time, item = n + 1, process = '', rest = ''] = must(
      /^\s*([*!])?\s*([\d.]+)(?:#(\d+))?\s+(\S+)\s+(.*)$/.exec(line),
      `a record in "${line}"`,
    );
    const [by, event] = [process === '-' ? '' : process, parseTestEvent(rest) as ExplanationEvent];
    if (mark !== undefined) cards.push(testCard(Number(time), by, { events: [event], isStep: mark === '!' }));
    return { n, at: ms(Number(time)), by, item: Number(item), cause: 0, event };
  });
  return { records, cards };
}

export function testCard(
  time: number,
  process: string,
  more: Partial<ExplanationCard> = {},
): ExplanationCard {
  const defaultFields = { events: [], isStep: false, healedAt: null, appliedAt: null, messages: [] };
  return { at: ms(time), process, ...defaultFields, ...more };
}

/** A violation whose statement has only the leading parameters that a test needs. */
export function testViolation(
  time: number,
  id: ViolationStatement[0],
  ...parameters: unknown[]
): TimedViolation {
  const says: readonly unknown[] = [id, ...parameters];
  return { at: ms(time), check: id.slice(0, id.indexOf('.')), says: says as ViolationStatement };
}

/** Builds a message for a test. `way` names its sender and receiver, as in `store-1>store-2`. */
export function testMessage(kind: string, way: string, sent: number, arrived: number): SentMessage {
  const [from = '', to = ''] = way.split('>');
  return { kind, from, to, sentAt: ms(sent), at: ms(arrived) };
}
