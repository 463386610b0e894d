import type { SystemConfig } from '../../model/config.ts';
import type { StoreId } from '../../model/ids.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { CaptionSpec, ScenarioCommand } from '../document/document.ts';
import type { Story, StoryDefinition } from './story.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

/**
 * The parts that the timestamp stories share: three stores, Region 1 up to `m` led by store 1, and Region 2 from there on led by store 2.
 * Store 2's link to PD is cut early, so that its cached timestamps (or, in generation `hlc`, its clock) are older than store 1's when it
 * becomes leader.
 */

export const ms = (count: number): number => count * US_PER_MS;

/** The settings of the timestamp stories. Stores cache timestamps for one second ahead, so one store can be a second behind another. */
export const TIMESTAMP_STORY_CONFIG: SystemConfig = {
  ...STORY_CONFIG,
  causalTs: { ...STORY_CONFIG.causalTs, allocAheadUs: 1 * US_PER_S },
  ticdc: { ...STORY_CONFIG.ticdc, safeIntervalUs: 1 * US_PER_S },
};

/** The settings of the timestamp stories with hybrid logical clocks, the first design. */
export const HLC_CONFIG: SystemConfig = {
  ...TIMESTAMP_STORY_CONFIG,
  causalTs: { ...TIMESTAMP_STORY_CONFIG.causalTs, generation: 'hlc' },
};

export function cutFromPd(store: StoreId, at = ms(500)): ScenarioCommand {
  const id = `line-${store}`;
  return {
    at,
    do: 'fault',
    id,
    fault: 'cut-link',
    with: { from: `store-${store}`, to: 'pd-1' },
  };
}

export function healLinkToPd(store: StoreId, at: number): ScenarioCommand {
  return { at, do: 'heal', id: `line-${store}` };
}

/** Returns a command that delays PD's messages to a store. In generation `hlc`, that makes the store's clock lag too. */
export function slowLinkFromPd(store: StoreId, at = ms(500)): ScenarioCommand {
  const params = { from: 'pd-1', to: `store-${store}`, ways: 'one', addUs: ms(1_500) };
  return { at, do: 'fault', id: `late-${store}`, fault: 'slow-link', with: params };
}

/** Builds a story about timestamps alone, by default without a capture. */
export function timestampStory(
  definition: Pick<StoryDefinition, 'id' | 'title' | 'shows'> & Partial<StoryDefinition>,
): Story {
  const { cluster = {}, ...rest } = definition;
  return defineStory({
    config: TIMESTAMP_STORY_CONFIG,
    untilUs: 5 * US_PER_S,
    rate: 0.1,
    ...rest,
    cluster: { splitKeys: ['m'], ...cluster },
  });
}

/** The captions of every story in which store 2's cached timestamps go stale before the first write. */
export const STALE_CACHE_CAPTIONS: readonly CaptionSpec[] = [
  {
    id: 'beat-1',
    on: { at: 0 },
    caption:
      'Store 1 is the leader of Region 1. Store 2 soon loses its link to PD, so its cached timestamps become stale.',
  },
  {
    id: 'beat-2',
    on: { kind: 'client.acked', nth: 1 },
    caption: 'Store 1 timestamps the first write to key a, and acknowledges it.',
  },
];

/**
 * Builds a story in which store 1 writes the key `a` with timestamps newer than those that store 2 has cached, and then store 2 takes that
 * key over. `then` says how, and what is written next.
 */
export function staleTsCacheStory(
  definition: Pick<StoryDefinition, 'id' | 'title' | 'shows'> &
    Required<Pick<StoryDefinition, 'beats'>> & { readonly then: readonly ScenarioCommand[] },
): Story {
  const { then, beats, ...rest } = definition;
  return timestampStory({
    ...rest,
    commands: [
      cutFromPd(2),
      { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
      healLinkToPd(2, ms(3_050)),
      ...then,
    ],
    beats: [...STALE_CACHE_CAPTIONS, ...beats],
  });
}
