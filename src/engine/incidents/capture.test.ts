// @module-tag long

import { describe, expect, test } from 'vitest';
import type { Incident } from './testing.ts';
import { replayIncident, THREE_PDS, WRITE_ONLY_WORKLOAD } from './testing.ts';

const CAPTURED = {
  splitKeys: ['i', 'q'],
  captures: [{ az: 'az-1' }, { az: 'az-2' }],
  recovery: { stores: 1, replicas: 1, az: 'az-3' },
  changefeeds: [{ id: 'cf-1', spans: 3 }],
};

const captured = ({ cluster, ...incident }: Incident) =>
  replayIncident({
    workload: [{ ...WRITE_ONLY_WORKLOAD, endAtUs: '6s' }],
    ...incident,
    cluster: { ...CAPTURED, ...cluster },
  });

const EVERYBODY = ['store-1', 'store-2', 'store-3', 'capture-a', 'capture-b'];

describe('a changefeed falls behind and catches up', () => {
  test.each([
    [
      'tiflow#9979: captures cannot reach one store',
      4,
      ['a', 'b'].flatMap((c) => [
        `3s fault id=${c} fault=cut-link from=capture-${c} to=store-1`,
        `7s heal id=${c}`,
      ]),
    ],
    [
      'tiflow#6914: a store is too busy to say that it lost a Region',
      4,
      [
        '3s fault id=f fault=stall-lane process=store-1 lane=cdc',
        '3.5s transferLeader region=1 store=2',
        '7s heal id=f',
      ],
    ],
    ['migration#184: the leader of PD dies', 1.5, ['3s kill process=pd-leader']],
    ['ticdc#6160: one capture is left', 3, ['3s kill process=capture-b']],
    [
      'tiflow#1561: everything restarts during a pause',
      3,
      [
        '2s pauseChangefeed changefeed=cf-1',
        ...EVERYBODY.flatMap((id) => [`3s kill process=${id}`, `4s restart process=${id}`]),
        '9s resumeChangefeed changefeed=cf-1',
      ],
    ],
  ])('%s', (_, lagS, script) => {
    const { report } = captured({ seconds: 16, cluster: THREE_PDS, script });
    expect(report.latency.checkpointLag?.maxMs).toBeGreaterThan(lagS * 1_000);
    expect(report.changefeeds[0]?.checkpointLagMs).toBeLessThan(1_500);
    expect(report).toMatchObject({ ok: true, downstream: { equal: true } });
  });
});

test('tikv#10117: the scans of a new changefeed hold up a running one, and wait for their turn without a snapshot', () => {
  const scanned = (...more: string[]) => {
    const run = captured({
      seconds: 10,
      workload: [
        { ...WRITE_ONLY_WORKLOAD, thinkUs: '20ms', valueBytes: 8_192, startAtUs: '1s', endAtUs: '2s' },
      ],
      set: ['cdc.scanConcurrency=1', 'cdc.scanBytesPerS=102400'],
      script: [...more, '4s transferLeader region=2 store=1'],
    });
    return run.all('cdc.snapshot-taken', 4).find(({ region }) => region === 2)?.s;
  };
  expect(scanned()).toBeLessThan(4.5);
  expect(scanned('3s createChangefeed changefeed=cf-2')).toBeGreaterThan(5);
});

describe('locks', () => {
  const bank = { kind: 'bank', id: 'bank', accounts: 8, startAtUs: '300ms', endAtUs: '2.2s', sumPercent: 0 };
  const DIES = [
    '0s fault id=slow fault=slow-link from=client-1 to=pd-1 ways=one addUs=400ms',
    '2.2s kill process=client-1',
  ];
  const tables = { seconds: 14, workload: [bank] };

  test.each([
    ['ticdc#5947: older than the changefeed', [], '5s createChangefeed changefeed=cf-1'],
    ['tiflow#2867: brought in by a merge', [{ id: 'cf-1', endKey: 'm' }], '5s mergeRegion region=2 target=1'],
  ])('of a dead client are resolved by the capture, %s', (_, changefeeds, action) => {
    const run = captured({
      ...tables,
      cluster: { splitKeys: ['m'], changefeeds },
      script: [...DIES, action],
    });
    expect(run.first('puller.lock-resolved').s).toBeGreaterThan(5);
    expect(run.report.changefeeds[0]?.checkpointLagMs).toBeLessThan(1_500);
  });

  test('tiflow#10525: those of a living transaction hold the changefeed, and are left alone', () => {
    const run = captured({
      ...tables,
      seconds: 12,
      cluster: { splitKeys: ['t1_r7'] },
      workload: [{ ...bank, threads: 1, endAtUs: '10s', keepAlive: true, lockTtlMs: 1_000 }],
      // The workload's transfer prewrites its primary key, and then waits for the row that transaction `a` holds.
      script: ['2s txnBegin txn=a', '2s txnUpdate txn=a account=7', '7s txnRollback txn=a'],
    });
    expect(run.report.latency.checkpointLag?.maxMs).toBeGreaterThan(2_900);
    expect(run.first('puller.locks-scanned').locks).toBeGreaterThan(0);
    expect(run.all('puller.lock-resolved')).toEqual([]);
    expect(run.all('txn.committed', 8)).not.toEqual([]);
  });
});

describe('wrong clocks', () => {
  test('migration#131: a capture whose clock is ahead deletes a living key, and a check sees it', () => {
    const run = captured({
      seconds: 9,
      cluster: { captures: [{ az: 'az-1' }] },
      script: [
        '2s fault id=f fault=clock-skew process=capture-a offsetUs=60s',
        '4s put key=guest value=here ttl=30s',
      ],
    });
    expect(run.engine.violations.map(({ check }) => check)).toContain('downstream-equality');
  });

  test('tiflow#8679: after the clock of PD was ahead, the lag is unknown rather than 0', () => {
    const run = captured({
      seconds: 8,
      script: ['2s fault id=f fault=clock-skew process=pd-1 offsetUs=300s', '5s heal id=f'],
    });
    expect(run.report.changefeeds).toEqual([{ id: 'cf-1', checkpointLagMs: null }]);
  });
});
