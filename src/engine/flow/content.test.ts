import { describe, expect, test } from 'vitest';
import { composeTs } from '../../model/ts.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import { raftMessageOf } from '../journal/testing.ts';
import { messageSummarizer, summarizeMessage, summarizeRaftMessage } from './content.ts';

const content = (kind: string, fields: object = {}) =>
  summarizeMessage({ kind, bytes: 0, ...fields }, ['own']);
const entry = (index: number, data: object | null, conf: object | null = null) => ({ index, data, conf });

test.each<[string, object, string]>([
  ['pd.tso', {}, 'TsoRequest'],
  ['kv.prewrite-response', {}, 'PrewriteResponse'],
  ['cdc.resolved', {}, 'ResolvedTs'],
  ['some.other', {}, ''],
  ['raw.write', { pairs: [{ value: 'v' }] }, 'RawPutRequest'],
  ['raw.write', { pairs: [{ value: null }, { value: null }] }, 'RawBatchDeleteRequest'],
])('a message has its real name: %s %j', (kind, fields, name) => {
  expect(content(kind, fields).name).toBe(name);
});

test.each<[string, object, string]>([
  ['pd.operator-step', { step: { type: 'split' } }, 'order split'],
  ['pd.operator-step', { step: { type: 'change-peer', change: 'promote' } }, 'order promote'],
  ['pd.ask-split-response', { ids: [{ regionId: 7 }, { regionId: 9 }] }, 'ids 7 9'],
  ['pd.ask-split-response', { ids: [] }, 'refused'],
  ['cdc.events', { initialized: true }, 'initialized'],
  ['cdc.events', { initialized: false }, 'rows'],
  ['etcd.txn', { success: [{ key: '/info' }, { key: '/status/cf' }] }, 'save-checkpoint'],
  ['etcd.txn', { success: [{ key: '/info' }] }, 'etcd.txn'],
  ['etcd.txn-response', { succeeded: false }, 'refused'],
  [
    'etcd.watch-events',
    { events: [{ type: 'delete', kv: { key: '/capture/capture-b#1' } }] },
    'gone capture-b',
  ],
  ['etcd.watch-events', { events: [{ type: 'put', kv: { key: '/capture/capture-b#2' } }] }, 'here capture-b'],
  ['etcd.watch-events', { events: [] }, 'etcd.watch-events'],
  ['ticdc.dispatch-table', { action: 'remove' }, 'stop-span'],
  ['ticdc.dispatch-table', { action: 'add', secondary: true }, 'prepare-span'],
  ['ticdc.dispatch-table', { action: 'add', secondary: false }, 'run-span'],
  [
    'ticdc.heartbeat-response',
    {
      tables: [
        { span: 'other', state: 'Replicating' },
        { span: 'own', state: 'Prepared' },
      ],
    },
    'span Prepared',
  ],
  ['ticdc.heartbeat-response', { tables: [] }, 'ticdc.heartbeat-response'],
  ['kv.get-response', { error: { type: 'NotLeader' } }, 'error NotLeader'],
  ['kv.get-response', { error: null, keyError: { type: 'KeyIsLocked' }, value: null }, 'error KeyIsLocked'],
  ['kv.get-response', { value: null }, 'not-found'],
  ['kv.prewrite-response', { commitTs: 5 }, 'one-phase'],
  ['kv.detect-response', { deadlock: { cycle: [1, 2] } }, 'error Deadlock'],
  ['kv.check-txn-status-response', { commitTs: 0, rolledBack: false, lock: {} }, 'still-locked'],
  ['kv.flashback-response', { outcome: 'FlashbackNotPrepared' }, 'error FlashbackNotPrepared'],
  ['raw.write-response', { error: null, never: ['failure.key-too-large', 9, 8] }, 'error KeyTooLarge'],
  ['raw.cas-response', { succeeded: false }, 'not-swapped'],
  ['cdc.check-leader-response', { regions: [] }, 'no'],
  ['pd.tso-response', { error: ['tso.no-answer'] }, 'refused'],
  ['etcd.keep-alive-response', { ttlUs: 0 }, 'error ErrLeaseNotFound'],
  ['s3.response', { body: '', paths: [] }, 'file'],
  ['s3.response', { body: null, paths: ['a'] }, 'file-names'],
  ['sql.execute-response', { error: '1146 (no such table)' }, 'error 1146 (no such table)'],
])('a message is told by what it says: %s %j', (kind, fields, gist) => {
  const { what, of } = content(kind, fields);
  expect([what, ...of].join(' ')).toBe(gist);
});

