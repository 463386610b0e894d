import { expect, test } from 'vitest';
import { CATALOGUE, STORY_TOPICS, DIFFICULTY_LEVELS, storyAfter } from './catalogue.ts';
import { libraryList } from './index.ts';

const stories = libraryList()
  .map(({ id }) => id)
  .sort();

test('every row has a story in index.ts', () => {
  expect(CATALOGUE.map(({ id }) => id).sort()).toEqual(stories);
});

test('the rows are ordered by topic, then by level', () => {
  const ordered = CATALOGUE.toSorted(
    (a, b) =>
      STORY_TOPICS.indexOf(a.group) - STORY_TOPICS.indexOf(b.group) ||
      DIFFICULTY_LEVELS.indexOf(a.level) - DIFFICULTY_LEVELS.indexOf(b.level),
  );
  expect(CATALOGUE).toEqual(ordered);
});

test('the next story leads through the whole library', () => {
  const seen = new Set<string>();
  for (let id: string | null = 'a-store-dies'; id !== null && !seen.has(id); id = storyAfter(id))
    seen.add(id);
  expect([...seen].sort()).toEqual(stories);
  expect(storyAfter('constructor')).toBeNull();
});
