// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { TIDB_DEFAULTS } from '../../model/txn.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { english } from '../../model/words/index.ts';
import { FAST_TIMERS_CONFIG } from '../../scenario/document/defaults.ts';
import { replayIncident } from './testing.ts';
import type { Incident } from './testing.ts';

/** Tests of transactions as TiDB runs them, with timings checked against arithmetic. */

const BANK = { kind: 'bank', id: 'bank', threads: 1, sumPercent: 0 };
/** A bank workload that only opens its accounts. */
const IDLE_BANK = { ...BANK, endAtUs: 1 };
const TO_MYSQL = {
  captures: [{ az: 'az-2' }],
  changefeeds: [{ id: 'cf-1', sink: 'mysql://root@mysql-1:3306/' }],
};

function scripted(script: readonly string[], more: Partial<Incident> = {}) {
  const run = replayIncident({
    seconds: 8,
    cluster: { splitKeys: ['t1_r4', 't1_r8'] },
    workload: [IDLE_BANK],
    script,
    ...more,
  });
  expect(run.report.checks.filter(({ violations }) => violations > 0)).toEqual([]);
  const transactions = must(run.report.transactions, 'transactions');
  const named = (id: string) =>
    must(
      transactions.named.find((each) => each.id === id),
      id,
    );
  return { ...run, transactions, named };
}

const holds = (s: number, txn: string, account: number) => [
  `${s}s txnBegin txn=${txn}`,
  `${s}s txnUpdate txn=${txn} account=${account}`,
];

describe('a transfer takes', () => {
  /** Round trips in ms: from the client to PD and to the leaders, and from a leader to its majority. */
  const [P, C, Q] = [50, 30, 70];

  function transfers(bank: object, splitKeys: readonly string[], set: readonly string[] = []) {
    const zones = ['leader', 'left', 'right', 'client', 'pd'];
    const known: Record<string, number> = { 'client pd': P, 'leader client': C };
    const distances = zones.flatMap((a, i) =>
      zones.slice(i + 1).map((b) => ({ between: [a, b], roundTripUs: `${known[`${a} ${b}`] ?? Q}ms` })),
    );
    const { all } = replayIncident({
      seconds: 12,
      realClocks: true,
      cluster: {
        azs: zones.map((id) => ({ id, name: id })),
        stores: zones.slice(0, 3).map((az) => ({ az })),
        pd: { az: 'pd' },
        etcd: { az: 'pd' },
        leaderAz: 'leader',
        clientAz: 'client',
        splitKeys,
        distances,
      },
      workload: [{ ...BANK, accounts: 2, thinkUs: '100ms', endAtUs: '10s', ...bank }],
      set,
      script: [],
    });
    const committed = all('txn.committed', 4);
    const latencies = committed.map(({ latencyUs }) => latencyUs / 1_000).sort((a, b) => a - b);
    const { startTs } = must(committed[0], 'a transfer');
    const entries = (['txn.lock-proposed', 'txn.prewrite-proposed', 'txn.commit-proposed'] as const)
      .flatMap((kind) => all(kind))
      .filter((each) => each.startTs === startTs)
      .map(({ region, index }) => `${region} ${index}`);
    return {
      ms: must(latencies[Math.floor(latencies.length / 2)], 'a median'),
      protocols: [...new Set(committed.map(({ protocol }) => protocol))],
      entries: new Set(entries).size,
    };
  }

  const TWO = ['t1_r1'];
  test.each([
    ['optimistic, two phases', {}, TWO, 'memory', 2 * P + 3 * C + 2 * Q, 'twoPc', 4],
    ['optimistic, async', { asyncCommit: true }, TWO, 'memory', 2 * P + 2 * C + Q, 'async', 4],
    ['optimistic, one phase', { onePc: true }, [], 'memory', 2 * P + 2 * C + Q, 'onePc', 1],
    ['TiDB’s defaults, two Regions', TIDB_DEFAULTS, TWO, 'memory', 2 * P + 3 * C + Q, 'async', 4],
    ['TiDB’s defaults, one Region', TIDB_DEFAULTS, [], 'memory', 2 * P + 3 * C + Q, 'onePc', 1],
    ['the same with sync locks', TIDB_DEFAULTS, [], 'sync', 2 * P + 3 * C + 3 * Q, 'onePc', 3],
  ] as const)('%s', (_, bank, splitKeys, locks, ms, protocol, entries) => {
    const found = transfers(bank, splitKeys, [`txn.pessimisticLocks=${locks}`]);
    expect(found).toMatchObject({ protocols: [protocol], entries });
    expect(found.ms - ms).toBeGreaterThanOrEqual(0);
    expect(found.ms - ms).toBeLessThan(8);
  });

  test('pipelined locks cost an entry each, and no time', () => {
    const found = transfers(TIDB_DEFAULTS, [], ['txn.pessimisticLocks=pipelined']);
    expect(found.entries).toBe(3);
    expect(Math.abs(found.ms - (2 * P + 3 * C + Q))).toBeLessThan(8);
  });
});

