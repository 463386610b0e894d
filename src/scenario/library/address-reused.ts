import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { atSeconds } from './scripted-story.ts';
import { defineStory } from './story.ts';

export const addressReusedStory = defineStory({
  id: 'address-reused',
  title: 'A new store at an old address (tiflow#12162)',
  shows:
    'Store 1 is removed, and its machine rejoins as store 5. The capture has connected to that address before, and must now use the ' +
    'new store ID. Without R-STORE-ID, it keeps sending requests for store 1, and the lag grows indefinitely.',
  seed: 1,
  cluster: CDC_CLUSTER,
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [mixedTraffic({ threads: 2, endAtUs: atSeconds(7), thinkUs: atSeconds(0.1) })],
  commands: [
    { at: atSeconds(1), do: 'addStore', az: 'az-1' },
    { at: atSeconds(1.5), do: 'deleteStore', store: 1 },
    { at: atSeconds(3.5), do: 'addStore', az: 'az-1', addressOf: 1 },
    { at: atSeconds(4), do: 'deleteStore', store: 4 },
    { at: atSeconds(6), do: 'transferLeader', region: 1, store: 5 },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 is the leader, and streams its changes to the capture.' },
    {
      id: 'leaves',
      on: { at: atSeconds(1.5) },
      caption: 'Store 1 is decommissioned, and store 4 replaces it.',
    },
    {
      id: 'joins',
      on: { at: atSeconds(3.5) },
      caption:
        'Its machine is wiped and rejoins as store 5, with a new ID at the old address. It will replace store 4.',
    },
    {
      id: 'leads',
      on: { at: atSeconds(6) },
      caption:
        'Store 5 becomes the leader. The capture reconnects to the same address, using the new store ID.',
    },
  ],
  untilUs: atSeconds(9),
  rate: 0.4,
});
