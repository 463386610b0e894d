import { describe, expect, it } from 'vitest';
import { must } from '../../base/assert.ts';
import type { SystemConfig } from '../../model/config.ts';
import { TEST_CONFIG } from '../testing/mini-cluster.ts';
import type { MiniCluster } from '../testing/mini-cluster.ts';
import { checkedCluster } from '../testing/watched.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';

/** Minutes and hours of the real settings, as seconds. */
const SHORT_TIMEOUT: SystemConfig = {
  ...TEST_CONFIG,
  store: { ...TEST_CONFIG.store, abnormalLeaderMissingUs: 2_000_000, maxLeaderMissingUs: 4_000_000 },
};

/** Returns the reason why a peer was destroyed, or '' while it exists. */
function reasonOf(c: MiniCluster, store: number, region: number): string {
  for (const { event } of c.trace)
    if (event.kind === 'region.destroyed' && event.store === store && event.region === region)
      return formatStatement(event.reason, english);
  return '';
}

describe('a peer that nobody leads any more', () => {
  it('asks PD where no other store can be reached, and is destroyed as removed', () => {
    const c = checkedCluster({ config: SHORT_TIMEOUT, stores: 4, replicas: 3 });
    c.run(1);
    c.admin(1, { type: 'add-peer', store: 4 });
    c.run(2);
    for (const other of [1, 2, 3])
      c.world.external(() =>
        c.world.beginFault(`cut-${other}`, [
          { type: 'link-cut', from: 'store-4', to: `store-${other}` },
          { type: 'link-cut', from: `store-${other}`, to: 'store-4' },
        ]),
      );
    c.run(0.5);
    c.admin(1, { type: 'remove-peer', store: 4 });
    c.run(12);
    expect(c.regionOn(4, 1)).toBeNull();
    expect(reasonOf(c, 4, 1)).toBe('PD reports that it was removed');
  });

  it('asks PD also as a learner, which never forgets its leader', () => {
    const c = checkedCluster({ config: SHORT_TIMEOUT, stores: 4, replicas: 3 });
    c.run(1);
    c.admin(1, { type: 'add-peer', store: 4, learner: true });
    c.run(2);
    expect(c.regionOn(4, 1)?.peers.at(-1)?.role).toBe('learner');
    for (const other of [1, 2, 3])
      c.world.external(() =>
        c.world.beginFault(`cut-${other}`, [{ type: 'link-cut', from: `store-${other}`, to: 'store-4' }]),
      );
    c.admin(1, { type: 'remove-peer', store: 4 });
    c.run(12);
    expect(reasonOf(c, 4, 1)).toBe('PD reports that it was removed');
  });

  it('stays where PD says that it is still a member', () => {
    const c = checkedCluster({ config: SHORT_TIMEOUT });
    c.run(1);
    for (const other of [1, 2])
      c.world.external(() =>
        c.world.beginFault(`cut-${other}`, [
          { type: 'link-cut', from: 'store-3', to: `store-${other}` },
          { type: 'link-cut', from: `store-${other}`, to: 'store-3' },
        ]),
      );
    c.run(15);
    expect(c.regionOn(3, 1)).not.toBeNull();
    for (const other of [1, 2]) c.world.external(() => c.world.healFault(`cut-${other}`));
    c.run(3);
    expect(reasonOf(c, 3, 1)).toBe('');
    expect(c.store(3).detail(1, 1, 0, c.world.now)?.status.lead).toBe(c.leaderOf(1));
  });

  it('stays where it missed a whole merge, until the target on its store has absorbed it', () => {
    const c = checkedCluster({ config: SHORT_TIMEOUT, splitKeys: ['h'] });
    c.run(1);
    c.world.external(() =>
      c.world.beginFault('f', [{ type: 'lane-stalled', process: 'store-3', lane: 'apply' }]),
    );
    c.admin(1, { type: 'merge', target: must(c.regionOn(1, 2), 'region 2') });
    // Long enough for it to ask the other stores, which have only a tombstone.
    c.run(12);
    expect(c.regionOn(1, 1)).toBeNull();
    expect(reasonOf(c, 3, 1)).toBe('');
    c.world.external(() => c.world.healFault('f'));
    c.run(3);
    expect(reasonOf(c, 3, 1)).toContain('merged');
    expect(c.regionOn(3, 2)?.startKey).toBe('');
  });

  it('is destroyed where its Region was merged away and the target has left its store', () => {
    const c = checkedCluster({ config: SHORT_TIMEOUT, stores: 4, replicas: 3, splitKeys: ['h'] });
    c.run(1);
    // Store 2 leads the target. It proposes the CommitMerge only once store 3 cannot hear it.
    c.world.external(() =>
      c.world.beginFault('f', [{ type: 'lane-stalled', process: 'store-2', lane: 'apply', tag: 'region:1' }]),
    );
    c.admin(1, { type: 'merge', target: must(c.regionOn(1, 2), 'region 2') });
    c.run(0.5);
    c.world.external(() => {
      c.world.beginFault('cut', [{ type: 'link-cut', from: 'store-2', to: 'store-3' }]);
      c.world.healFault('f');
    });
    c.run(2);
    expect(c.regionOn(1, 1)).toBeNull();
    expect(c.regionOn(3, 1)).not.toBeNull();
    c.admin(2, { type: 'add-peer', store: 4 });
    c.run(2);
    c.admin(2, { type: 'remove-peer', store: 3 });
    c.run(2);
    c.world.external(() => c.world.healFault('cut'));
    c.run(5);
    expect(c.regionOn(3, 2)).toBeNull();
    c.run(8);
    expect(reasonOf(c, 3, 1)).toBe('it was removed in the meantime');
    expect(c.regionOn(4, 2)?.startKey).toBe('');
  });
});
