// @module-tag long

import { expect, test } from 'vitest';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from '../../scenario/document/defaults.ts';
import { measureZoneLoss } from './zone-loss.ts';

test.each([0, 1, 2])('any zone may die: seed %i @full', (seed) => {
  for (const [config, withinMs] of [
    [DEFAULT_CONFIG, 30_000],
    [FAST_TIMERS_CONFIG, 5_000],
  ] as const) {
    const { ok, writesMs, lagMs } = measureZoneLoss(seed, config);
    expect(ok).toBe(true);
    expect(writesMs).toBeGreaterThan(0);
    expect(writesMs).toBeLessThan(withinMs);
    expect(lagMs).toBeLessThan(2 * withinMs);
  }
});
