import type { StoryId } from './catalogue.ts';

/** The five published designs that Raftide implements. Like the catalogue, this file imports no story. */

export interface PublishedDesign {
  /** The design's publication. `url` is null for a talk. */
  readonly source: { readonly name: string; readonly url: string | null };
  /** The design's stories, in viewing order. The first introduces the design, and compares it with its baseline (`document/baselines.ts`). */
  readonly stories: readonly [StoryId, ...StoryId[]];
}

/** The published designs by id. Ids never change, because programs find a design's card by them. */
export const PUBLISHED_DESIGNS = {
  'rawkv-cdc': {
    source: { name: 'pingyu/tikv#1', url: 'https://github.com/pingyu/tikv/issues/1' },
    stories: [
      'ycsb-a',
      'hlc-transfer',
      'hlc-split',
      'hlc-merge',
      'rawkv-case-1',
      'rawkv-case-2-between',
      'rawkv-case-2-after',
      'rawkv-case-3-1-split',
      'rawkv-case-3-2-merge',
      'rawkv-case-3-3-transfer',
    ],
  },
  ticdc: {
    source: { name: 'Zixiong Liu’s talk', url: null },
    stories: [
      'capture-joins',
      'resolved-ts',
      'three-streams',
      'many-changefeeds',
      'mq-consumer',
      'storage-sink',
      'sql-sink',
      'owner-switch',
      'full-hands',
    ],
  },
  undo: {
    source: { name: 'tiflow#2352', url: 'https://github.com/pingcap/tiflow/issues/2352' },
    stories: [
      'dr-undo',
      'dr-redo',
      'dr-flashback',
      'dr-syncpoint',
      'dr-nothing',
      'dr-gc-too-short',
      'dr-syncpoint-race',
    ],
  },
  'partial-checkpoints': {
    source: { name: 'risingwave#14041', url: 'https://github.com/risingwavelabs/risingwave/issues/14041' },
    stories: [
      'ckpt-global-vs-partial',
      'ckpt-slow-view',
      'ckpt-view-fails',
      'ckpt-two-databases',
      'ckpt-backfill',
      'ckpt-upload-fails',
      'ckpt-query-epoch',
      'ckpt-retention',
      'ckpt-barrier-rpc',
    ],
  },
  'follower-replication': {
    source: { name: 'tikv/rfcs#98', url: 'https://github.com/tikv/rfcs/pull/98' },
    stories: [
      'fr-vs-leader',
      'fr-three-az-learners',
      'fr-2-2-1',
      'fr-agent-crash',
      'fr-agent-partition',
      'fr-zone-change',
      'fr-trouble',
      'fr-async-fetch',
      'fr-own-ack',
    ],
  },
} as const satisfies Record<string, PublishedDesign>;

/** The overhead of RawKV CDC, in percent, that pingyu/tikv#1 sets as its goal. */
export const OVERHEAD_GOAL_PERCENT = 10;

export type PublishedDesignId = keyof typeof PUBLISHED_DESIGNS;

export const PUBLISHED_DESIGN_IDS = Object.keys(PUBLISHED_DESIGNS) as readonly PublishedDesignId[];

/** Returns the published design that lists a built-in scenario; undefined for any other scenario. */
export function publishedDesignOfStory(story: string): PublishedDesignId | undefined {
  return PUBLISHED_DESIGN_IDS.find((id) => PUBLISHED_DESIGNS[id].stories.some((each) => each === story));
}
