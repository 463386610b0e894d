import { expect, test } from 'vitest';
import { localizedStorySearch } from '../../base/story-search.ts';
import { searchLessons } from './search-lessons.ts';

const namesFor = (query: string) => searchLessons(query).map(({ name }) => name);

test('a lesson is found by its own name, or by that of its series', () => {
  expect(namesFor('basics')).toHaveLength(6);
  expect(namesFor('elect')).toEqual(['Basics · Election']);
  expect(namesFor('undo break')).toEqual(['Undo recovery · Break it']);
});

test('a query without a word finds nothing', () => {
  expect([searchLessons('???'), localizedStorySearch()('???')]).toEqual([[], []]);
});
