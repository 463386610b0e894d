import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { TWO_ACCOUNT_SPLIT_KEYS, slowLinkToFirstStore, twoAccountWorkload } from './txn-parts.ts';

/** The story of a prewrite that arrives after its transaction was rolled back for lack of that lock (TiKV, actions::check_txn_status). */
export const latePrewriteStory = defineStory({
  id: 'late-lock',
  title: 'A prewrite arrives after its rollback',
  shows:
    'The prewrite of a primary is delayed so long that a reader finds the other lock, checks the primary, and rolls the transaction back. The rollback ' +
    'leaves a record (R-TXN-ROLLBACK-RECORD), so the late prewrite is rejected. Without the rule it succeeds, the client commits, and half of the transfer ' +
    'is missing.',
  seed: 5,
  untilUs: 9 * US_PER_S,
  stopWhenDrained: true,
  cluster: { splitKeys: TWO_ACCOUNT_SPLIT_KEYS, clients: 2 },
  config: STORY_CONFIG,
  workload: [
    twoAccountWorkload({ endAtUs: 6 * US_PER_S, lockTtlMs: 500 }),
    twoAccountWorkload({
      id: 'auditor',
      startAtUs: 4_400 * US_PER_MS,
      endAtUs: 4_500 * US_PER_MS,
      thinkUs: 30 * US_PER_MS,
      sumPercent: 100,
    }),
  ],
  commands: [slowLinkToFirstStore(900 * US_PER_MS), { at: 4_500 * US_PER_MS, do: 'heal', id: 'slow' }],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Account 0 is in Region 1, and account 1 in Region 2. The client’s link to store 1 has 0.9 s of extra delay, and locks expire after half a second.',
    },
    {
      id: 'locked',
      on: { kind: 'txn.prewrite-proposed', nth: 2, region: 2 },
      caption:
        'A transfer locks account 1. The prewrite of its primary, account 0, is still in flight to store 1.',
    },
    {
      id: 'blocked',
      on: { kind: 'txn.blocked', nth: 1, process: 'client-2' },
      caption:
        'Another client sums the accounts and finds the lock. It has expired, so the client checks the transaction’s status at the primary.',
    },
    {
      id: 'rolled-back',
      on: { kind: 'txn.resolved', nth: 1, process: 'client-2' },
      caption:
        'The primary has neither a lock nor a commit. The transfer is rolled back, and account 0 gets a rollback record although it was never locked.',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption: 'The link is fast again, but the earlier messages are still in flight.',
    },
    {
      id: 'refused',
      on: { kind: 'txn.refused', nth: 1, region: 1 },
      caption:
        'Now the prewrite of account 0 arrives. The rollback record rejects it, and the client retries the transfer.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The total balance stayed correct throughout. Now break it.',
    },
  ],
  rate: 0.1,
});