describe('a changefeed', () => {
  const cluster = { ...TO_MYSQL, splitKeys: ['t1_r10'] };
  const lagMs = ({ report }: ReturnType<typeof scripted>) => must(report.latency.checkpointLag, 'lag').maxMs;

  test.each(['memory', 'sync'])('does not lag behind a row that is locked for 60 s (%s)', (locks) => {
    const more = { seconds: 70, realClocks: true, cluster, set: [`txn.pessimisticLocks=${locks}`] } as const;
    const held = scripted([...holds(5, 'a', 3), '65s txnCommit txn=a'], more);
    expect(held.named('a')).toMatchObject({ state: 'committed', protocol: 'onePc', heldMs: 0 });
    expect(held.all('txn.heart-beat-proposed').length).toBeGreaterThanOrEqual(5);
    expect(Math.abs(lagMs(held) - lagMs(scripted([], more)))).toBeLessThan(250);
    expect(held.report.outcome).toMatchObject({ result: 'ok', service: { withoutServiceMs: 0 } });
  });

  test.each([
    [300, 1],
    [600, 2],
  ])('lags while %i batches are prewritten, %i at a time', (rows, concurrency) => {
    // The client is in the leader's zone, so a batch takes one round trip to the majority.
    const roundMs = 20;
    const distances = ['az-2', 'az-3'].map((az) => ({ between: ['az-1', az], roundTripUs: `${roundMs}ms` }));
    const run = scripted(
      ['2s txnBegin txn=a', `2s txnUpdate txn=a account=0 rows=${rows} rowBytes=16384`, '4s txnCommit txn=a'],
      {
        seconds: 16,
        cluster: { ...TO_MYSQL, leaderAz: 'az-1', distances },
        workload: [{ ...IDLE_BANK, accounts: rows }],
        limits: { 'txn.commit-concurrency': concurrency },
      },
    );
    const { heldMs, protocol } = run.named('a');
    const batches = run.all('txn.prewrite-proposed', 4);
    const rounds = Math.ceil(rows / concurrency);
    // Disks, queues and the client's own round trip add to the distance.
    const perRoundMs =
      (1_000 * (must(batches.at(-1), 'a batch').s - must(batches[0], 'a batch').s)) / (rounds - 1);
    expect(perRoundMs - roundMs).toBeGreaterThan(0);
    expect(perRoundMs - roundMs).toBeLessThan(4);
    expect(protocol).toBe('twoPc');
    expect(Math.abs(heldMs - rounds * perRoundMs)).toBeLessThan(2 * perRoundMs);
    const { minTsIntervalUs } = FAST_TIMERS_CONFIG.cdc;
    const resolvedLagMs = must(run.report.latency.resolvedTsLag, 'lag').maxMs;
    const usualMs = must(scripted([], { cluster: TO_MYSQL }).report.latency.resolvedTsLag, 'lag').maxMs;
    expect(Math.abs(resolvedLagMs - usualMs - heldMs)).toBeLessThan((2 * minTsIntervalUs) / 1_000);
    expect(run.report.outcome.service.withoutServiceMs).toBe(0);
  });

  test.each([
    ['optimistic', 4, 7],
    ['pessimistic', 24, 31],
  ])('gets past the prewrites of a dead client’s %s transaction after %i to %i s', (mode, fromS, toS) => {
    const { first, named } = scripted(
      [
        `5s txnBegin txn=a mode=${mode}`,
        '5s txnUpdate txn=a account=0 rows=300',
        '5.5s txnCommit txn=a',
        '5.6s kill process=client-1',
      ],
      {
        seconds: 40,
        realClocks: true,
        cluster: TO_MYSQL,
        workload: [{ ...IDLE_BANK, accounts: 300 }],
        limits: { 'txn.commit-concurrency': 1, 'txn.batch-bytes': 1 },
      },
    );
    const freedS = first('puller.lock-resolved').s - 5.5;
    expect(named('a').state).toBe('unknown');
    expect(freedS).toBeGreaterThan(fromS);
    expect(freedS).toBeLessThan(toS);
  });
});

