import { expect, test } from 'vitest';
import { entitiesNamedIn, valuesAtFieldPath } from './named-entities.ts';

test('a path leads through objects and lists, and ends where a field is missing', () => {
  expect(valuesAtFieldPath({ rows: [{ key: 'a' }, { key: null }, {}, { key: 'b' }] }, 'rows', 'key')).toEqual(
    ['a', 'b'],
  );
  expect(valuesAtFieldPath({ region: 3 }, 'region', 'id')).toEqual([]);
});

test('Regions and spans are named by their ids, or by objects that have one', () => {
  expect(
    entitiesNamedIn({ region: { id: 4 }, regions: [5, 6], span: { id: 's1' }, tables: [{ span: 's2' }] }),
  ).toEqual({
    regions: [4, 5, 6],
    spans: ['s1', 's2'],
    keys: [],
  });
});

test('the rows of an initial scan name no key', () => {
  const rows = [{ key: 'a' }];
  expect([false, true].map((initialized) => entitiesNamedIn({ rows, initialized }).keys)).toEqual([
    ['a'],
    [],
  ]);
});
