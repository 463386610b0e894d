import type { RegionId, StoreId } from '../../model/ids.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand, WorkloadSpec } from '../document/document.ts';
import type { Story, StoryDefinition } from './story.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/**
 * The light workload of the short scenarios that `scriptedStory` builds. By default they have only an upstream cluster: three stores in
 * three zones, and two Regions split at `m` (Region 1 before it, led from store 1; Region 2 after it, led from store 2).
 */
export const SCRIPTED_STORY_LOAD: Extract<WorkloadSpec, { kind: 'mixed' }> = {
  kind: 'mixed',
  id: 'load',
  threads: 4,
  keys: 24,
  startAtUs: 500 * US_PER_MS,
  endAtUs: 6 * US_PER_S,
  thinkUs: 40 * US_PER_MS,
  readPercent: 30,
  deletePercent: 0,
  valueBytes: 32,
};

/** Converts seconds to a simulated time. */
export function atSeconds(seconds: number): number {
  return Math.round(seconds * US_PER_S);
}

/** Returns a command that stalls one worker of a store for one Region. */
export function stallLane(
  when: number,
  id: string,
  store: StoreId,
  region: RegionId,
  lane = 'apply',
): ScenarioCommand {
  return {
    at: atSeconds(when),
    do: 'fault',
    id,
    fault: 'stall-lane',
    with: { process: `store-${store}`, lane, region },
  };
}

/** Returns a command that stalls a store's disk until the fault `disk-N` is healed. */
export function stallDisk(when: number, store: StoreId): ScenarioCommand {
  return {
    at: atSeconds(when),
    do: 'fault',
    id: `disk-${store}`,
    fault: 'stall-disk',
    with: { process: `store-${store}` },
  };
}

export function healFault(when: number, id: string): ScenarioCommand {
  return { at: atSeconds(when), do: 'heal', id };
}

export function scriptedStory(
  definition: Pick<StoryDefinition, 'id' | 'title' | 'shows' | 'commands' | 'beats'> &
    Partial<StoryDefinition>,
): Story {
  const { cluster, ...rest } = definition;
  return defineStory({
    seed: 1,
    config: STORY_CONFIG,
    workload: [SCRIPTED_STORY_LOAD],
    untilUs: 8 * US_PER_S,
    rate: 0.2,
    ...rest,
    cluster: { splitKeys: ['m'], ...cluster },
  });
}
