// @module-tag long

import { describe, expect, test } from 'vitest';
import { engineAt, playScript } from '../testing.ts';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

const QUICK_WRITERS = { ...WRITE_ONLY_WORKLOAD, threads: 4, thinkUs: '20ms' };
const FOUR_STORES = { stores: ['az-1', 'az-2', 'az-3', 'az-1'].map((zone) => ({ az: zone })) };

describe('leaders', () => {
  test('tikv#3578: the Region that a split makes has one within milliseconds', () => {
    const run = replayIncident({
      seconds: 8,
      realClocks: true,
      script: ['6.1s splitRegion region=1 key=m', '6.11s put key=a value=2'],
    });
    expect(run.leaders(6, 6.15)).toMatchObject([{ region: 2 }]);
    expect(run.report.latency.write?.maxMs).toBeLessThan(50);
  });

  test('tikv#12410: where it waits for an election timeout all the same, the report says so', () => {
    // The followers hear from the old leader after the split, and so forget that the new Region still has to campaign.
    const run = replayIncident({
      seconds: 25,
      realClocks: true,
      workload: [WRITE_ONLY_WORKLOAD],
      script: [
        '5s fault id=slow fault=stall-lane process=store-1 lane=apply region=1',
        '5.001s splitRegion region=1 key=m',
        '5.1s removeOperator region=1',
        '5.101s transferLeader region=1 store=2',
        '5.2s heal id=slow',
      ],
    });
    expect(run.report.warnings).toEqual([
      expect.stringMatching(/Region 2 had no working leader for about .* most of its voters were running/),
    ]);
    expect(run.engine.marks().map(({ kind }) => kind)).toContain('outage');
  });

  test('an ordinary election is no outage', () => {
    const run = replayIncident({
      seconds: 8,
      workload: [WRITE_ONLY_WORKLOAD],
      script: ['2s kill process=store-1'],
    });
    expect(run.leaders(2)).toHaveLength(1);
    expect(run.report.warnings).toEqual([]);
  });

  test('tikv#16429: a sleeping Region whose leader is cut off in two steps elects another at the first attempt', () => {
    const run = replayIncident({
      seconds: 42,
      realClocks: true,
      set: ['raft.hibernate=true'],
      script: [
        '8s fault id=a fault=cut-link from=store-1 to=store-2',
        '9s put key=a value=2',
        '15s fault id=b fault=cut-link from=store-1 to=store-3',
        '15.5s put key=a value=3',
      ],
    });
    // Store 3 wakes within the keepalive's 13 s, and then has at most 13 ticks of its timeout left.
    expect(run.leaders(15)).toMatchObject([{ store: 3 }]);
    expect(run.all('raft.role-changed', 15).filter(({ role }) => role === 'candidate')).toHaveLength(1);
  });

  test('tikv#3819: a follower that cannot apply becomes leader only when it can, and the trace says why', () => {
    const run = replayIncident({
      seconds: 6,
      workload: [QUICK_WRITERS],
      script: [
        '1s fault id=busy fault=stall-lane process=store-3 lane=apply',
        '3s transferLeader region=1 store=3',
        '4s heal id=busy',
      ],
    });
    expect(run.first('raft.transfer-deferred').behind).toBeGreaterThan(128);
    expect(run.leaders(1, 4)).toEqual([]);
    expect(run.leaders(4)).toMatchObject([{ store: 3 }]);
  });

  test('a transfer costs writes milliseconds, and the next may follow at once', () => {
    const run = replayIncident({
      seconds: 2,
      realClocks: true,
      workload: [{ ...QUICK_WRITERS, thinkUs: 0, startAtUs: '1.4s', endAtUs: '1.7s' }],
      script: ['1.5s transferLeader region=1 store=2', '1.55s transferLeader region=1 store=3'],
    });
    expect(run.leaders(1, 1.6).map(({ store }) => store)).toEqual([2, 3]);
    expect(run.report.latency.write?.maxMs).toBeLessThan(100);
    expect(run.report.unanswered).toBeNull();
  });

  test('tikv#9505: the leader of a sleeping Region hands over before it loses its seat', () => {
    const run = replayIncident({
      seconds: 24,
      realClocks: true,
      cluster: FOUR_STORES,
      set: ['raft.hibernate=true'],
      script: ['20s movePeer region=1 from=1 to=4'],
    });
    expect(run.leaders(20)[0]?.s).toBeLessThan(run.first('region.destroyed').s);
  });

  test('tikv#12166: sleeping Regions have leaders again after each store has restarted', () => {
    const script = [1, 2, 3].flatMap((n) => [
      `${3 * n}s kill process=store-${n}`,
      `${3 * n}.8s restart process=store-${n}`,
    ]);
    const run = replayIncident({
      seconds: 14,
      cluster: { splitKeys: ['i', 'q'] },
      set: ['raft.hibernate=true'],
      script: [...script, '13s batchPut pairs=a=1,j=1,r=1'],
    });
    expect(run.all('client.acked', 13, 13.2)).toHaveLength(3);
  });
});

