import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

/** The scenario of async commit, whose commit ts is computed from its locks instead of being fetched from PD. */
export const asyncCommitStory = defineStory({
  id: 'async-commit',
  title: 'Async commit: committed once all locks are in place',
  shows:
    'With async commit, a transaction is committed once all its locks are written, and its commit ts is their largest min_commit_ts. ' +
    'Each store picks a min_commit_ts above every earlier read and resolved ts, and makes a lock visible to readers before it is in ' +
    'the log. Here the storage layer of store 1 stalls for a second. R-TXN-MAX-TS, R-TXN-MEMORY-LOCK and R-TXN-TRACK-LOCKS keep reads ' +
    'and the changefeed correct during the stall.',
  seed: 3,
  untilUs: 10 * US_PER_S,
  stopWhenDrained: true,
  cluster: { ...RECOVERY_SITE, azs: FOUR_ZONES, splitKeys: ['t1_r5'] },
  config: STORY_CONFIG,
  workload: [
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 10,
      endAtUs: 5 * US_PER_S,
      thinkUs: 30 * US_PER_MS,
      asyncCommit: true,
    },
  ],
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'stall',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'storage' },
    },
    { at: 3 * US_PER_S, do: 'heal', id: 'stall' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Money moves between ten accounts in two Regions. The commit ts is computed from the locks instead of being requested from PD.',
    },
    {
      id: 'stalled',
      on: { kind: 'fault.began', nth: 1 },
      caption:
        'The storage layer of store 1 stalls. New locks are only in its memory, but readers still see them, and the resolved ts waits.',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption:
        'The locks reach the log, and their transactions commit with timestamps above every earlier read.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The total balance stayed correct throughout, in both clusters.',
    },
  ],
  rate: 0.1,
});
