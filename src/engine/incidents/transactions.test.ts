// @module-tag long

import { describe, expect, test } from 'vitest';
import { physicalMs } from '../../model/ts.ts';
import { replayIncident } from './testing.ts';

/** Tests of transactions against the behaviour of client-go and TiCDC 8.5, on production timers. */

const BANK = { kind: 'bank', id: 'bank', threads: 1, sumPercent: 0 };
const TO_MYSQL = {
  captures: [{ az: 'az-2' }],
  changefeeds: [{ id: 'cf-1', sink: 'mysql://root@mysql-1:3306/' }],
};

/** Plays two accounts in two Regions. The Regions' leaders and PD are a round trip of 30 ms away from the client. */
function farClient(bank: object, script: readonly string[] = [], seconds = 3, more: object = {}) {
  const distances = ['az-1', 'az-2'].map((az) => ({ between: [az, 'az-3'], roundTripUs: '30ms' }));
  return replayIncident({
    seconds,
    realClocks: true,
    cluster: { leaderAz: 'az-1', clientAz: 'az-3', splitKeys: ['t1_r1'], distances, ...more },
    workload: [{ ...BANK, accounts: 2, thinkUs: '200ms', ...bank }],
    script,
  });
}

/** Plays one transaction at 2 s, which opens all accounts. */
function opening(bank: object, set: readonly string[] = [], cluster: object = TO_MYSQL) {
  const workload = [{ ...BANK, startAtUs: '2s', endAtUs: '2001ms', ...bank }];
  return replayIncident({ seconds: 20, realClocks: true, cluster, workload, set, script: [] });
}

test('optimistic transactions wait only for older ones, so none waits out a TTL', () => {
  const { all } = replayIncident({
    seconds: 10,
    realClocks: true,
    cluster: { splitKeys: ['t1_r3', 't1_r6'] },
    workload: [{ kind: 'bank', id: 'bank' }],
    script: [],
  });
  const begun = all('txn.begun');
  const waits = all('txn.blocked');
  expect(waits.length).toBeGreaterThan(20);
  for (const { request, lockTs, s } of waits)
    expect(begun.findLast((each) => each.request === request && each.s <= s)?.startTs).toBeGreaterThan(
      lockTs,
    );
  expect(all('txn.resolved').filter(({ s, lockTs }) => s * 1_000 - physicalMs(lockTs) > 3_000)).toEqual([]);
});

describe('the size of a transaction', () => {
  test('counts on the wire', () => {
    const { all, report } = farClient({ noteBytes: 100_000 });
    const values = all('txn.prewrite-proposed').length;
    expect(report.traffic.byKind['kv.prewrite']).toBeGreaterThan(values * 100_000);
  });

  const proposals = ({ all }: ReturnType<typeof replayIncident>) =>
    new Set(all('txn.prewrite-proposed').map(({ region, index }) => `${region} ${index}`)).size;

  test('decides its batches: one for each Region, closed at 16 KiB', () => {
    expect(proposals(opening({ accounts: 100 }, [], { splitKeys: ['t1_r50'] }))).toBe(2);
    expect(proposals(opening({ accounts: 100, noteBytes: 4_096 }, [], {}))).toBe(25);
  });

  test('has 128 batches in flight, and reaches MySQL in pieces of 256 KiB', () => {
    const { all, first } = opening({ accounts: 280, noteBytes: 20_000 }, ['disk.fsyncUs=100ms']);
    expect(all('txn.prewrite-proposed', 0, first('txn.prewrite-proposed').s + 0.09)).toHaveLength(128);
    expect(first('sink.sent').rows).toBe(Math.ceil((256 * 1_024) / 20_000));
  });

  test.each([
    [215, true],
    [216, false],
  ])('with %i keys, async commit is %s', (accounts, asyncCommit) => {
    const { first } = opening({ accounts, asyncCommit: true }, [], {});
    expect(first('txn.committed').s < first('txn.commit-proposed').s).toBe(asyncCommit);
  });

  test('lengthens its TTL, so that a capture leaves it alone', () => {
    const { all, first } = opening({ accounts: 100, noteBytes: 20_000 }, ['disk.bytesPerS=250000']);
    // The lock's TTL is 6 s × √1.91 MiB.
    expect(first('txn.prewrite-proposed').ttlMs / 1_000).toBeCloseTo(8.3, 1);
    expect(first('puller.locks-scanned').locks).toBeGreaterThan(0);
    expect([all('txn.aborted').length, all('txn.committed').length]).toEqual([0, 1]);
  });
});

test('a lock’s TTL includes the age of its transaction', () => {
  const { first } = farClient(
    { startAtUs: '1s' },
    ['0.9s pause process=store-1', '5s resume process=store-1'],
    6,
  );
  const { s, startTs, ttlMs } = first('txn.prewrite-proposed');
  expect(s).toBeGreaterThan(5);
  expect((physicalMs(startTs) + ttlMs) / 1_000 - s).toBeCloseTo(3, 0);
});

test('async commit takes four round trips: two to PD, a read and a prewrite', () => {
  const { latencyUs } = farClient({ asyncCommit: true }).first('txn.committed', 1);
  expect(Math.floor(latencyUs / 30_000)).toBe(4);
});

describe('between its two phases', () => {
  const lockedAt = (cluster: object = {}) =>
    farClient({}, [], 3, cluster).first('txn.prewrite-proposed', 2).s;

  test('a transaction that loses PD is rolled back once it is given up', () => {
    const { all, first } = farClient({ endAtUs: '3s' }, [`${lockedAt().toFixed(3)}s kill process=pd-1`], 50);
    const { s, startTs } = first('txn.aborted');
    expect(all('txn.rollback-proposed', s, s + 1).map((each) => each.startTs)).toEqual([startTs, startTs]);
  });

  test('the locks of a client that dies are freed by a capture after 4 to 8 s', () => {
    const at = lockedAt(TO_MYSQL);
    const { first } = farClient({}, [`${at.toFixed(3)}s kill process=client-1`], 12, TO_MYSQL);
    expect(first('puller.lock-resolved').s - at).toBeGreaterThan(4);
    expect(first('puller.lock-resolved').s - at).toBeLessThan(8);
  });
});

test('the tables of a lost capture wait 5 s beyond its lease', () => {
  const peakS = (set: readonly string[]) => {
    const changefeeds = [{ id: 'cf-1', spans: 2, splitKeys: ['t1_r5'], sink: 'blackhole://' }];
    const { report } = replayIncident({
      seconds: 30,
      realClocks: true,
      cluster: { captures: [{ az: 'az-1' }, { az: 'az-2' }], changefeeds },
      workload: [{ ...BANK, thinkUs: '1s' }],
      set,
      script: ['10s kill process=capture-b'],
    });
    return (report.latency.checkpointLag?.maxMs ?? 0) / 1_000;
  };
  expect(peakS([]) - peakS(['ticdc.captureRemoveTtlUs=1ms'])).toBeCloseTo(5, 0);
});
