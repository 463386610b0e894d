import { expect, test } from 'vitest';
import { type CommandPaletteRow, mergeRepeatedRows } from './palette-rows.ts';

function row(group: CommandPaletteRow['group'], words: string, hint: string, searchWords: string) {
  return { group, words, hint, searchWords, impossible: '', run: () => undefined };
}

test('an action kind that is also offered is listed once, and is found by the search terms of both rows', () => {
  const rows = mergeRepeatedRows([
    row('processes', 'Make the owner resign', 'resign', 'offered'),
    row('regions', 'Split …', 'split', ''),
    row('declared', 'Make the owner resign', 'resign', 'kind'),
    row('declared', 'Split …', 'splitTable', 'same label'),
    row('declared', 'Split a Region …', 'split', 'same hint'),
  ]);
  expect(rows.map(({ group, searchWords }) => [group, searchWords])).toEqual([
    ['processes', 'offered kind'],
    ['regions', ''],
    ['declared', 'same label'],
    ['declared', 'same hint'],
  ]);
});
