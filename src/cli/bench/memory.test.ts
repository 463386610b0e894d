// @module-tag long

import { expect, test } from 'vitest';
import { partOf } from '../../../tests/matrix.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { extremeScenario, measureMemory, BENCH_MEMORY_BUDGET_BYTES } from './memory.ts';

// These seeds used the most memory in `raftide bench memory`. The margin is needed because a run stops only after the event that exceeded
// its memory budget, and compiled code is on the heap too.
test.each(partOf([27, 24, 61, 48, 67, 2, 69, 10, 66, 44]))(
  'the extreme document %i holds no more than it counts, and stays within its budget @full',
  (seed) => {
    const { counted, real } = measureMemory(extremeScenario(seed));
    expect(real).toBeLessThan(1.25 * counted);
    expect(real).toBeLessThan(1.25 * BENCH_MEMORY_BUDGET_BYTES);
  },
);

test.each([
  [
    'kafka://kafka-1:9092/raw?protocol=open-protocol',
    { kind: 'mixed', readPercent: 0, valueBytes: 1_048_576 },
  ],
  ['mysql://root@mysql-1:3306/', { kind: 'bank', accounts: 2, sumPercent: 0, noteBytes: 1_048_576 }],
])('values of a megabyte that reach %s take no more memory than is counted', (sink, load) => {
  const scenario = parseScenario({
    v: 1,
    id: 'large-values',
    untilUs: '30s',
    cluster: { captures: [{ az: 'az-1' }], changefeeds: [{ id: 'cf-1', sink }] },
    config: { cdc: { minTsIntervalUs: '200ms' }, ticdc: { safeIntervalUs: 0 } },
    workload: [{ id: 'load', threads: 1, thinkUs: '2s', ...load }],
  });
  if (!scenario.ok) throw new Error(scenario.error);
  const { counted, real } = measureMemory(scenario.value);
  expect(counted).toBeGreaterThan(BENCH_MEMORY_BUDGET_BYTES);
  expect(real).toBeLessThan(1.25 * counted);
});
