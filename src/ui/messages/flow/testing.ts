import type { MessageFlowArrow } from '../../../model/flow.ts';
import type { FlowColumn, FlowDiagram } from './columns.ts';

/** Builds a test message between two stores that takes 100 µs. */
export function makeTestMessage(
  at: number,
  from: number,
  to: number,
  what: string,
  more: Partial<MessageFlowArrow> = {},
): MessageFlowArrow {
  return {
    at,
    dueAt: at + 100,
    timer: '',
    seq: at,
    from: `store-${from}`,
    to: `store-${to}`,
    outcome: 'arrives',
    family: 'raft',
    content: { what, of: [], name: what.startsWith('Msg') ? what : '', facts: [] },
    count: 1,
    ...more,
  };
}

export function makeArrowColumn(
  at: number,
  from: number,
  to: number,
  words: string,
  more: Partial<MessageFlowArrow> = {},
): FlowColumn {
  const arrows = [{ from, to, message: makeTestMessage(at, from, to, words, more) }];
  return { is: 'arrows', at, timer: '', words, arrows };
}

export function makeRoleColumn(at: number, lane: number, words: string): FlowColumn {
  return { is: 'role', at, timer: '', lane, words, look: 'role' };
}

export function makeStepColumn(at: number, lane: number | null, words: string): FlowColumn {
  return { is: 'step', at, timer: '', lane, words, number: 1 };
}

/** Builds a test flow from `columns`, with three lanes and its command at time 0. */
export function testDiagram(...columns: FlowColumn[]): FlowDiagram {
  const lanes = [0, 1, 2].map((i) => ({ id: `store-${i}`, name: `Store ${i}` }));
  return { title: 'You did it', from: 0, lanes, columns };
}
