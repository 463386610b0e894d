import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_LOCKS } from '../workloads/locks.ts';
import { RAWKV_CASE_CONFIG, THREE_STORES } from './matrix.ts';
import { defineStory } from './story.ts';

/** The story of tikv#13550: the later of two compare-and-swaps on one key gets the smaller timestamp. */
export const casOrderStory = defineStory({
  id: 'h9-cas-order',
  title: 'Compare-and-swap: one lock, two holders',
  shows:
    'Eight threads compete for one lock using compare-and-swap, and each swap waits 0.3 ms for the store’s busy scheduler. A swap gets ' +
    'its timestamp while holding the key’s latch, so timestamps follow execution order. Without R-TS-IN-LATCH, a swap that is ' +
    'overtaken before it gets the latch succeeds with the smaller timestamp. Its value is never visible, and a second thread acquires ' +
    'the lock.',
  cluster: { ...THREE_STORES, captures: [], recovery: null, changefeeds: [] },
  // Simulate a busy scheduler pool: a command waits about as long for a thread as for the network.
  config: { ...RAWKV_CASE_CONFIG, store: { ...RAWKV_CASE_CONFIG.store, scheduleUs: 300 } },
  workload: [
    {
      ...DEFAULT_LOCKS,
      kind: 'locks',
      id: 'locks',
      threads: 8,
      startAtUs: 600 * US_PER_MS,
      endAtUs: 3 * US_PER_S,
      thinkUs: 3 * US_PER_MS,
    },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'The lock is a key. A thread takes it by swapping “free” for its own name, and releases it by swapping back.',
    },
    {
      id: 'first',
      on: { kind: 'client.acked', nth: 1 },
      caption:
        'The other threads find the lock taken and retry. The key’s latch lets only one swap at a time read, compare and write.',
    },
    {
      id: 'finished',
      on: { kind: 'workload.finished', nth: 1 },
      caption:
        'Each thread acquired the lock only after the previous holder released it. Now break it, and look for the swap whose value is never read.',
    },
  ],
  untilUs: 4 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.05,
});
