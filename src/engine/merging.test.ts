// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident } from './incidents/testing.ts';

/**
 * Store 5 catches up on Region 1 by a snapshot from an agent, so the leader does not know where that log begins, and prepares a merge that
 * store 5 cannot commit. Then store 5 leads the source, and store 2 needs a snapshot. A snapshot of a merging Region would not say that it
 * is merging, and its receiver would miss the rollback.
 */
test('a Region gives no snapshot while it is being merged', () => {
  const stores = ['az-1', 'az-2', 'az-3', 'az-3', 'az-3'].map((zone) => ({ az: zone }));
  const region = { voters: [1, 2, 3, 4, 5], leader: 1 };
  const run = replayIncident({
    seconds: 8,
    cluster: { stores, replicas: 5, splitKeys: ['m'], regions: [region, region] },
    set: ['replication.mode=broadcast', 'replication.snapshotFrom=agent', 'raft.logGcCountLimit=8'],
    script: [
      '0.3s kill process=store-5',
      ...[1, 2, 3, 4, 5, 6, 7, 8].map((n) => `0.4s put key=a value=${n}`),
      '1.4s fault id=f fault=cut-link from=store-1 to=store-2',
      '1.5s put key=a value=9',
      '1.6s restart process=store-5',
      '1.9s transferLeader region=2 store=5',
      '2.3s mergeRegion region=1',
      '3s kill process=store-1',
    ],
  });
  const prepared = run.first('region.merge-prepared').s;
  expect(run.leaders(prepared).find((each) => each.region === 1)?.store).toBe(5);
  expect(run.all('region.merge-prepared').map(({ store }) => store)).not.toContain(2);
  expect(run.all('raft.snapshot-sent', prepared).filter((each) => each.region === 1)).toEqual([]);
  expect(run.engine.violations).toEqual([]);
});
