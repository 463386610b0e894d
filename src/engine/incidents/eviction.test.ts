// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

test('an eviction hands no leader to a store that has just died (pd#3690)', () => {
  const { leaders } = replayIncident({
    seconds: 14,
    realClocks: true,
    cluster: { splitKeys: ['f', 'k', 'p', 'u'], regions: Array(5).fill({ voters: [1, 2, 3], leader: 1 }) },
    workload: [WRITE_ONLY_WORKLOAD],
    script: ['5s kill process=store-3', '10s evictLeader store=1'],
  });
  expect(leaders(10).map(({ store }) => store)).toEqual([2, 2, 2, 2, 2]);
});
