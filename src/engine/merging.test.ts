import { expect, test } from 'vitest';
import { replay } from './incidents/testing.ts';

/**
 * Store 4 gets its replica of Region 1 from an agent, so the leader does not know where that log begins, and prepares a merge that
 * store 4 cannot commit. Then store 4 leads the source, and store 2 needs a snapshot: one of a merging Region would not say that it
 * merges, and its owner would miss the rollback.
 */
test('a Region gives no snapshot while it is being merged', () => {
  const regions = [
    { voters: [1, 2, 3], leader: 1 },
    { voters: [1, 2, 4], leader: 4 },
  ];
  const run = replay({
    seconds: 8,
    cluster: { stores: ['az-1', 'az-2', 'az-3', 'az-3'].map((az) => ({ az })), splitKeys: ['m'], regions },
    set: ['replication.mode=broadcast', 'replication.snapshotFrom=agent'],
    script: [
      '1s fault id=f fault=cut-link from=store-1 to=store-2',
      '1.1s mergeRegion region=1',
      '3s kill process=store-1',
    ],
  });
  const prepared = run.first('region.merge-prepared').s;
  expect(run.leaders(prepared).find(({ region }) => region === 1)?.store).toBe(4);
  expect(run.all('region.merge-prepared').map(({ store }) => store)).not.toContain(2);
  expect(run.all('raft.snapshot-sent', prepared).filter(({ region }) => region === 1)).toEqual([]);
  expect(run.engine.violations).toEqual([]);
});
