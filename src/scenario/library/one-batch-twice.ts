import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of migration#194: one batch writes the same key twice. */
export const duplicateKeyBatchStory = defineStory({
  id: 'one-batch-twice',
  title: 'A batch writes the same key twice',
  shows:
    'All key-value pairs in a batch share one timestamp. If a batch contains a key twice, the store keeps the later value. The capture ' +
    'receives both, so its sorter must keep equal timestamps in arrival order (R-STABLE-TIE). An unstable heap swaps them, and the ' +
    'downstream cluster keeps the wrong value.',
  cluster: CDC_CLUSTER,
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [mixedTraffic({ thinkUs: 200 * US_PER_MS, endAtUs: 4 * US_PER_S })],
  commands: [
    { at: 2 * US_PER_S, do: 'batchPut', pairs: 'a=one,b=one,c=one' },
    { at: 3 * US_PER_S, do: 'batchPut', pairs: 'a=two,b=two,a=three' },
    { at: 4 * US_PER_S, do: 'get', key: 'a' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'One Region, and a capture that subscribes to it.' },
    {
      id: 'once',
      on: { at: 2 * US_PER_S },
      caption: 'A batch of three keys is one request, one log entry and one timestamp.',
    },
    {
      id: 'twice',
      on: { at: 3 * US_PER_S },
      caption: 'This batch writes key a twice. Upstream keeps the second value.',
    },
    {
      id: 'sent',
      on: { at: 3_500 * US_PER_MS },
      caption:
        'The capture has both values of key a with the same timestamp, and writes them in arrival order.',
    },
  ],
  untilUs: 7 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.3,
});
