// @module-tag long

import { describe, expect, it } from 'vitest';
import type { SystemConfig } from '../../model/config.ts';
import { counter, TEST_CONFIG } from '../testing/mini-cluster.ts';
import type { MiniCluster } from '../testing/mini-cluster.ts';
import { checkedCluster } from '../testing/watched.ts';

const LOAD = { ...counter(4, 600), thinkUs: 5_000 };

function acked(c: MiniCluster, seconds: number): number {
  const before = c.count('client.acked');
  c.run(seconds);
  return c.count('client.acked') - before;
}

function stalled(store: number, config: SystemConfig = TEST_CONFIG): MiniCluster {
  const c = checkedCluster({ config, workloads: [LOAD] });
  c.run(3);
  expect(c.leaderOf(1)).toBe(1);
  c.world.external(() => c.world.beginFault('disk', [{ type: 'disk-stalled', process: `store-${store}` }]));
  return c;
}

describe('a leader whose disk hangs', () => {
  it('goes on answering what the other two have on disk', () => {
    const well = acked(stalled(3), 1);
    expect(well).toBeGreaterThan(100);
    expect(acked(stalled(1), 1)).toBeGreaterThan(0.9 * well);
  });

  it('stops after as many entries as the limit says', () => {
    const config = { ...TEST_CONFIG, raft: { ...TEST_CONFIG.raft, maxApplyUnpersisted: 50 } };
    const c = stalled(1, config);
    // Reads go on until all clients wait for a write.
    expect(acked(c, 1)).toBeLessThan(110);
    c.world.external(() => c.world.healFault('disk'));
    expect(acked(c, 1)).toBeGreaterThan(100);
  });

  it('answers nothing without it', () => {
    const config = { ...TEST_CONFIG, raft: { ...TEST_CONFIG.raft, maxApplyUnpersisted: 0 } };
    expect(acked(stalled(1, config), 1)).toBeLessThan(5);
  });

  it('finds after a crash all that it had applied, and follows', () => {
    const c = stalled(1);
    c.run(1);
    const applied = c.store(1).detail(1, 1, 0, c.world.now)?.status.applied ?? 0;
    c.world.external(() => {
      c.world.kill('store-1');
      c.world.healFault('disk');
      c.world.restart('store-1');
    });
    expect(c.store(1).detail(1, 1, 0, c.world.now)?.status.applied).toBe(applied);
    for (let i = 0; i < 40 && c.count('workload.finished') === 0; i++) c.run(0.5);
    expect(c.count('workload.finished')).toBe(1);
  });
});
