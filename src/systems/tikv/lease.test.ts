import { expect, test } from 'vitest';
import { TEST_CONFIG } from '../testing/mini-cluster.ts';
import { watched } from '../testing/watched.ts';

test('a leader renews its lease though nobody reads or writes, until it sleeps', () => {
  const c = watched({});
  c.run(1);
  const left = (): number => c.store(1).detail(1, 1, 0, c.world.now)?.leaseLeftUs ?? 0;
  for (let i = 0; i < 50; i++) {
    c.run(0.05);
    expect(left()).toBeGreaterThan(0);
  }
  const asleep = watched({ config: { ...TEST_CONFIG, raft: { ...TEST_CONFIG.raft, hibernate: true } } });
  asleep.run(6);
  expect(asleep.store(1).status(asleep.world.now).peers[0]?.note).toBe('hibernated');
});
