import { atSeconds, SCRIPTED_STORY_LOAD } from '../scripted-story.ts';
import { scenarioFromDefinition, STORY_CONFIG } from '../story.ts';
import { IDLE_READ_WORKLOAD } from './basics-turns.ts';

/**
 * The settings shared by two simple scenarios for lessons, an election and a merge. Lessons need their own, because every built-in scenario
 * with an election or a merge adds a complication.
 */
const BASE_SCENARIO = {
  config: STORY_CONFIG,
  untilUs: atSeconds(8),
  rate: 0.2,
};

export const ELECTION_SCENARIO = scenarioFromDefinition({
  ...BASE_SCENARIO,
  id: 'basics-election',
  title: 'An election',
  shows:
    'A Region’s leader crashes. The other stores elect a new one, and the old leader rejoins as a follower.',
  seed: 2,
  cluster: { splitKeys: [] },
  workload: [IDLE_READ_WORKLOAD],
  commands: [
    { at: atSeconds(0.5), do: 'put', key: 'a', value: '1' },
    { at: atSeconds(1.6), do: 'kill', process: 'store-1' },
    { at: atSeconds(1.61), do: 'put', key: 'a', value: '2' },
    { at: atSeconds(4), do: 'restart', process: 'store-1' },
  ],
});

export const MERGE_SCENARIO = scenarioFromDefinition({
  ...BASE_SCENARIO,
  id: 'basics-merge',
  title: 'A merge',
  shows: 'A Region stops accepting writes, and its neighbor absorbs its keys.',
  seed: 1,
  cluster: { splitKeys: ['m'] },
  workload: [{ ...SCRIPTED_STORY_LOAD, threads: 1, readPercent: 0, startAtUs: 0, endAtUs: atSeconds(7) }],
  commands: [{ at: atSeconds(2), do: 'mergeRegion', region: 1 }],
});
