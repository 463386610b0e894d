import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec } from '../document/document.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/**
 * Scenarios with clusters of production size. The protocols are the same, but a viewer sees patterns instead of single replicas, so the
 * page draws replicas as small marks.
 */

const ZONES = ['az-1', 'az-2', 'az-3'];
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Returns the three-letter key at the fraction `part` (0 to 1) of the alphabet, over which the workload spreads its keys evenly. */
export function keyAtFraction(part: number): string {
  let index = Math.floor(part * LETTERS.length * LETTERS.length * LETTERS.length);
  let key = '';
  for (let i = 0; i < 3; i++) {
    key = `${LETTERS[index % LETTERS.length] ?? 'a'}${key}`;
    index = Math.floor(index / LETTERS.length);
  }
  return key;
}

/** Returns a cluster with its stores assigned to three zones in turn, and `regions` Regions of about the same size. */
function clusterOf(stores: number, regions: number): Partial<ClusterSpec> {
  return {
    stores: Array.from({ length: stores }, (_, index) => ({ az: ZONES[index % ZONES.length] ?? 'az-1' })),
    splitKeys: Array.from({ length: regions - 1 }, (_, index) => keyAtFraction((index + 1) / regions)),
    replicas: 3,
  };
}

/** The story with a hundred Regions, which the map draws as small cells that still show their numbers. */
export const hundredRegionsStory = defineStory({
  id: 'large',
  title: 'A hundred Regions on nine stores',
  shows:
    'Three hundred replicas are spread across three zones. Then a store is killed. It was the leader for a third of the Regions that it hosted, so their followers on other stores start elections.',
  seed: 3,
  cluster: clusterOf(9, 100),
  config: STORY_CONFIG,
  workload: [
    {
      kind: 'mixed',
      id: 'shop',
      threads: 8,
      keys: 1_000,
      startAtUs: 400 * US_PER_MS,
      endAtUs: 0,
      thinkUs: 40 * US_PER_MS,
      readPercent: 40,
      deletePercent: 0,
      valueBytes: 64,
    },
  ],
  commands: [
    { at: 1.2 * US_PER_S, do: 'kill', process: 'store-5' },
    { at: 3.2 * US_PER_S, do: 'restart', process: 'store-5' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Nine stores, a hundred Regions. Every Region elects a leader.' },
    {
      id: 'killed',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'Store 5 is down. Regions whose leader was on it have no leader until their followers’ election timeouts expire.',
    },
    {
      id: 'back',
      on: { at: 3.2 * US_PER_S },
      caption:
        'Store 5 is back, as a follower in all its Regions. It catches up, but leadership does not move back to it.',
    },
  ],
  untilUs: 4 * US_PER_S,
  rate: 0.2,
});

/** The scenario with a thousand Regions, which the page draws as small marks. Idle Regions hibernate, which makes that many possible. */
export const thousandRegionsStory = defineStory({
  id: 'huge',
  title: 'A thousand Regions on thirty stores',
  shows:
    'The cluster has three thousand replicas. Idle Regions hibernate: their leaders stop sending heartbeats and their followers stop their election timers, until a write ' +
    'or a lost store wakes them.',
  seed: 4,
  cluster: clusterOf(30, 1_000),
  config: { ...STORY_CONFIG, raft: { ...STORY_CONFIG.raft, hibernate: true } },
  workload: [
    {
      kind: 'mixed',
      id: 'trickle',
      threads: 4,
      keys: 400,
      startAtUs: 500 * US_PER_MS,
      endAtUs: 0,
      thinkUs: 100 * US_PER_MS,
      readPercent: 40,
      deletePercent: 0,
      valueBytes: 64,
    },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Thirty stores, a thousand Regions. Every Region elects a leader.',
    },
    {
      id: 'led',
      on: { kind: 'client.acked', nth: 1 },
      caption: 'The first writes are acknowledged. Each touches just one of the thousand Regions.',
    },
    {
      id: 'asleep',
      on: { kind: 'client.acked', nth: 40 },
      caption: 'Idle Regions hibernate, and their heartbeats stop.',
    },
  ],
  untilUs: 2.4 * US_PER_S,
  rate: 0.1,
});
