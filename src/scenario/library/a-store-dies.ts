import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { systemTourStory } from './first-light.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/**
 * The scenario that the first screen links to: a store dies within seconds, leaders move, and nothing is lost. After its commands the
 * cluster stays undisturbed. It uses twelve slow threads instead of four fast ones for the same load, so that some keep writing while
 * others wait.
 */
export const aStoreDiesStory = defineStory({
  id: 'a-store-dies',
  title: 'A store dies',
  shows:
    'A database deployed across three availability zones (AZs) loses one store. See which Regions need new leaders, which writes are ' +
    'blocked, and how far the downstream cluster falls behind.',
  seed: 4,
  cluster: {
    ...systemTourStory.cluster,
    azs: [
      { id: 'az-1', name: 'Data centre 1' },
      { id: 'az-2', name: 'Data centre 2' },
      { id: 'az-3', name: 'Data centre 3' },
      { id: 'dr', name: 'Far away' },
    ],
  },
  config: STORY_CONFIG,
  workload: [
    {
      kind: 'mixed',
      id: 'shop',
      threads: 12,
      keys: 96,
      startAtUs: 0,
      endAtUs: 110 * US_PER_S,
      thinkUs: 400 * US_PER_MS,
      readPercent: 25,
      deletePercent: 5,
      valueBytes: 128,
    },
  ],
  commands: [
    { at: 3_750 * US_PER_MS, do: 'kill', process: 'store-3' },
    { at: 7 * US_PER_S, do: 'restart', process: 'store-3' },
  ],
  beats: [
    {
      id: 'calm',
      on: { at: 0 },
      caption:
        'One database spans three zones. Each zone has a replica of every Region; the filled one is the leader, which handles writes.',
    },
    {
      id: 'crash',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'A store has crashed. Regions whose leader was on it cannot accept writes until they elect a new one.',
    },
    {
      id: 'back',
      on: { kind: 'process.started', nth: 2, process: 'store-3' },
      caption: 'The store is back. Leaders send it the log entries that it missed.',
    },
    {
      id: 'your-turn',
      on: { at: 8 * US_PER_S },
      caption:
        'The script ends here, so it’s your turn. Kill a store or isolate a zone, and see what the cluster survives.',
      tryNext: 'kill process=store-2',
    },
  ],
  untilUs: 120 * US_PER_S,
  rate: 0.25,
});
