import type { MessageFamily } from '../../model/frame.ts';
import type { RecordedQueueItem } from './recorder.ts';

/** Test helpers that build the items of a recording. */

/** Builds message `seq`, which is sent at `seq` × 10 µs along a route such as `a>b`, and takes 5 µs. */
export function fakeSentMessage(
  seq: number,
  cause: number,
  way: string,
  kind: string,
  fields: object = {},
  family: MessageFamily = 'pd',
): RecordedQueueItem {
  const [from = '', to = ''] = way.split('>');
  const [sentAt, dueAt] = [10 * seq, 10 * seq + 5];
  const delivery = { from, to, sentAt, dueAt, message: { kind, bytes: 0, ...fields } };
  return { seq, cause, at: dueAt, process: to, timer: null, sent: { delivery, family, outcome: 'arrives' } };
}

export function fakeFiredTimer(seq: number, cause: number, process: string, kind: string): RecordedQueueItem {
  return { seq, cause, at: 10 * seq, process, timer: kind, sent: null };
}
