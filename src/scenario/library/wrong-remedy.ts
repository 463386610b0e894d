import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { aStoreDiesStory } from './a-store-dies.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/** An incident like tiflow#9979, in which restarting the stuck capture does not help. */
export const wrongRemedyStory = defineStory({
  id: 'wrong-remedy',
  title: 'The obvious remedy is the wrong one',
  shows:
    'One capture cannot reach one store, and replication stops. Restarting that capture only brings it back to the same fault. ' +
    'Moving the leaders off the healthy store ends the incident.',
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
        'Capture B loses its link to store 3. Clients notice nothing, but the checkpoint stops. What would help?',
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
        'Capture B is back, is given spans again, and still cannot reach store 3. The lag keeps growing.',
    },
    {
      id: 'evict',
      on: { at: 12 * US_PER_S },
      caption:
        'A capture reads from leaders. So the operator evicts them from store 3, although that store is healthy.',
    },
    {
      id: 'usual',
      on: { at: 14_500 * US_PER_MS },
      caption: 'The lag is usual again, with the link still cut.',
    },
  ],
  untilUs: 20 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});