describe('logs and disks', () => {
  test('tikv#18944: a store that was away for seconds gets the log, not a snapshot', () => {
    const run = replayIncident({
      seconds: 7,
      workload: [QUICK_WRITERS],
      script: ['1s kill process=store-3', '5s restart process=store-3'],
    });
    expect(run.all('client.acked', 1, 5).length).toBeGreaterThan(500);
    expect(run.all('raft.snapshot-sent')).toEqual([]);
    expect(run.all('raft.log-compacted', 5).map(({ store }) => store)).toContain(3);
  });

  test('tikv#10954: the log of an idle Region comes to rest', () => {
    const run = replayIncident({
      seconds: 12,
      workload: [{ ...QUICK_WRITERS, endAtUs: '2s' }],
      script: ['8s kill process=store-3', '9s restart process=store-3'],
    });
    expect(run.all('raft.log-compacted', 0, 6)).not.toEqual([]);
    expect([...run.all('raft.log-compacted', 6), ...run.all('raft.snapshot-sent')]).toEqual([]);
  });

  test('tikv#14368: a store whose disk lied panics when it is back, and the others serve on', () => {
    const run = replayIncident({
      seconds: 6,
      workload: [WRITE_ONLY_WORKLOAD],
      script: [
        '2s fault id=f fault=lying-disk process=store-2',
        '3s kill process=store-2',
        '3.1s heal id=f',
        '3.2s restart process=store-2',
      ],
    });
    expect(run.first('process.crashed', 3.2)).toMatchObject({
      process: 'store-2',
      panic: expect.stringContaining('beyond the last index') as string,
    });
    expect(run.all('client.acked', 5)).not.toEqual([]);
    expect(run.report).toMatchObject({
      ok: true,
      damage: [{ check: 'log-kept', cause: 'at=2s fault id=f fault=lying-disk process=store-2' }],
    });

    const seeking = engineAt(run.engine.doc, run.engine.at);
    seeking.seek(2_900_000);
    seeking.advance(run.engine.at);
    expect(seeking.fingerprint).toBe(run.engine.fingerprint);
  });

  test('a disk that lies does no harm without a crash', () => {
    const run = replayIncident({
      seconds: 6,
      workload: [WRITE_ONLY_WORKLOAD],
      script: [
        '2s fault id=f fault=lying-disk process=store-2',
        '3s heal id=f',
        '3.1s kill process=store-2',
        '3.2s restart process=store-2',
      ],
    });
    expect(run.all('process.crashed', 3.2)).toEqual([]);
    expect(run.report.ok).toBe(true);
  });

  test('tikv#19626: writes that a leader takes in and never applies count in the report', () => {
    const run = replayIncident({
      seconds: 8,
      workload: [WRITE_ONLY_WORKLOAD],
      script: ['2s fault id=f fault=stall-lane process=store-1 lane=apply'],
    });
    expect(run.report.latency.write?.maxMs).toBeLessThan(500);
    expect(run.report.unanswered?.maxMs).toBeGreaterThan(1_000);
    expect(run.report.warnings).toEqual([
      expect.stringContaining('Region 1 had no working leader ever after'),
    ]);
  });

  test('transactions that only read, and batches, leave nothing unanswered', () => {
    const bank = { kind: 'bank', id: 'bank', accounts: 8, sumPercent: 50, endAtUs: '2s' };
    const run = replayIncident({
      seconds: 4,
      workload: [bank],
      script: ['1s batchPut pairs=a=1,j=1', '1.5s cas key=a expected=2 value=3'],
    });
    expect(run.all('txn.read')).not.toEqual([]);
    expect(run.report.unanswered).toBeNull();
  });
});

describe('tikv#10595: a living voter is to be removed while another is dead', () => {
  const removedAt = (second: number) =>
    replayIncident({
      seconds: second + 30,
      realClocks: true,
      script: ['5s kill process=store-3', `${second}s removePeer region=1 store=2`],
    });

  test('the leader refuses once it has missed the dead one for long', () => {
    const run = removedAt(50);
    expect(run.all('region.updated', 50)).toEqual([]);
    expect(run.report.warnings).toEqual([expect.stringContaining('was not executed: unsafe')]);
  });

  test('before that the Region is lost, as in TiKV, and the report says so', () => {
    expect(removedAt(15).report.warnings).toEqual([
      expect.stringContaining('Region 1 had no working leader ever after'),
    ]);
  });
});

test('a Region that is being merged answers ReadIndexNotReady', () => {
  const run = replayIncident({
    seconds: 2,
    cluster: { splitKeys: ['m'] },
    workload: [{ ...QUICK_WRITERS, thinkUs: 0, readPercent: 50, startAtUs: '1s', endAtUs: '1.3s' }],
    script: ['1.1s mergeRegion region=1 target=2'],
  });
  expect(run.all('raw.refused').map(({ error }) => error)).toContainEqual(
    expect.stringContaining('ReadIndexNotReady'),
  );
});

