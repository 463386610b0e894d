import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

export const threeStreamsStory = defineStory({
  id: 'three-streams',
  title: 'Three streams, one order',
  shows:
    'A capture reassembles transactions from the streams of three Regions. Its sorter buffers each row until the lowest resolved ts ' +
    'has passed it, so one slow Region delays all of them. TiCDC only keeps a transaction atomic within one table, and only with ' +
    'transaction-atomicity=table, which is set here.',
  seed: 5,
  untilUs: 12 * US_PER_S,
  stopWhenDrained: true,
  // Keep running after a violation: the lesson on this story switches a rule off, and at the first violation no transaction is partly
  // applied yet.
  stopOnViolation: false,
  rate: 0.2,
  cluster: {
    ...bankClusterWithSink('mysql://root@mysql-1:3306/?transaction-atomicity=table'),
    splitKeys: ['t1_r3', 't1_r7'],
    captures: [{ az: 'az-1' }],
  },
  config: STORY_CONFIG,
  workload: [
    { ...TRANSFER_WORKLOAD, threads: 1, endAtUs: 8 * US_PER_S, thinkUs: 150 * US_PER_MS, sumPercent: 0 },
  ],
  commands: [
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'store-2', to: 'capture-a', ways: 'one', addUs: 600 * US_PER_MS },
    },
    { at: 6 * US_PER_S, do: 'heal', id: 'slow' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'A transfer changes two rows. Each Region sends its own rows, and its own resolved ts.',
    },
    {
      id: 'leave',
      on: { at: 2_200 * US_PER_MS },
      caption:
        'Once the watermark passes a transfer, all of its rows have arrived. They are sent together as SQL.',
    },
    {
      id: 'late',
      on: { at: 3_600 * US_PER_MS },
      caption:
        'Region 2 is delayed, so only half of some transfers has arrived. They wait above the watermark.',
    },
    {
      id: 'healed',
      on: { at: 6_000 * US_PER_MS },
      caption:
        'The link is fast again. The watermark catches up, and the transfers leave the sorter in commit order.',
    },
  ],
});
