// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './incidents/testing.ts';

test('a follower traces the commit of entries that arrive together with a snapshot', () => {
  // The snapshot is so slow that the leader stops waiting and sends the next entry. Pausing the store makes it receive both in one poll.
  const { all, first, engine } = replayIncident({
    seconds: 12,
    workload: [{ ...WRITE_ONLY_WORKLOAD, endAtUs: '1.5s' }],
    set: ['raft.logGcCountLimit=8', 'raft.logGcTickUs=300ms', 'net.keepaliveTimeoutUs=13s'],
    script: [
      '0.5s kill process=store-3',
      '1.9s fault id=slow fault=slow-link from=store-1 to=store-3 ways=one addUs=3500000',
      '2s restart process=store-3',
      '6.5s put key=a value=late',
      '8s heal id=slow',
      '8.95s pause process=store-3',
      '11.6s resume process=store-3',
    ],
  });
  const snapshot = first('raft.snapshot-applied', 2);
  const commit = all('raft.committed', 2).find(({ store, index }) => store === 3 && index > snapshot.index);
  expect(commit?.s).toBeLessThan(snapshot.s);
  expect(engine.violations).toEqual([]);
});
