import { publishedDesignOfStory } from '../../scenario/library/designs.ts';
import { storySearch } from '../../scenario/library/search.ts';
import { keywordTranslations, say, translateRule, translateStory } from '../strings/index.ts';

/** Returns a search over the story library that also matches the translations into the page's current language. */
export function localizedStorySearch(): ReturnType<typeof storySearch> {
  return storySearch({
    story: translateStory,
    rule: translateRule,
    keyword: keywordTranslations,
    headings({ id, group }) {
      const design = publishedDesignOfStory(id);
      return [say.stories.groups[group], ...(design === undefined ? [] : [say.stories.designs[design].name])];
    },
  });
}
