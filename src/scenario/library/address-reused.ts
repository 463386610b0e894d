import { NO_SAFE_INTERVAL_CONFIG, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { at } from './scripted-story.ts';
import { story } from './story.ts';

export const addressReused = story({
  id: 'address-reused',
  title: 'A new store at an old address (tiflow#12162)',
  shows:
    'Store 1 is removed, and its machine rejoins as store 5. The capture has had a stream to that address before, and must now use the new store id. ' +
    'Without R-STORE-ID it keeps asking for store 1, and the lag grows for ever.',
  seed: 1,
  cluster: CDC_CLUSTER,
  config: NO_SAFE_INTERVAL_CONFIG,
  workload: [mixedTraffic({ threads: 2, endAtUs: at(7), thinkUs: at(0.1) })],
  commands: [
    { at: at(1), do: 'addStore', az: 'az-1' },
    { at: at(1.5), do: 'deleteStore', store: 1 },
    { at: at(3.5), do: 'addStore', az: 'az-1', addressOf: 1 },
    { at: at(4), do: 'deleteStore', store: 4 },
    { at: at(6), do: 'transferLeader', region: 1, store: 5 },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 leads, and streams its changes to the capture.' },
    {
      id: 'leaves',
      on: { at: at(1.5) },
      caption: 'Store 1 is decommissioned, and store 4 replaces it.',
    },
    {
      id: 'joins',
      on: { at: at(3.5) },
      caption:
        'Its machine is wiped and rejoins as store 5, with a new id at the old address. It will replace store 4.',
    },
    {
      id: 'leads',
      on: { at: at(6) },
      caption:
        'Store 5 becomes the leader. The capture reconnects to the known address, and asks for the new id.',
    },
  ],
  untilUs: at(9),
  rate: 0.4,
});
