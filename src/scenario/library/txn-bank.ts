import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

/** The story in which money moves between records of one table while its Regions split and change leaders. */
export const txnBankStory = defineStory({
  id: 'txn-bank',
  title: 'Percolator transactions: a bank',
  shows:
    'Six threads transfer money between ten accounts in three Regions, while the Regions split and their leaders move. The balances ' +
    'add up to 1000 in any snapshot of either cluster.',
  seed: 12,
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  cluster: { ...RECOVERY_SITE, azs: FOUR_ZONES, splitKeys: ['t1_r3', 't1_r7'] },
  config: STORY_CONFIG,
  workload: [
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 6,
      endAtUs: 6 * US_PER_S,
      thinkUs: 30 * US_PER_MS,
      lockTtlMs: 500,
    },
  ],
  commands: [
    { at: 2 * US_PER_S, do: 'splitRegion', region: 2, key: 't1_r5' },
    { at: 3 * US_PER_S, do: 'transferLeader', region: 1, store: 2 },
    { at: 4 * US_PER_S, do: 'transferLeader', region: 3, store: 1 },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Ten accounts, each a row in one table, start with 100 each. They span three Regions, so most transfers touch two.',
    },
    {
      id: 'lock',
      on: { kind: 'txn.prewrite-proposed', nth: 11 },
      caption:
        'A transfer locks both accounts before it gets a commit timestamp. The first lock is the primary: committing it commits the transaction.',
    },
    {
      id: 'conflict',
      on: { kind: 'txn.aborted', nth: 1 },
      caption:
        'Two transfers touch the same account: WriteConflict. The one that locks second rolls back, takes a new timestamp, and reads the new balance.',
    },
    {
      id: 'split',
      on: { kind: 'region.split-proposed', nth: 1 },
      caption: 'A Region splits. Its locks move with their keys, and the capture subscribes to both halves.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'Every transfer has been applied downstream as one transaction. The accounts match in both clusters.',
    },
  ],
});
