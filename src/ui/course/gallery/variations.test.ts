import { expect, test } from 'vitest';
import { CATALOGUE, STORY_TOPICS } from '../../../scenario/library/catalogue.ts';
import { nestStoryVariations } from './variations.ts';

test('the topics list every story once, 30 of them under another', () => {
  const rows = STORY_TOPICS.flatMap((topic) =>
    nestStoryVariations(CATALOGUE.filter(({ group }) => group === topic)),
  );
  expect(rows).toHaveLength(CATALOGUE.length - 30);
  const listed = rows.flatMap((row) => [row, ...row.variations]).map(({ id }) => id);
  expect(listed.sort()).toEqual(CATALOGUE.map(({ id }) => id).sort());
});