test('a reply is read beside its own request', () => {
  const summarize = messageSummarizer();
  const call = { kind: '', bytes: 0, request: 1 };
  const ask = (from: string, fields: object) =>
    summarize({ from, to: 'store-1', message: { ...call, ...fields } });
  const answer = (to: string, fields: object) =>
    summarize({ from: 'store-1', to, message: { ...call, ...fields } });
  ask('a', { kind: 'raw.write', pairs: [{ value: null }] });
  ask('b', { kind: 'raw.write', pairs: [{ value: 'v' }, { value: 'w' }] });
  const names = ['a', 'b', 'c'].map((to) => answer(to, { kind: 'raw.write-response' }).name);
  expect(names).toEqual(['RawDeleteResponse', 'RawBatchPutResponse', '']);
  // A lock response is labelled without its request, which may have been sent before the diagram's time range.
  const labels = [false, true].map(
    (hasConflict) => answer('a', { kind: 'kv.pessimistic-lock-response', hasConflict }).what,
  );
  expect(labels).toEqual(['kv.pessimistic-lock-response', 'locked-with-conflict']);
  const outcomes = ['s3.put', 's3.get'].map((kind) => {
    ask('a', { kind });
    return answer('a', { kind: 's3.response', body: null, paths: [] }).what;
  });
  expect(outcomes).toEqual(['object-changed', 'not-found']);
});

test('the facts of a message are its Regions, its term, and its first timestamp and key', () => {
  const fields = {
    regions: [2, 4],
    term: 6,
    ts: 0,
    commitTs: composeTs(9, 1),
    startTs: composeTs(8, 0),
    rows: [{ key: 'a' }, { key: 'b' }],
  };
  expect(Object.fromEntries(content('some.other', fields).facts)).toEqual({
    region: '2, 4',
    term: '6',
    ts: '9#1',
    key: 'a',
  });
});

describe('a Raft message', () => {
  test.each<[RaftMessage['type'], object, string]>([
    ['MsgVoteResp', {}, 'yes'],
    ['MsgPreVoteResp', { reject: true }, 'no'],
    ['MsgAppResp', {}, 'MsgAppResp'],
    ['MsgAppResp', { reject: true }, 'refused'],
    ['MsgApp', {}, 'commit'],
    ['MsgApp', { entries: [entry(1, null), entry(2, null, {})] }, 'MsgApp new-term membership'],
    [
      'MsgBroadcast',
      { entries: [entry(1, { type: 'write' }), entry(2, { type: 'write' })] },
      'MsgBroadcast write',
    ],
  ])('is told by its answer or its entries: %s %j', (type, fields, gist) => {
    const { what, of, name } = summarizeRaftMessage(raftMessageOf(type, fields), []);
    expect([name, [what, ...of].join(' ')]).toEqual([type, gist]);
  });

  test('has the index and the timestamp of its last entry', () => {
    const entries = [entry(11, { ts: composeTs(1, 0) }), entry(12, { ts: composeTs(2, 0) })];
    const message = raftMessageOf('MsgApp', { index: 10, commit: 9, entries });
    const { facts } = content('raft.batch', { items: [{ region: 2, message }] });
    expect(Object.fromEntries(facts)).toEqual({
      region: '2',
      term: '1',
      index: '12',
      commit: '9',
      ts: '2#0',
    });
  });

  test.each<[RaftMessage['type'], string]>([
    ['MsgApp', 'MsgAppend'],
    ['MsgPreVoteResp', 'MsgRequestPreVoteResponse'],
    ['MsgTimeoutNow', 'MsgTimeoutNow'],
  ])('%s between stores has TiKV’s name', (type, name) => {
    expect(summarizeRaftMessage(raftMessageOf(type), [1]).name).toBe(name);
  });

  test('of etcd has no Region, and an index of 0 is no fact', () => {
    expect(content('etcd.raft', { message: raftMessageOf('MsgVote') })).toMatchObject({
      name: 'MsgVote',
      facts: [['term', '1']],
    });
  });
});
