import type { StoryId } from '../../../../scenario/library/catalogue.ts';

export interface StoryTranslation {
  /**
   * A hash of the English title, summary and captions that were translated. After the English changes, `index.test.ts` prints the new
   * value.
   */
  readonly english: string;
  readonly title: string;
  /** The story's translated summary. */
  readonly shows: string;
  /** The story's translated captions, by caption id. */
  readonly beats: Readonly<Record<string, string>>;
}

/**
 * The translated stories of one file. Use it with `satisfies`, which keeps the keys, so that the type check of `index.ts` finds a missing
 * story.
 */
export type StoryTranslations = Partial<Record<StoryId, StoryTranslation>>;
