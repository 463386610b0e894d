import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { raftMessageOf } from '../journal/testing.ts';
import { messagePartsOf } from './parts.ts';
import type { MessageFlowScope } from './scope.ts';
import { fakeSentMessage, fakeFiredTimer } from './testing.ts';

const REGION: MessageFlowScope = { regions: [2], spans: ['own'], key: null, isPd: false };
const KEY: MessageFlowScope = { ...REGION, key: 'k' };

const append = (data: object | null) =>
  raftMessageOf('MsgApp', { entries: [{ index: 1, conf: null, data }] });
const partOf = (kind: string, fields: object, subject = REGION) =>
  must(messagePartsOf(fakeSentMessage(1, 0, 'a>b', kind, fields), subject)[0], 'part');

test('a timer has no part, a message one, and a Raft batch one for each of its messages', () => {
  const items = [2, 4].map((region) => ({ region, message: raftMessageOf('MsgVote') }));
  expect(messagePartsOf(fakeFiredTimer(1, 0, 'a', 'tick'), REGION)).toEqual([]);
  expect(partOf('pd.tso', { id: 7 })).toMatchObject({
    from: 'a',
    to: 'b',
    at: 10,
    dueAt: 15,
    call: 7,
    raft: null,
  });
  expect(messagePartsOf(fakeSentMessage(1, 0, 'a>b', 'raft.batch', { items }), REGION)).toMatchObject([
    { raft: { group: 2 }, names: 'subject' },
    { raft: { group: 4 }, names: 'other-region' },
  ]);
});

test.each<[object, MessageFlowScope, string]>([
  [{ regions: [4, 2] }, REGION, 'subject'],
  [{ tables: [{ span: 'other' }, { span: 'own' }] }, REGION, 'subject'],
  [{ region: 4, key: 'k' }, KEY, 'subject'],
  [{ region: 2, key: 'other' }, KEY, 'other-key'],
  [{ region: 2, key: 'k' }, REGION, 'other-key'],
  [{ region: 4, key: 'other' }, KEY, 'other-region'],
  [{ span: 'other' }, KEY, 'nothing'],
])('a message is related to the subject by what it names: %j, case %#', (fields, subject, names) => {
  expect(partOf('some.other', fields, subject).names).toBe(names);
});

test('the workload’s messages are about other keys, unless the flow is about a key', () => {
  const namesOf = (region: number, data: object, subject = REGION) =>
    partOf('raft.batch', { items: [{ region, message: append(data) }] }, subject).names;
  expect([namesOf(2, { type: 'txn' }), namesOf(4, { type: 'txn' }), namesOf(2, { type: 'split' })]).toEqual([
    'other-key',
    'other-region',
    'subject',
  ]);
  expect(['k', 'other'].map((key) => namesOf(2, { type: 'write', key }, KEY))).toEqual([
    'subject',
    'other-key',
  ]);
  expect(
    messagePartsOf(fakeSentMessage(1, 0, 'a>b', 'kv.get', { region: 2 }, 'client'), REGION)[0]?.names,
  ).toBe('other-key');
});

test('etcd’s votes are the subject only where PD elects', () => {
  const namesOf = (type: 'MsgVote' | 'MsgApp', isPd: boolean) =>
    partOf('etcd.raft', { message: raftMessageOf(type) }, { ...REGION, isPd }).names;
  expect([namesOf('MsgVote', true), namesOf('MsgApp', true), namesOf('MsgVote', false)]).toEqual([
    'subject',
    'nothing',
    'nothing',
  ]);
});

test('Raft’s heartbeats are silent, and other messages that the clock sends are routine', () => {
  const raft = (message: object) => partOf('raft.batch', { items: [{ region: 2, message }] });
  const parts = [
    raft(raftMessageOf('MsgHeartbeat')),
    partOf('cdc.resolved', {}),
    raft(append(null)),
    partOf('commit', {}),
  ];
  expect(parts.map(({ isSilent, isRoutine }) => [isSilent, isRoutine])).toEqual([
    [true, true],
    [false, true],
    [false, false],
    [false, false],
  ]);
});

test('a message ends when it is handled, unless it still waits', () => {
  const item = { ...fakeSentMessage(1, 0, 'a>b', 'pd.tso'), at: 99 };
  const dueAt = (outcome: 'arrives' | 'waits') =>
    messagePartsOf({ ...item, sent: { ...must(item.sent, 'message'), outcome } }, REGION)[0]?.dueAt;
  expect([dueAt('arrives'), dueAt('waits')]).toEqual([99, 15]);
});
