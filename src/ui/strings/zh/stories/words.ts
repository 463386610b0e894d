import type { StoryId } from '../../../../scenario/library/catalogue.ts';

export interface StoryWords {
  /** 所译英文（标题、简介和字幕）的哈希。英文改动后，`index.test.ts` 会给出新值。 */
  readonly english: string;
  readonly title: string;
  /** 它展示什么，不含关于慢时钟的那句。 */
  readonly shows: string;
  /** 字幕，按 beat 的 id。 */
  readonly beats: Readonly<Record<string, string>>;
}

/** 一个文件里的故事。用 `satisfies` 保留它的键，`index.ts` 才能查出缺少的故事。 */
export type SomeStories = Partial<Record<StoryId, StoryWords>>;
