import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { aStoreDiesStory } from './a-store-dies.ts';
import { defineStory, FOUR_ZONES, STORY_CONFIG } from './story.ts';

/**
 * The scenario that a first-time visitor sees: the cluster and load of "A store dies", without a script. Its stores use hybrid logical
 * clocks and refresh them at different times, so that the clocks differ and messages can be seen to advance them.
 */
export const healthyClusterStory = defineStory({
  id: 'healthy-cluster',
  title: 'A healthy cluster',
  shows:
    'Six Regions are replicated across three availability zones, with hybrid logical clocks (HLCs) and a changefeed to a downstream cluster. ' +
    'There is no script: split or merge a Region, transfer a leader, or kill a capture, and see what it costs.',
  seed: 4,
  cluster: { ...aStoreDiesStory.cluster, azs: FOUR_ZONES },
  config: {
    ...STORY_CONFIG,
    causalTs: { ...STORY_CONFIG.causalTs, generation: 'hlc', hlcStaggerUs: 100 * US_PER_MS },
  },
  workload: aStoreDiesStory.workload,
  beats: [
    {
      id: 'regions',
      on: { at: 0 },
      caption: 'Each availability zone has a replica of every Region. The filled one is the leader.',
    },
    {
      id: 'clocks',
      on: { at: 2 * US_PER_S },
      caption:
        'Each store has a hybrid logical clock, which jumps ahead when a message carries a later timestamp.',
    },
    {
      id: 'watermarks',
      on: { at: 4 * US_PER_S },
      caption: 'Each Region’s resolved ts is a watermark: no write with an older timestamp can still arrive.',
    },
  ],
  untilUs: 120 * US_PER_S,
  rate: 0.25,
});
