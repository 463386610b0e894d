import { expect, test } from 'vitest';
import type { MessageFlowArrow, MessageFlowLane, MessageFlowRole } from '../../../model/flow.ts';
import { buildFlowDiagram } from './columns.ts';
import { makeTestMessage } from './testing.ts';

/** Returns the text of each column of a flow whose only step happened at `stepAt`, or is still expected if that is null. */
function wordsOf(
  arrows: readonly MessageFlowArrow[],
  stepAt: number | null = null,
  roles: MessageFlowLane['roles'] = [],
) {
  const lanes = [1, 2, 3].map((i) => ({
    id: `store-${i}`,
    processes: [`store-${i}`],
    roles: i === 1 ? roles : [],
  }));
  const spec = { action: { do: 'kill', process: 'store-1' }, from: 0, steps: [] } as const;
  const action = { title: '', steps: [{ words: 'done', at: stepAt }], spec, isFinished: stepAt !== null };
  const marks = stepAt === null ? [] : [{ at: stepAt, timer: '', process: 'store-1' }];
  return buildFlowDiagram(action, { lanes, arrows, marks, sent: 0 }).columns.map((column) =>
    column.is === 'wait' ? column.lines.join(', ') : column.words,
  );
}

test('a broadcast is one line, and so are the answers to it', () => {
  const votes = [makeTestMessage(0, 1, 2, 'MsgVote'), makeTestMessage(0, 1, 3, 'MsgVote')];
  expect(wordsOf([...votes, makeTestMessage(200, 2, 1, 'yes'), makeTestMessage(300, 3, 1, 'yes')])).toEqual([
    'vote?',
    'yes',
    'done',
  ]);
});

test('arrows stay apart if they share no end, are far apart, or have a step or a cause between them', () => {
  const first = makeTestMessage(0, 1, 2, 'yes');
  expect(wordsOf([first, makeTestMessage(10, 3, 1, 'yes')])).toEqual(['yes', 'yes', 'done']);
  expect(wordsOf([first, makeTestMessage(900, 1, 3, 'yes')])).toEqual(['yes', 'yes', 'done']);
  expect(wordsOf([first, makeTestMessage(600, 1, 3, 'yes')], 500)).toEqual(['yes', 'done +0.5 ms', 'yes']);
  expect(wordsOf([first, makeTestMessage(50, 3, 1, 'no'), makeTestMessage(200, 1, 3, 'yes')])).toEqual([
    'yes',
    'no',
    'yes',
    'done',
  ]);
});

test('different messages with the same error stay apart, each with its own name', () => {
  const refusal = (to: number, name: string) =>
    makeTestMessage(0, 1, to, 'error', { content: { what: 'error', of: ['NotLeader'], name, facts: [] } });
  expect(wordsOf([refusal(2, 'RawPutResponse'), refusal(3, 'ChangeDataEvent')])).toEqual([
    'NotLeader',
    'NotLeader',
    'done',
  ]);
});

test('repeats are counted, and a pause is a wait with its timer', () => {
  const retries = makeTestMessage(101_000, 1, 2, 'cdc.register', { count: 15, timer: 'ticdc.kv-retry' });
  expect(wordsOf([makeTestMessage(1_000, 2, 1, 'no'), retries])).toEqual([
    'no',
    '100 ms, retry timer',
    'subscribe ×15',
    'done',
  ]);
});

test.each<[Partial<MessageFlowRole>, string]>([
  [{ leads: [4], campaigns: [7] }, 'leader of Region 4, candidate for 7'],
  [{ isOwner: true, spans: ['Replicating', 'Replicating'] }, 'owner, replicating 2 spans'],
  [{ spans: ['Prepare'] }, 'preparing a span'],
  [{ spans: ['Replicating', 'Commit'] }, 'taking over 2 spans'],
  [{ health: 'paused', leads: [4] }, 'paused'],
])('the role %j reads “%s”', (role, words) => {
  const none: MessageFlowRole = { health: 'up', leads: [], campaigns: [], isOwner: false, spans: [] };
  expect(wordsOf([], null, [{ ...none, ...role, at: -1, timer: '' }])).toEqual([words, 'done']);
});
