import process from 'node:process';
import { CATALOGUE, STORY_TOPICS, topicOfStory } from '../src/scenario/library/catalogue.ts';
import { readGolden } from '../tests/goldens.ts';

const shortestFirst = CATALOGUE.map(({ id }) => readGolden(id)).toSorted((a, b) => a.events - b.events);

/** The stories that each browser plays: the shortest of each group, or all with `BROWSER_STORIES=all`. Node plays all of them in every run. */
export const BROWSER_STORIES =
  process.env['BROWSER_STORIES'] === 'all'
    ? shortestFirst
    : STORY_TOPICS.flatMap(
        (group) => shortestFirst.find(({ scenario }) => topicOfStory(scenario) === group) ?? [],
      );
