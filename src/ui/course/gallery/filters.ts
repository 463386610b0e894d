import { STORY_TOPICS } from '../../../scenario/library/catalogue.ts';
import { PUBLISHED_DESIGNS } from '../../../scenario/library/designs.ts';
import type { PublishedDesignId } from '../../../scenario/library/designs.ts';
import type { StoryMatch } from '../../../scenario/library/search.ts';
import { REAL_BUGS } from '../../state/real-bugs.ts';
import { say } from '../../strings/index.ts';

/** A subset of the story library that the gallery's list can show. */
export interface StoryFilter {
  readonly name: string;
  readonly about: string;
  readonly stories: readonly StoryMatch[];
  /** Set if the filter is a topic. Only a topic's list nests variations under their main story. */
  readonly isTopic?: true;
  /** Set for the Real bugs filter, whose stories open with their bug reproduced. */
  readonly isBugs?: true;
}

/** Returns a filter for each topic of the library, with the Real bugs filter in second place. */
export function topicFilters(all: readonly StoryMatch[]): readonly StoryFilter[] {
  const topics = STORY_TOPICS.map((id): StoryFilter => ({
    name: say.stories.groups[id],
    about: say.stories.about[id],
    stories: all.filter(({ group }) => group === id),
    isTopic: true,
  }));
  const stories = REAL_BUGS.flatMap(({ story }) => all.filter(({ id }) => id === story));
  return topics.toSpliced(1, 0, {
    name: say.stories.bugs,
    about: say.stories.aboutBugs,
    stories,
    isBugs: true,
  });
}

export function storyFilterForDesign(all: readonly StoryMatch[], design: PublishedDesignId): StoryFilter {
  return {
    name: say.stories.designs[design].name,
    about: say.stories.inOrder,
    stories: PUBLISHED_DESIGNS[design].stories.flatMap((story) => all.filter(({ id }) => id === story)),
  };
}
