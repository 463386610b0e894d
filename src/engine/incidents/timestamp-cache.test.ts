// @module-tag long

import { describe, expect, test } from 'vitest';
import { partOf } from '../../../tests/matrix.ts';
import type { SystemConfig } from '../../model/config.ts';
import { US_PER_S } from '../../model/time.ts';
import { CATALOGUE } from '../../scenario/library/catalogue.ts';
import { engineOf, storyOf } from '../testing.ts';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

function reportOf(id: string, change: Partial<SystemConfig['causalTs']>, untilUs = storyOf(id).untilUs) {
  const { config } = storyOf(id);
  const engine = engineOf(
    storyOf(id, { config: { ...config, causalTs: { ...config.causalTs, ...change } } }),
    false,
  );
  engine.advance(untilUs);
  return engine.report();
}

test('an empty cache does not stop the resolved ts', () => {
  const { outcome, latency } = reportOf('ycsb-a', { batchMin: 2, batchMax: 2 }, 5 * US_PER_S);
  expect(outcome.safety.violated).toEqual([]);
  expect(latency.checkpointLag?.maxMs).toBeLessThan(1_500);
});

describe('without a cache', () => {
  const run = (cache: boolean, script: readonly string[] = []) =>
    replayIncident({
      seconds: 4,
      cluster: { pd: { az: 'az-3' }, distances: [{ between: ['az-1', 'az-3'], roundTripUs: '20ms' }] },
      workload: [{ ...WRITE_ONLY_WORKLOAD, threads: 1 }],
      set: [`causalTs.cache=${cache}`],
      script,
    });

  test('a write takes one round trip to PD more', () => {
    const [cached = 0, asking = 0] = [true, false].map((cache) => run(cache).report.latency.write?.p50Ms);
    expect(Math.abs(asking - cached - 20)).toBeLessThan(2);
  });

  test('no write is stamped while PD is down', () => {
    const stamped = (cache: boolean) => run(cache, ['2s kill process=pd-1']).all('raw.stamped', 2.1).length;
    expect(stamped(true)).toBeGreaterThan(10);
    expect(stamped(false)).toBe(0);
  });

  test('a compare-and-swap asks PD inside its latch', () => {
    const { outcome } = reportOf('h9-cas-order', { cache: false }, 2 * US_PER_S);
    expect(outcome).toMatchObject({ result: 'ok', service: { failed: 0 } });
    expect(outcome.service.answered).toBeGreaterThan(20);
  });

  const CASES = CATALOGUE.map(({ id }) => id).filter((id) => id.startsWith('rawkv-case'));
  test.each(partOf(CASES, 5))('%s holds', (id) => {
    expect(reportOf(id, { cache: false })).toMatchObject({
      outcome: { result: 'ok' },
      downstream: { equal: true },
    });
  });
});
