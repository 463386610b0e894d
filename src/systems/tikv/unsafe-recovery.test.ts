import { expect, it } from 'vitest';
import type { RemoveFailedStores } from '../pd/msg.ts';
import { counter, TEST_CONFIG } from '../testing/mini-cluster.ts';
import { checkedCluster } from '../testing/watched.ts';

it('two of five voters go on without the others, and both know it from the log', () => {
  const config = { ...TEST_CONFIG, store: { ...TEST_CONFIG.store, storeHeartbeatUs: 200_000 } };
  const c = checkedCluster({ stores: 5, replicas: 5, workloads: [counter(4, 30)], config });
  c.run(6);
  c.world.external(() => {
    for (const store of [1, 2, 3]) c.world.kill(`store-${store}`);
  });
  c.run(4);
  expect(c.leaderOf(1)).toBe(0);
  const order: RemoveFailedStores = { kind: 'pd.remove-failed-stores', bytes: 32, stores: [1, 2, 3] };
  c.world.external(() => c.world.inject('pd-1', order));
  c.run(6);
  expect([4, 5]).toContain(c.leaderOf(1));
  const roles = ([4, 5] as const).map((store) =>
    c.regionOn(store, 1)?.peers.map(({ storeId, role }) => `${storeId} ${role}`),
  );
  expect(roles[0]).toEqual(roles[1]);
  expect(roles[0]).toEqual(['4 voter', '5 voter']);
  expect(c.regionOn(4, 1)?.epoch).toEqual(c.regionOn(5, 1)?.epoch);
});
