import { expect, test } from 'vitest';
import type { TraceRecord } from '../../model/trace.ts';
import { chooseMessagesToDraw } from './choose.ts';
import type { RecordedQueueItem } from './recorder.ts';
import { fakeSentMessage, fakeFiredTimer } from './testing.ts';

const SUBJECT = { regions: [4] as const, spans: [], key: null, isPd: false };

function raft(seq: number, cause: number, way: string, type: string, fields: object = {}, region = 4) {
  const message = {
    type,
    term: 6,
    index: 0,
    commit: 0,
    entries: [],
    snapshot: null,
    reject: false,
    ...fields,
  };
  return fakeSentMessage(seq, cause, way, 'raft.batch', { items: [{ region, message }] });
}

/**
 * Returns the sequence numbers of the messages that a command's message diagram draws, if the command's only step happens while the item
 * `step` is handled.
 */
function chosen(step: RecordedQueueItem, others: readonly RecordedQueueItem[], to = step.at): number[] {
  const { seq: item, cause, at, process: by } = step;
  const event = { kind: 'process.resumed', process: by } as const;
  const record: TraceRecord = { n: 0, at, by, item, cause, event };
  const items = [...others, step].sort((a, b) => a.seq - b.seq);
  return chooseMessagesToDraw(items, SUBJECT, [record], 0, to).map((part) => part.item.seq);
}

test('a step brings its causes and what it sends at once, and no bystander', () => {
  const others = [
    fakeSentMessage(1, 0, 'a>b', 'first'),
    fakeSentMessage(2, 0, 'a>c', 'bystander'),
    fakeSentMessage(4, 3, 'c>a', 'effect'),
  ];
  expect(chosen(fakeSentMessage(3, 1, 'b>c', 'second'), others)).toEqual([1, 3, 4]);
});

test('a poll follows from the subject’s Raft messages, not from another Region’s that armed it', () => {
  const others = [
    raft(1, 0, 'c>b', 'MsgTimeoutNow', {}, 6),
    fakeSentMessage(2, 0, 'pd>a', 'order'),
    raft(3, 2, 'a>b', 'MsgTimeoutNow'),
  ];
  expect(chosen(fakeFiredTimer(4, 1, 'b', 'poll'), others)).toEqual([2, 3]);
});

test('a chain of causes ends at the workload’s transaction, although that names the subject’s Region', () => {
  const entries = [{ index: 9, conf: null, data: { type: 'txn' } }];
  const others = [
    fakeSentMessage(1, 0, 'client>pd', 'pd.tso-request'),
    raft(2, 1, 'a>b', 'MsgApp', { entries }),
  ];
  expect(chosen(fakeSentMessage(3, 2, 'b>c', 'step'), others)).toEqual([3]);
});

test('a tick sends much, of which only what names the subject is drawn', () => {
  const others = [fakeSentMessage(2, 1, 'a>b', 'other'), fakeSentMessage(3, 1, 'a>b', 'ours', { region: 4 })];
  expect(chosen(fakeFiredTimer(1, 0, 'a', 'tick'), others)).toEqual([3]);
});

test('without a chain of causes, the first message of each label that names the subject is drawn, with its reply', () => {
  const others = [
    fakeSentMessage(1, 0, 'a>b', 'ask', { region: 4, id: 1 }),
    fakeSentMessage(2, 0, 'a>b', 'ask', { region: 4, id: 2 }),
    fakeSentMessage(3, 2, 'b>a', 'ask-response', { id: 2 }),
    fakeSentMessage(4, 1, 'b>a', 'ask-response', { id: 1 }),
    fakeSentMessage(6, 0, 'a>b', 'too-late', { region: 4 }),
  ];
  expect(chosen(fakeFiredTimer(5, 0, 'c', 'tick'), others)).toEqual([1, 4]);
});

test('an entry is drawn on its way to each replica, with the first ack and no heartbeat', () => {
  const entries = [{ index: 9, conf: null, data: { type: 'split' } }];
  const others = [
    raft(1, 0, 'a>b', 'MsgApp', { entries }),
    raft(2, 0, 'a>b', 'MsgHeartbeat'),
    raft(3, 2, 'a>c', 'MsgApp', { entries }),
    raft(4, 1, 'b>a', 'MsgAppResp', { index: 9 }),
    raft(5, 3, 'c>a', 'MsgAppResp', { index: 9 }),
  ];
  expect(chosen(fakeFiredTimer(6, 0, 'pd', 'tick'), others)).toEqual([1, 3, 4]);
});

test.each([
  [
    [false, false],
    [1, 2, 3],
  ],
  [
    [true, true],
    [1, 2, 3, 4],
  ],
])('votes with the rejections %j are drawn until they decide', (rejects, drawn) => {
  const requests = [raft(1, 0, 'a>b', 'MsgVote'), { ...raft(1, 0, 'a>c', 'MsgVote'), seq: 2 }];
  const answers = rejects.map((reject, i) => raft(3 + i, 1 + i, `${'bc'[i]}>a`, 'MsgVoteResp', { reject }));
  expect(chosen(fakeFiredTimer(5, 0, 'pd', 'tick'), [...requests, ...answers])).toEqual(drawn);
});

test.each([
  ['began during the flow is drawn once, with its answer', 30, [30, 31]],
  ['was sent all along is not drawn', 5, []],
])('a heartbeat that %s', (_, first, drawn) => {
  const rounds = [first, first + 10].flatMap((seq) => [
    fakeSentMessage(seq, 0, 'b>c', 'ticdc.heartbeat'),
    fakeSentMessage(seq + 1, seq, 'c>b', 'ticdc.heartbeat-response', { tables: [] }),
  ]);
  expect(chosen(fakeFiredTimer(50, 0, 'b', 'tick'), rounds)).toEqual(drawn);
});
