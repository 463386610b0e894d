import { CATALOGUE, STORY_TOPICS } from '../../src/scenario/library/catalogue.ts';
import { libraryList } from '../../src/scenario/library/index.ts';
import * as words from '../../src/ui/strings/en/stories.ts';
import { code, linkTo, page, prose } from './markdown.ts';

export function storiesPage(): string {
  const { groups, about } = words.stories;
  const library = new Map(libraryList().map((story) => [story.id, story]));
  const topics = STORY_TOPICS.map((group) => linkTo('', groups[group].replaceAll(' ', '-'), groups[group]));
  return page(
    'Stories',
    'Find a built-in scenario with **Lessons and scenarios** in the page or with `raftide list WORDS`, run it with `raftide run ID`, or print its document with `raftide show ID`.',
    [
      `Topics: ${topics.join(', ')}.`,
      ...STORY_TOPICS.flatMap((topic) => [
        `## ${groups[topic]}`,
        prose(about[topic]),
        ...CATALOGUE.filter(({ group }) => group === topic).flatMap(({ id, level }) => {
          const { title = '', shows = '' } = library.get(id) ?? {};
          return [`### ${code(id)}`, `**${prose(title)}** (${level}). ${prose(shows)}`];
        }),
      ]),
    ],
  );
}
