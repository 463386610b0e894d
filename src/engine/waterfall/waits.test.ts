import { expect, test } from 'vitest';
import type { AwaitedReply } from '../../model/awaited.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { fakeTraceRecord } from '../journal/testing.ts';
import type { PartialEvent } from '../journal/testing.ts';
import { WaitClassifier } from './waits.ts';

const CALL = {
  on: 'region',
  key: 'k',
  pd: 'pd-1',
  store: 'store-1',
  region: 2,
  isRead: false,
  sentAt: 10,
} as const;
const PD = { on: 'pd', member: 'pd-1', sentAt: 10, isBackingOff: false } as const;
const BACKOFF = { ...CALL, store: null };
const ENTRY = { request: 7, region: 2, store: 1, term: 5, index: 30 } as const;
const PROPOSED = { kind: 'raw.proposed', ...ENTRY } as const;
const COMMITTED = { kind: 'raft.committed', region: 2, term: 5, index: 30 } as const;

/** What request 7 waits for after these events, which happen at 20 µs. */
function kindOf(awaited: readonly AwaitedReply[], ...events: PartialEvent[]) {
  const waits = new WaitClassifier(7);
  for (const event of events) waits.note(fakeTraceRecord(20, event));
  return waits.kindOf(awaited);
}

test('a call is a request until it is proposed, waits for Raft until it is committed, and then for the reply', () => {
  const kinds = [kindOf([CALL], COMMITTED), kindOf([CALL], PROPOSED), kindOf([CALL], PROPOSED, COMMITTED)];
  expect(kinds).toEqual(['request', 'raft', 'reply']);
});

test('a call that a store has queued behind a lock waits for that lock', () => {
  expect(kindOf([CALL], { kind: 'txn.waits', request: 7, region: 2, store: 1 }, COMMITTED)).toBe('lock');
});

test('the commit of an earlier entry does not end the wait for Raft', () => {
  expect(kindOf([CALL], PROPOSED, { ...COMMITTED, index: 29 })).toBe('raft');
});

test.each<[string, AwaitedReply, PartialEvent]>([
  ['another request', CALL, { ...PROPOSED, request: 8 }],
  ['another Region', CALL, { ...PROPOSED, region: 4 }],
  ['another store', CALL, { ...PROPOSED, store: 2 }],
  ['an earlier attempt', { ...CALL, sentAt: 30 }, PROPOSED],
  ['a heartbeat of the transaction', CALL, { kind: 'txn.heart-beat-proposed', ...ENTRY }],
  ['a step without an entry', CALL, { kind: 'raw.stamped', request: 7, region: 2, store: 1 }],
])('the progress of %s does not count', (_, call, event) => {
  expect(kindOf([call], event)).toBe('request');
});

test('of parallel calls, the one that is furthest from its answer counts', () => {
  expect(kindOf([CALL, { ...CALL, region: 4 }], PROPOSED)).toBe('request');
  expect(kindOf([CALL, BACKOFF])).toBe('backoff');
  expect(kindOf([PD, { on: 'lock', key: 'k', startTs: TS_ZERO }])).toBe('lock');
});

test('a call without a store waits for PD while a route is asked for', () => {
  expect(kindOf([BACKOFF, PD])).toBe('pd');
});

test('a write that awaits no call backs off', () => {
  expect([kindOf([]), kindOf([{ on: 'grant', startTs: TS_ZERO }])]).toEqual(['backoff', 'backoff']);
});
