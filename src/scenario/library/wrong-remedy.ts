import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { aStoreDiesStory } from './a-store-dies.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/** An incident like tiflow#9979, in which restarting the stuck capture does not help. */
export const wrongRemedyStory = defineStory({
  id: 'wrong-remedy',
  title: 'The obvious mitigation is the wrong one',
  shows:
    'One capture cannot reach one store, and replication stalls. Restarting the capture does not help, because it runs into the same ' +
    'fault. Evicting the leaders from the healthy store resolves the incident.',
  seed: 4,
  cluster: aStoreDiesStory.cluster,
  config: STORY_CONFIG,
  workload: aStoreDiesStory.workload.map((load) => ({ ...load, endAtUs: 16 * US_PER_S })),
  commands: [
    {
      at: 2 * US_PER_S,
      do: 'fault',
      id: 'cut',
      fault: 'cut-link',
      with: { from: 'capture-b', to: 'store-3' },
    },
    { at: 5 * US_PER_S, do: 'kill', process: 'capture-b' },
    { at: 5_300 * US_PER_MS, do: 'restart', process: 'capture-b' },
    { at: 12 * US_PER_S, do: 'evictLeader', store: 3 },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two captures share one changefeed.' },
    {
      id: 'cut',
      on: { at: 2 * US_PER_S },
      caption:
        'Capture B is partitioned from store 3. Clients are unaffected, but the checkpoint stops advancing. What would help?',
    },
    {
      id: 'restart',
      on: { at: 5 * US_PER_S },
      caption: 'The stuck capture is the obvious suspect, so the operator restarts it.',
    },
    {
      id: 'again',
      on: { at: 9_500 * US_PER_MS },
      caption:
        'Capture B is back and gets spans again, but still cannot reach store 3. The lag keeps growing.',
    },
    {
      id: 'evict',
      on: { at: 12 * US_PER_S },
      caption:
        'Captures read from Region leaders, so the operator evicts the leaders from store 3, even though it is healthy.',
    },
    {
      id: 'usual',
      on: { at: 14_500 * US_PER_MS },
      caption: 'The lag is back to normal, even though the partition remains.',
    },
  ],
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});
