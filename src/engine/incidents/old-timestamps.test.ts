// @module-tag long

import { describe, expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

const EAGER_GC = ['pd.gcLifeTimeUs=1s', 'pd.gcRunIntervalUs=500ms', 'store.gcPollUs=500ms'];
const BANK = { kind: 'bank', id: 'writer', threads: 1, sumPercent: 0, thinkUs: '50ms', endAtUs: 0 };

const cut = (at: string, from: string, ...others: string[]) =>
  others.map((to) => `${at} fault id=${to} fault=cut-link from=${from} to=${to}`);

describe('a transaction that outlives the GC life time', () => {
  /** In this run, client-2 begins to sum the accounts at 1 s, just after it has lost the leader. */
  const run = (script: readonly string[], cluster = {}) => {
    const reader = {
      ...BANK,
      id: 'reader',
      sumPercent: 100,
      startAtUs: '1s',
      endAtUs: '1.1s',
      thinkUs: '100ms',
    };
    const played = replayIncident({
      seconds: 10,
      cluster: { clients: 2, ...cluster },
      workload: [BANK, reader],
      set: [...EAGER_GC, 'client.rpcTimeoutUs=1s'],
      script: [...cut('0.9s', 'client-2', 'store-1'), ...script],
    });
    const own = ({ client }: { client: string }) => client === 'client-2';
    expect(played.engine.violations).toEqual([]);
    const [begun] = played.all('txn.begun').filter(own);
    const read = played.all('txn.read').filter(own);
    return {
      ...played,
      startTs: begun?.startTs ?? NaN,
      read,
      aborted: played.all('txn.aborted').filter(own),
    };
  };
  const WITHOUT_PD = cut('1.2s', 'client-2', 'pd-1');

  test('holds the safe point while it runs, and reads its snapshot', () => {
    const { all, startTs, read, aborted } = run(['4s heal id=store-1']);
    expect(aborted).toEqual([]);
    expect(read[0]?.s).toBeGreaterThan(4);
    expect(all('pd.gc-safe-point', 0, read[0]?.s).at(-1)?.ts).toBe(startTs - 1);
    expect(all('pd.gc-safe-point').at(-1)?.ts).toBeGreaterThan(startTs);
  });

  test('fails with error 9006 where PD could not hear of it', () => {
    const { read, aborted } = run([...WITHOUT_PD, '4s heal id=store-1', '4s heal id=pd-1']);
    expect(read).toEqual([]);
    expect(aborted).toMatchObject([{ error: ['failure.gc-too-early', expect.any(Number)] }]);
  });

  test('also at a store that has restarted, and has not heard the safe point since', () => {
    const { read, aborted } = run(
      [
        ...WITHOUT_PD,
        '3.9s kill process=store-1',
        '4s restart process=store-1',
        '4s heal id=store-1',
        '4s heal id=pd-1',
        '4s fault id=deaf fault=cut-link from=store-1 to=pd-1',
      ],
      { stores: [{ az: 'az-1' }], replicas: 1 },
    );
    expect(read).toEqual([]);
    expect(aborted).toMatchObject([{ error: ['failure.gc-too-early', expect.any(Number)] }]);
  });

  test('also at one that knows it only from a snapshot', () => {
    const { read, aborted } = run(
      [
        '1s fault id=deaf fault=cut-link from=store-4 to=pd-1',
        ...WITHOUT_PD,
        ...['3s addPeer region=1 store=4', '4s transferLeader region=1 store=4', '5s heal id=pd-1'],
      ].concat('5s heal id=store-1'),
      { stores: [1, 2, 3, 1].map((n) => ({ az: `az-${n}` })), regions: [{ voters: [1, 2, 3], leader: 1 }] },
    );
    expect(read).toEqual([]);
    expect(aborted).toMatchObject([{ error: ['failure.gc-too-early', expect.any(Number)] }]);
  });
});

test('a span that is being prepared may subscribe from below the safe point, and nothing is missing', () => {
  const { all, report, engine } = replayIncident({
    seconds: 12,
    cluster: {
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      changefeeds: [{ id: 'cf-1', startKey: 't1_r0', sink: 'mysql://root@mysql-1:3306/' }],
    },
    workload: [{ ...BANK, endAtUs: '8s' }],
    set: [...EAGER_GC, 'ticdc.gcUpdateUs=500ms'],
    script: [
      ...cut('1.9s', 'capture-b', 'store-1'),
      '2s moveSpan changefeed=cf-1 key=t1_r0 to=capture-b',
      '6s heal id=store-1',
    ],
  });
  const late = all('cdc.subscribed', 6)[0];
  expect(late?.checkpointTs).toBeLessThan(all('pd.gc-safe-point', 0, 6).at(-1)?.ts ?? 0);
  expect(engine.violations).toEqual([]);
  expect(report.warnings).toEqual([]);
});

describe('with hybrid clocks a resolved ts holds', () => {
  const run = (script: readonly string[], workload: readonly object[] = [], set: readonly string[] = []) => {
    const played = replayIncident({
      seconds: script.length === 0 ? 2 : 9,
      cluster: {
        splitKeys: ['m'],
        captures: [{ az: 'az-1' }],
        recovery: { az: 'az-3' },
        changefeeds: [{ id: 'cf-1' }],
      },
      set: ['causalTs.generation=hlc', 'ticdc.safeIntervalUs=0', ...set],
      workload,
      script,
    });
    expect(played.engine.violations).toEqual([]);
    return played;
  };
  const LAGS = '0.5s fault id=late fault=slow-link from=pd-1 to=store-2 ways=one addUs=1.5s';

  test('for a Region that is merged into one whose leader lags', () => {
    const { first } = run([LAGS, '3s mergeRegion region=1 target=2', '3.7s put key=a value=1']);
    expect(first('raw.stamped', 3.7).store).toBe(2);
  });

  test('for a leader that hears of it only from a store that has restarted since', () => {
    const { first } = run([
      ...cut('1s', 'store-2', 'pd-1', 'store-1', 'store-3'),
      ...['4s kill process=store-1', '4s kill process=store-3', '4s kill process=capture-a'],
      ...['5s restart process=store-3', '5s heal id=store-3', '8s put key=a value=1 store=2'],
    ]);
    expect(first('raw.stamped', 8).store).toBe(2);
  });

  test('and a leader of the second cluster need not be above the writes of the first', () => {
    const { all } = run([
      ...['1s pause process=r-pd-1', '2s kill process=r-store-101', '3s put key=a value=1'],
      '3.1s restart process=r-store-101',
    ]);
    expect(all('ts.led', 3.1).map(({ store }) => store)).toContain(101);
  });

  test('for transactions, whose timestamps come from PD', () => {
    const busy = { ...WRITE_ONLY_WORKLOAD, threads: 4, thinkUs: '2ms', startAtUs: '1s' };
    const often = ['causalTs.hlcRefreshUs=50ms', 'cdc.minTsIntervalUs=20ms'];
    const { all } = run([], [busy, { ...BANK, thinkUs: '10ms' }], often);
    expect(all('txn.committed').length).toBeGreaterThan(50);
  });
});
