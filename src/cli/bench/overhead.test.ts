// @module-tag long

import { describe, expect, test } from 'vitest';
import { ok } from '../../base/result.ts';
import { createEngine } from '../../engine/index.ts';
import { sweepText } from './overhead.ts';
import { compareWithBaseline, overheadPercent, sampleOverhead } from './overhead-runs.ts';
import type { OverheadMetrics, OverheadSetup } from './overhead-runs.ts';
import { measureCurve } from './overhead-sweeps.ts';

const BASE: OverheadMetrics = {
  opsPerS: 1_000,
  p50Ms: 3,
  p99Ms: 5,
  beforeProposeMs: 0.1,
  beforeProposeP99Ms: 0.3,
};

/** Runs a sweep in which p99 rises by this many percent for each µs. Returns the first line of its text and the values that it measured. */
function swept(percentPerUs: number): [string, number[]] {
  const curve = measureCurve([1, 4, 16, 64, 256], (value) =>
    ok(compareWithBaseline({ ...BASE, p99Ms: BASE.p99Ms * (1 + (value * percentPerUs) / 100) }, BASE)),
  );
  if (!curve.ok) throw new Error(curve.error);
  const [line = ''] = sweepText({ build: 'batch-tso', varies: 'guardUs', ...curve.value }).split('\n');
  return [line.slice(line.indexOf('the cost')), curve.value.points.map(({ value }) => value)];
}

describe('a sweep of the cost of capture', () => {
  test('stops at the first step beyond 10 %, and narrows the crossing down', () => {
    expect(swept(0.25)).toEqual(['the cost crosses 10% between 32 and 45 µs', [1, 4, 16, 32, 45, 64]]);
  });

  test('says when no step, or the first, is beyond', () => {
    expect(swept(0.01)).toEqual(['the cost stays below 10% up to 256 µs', [1, 4, 16, 64, 256]]);
    expect(swept(20)).toEqual(['the cost is above 10% from 1 µs on', [1]]);
  });
});

test('a slow lock shows before propose, a slow observer after, and a lock-free store pays for no lock', () => {
  const measure = (build: OverheadSetup['build'], costs: OverheadSetup['costs'] = {}) => {
    const run = sampleOverhead({ build, threads: 8, costs }, 1, 50_000, { createEngine });
    if (!run.ok) throw new Error(run.error);
    return run.value;
  };
  const base = measure('off');
  const slowLock = compareWithBaseline(measure('batch-tso', { guardUs: 1_000 }), base);
  expect(overheadPercent(slowLock)).toBeGreaterThan(10);
  expect(slowLock.beforeProposeMs).toBeGreaterThan(1);
  const slowObserver = compareWithBaseline(
    measure('lock-free', { guardUs: 1_000, observeEntryUs: 1_000 }),
    base,
  );
  expect(overheadPercent(slowObserver)).toBeGreaterThan(10);
  expect(slowObserver.beforeProposeMs).toBeLessThan(0.3);
});
