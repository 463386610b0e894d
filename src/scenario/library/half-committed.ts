import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { TWO_ACCOUNT_SPLIT_KEYS, slowLinkToFirstStore, twoAccountWorkload } from './txn-parts.ts';

/** The story of a client that dies after sending the commit of only one key of its transaction (Percolator §2.2). */
export const halfCommittedStory = defineStory({
  id: 'half-committed',
  title: 'Two-phase commit: the client dies halfway',
  shows:
    'A client crashes while its primary key’s commit is in flight. The primary alone determines the outcome (R-TXN-PRIMARY-FIRST): no ' +
    'other key commits before it, so any client that finds the locks can roll the transaction back. Without the rule, account 1 ' +
    'commits but account 0 does not, leaving a partial transfer.',
  seed: 2,
  untilUs: 9 * US_PER_S,
  stopWhenDrained: true,
  cluster: { splitKeys: TWO_ACCOUNT_SPLIT_KEYS, clients: 2 },
  config: STORY_CONFIG,
  workload: [
    twoAccountWorkload({ endAtUs: 3 * US_PER_S }),
    twoAccountWorkload({
      id: 'auditor',
      startAtUs: 4 * US_PER_S,
      endAtUs: 6 * US_PER_S,
      thinkUs: 200 * US_PER_MS,
      sumPercent: 100,
    }),
  ],
  commands: [
    slowLinkToFirstStore(600 * US_PER_MS),
    {
      at: 3_500 * US_PER_MS,
      do: 'fault',
      id: 'cut',
      fault: 'cut-link',
      with: { from: 'client-1', to: 'store-1' },
    },
    { at: 3_600 * US_PER_MS, do: 'kill', process: 'client-1' },
    { at: 6 * US_PER_S, do: 'heal', id: 'slow' },
    { at: 6 * US_PER_S, do: 'heal', id: 'cut' },
    { at: 6 * US_PER_S, do: 'restart', process: 'client-1' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Account 0 is in Region 1, and account 1 in Region 2. The client’s link to store 1, Region 1’s leader, has 0.6 s of extra latency.',
    },
    {
      id: 'locked',
      on: { kind: 'txn.prewrite-proposed', nth: 2, region: 1 },
      caption:
        'A transfer has locked both accounts. The client gets a commit ts and sends the commit of the primary, account 0, over the slow link. Account 1 waits for the reply.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'The link fails with the commit in flight, and then the client crashes. Two locks remain.',
    },
    {
      id: 'blocked',
      on: { kind: 'txn.blocked', nth: 1, process: 'client-2' },
      caption:
        'Another client finds the locks. They have not expired, so it reads the older balances. The transfer could now commit only after that read.',
    },
    {
      id: 'rolled-back',
      on: { kind: 'txn.rollback-proposed', nth: 1 },
      caption:
        'The locks have expired, and the primary is not committed. The reader rolls it back, and the whole transfer with it.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The sum has not changed. Now break it.',
    },
  ],
  rate: 0.1,
});
