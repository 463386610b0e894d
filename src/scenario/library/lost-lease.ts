import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const lostLeaseStory = defineStory({
  id: 'lost-lease',
  title: 'A capture loses its lease',
  shows:
    'Capture B is partitioned from etcd only. Once its lease has expired by its own clock, it must stop before another capture takes ' +
    'over its spans. Without R-SUICIDE, it keeps running, and two captures write the same keys.',
  seed: 16,
  cluster: {
    ...CDC_CLUSTER,
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 2 }],
  },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [mixedTraffic({ endAtUs: 9 * US_PER_S, thinkUs: 60 * US_PER_MS })],
  commands: [
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'no-etcd',
      fault: 'cut-link',
      with: { from: 'capture-b', to: 'etcd-1' },
    },
    { at: 9 * US_PER_S, do: 'heal', id: 'no-etcd' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two captures replicate one span each.' },
    {
      id: 'cut',
      on: { at: 3 * US_PER_S },
      caption:
        'Capture B loses its link to etcd. It still reads from the stores and writes to the downstream cluster.',
    },
    {
      id: 'lost',
      on: { kind: 'capture.session-lost', nth: 1 },
      caption:
        'Capture B could not renew its lease within the TTL, so it drops its spans. It can only rejoin with a new ID.',
    },
    {
      id: 'gone',
      on: { kind: 'capture.gone', nth: 1 },
      caption: 'The owner detects that B has left, and reassigns its span to capture A.',
    },
  ],
  untilUs: 13 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});
