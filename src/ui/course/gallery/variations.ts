import type { StoryId } from '../../../scenario/library/catalogue.ts';

/** For a story's id, the ids of the stories in the same topic that are variations of it. */
const VARIATIONS: Readonly<Record<string, readonly string[] | undefined>> = {
  'hlc-transfer': [
    'hlc-split',
    'hlc-merge',
    'h7-snapshot-without-max-ts',
    'hlc-unapplied',
    'hlc-resolved-ts',
  ],
  'h1-transfer-without-flush': [
    'h2-flush-too-late',
    'h3-flush-too-early',
    'h4a-stamped-before-elected',
    'h4b-stamped-then-deposed',
    'h5-merge-without-flush',
    'h6-merge-on-one-store',
    'h10-failed-flush',
    'h12-clear-after-insert',
  ],
  'pd-failover-and-back': ['pd-leader-paused', 'pd-late-save', 'h11-pd-falls-back'],
  'rawkv-case-1': [
    'rawkv-case-2-between',
    'rawkv-case-2-after',
    'rawkv-case-3-1-split',
    'rawkv-case-3-2-merge',
    'rawkv-case-3-3-transfer',
  ],
  'merge-restart': ['merge-generations', 'merge-rollback-minority', 'merge-crash-in-snapshot'],
  'fr-vs-leader': ['fr-three-az-learners', 'fr-2-2-1'],
  'fr-agent-crash': ['fr-agent-partition'],
  'ddl-lost-alter': ['ddl-truncated-twice', 'ddl-paused-midway'],
  'dr-flashback': ['dr-gc-too-short'],
} satisfies Partial<Record<StoryId, readonly StoryId[]>>;

/** Nests each variation under its main story, if that story is in the list. */
export function nestStoryVariations<Story extends { readonly id: string }>(stories: readonly Story[]) {
  const rows = stories.map((story) => ({
    ...story,
    variations: (VARIATIONS[story.id] ?? []).flatMap((variation) =>
      stories.filter(({ id }) => id === variation),
    ),
  }));
  const variationIds = new Set(rows.flatMap(({ variations }) => variations.map(({ id }) => id)));
  return rows.filter(({ id }) => !variationIds.has(id));
}
