import { expect, test } from 'vitest';
import type { WriteResultKind } from '../../model/request.ts';
import { composeTs, TS_ZERO } from '../../model/ts.ts';
import { fakeTraceRecord } from './testing.ts';
import { WriteLog } from './write-log.ts';

const TS = composeTs(7, 0);

/** In these tests, the number of a write event or record equals its time. */
const began = (at: number, request: number) =>
  ({ is: 'began', n: at, at, request, op: 'put', key: 'k' }) as const;
const ended = (at: number, request: number, how: WriteResultKind = 'acked') =>
  ({ is: 'ended', n: at, at, request, how, tookUs: 0 }) as const;
const placeAt = (at: number) => ({ records: at, writes: at });

/** Write 1 lasts from 10 to 20. Write 2 lasts from 30 to 70, with a retry at 40 and its timestamp at 50. Write 3 begins at 80. */
function threeWrites(): WriteLog {
  const log = new WriteLog();
  for (const event of [began(10, 1), ended(20, 1), began(30, 2)]) log.noteWrite(event);
  log.note(fakeTraceRecord(40, { kind: 'client.retried', request: 2 }));
  log.noteWrite({ is: 'retried', n: 40, at: 40, request: 2 });
  log.note(fakeTraceRecord(50, { kind: 'raw.stamped', request: 2, ts: TS }));
  for (const event of [ended(70, 2), began(80, 3)]) log.noteWrite(event);
  return log;
}

const requestsIn = (log: WriteLog, from = 0, to = Infinity) =>
  log.between(from, to).map(({ request }) => request);

test('a stretch has the writes that were under way at some moment of it', () => {
  const log = threeWrites();
  expect([requestsIn(log, 0, 29), requestsIn(log, 21, 79), requestsIn(log, 90, 99)]).toEqual([[1], [2], [3]]);
});

test.each([
  [35, { retries: 0, ts: TS_ZERO, until: null, outcome: null }],
  [45, { retries: 1, ts: TS_ZERO, until: null, outcome: null }],
  [55, { retries: 1, ts: TS, until: null, outcome: null }],
  [75, { retries: 1, ts: TS, until: 70, outcome: 'acked' }],
])('a write is as it stood at %i, whether the stretch ends there or the run goes back there', (at, row) => {
  const log = threeWrites();
  expect(log.between(30, at)).toMatchObject([row]);
  log.truncate(placeAt(at));
  expect(log.between(30, Infinity)).toMatchObject([row]);
});

test('a write that is stamped again had its earlier timestamp until then', () => {
  const log = threeWrites();
  const later = composeTs(9, 0);
  log.note(fakeTraceRecord(85, { kind: 'raw.stamped', request: 3, ts: TS }));
  log.note(fakeTraceRecord(95, { kind: 'raw.stamped', request: 3, ts: later }));
  expect([90, 99].map((to) => log.between(80, to)[0]?.ts)).toEqual([TS, later]);
  log.truncate(placeAt(90));
  expect(log.between(80, 99)).toMatchObject([{ ts: TS }]);
});

test('after going back, only a write that was under way can end anew', () => {
  const log = threeWrites();
  log.truncate(placeAt(60));
  for (const event of [ended(61, 1, 'failed'), ended(62, 2, 'unknown')]) log.noteWrite(event);
  expect(log.between(0, 99)).toMatchObject([
    { until: 20, outcome: 'acked' },
    { until: 62, outcome: 'unknown' },
  ]);
});

test('a branch has the writes that were under way, and leaves the log as it is', () => {
  const log = threeWrites();
  const branch = log.branch(placeAt(60));
  branch.noteWrite(ended(61, 2));
  expect(branch.between(0, 99)).toMatchObject([{ request: 2, until: 61 }]);
  expect(log).toEqual(threeWrites());
  expect(requestsIn(log.branch(placeAt(90)))).toEqual([3]);
});

test('events of a replay, and steps of requests that are no writes, are ignored', () => {
  const log = threeWrites();
  log.noteWrite(began(80, 3));
  log.note(fakeTraceRecord(81, { kind: 'raw.stamped', request: 9, ts: TS }));
  log.note(fakeTraceRecord(82, { kind: 'client.retried', request: 9 }));
  expect(log).toEqual(threeWrites());
});

test('an aborted transaction has failed, and is marked as aborted', () => {
  const log = threeWrites();
  log.noteWrite(ended(90, 3, 'aborted'));
  expect(log.between(90, 90)).toMatchObject([{ outcome: 'failed', isAborted: true }]);
});

test('at 25,000 writes it keeps the newest 20,000, and those that are under way', () => {
  const log = new WriteLog();
  for (let request = 0; request < 25_000; request++) {
    log.noteWrite(began(2 * request, request));
    if (request !== 7) log.noteWrite(ended(2 * request + 1, request));
  }
  expect([log.keptFrom, ...requestsIn(log, 0, 10_002)]).toEqual([10_000, 7, 5_000, 5_001]);
});
