import { expect, test } from 'vitest';
import { CATALOGUE, KEYWORDED, storyAfter } from './catalogue.ts';
import { libraryList } from './index.ts';
import { SUBJECTS } from './subjects.ts';

const stories = libraryList()
  .map(({ id }) => id)
  .sort();

test('every story is listed once in catalogue.ts, and has a subject in subjects.ts', () => {
  expect(CATALOGUE.map(({ id }) => id).sort()).toEqual(stories);
  expect([...SUBJECTS.keys()].sort()).toEqual(stories);
  expect(KEYWORDED.filter((id) => !stories.includes(id))).toEqual([]);
});

test('the next story leads through the whole library', () => {
  const seen = new Set<string>();
  for (let id: string | null = 'a-store-dies'; id !== null && !seen.has(id); id = storyAfter(id))
    seen.add(id);
  expect([...seen].sort()).toEqual(stories);
  expect(storyAfter('constructor')).toBeNull();
});
