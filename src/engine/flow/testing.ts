import type { MessageFamily } from '../../model/frame.ts';
import type { FlowItem } from './recorder.ts';

/** Test helpers that build the items of a recording. */

/** Builds message `seq`, which is sent at `seq` × 10 µs along a route such as `a>b`, and takes 5 µs. */
export function sentItem(
  seq: number,
  cause: number,
  way: string,
  kind: string,
  fields: object = {},
  family: MessageFamily = 'pd',
): FlowItem {
  const [from = '', to = ''] = way.split('>');
  const [sentAt, dueAt] = [10 * seq, 10 * seq + 5];
  const delivery = { from, to, sentAt, dueAt, message: { kind, bytes: 0, ...fields } };
  return { seq, cause, at: dueAt, process: to, timer: null, sent: { delivery, family, fate: 'arrives' } };
}

export function timerItem(seq: number, cause: number, process: string, kind: string): FlowItem {
  return { seq, cause, at: 10 * seq, process, timer: kind, sent: null };
}