describe('a lock wait', () => {
  const contest = [...holds(1, 'a', 5), ...holds(1.5, 'b', 5), '1.5s txnCommit txn=b'];

  test('ends with the holder’s commit, and both updates count', () => {
    const { named, transactions } = scripted([...contest, '2.1s txnCommit txn=a']);
    expect(named('b').commitTs).toBeGreaterThan(must(named('a').commitTs, 'a commit ts'));
    expect(transactions.lockWait?.maxMs).toBeCloseTo(600, -2);
  });

  test('ends after lockWaitTimeoutUs, which client.op-seconds does not shorten, and skips the later statements', () => {
    const { named, all } = scripted(contest, { seconds: 55, realClocks: true });
    expect(named('b')).toMatchObject({ state: 'aborted', error: 'lockTimeout' });
    expect(named('b').endedAtMs).toBeCloseTo(51_500, -2);
    expect(all('client.answered').at(-1)?.answer).toEqual(['answer.txn-skipped', 'b']);
  });

  test('names the holder as its cause, and the idle holder is no waiting write', () => {
    const { service } = scripted(contest, { seconds: 4 }).report.outcome;
    expect(service.waiting).toBe(1);
    expect(service.waits).toMatchObject([
      { regions: [2], cause: { says: ['cause.txn-idle', 'a', 't1_r5'], end: 'commit' } },
    ]);
  });

  test('is given to the oldest transaction first', () => {
    const waits = (s: number, txn: string) => [
      `${s}s txnUpdate txn=${txn} account=5`,
      `${s}s txnRollback txn=${txn}`,
    ];
    const { named } = scripted([
      ...['0.8s txnBegin txn=old', '0.9s txnBegin txn=young', ...holds(1, 'a', 5)],
      ...[...waits(1.51, 'young'), ...waits(1.53, 'old'), '1.56s txnRollback txn=a'],
    ]);
    expect(named('old').endedAtMs).toBeLessThan(must(named('young').endedAtMs, 'an end'));
  });

  test('outlasts a dead holder by its TTL', () => {
    const script = ['1s txnBegin txn=a process=client-2', ...contest.slice(1), '1.2s kill process=client-2'];
    const { named } = scripted(script, { cluster: { clients: 2 } });
    expect(named('a')).toMatchObject({ state: 'aborted', error: 'other' });
    expect(named('b').endedAtMs).toBeGreaterThan(3_000);
    expect(named('b').endedAtMs).toBeLessThan(3_250);
  });

  test.each([
    ['a replica of the first Region', {}],
    ['to ask PD for the detector', { replicas: 1 }],
  ])('that closes a cycle fails at once, on a store that has %s', (_, more) => {
    const { named } = scripted(
      [
        ...[...holds(1, 'a', 5), ...holds(1, 'b', 9)],
        ...['2s txnUpdate txn=a account=9', '2.5s txnUpdate txn=b account=5', '3s txnCommit txn=a'],
      ],
      { cluster: { splitKeys: ['t1_r4', 't1_r8'], ...more } },
    );
    expect([named('a').state, named('b').error]).toEqual(['committed', 'deadlock']);
    expect(named('b').endedAtMs).toBeCloseTo(2_510, -2);
  });
});

describe('tidb#62565: a deadlock of a statement on several rows', () => {
  /**
   * Scripts a deadlock: while a waits for c's row 5, b locks row 4 and waits for a's row 9. Then c releases row 5, and a asks for row 4.
   */
  const crossed = (updatesOfA: readonly string[]) =>
    scripted(
      [
        ...[...holds(1, 'c', 5), '1s txnBegin txn=a', '1s txnBegin txn=b'],
        ...updatesOfA.map((update) => `1.2s txnUpdate txn=a ${update}`),
        ...['1.4s txnUpdate txn=b account=4', '1.4s txnUpdate txn=b account=9'],
        ...['1.6s txnRollback txn=c', '1.6s txnCommit txn=a', '1.6s txnCommit txn=b'],
      ],
      { seconds: 3, workload: [{ ...IDLE_BANK, accounts: 12 }], set: ['txn.lockWaitUs=1s'] },
    );

  test.each([
    ['its first statement', []],
    ['a later statement', ['account=0']],
  ])('repeats %s, if the cycle goes through that statement’s own row', (_, before) => {
    const { named, all, transactions } = crossed([...before, 'account=3 rows=7']);
    const { startTs } = named('a');
    expect(all('txn.deadlock').map(({ cycle }) => cycle[0])).toEqual([startTs]);
    expect([named('a').state, named('b').state]).toEqual(['committed', 'committed']);
    expect(transactions.aborted.deadlock).toBe(0);
    const freed = all('txn.unlocked').filter((each) => each.startTs === startTs);
    expect(freed.map(({ key }) => key).sort()).toEqual(['t1_r3', 't1_r8', 't1_r9']);
  });

  test('fails the transaction, if the cycle goes through a row of an earlier statement', () => {
    const { named } = crossed(['account=9', 'account=3 rows=5']);
    expect([named('a').error, named('b').state]).toEqual(['deadlock', 'committed']);
  });
});

