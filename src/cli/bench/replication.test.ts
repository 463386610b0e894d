// @module-tag long

import { describe, expect, it } from 'vitest';
import { engineOf } from '../../engine/testing.ts';
import type { Report } from '../../model/report.ts';
import {
  compareReplicationModes,
  expectedCrossZoneSaving,
  placementScenario,
  BENCH_REPLICA_PLACEMENTS,
} from './replication.ts';

/** Returns the report of a shortened run, with about 350 writes after the election. */
function reportOf(...args: Parameters<typeof placementScenario>): Report {
  const scenario = placementScenario(...args);
  const workload = scenario.workload.map((each) =>
    each.kind === 'mixed' ? { ...each, endAtUs: each.startAtUs + 600_000 } : each,
  );
  const engine = engineOf({ ...scenario, workload, untilUs: 2_300_000 }, false);
  engine.advance(2_300_000);
  return engine.report();
}

describe('one copy per zone', () => {
  it('is expected to save nothing with one replica per zone, and half with two', () => {
    expect(
      BENCH_REPLICA_PLACEMENTS.map((placement) => Number(expectedCrossZoneSaving(placement).toFixed(2))),
    ).toEqual([0, 0.33, 0.5, 0.5, 0.67, 0.33, 0.5]);
  });

  it.each(BENCH_REPLICA_PLACEMENTS)('saves what the formula says: $name', (placement) => {
    const before = reportOf(placement, 'leader', 1_000, 7);
    const after = reportOf(placement, 'broadcast', 1_000, 7);
    const { saved, expected } = compareReplicationModes(placement, 1_000, before, after);
    expect(after.ok && before.ok).toBe(true);
    expect(after.workload.acked).toBeGreaterThan(300);
    expect(Math.abs(saved - expected)).toBeLessThan(0.02);
  });
});
