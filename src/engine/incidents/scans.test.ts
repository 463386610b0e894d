// @module-tag long

import { expect, test } from 'vitest';
import { deliveryStateById } from '../outcome/testing.ts';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

/** Tests of incremental scans that take long because their speed is limited. */

const ONE_STORE = { stores: [{ az: 'az-1' }], replicas: 1, captures: [{ az: 'az-1' }] };
const LONG_VALUES = { ...WRITE_ONLY_WORKLOAD, thinkUs: '20ms', valueBytes: 2_000, endAtUs: '1s' };
const CREATE = '1s createChangefeed changefeed=new startTs=beginning sink=blackhole://';

test('a scan that waits for a thread is not said to run', () => {
  const changefeeds = [{ id: 'old', startKey: 'u', sink: 'blackhole://' }];
  const { report } = replayIncident({
    seconds: 7,
    cluster: { ...ONE_STORE, splitKeys: ['u'], changefeeds },
    workload: [LONG_VALUES],
    set: ['cdc.scanBytesPerS=5000', 'cdc.scanConcurrency=1'],
    script: [`${CREATE} endKey=u`, '1.5s splitRegion region=2 key=x'],
  });
  expect(deliveryStateById(report.outcome, 'old').cause?.says[0]).toBe('cause.scan-queued');
});

test('a scan from timestamp 0 that keeps restarting is named', () => {
  const { report } = replayIncident({
    seconds: 7,
    cluster: { captures: [{ az: 'az-1' }] },
    workload: [LONG_VALUES],
    set: ['cdc.scanBytesPerS=20000'],
    script: [
      CREATE,
      ...[2, 3, 1, 2, 3, 1, 2].map(
        (store, i) => `${1_800 + 750 * i}ms transferLeader region=1 store=${store}`,
      ),
    ],
  });
  expect(deliveryStateById(report.outcome, 'new').cause?.says).toEqual(['cause.scan', 'store-2', 1]);
});

test('the speed limit counts the long values of rows', () => {
  const [accounts, noteBytes, bytesPerS] = [20, 2_000, 20_000];
  const { first } = replayIncident({
    seconds: 5,
    cluster: ONE_STORE,
    workload: [{ kind: 'bank', id: 'bank', threads: 1, accounts, noteBytes, thinkUs: '10s', endAtUs: '1s' }],
    set: [`cdc.scanBytesPerS=${bytesPerS}`],
    script: [CREATE],
  });
  expect(first('cdc.initialized').s - 1).toBeGreaterThan((accounts * noteBytes) / bytesPerS);
});