describe('a held row, while PD is down', () => {
  /** Plays a PD outage until `backS` while transaction a holds a row. Then b asks for that row 10 s later, and a commits 5 s after that. */
  function afterOutageUntil(backS: number) {
    const script = [
      ...[...holds(1, 'a', 4), '2s kill process=pd-1', `${backS}s restart process=pd-1`],
      ...[...holds(backS + 10, 'b', 4), `${backS + 10}s txnCommit txn=b`, `${backS + 15}s txnCommit txn=a`],
    ];
    const { named, all } = scripted(script, { seconds: backS + 16, realClocks: true, cluster: {} });
    expect(all('txn.heart-beat-proposed', 0, backS)).toEqual([]);
    return { a: named('a'), b: named('b'), heartbeats: all('txn.heart-beat-proposed').length };
  }

  test('is renewed again if a heartbeat gets its timestamp within 40 s', () => {
    const { a, b } = afterOutageUntil(42);
    expect([a.state, b.state]).toEqual(['committed', 'committed']);
    expect(b.endedAtMs).toBeGreaterThan(57_000);
  });

  test('goes to the next transaction after a longer outage', () => {
    const { a, b, heartbeats } = afterOutageUntil(52);
    expect([heartbeats, a.state, b.state]).toEqual([0, 'aborted', 'committed']);
    expect(b.endedAtMs).toBeLessThan(64_000);
  });
});

describe('locks in memory', () => {
  const twoRows = [...holds(1, 'a', 0), '1s txnUpdate txn=a account=5'];

  test.each([
    ['split', 'splitRegion region=2 key=t1_r6'],
    ['transfer', 'transferLeader region=2 store=1'],
    ['merge', 'mergeRegion region=2 target=3'],
  ])('keep a waiter out after a %s', (why, action) => {
    const { named, first, all } = scripted([
      ...twoRows,
      `1.2s ${action}`,
      ...holds(3, 'b', 5),
      '3s txnCommit txn=b',
      '3.5s txnCommit txn=a',
    ]);
    expect(first('txn.locks-moved')).toMatchObject({ why, count: 1 });
    expect(all('txn.locks-lost')).toEqual([]);
    expect(named('b').endedAtMs).toBeGreaterThan(3_500);
  });

  test.each([
    ['memory', 'lockLost'],
    ['pipelined', null],
  ])('are lost in a crash, and those in the log are not (%s)', (locks, error) => {
    const { named, all } = scripted(
      [
        ...twoRows,
        '1.2s kill process=store-2',
        ...holds(4, 'b', 5),
        '4s txnCommit txn=b',
        '5s txnCommit txn=a',
      ],
      { set: [`txn.pessimisticLocks=${locks}`] },
    );
    expect(all('txn.locks-lost').map(({ s, count }) => [s, count])).toEqual(error === null ? [] : [[1.2, 1]]);
    expect([named('a').error, named('b').state]).toEqual([error, 'committed']);
  });

  test('go through the log once a Region has too many', () => {
    const { all } = scripted(
      [...holds(1, 'a', 0), '1s txnUpdate txn=a account=1 rows=2', '1s txnUpdate txn=a account=3'],
      {
        limits: { 'txn.memory-lock-bytes': 300 },
      },
    );
    expect(all('txn.locked').map(({ kept }) => kept)).toEqual(['memory', 'log', 'log', 'memory']);
  });
});