test('behind an unapplied split, a leader reads under its lease, and then answers ReadIndexNotReady', () => {
  const run = replayIncident({
    seconds: 5,
    script: [
      '1s fault id=f1 fault=stall-lane process=store-1 lane=apply',
      '1.01s splitRegion region=1 key=m',
      '1.2s get key=a',
      '2.5s get key=a',
      '3s heal id=f1',
    ],
  });
  const [leased, refused] = run.all('client.answered').map(({ s }) => s);
  expect(leased).toBeLessThan(1.3);
  expect(run.first('client.retried', 2.5)).toMatchObject({
    error: ['failure.error', 'ReadIndexNotReady'],
    s: expect.closeTo(2.5, 1),
  });
  expect(refused).toBeGreaterThan(3);
  expect(run.report.unanswered).toBeNull();
});

test('a read index that began before a split waits for it, and fails on the epoch', () => {
  const run = replayIncident({
    seconds: 2,
    set: ['raft.leaderLeaseUs=0'],
    script: [
      '1s fault id=f1 fault=stall-lane process=store-1 lane=apply',
      ...['1.02s put key=x value=1', '1.05s get key=a', '1.1s splitRegion region=1 key=m', '1.5s heal id=f1'],
    ],
  });
  expect(run.first('client.retried').error).toEqual(['failure.error', 'EpochNotMatch']);
});

test('a peer that missed its removal goes although its Region has been merged away since', () => {
  const run = replayIncident({
    seconds: 16,
    cluster: { splitKeys: ['m'] },
    script: [
      '1s kill process=store-3',
      '1.5s removePeer region=1 store=3',
      '2s removePeer region=2 store=3',
      '3s mergeRegion region=1 target=2',
      '5s restart process=store-3',
    ],
  });
  expect(run.all('region.merge-committed', 3, 5)).toHaveLength(2);
  expect(run.all('region.destroyed', 5).map(({ region }) => region)).toEqual([2, 1]);
});

test('a peer that missed the merge of its Region goes when the target has left its store', () => {
  const run = replayIncident({
    seconds: 20,
    cluster: { splitKeys: ['m'] },
    script: [
      '1s kill process=store-3',
      '1.1s mergeRegion region=1 target=2',
      '5s removePeer region=2 store=3',
      '7s restart process=store-3',
    ],
  });
  expect(run.all('region.merge-committed', 1, 5)).toHaveLength(2);
  expect(run.all('region.destroyed', 7).map(({ region }) => region)).toEqual([2, 1]);
});

test('a merge waits while a replica is behind the snapshot that another one began with', () => {
  // Store 4 leads the merge's target, and would have to send store 2 entries that it never had.
  const regions = [
    { voters: [1, 2, 3], leader: 1 },
    { voters: [1, 2, 4], leader: 4 },
  ];
  const run = replayIncident({
    seconds: 4,
    cluster: { ...FOUR_STORES, splitKeys: ['m'], regions },
    script: [
      '1s fault id=f fault=cut-link from=store-1 to=store-2',
      '1.1s mergeRegion region=1',
      '2s heal id=f',
    ],
  });
  expect(run.first('region.merge-prepared').s).toBeGreaterThan(2);
  expect(run.all('region.merge-committed')).toHaveLength(3);
});

test('the log that a snapshot has replaced does not count towards the size limit of log GC', () => {
  const puts = (at: string, count: number) =>
    Array.from({ length: count }, (_, i) => `${at} put key=k${i} value=${'v'.repeat(1_000)}`);
  const run = replayIncident({
    seconds: 5,
    set: ['raft.logGcSizeLimitBytes=10000'],
    script: [
      ...puts('1s', 8),
      '1.1s kill process=store-3',
      ...puts('1.2s', 20),
      '2s restart process=store-3',
      '2.8s transferLeader region=1 store=3',
      '3s kill process=store-2',
      // Below the limit by themselves, so the new leader must keep them for store 2.
      ...puts('3.1s', 6),
    ],
  });
  expect(run.all('raft.snapshot-applied', 1)).toMatchObject([{ store: 3 }]);
  expect(run.leaders(1)).toMatchObject([{ store: 3 }]);
  expect(run.all('raft.log-compacted', 3.1)).toEqual([]);
});

test('PD does not give up a transfer whose step is repeated while the old leader steps down', () => {
  const engine = playScript('fr-vs-leader', 2.1, [
    '2.02s transferLeader region=1 store=2',
    '2.03s transferLeader region=1 store=1',
  ]);
  const { regions, outcome } = engine.frame();
  expect([regions[0]?.leader, outcome.notCarriedOut]).toEqual([1, []]);
});
