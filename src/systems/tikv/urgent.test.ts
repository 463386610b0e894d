import { expect, test } from 'vitest';
import { asRegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { Region } from '../../model/region.ts';
import type { OperatorStep } from '../pd/msg.ts';
import { MiniCluster } from '../testing/mini-cluster.ts';

/** With no writes, followers learn a commit that is not broadcast at once only from the next heartbeat, up to 0.2 s later. */
const AT_ONCE_S = 0.03;

function quiet(splitKeys: readonly string[] = []): MiniCluster {
  const c = new MiniCluster({ splitKeys });
  c.run(2.02);
  return c;
}

/** Region 1 as each store has applied it. */
const everywhere = (c: MiniCluster): (Region | null)[] =>
  ([1, 2, 3] as const).map((store) => c.regionOn(store, 1));

test('a Region that nobody writes to is split on all stores at once, and the new one has a leader', () => {
  const c = quiet();
  c.admin(1, { type: 'split', splitKeys: [encodeRawKey('m')] });
  c.run(AT_ONCE_S);
  expect(everywhere(c).map((region) => region?.epoch.version)).toEqual([2, 2, 2]);
  expect(c.leaderOf(asRegionId(100))).toBe(1);
});

test('so is a change of its peers', () => {
  const c = quiet();
  c.admin(1, { type: 'remove-peer', store: 3 });
  c.run(2 * AT_ONCE_S);
  expect(everywhere(c).map((region) => region?.peers.length)).toEqual([2, 2, undefined]);
});

test('so is a merge: prepared, committed and the source gone from all stores', () => {
  const c = quiet(['m']);
  const target = c.regionOn(2, 2);
  if (target === null) throw new Error('no target');
  c.admin(1, { type: 'merge', target });
  // Pending merges are tried at each tick, every 0.1 s.
  while (c.count('region.merge-prepared') === 0) c.run(0.001);
  c.run(AT_ONCE_S);
  expect(everywhere(c)).toEqual([null, null, null]);
});

test('a new Region has a leader at once though the old leader hands over before it applies the split', () => {
  const c = quiet();
  c.world.external(() =>
    c.world.beginFault('f', [{ type: 'lane-stalled', process: 'store-1', lane: 'apply', tag: 'region:1' }]),
  );
  c.admin(1, { type: 'split', splitKeys: [encodeRawKey('m')] });
  while (c.regionOn(2, asRegionId(100)) === null) c.run(0.0005);
  // PD itself would wait for the end of the split.
  const order: OperatorStep = {
    kind: 'pd.operator-step',
    bytes: 64,
    operator: 0,
    region: 1,
    epoch: { confVer: 1, version: 1 },
    step: { type: 'transfer-leader', toStore: 2 },
  };
  c.world.external(() => c.world.inject('store-1', order));
  c.run(AT_ONCE_S);
  expect([c.leaderOf(1), c.leaderOf(asRegionId(100))]).toEqual([2, 2]);
});