test('a one-phase commit whose answer is lost commits once, also if a split divides its next attempt', () => {
  const distances = [{ between: ['az-1', 'az-3'], roundTripUs: '100ms' }];
  const { named, all } = scripted(
    [
      ...['2s txnBegin txn=a', '2s txnUpdate txn=a account=0 to=5 amount=7', '3s txnCommit txn=a'],
      ...[
        '3.16s fault id=cut fault=cut-link from=client-1 to=store-1',
        '3.3s splitRegion region=1 key=t1_r3',
        '5s heal id=cut',
      ],
    ],
    { seconds: 12, cluster: { leaderAz: 'az-1', clientAz: 'az-3', distances } },
  );
  const commits = all('txn.commit-proposed', 2);
  expect(commits.map(({ onePc, ts }) => [onePc, ts])).toEqual([0, 1].map(() => [true, named('a').commitTs]));
  expect(named('a').endedAtMs).toBeGreaterThan(5_000);
});

test('expectRecovery rolls back a transaction that was left open, and the run recovers', () => {
  const { all, named } = scripted([...holds(1, 'a', 0), '3s expectRecovery'], {
    seconds: 12,
    workload: [{ ...BANK, ...TIDB_DEFAULTS, endAtUs: '2s' }],
  });
  expect(all('run.recovered')).toHaveLength(1);
  expect(named('a').commitTs).toBeNull();
  expect(named('a').endedAtMs).toBeGreaterThanOrEqual(3_000);
});

test.each([
  ['txnUpdate txn=b account=1', 'transaction b has not begun'],
  ['txnBegin txn=a', 'the transaction name a has already been used'],
  ['txnBegin txn=b process=store-1', 'store-1 is not a client'],
  ['txnUpdate txn=a account=8 rows=3', 'there is no account 10; the accounts are 0–9'],
  ['txnUpdate txn=a account=1 to=2', '“to” and “amount”'],
  ['txnUpdate txn=a account=1 to=1 amount=5', 'cannot pay itself'],
])('%s is refused', (line, words) => {
  expect(refusalOf(['1s txnBegin txn=a', `2s ${line}`])).toContain(words);
});

test('a statement after the commit is refused, and so is a transaction without a bank', () => {
  expect(refusalOf(['1s txnBegin txn=a', '1s txnCommit txn=a', '1s txnRollback txn=a'])).toContain(
    'told to commit',
  );
  expect(refusalOf(['1s txnBegin txn=a'], [])).toContain('no bank workload');
});

function refusalOf(script: readonly string[], workload: readonly object[] = [IDLE_BANK]): string {
  const { engine } = replayIncident({ seconds: 3, workload, script, mayBeRefused: true });
  return formatStatement(must(engine.refusals[0], 'a refusal').reason, english);
}

describe('the locks of a dead client', () => {
  const locksAll = (s: number, txn: string, where = '', size = '') => [
    `${s}s txnBegin txn=${txn} ${where}`,
    `${s}s txnUpdate txn=${txn} account=0 rows=100 ${size}`,
  ];
  const setup = {
    seconds: 36,
    realClocks: true,
    cluster: { clients: 2 },
    workload: [{ ...IDLE_BANK, accounts: 102 }],
  } as const;
  const later = [...locksAll(30, 'b'), '30s txnCommit txn=b'];

  test.each(['memory', 'sync'])('go a Region at a time, and a live transaction keeps its own: %s', (kept) => {
    const { named, all } = scripted(
      [
        ...locksAll(1, 'a', 'process=client-2'),
        '2s kill process=client-2',
        ...holds(3, 'live', 101),
        ...later,
      ],
      { ...setup, set: [`txn.pessimisticLocks=${kept}`] },
    );
    expect(named('b').state).toBe('committed');
    // The transaction waits one second for the primary lock, and one for the remaining locks.
    expect(named('b').endedAtMs).toBeCloseTo(32_000, -3);
    expect(all('txn.unlocked').map(({ startTs }) => startTs)).toEqual(Array(100).fill(named('a').startTs));
  });

  test('go a Region at a time when they are prewritten', () => {
    const { named } = scripted(
      [
        ...locksAll(1, 'a', 'process=client-2', 'rowBytes=16384'),
        '2s txnCommit txn=a',
        '2.15s kill process=client-2',
        ...later,
      ],
      { ...setup, limits: { 'txn.commit-concurrency': 1, 'txn.async-keys': 1 } },
    );
    expect(named('a').heldMs).toBeGreaterThan(25_000);
    expect(named('b').state).toBe('committed');
    expect(named('b').endedAtMs).toBeLessThan(32_000);
  });
});
