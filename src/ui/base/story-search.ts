import { designListing } from '../../scenario/library/designs.ts';
import { storySearch } from '../../scenario/library/search.ts';
import { keywordNames, say, tellRule, tellStory } from '../strings/index.ts';

/** The library's search, which also reads the texts of the page's present language. */
export function searchInPage(): ReturnType<typeof storySearch> {
  return storySearch({
    story: tellStory,
    rule: tellRule,
    keyword: keywordNames,
    headings({ id, group }) {
      const design = designListing(id);
      return [say.stories.groups[group], ...(design === undefined ? [] : [say.stories.designs[design].name])];
    },
  });
}
