import { describe, expect, it } from 'vitest';
import { counter, TEST_CONFIG } from '../testing/mini-cluster.ts';
import type { MiniCluster } from '../testing/mini-cluster.ts';
import { checkedCluster } from '../testing/watched.ts';

const config = { ...TEST_CONFIG, raft: { ...TEST_CONFIG.raft, logGcThreshold: 50, logGcTickUs: 300_000 } };

/** The newest index up to which each store has compacted the log of Region 1. */
function compacted(c: MiniCluster): number[] {
  const upTo = [0, 0, 0];
  for (const { event } of c.trace)
    if (event.kind === 'raft.log-compacted' && event.region === 1) upTo[event.store - 1] = event.index;
  return upTo;
}

describe('the raft log', () => {
  it('is collected on all stores alike, and on an idle Region once', () => {
    const c = checkedCluster({ config, workloads: [counter(2, 60)] });
    c.run(2);
    expect(compacted(c)[0]).toBeGreaterThan(50);
    c.run(5);
    const [first = 0, ...others] = compacted(c);
    expect(others).toEqual([first, first]);
    const times = c.count('raft.log-compacted');
    c.run(10);
    expect(c.count('raft.log-compacted')).toBe(times);
  });

  it('is kept for a store that is away, also by the next leader: no snapshot is needed', () => {
    const c = checkedCluster({ config, workloads: [counter(4, 300)] });
    c.run(1.6);
    const commit = (store: number): number => c.store(store).detail(1, 1, 0, c.world.now)?.status.commit ?? 0;
    const held = commit(3);
    c.world.external(() => c.world.kill('store-3'));
    c.run(3);
    c.admin(1, { type: 'transfer-leader', toStore: 2 });
    c.run(2);
    expect(c.leaderOf(1)).toBe(2);
    // The peer had a few more entries than it knew to be committed.
    for (const upTo of compacted(c)) expect(upTo).toBeLessThan(held + 20);
    const sent = c.count('raft.snapshot-sent');
    c.world.external(() => c.world.restart('store-3'));
    c.run(3);
    expect(commit(1)).toBeGreaterThan(500);
    expect(commit(1) - commit(3)).toBeLessThan(50);
    expect(c.count('raft.snapshot-sent')).toBe(sent);
  });
});
