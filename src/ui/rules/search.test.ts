import { afterEach, expect, test } from 'vitest';
import { loadLanguage } from '../strings/index.ts';
import { searchRules } from './search.ts';

const idsFor = (query: string) => searchRules(query).map(({ id }) => id);

afterEach(() => loadLanguage('en'));

test.each([
  [
    'transfer',
    '迁移',
    ['R-LOCKS-TRANSFER', 'R-RMT-LEADER', 'R-FLUSH-LEADER', 'R-SYNC-GATE'],
    'R-TXN-DEADLOCK',
  ],
  ['leader transfers', '切主', ['R-RMT-LEADER', 'R-FLUSH-LEADER'], 'R-SORT'],
  ['splitting', '分裂', ['R-RMT-SPLIT', 'R-READ-EPOCH-RECHECK'], 'R-FLUSH-MERGE'],
  ['merging', '合并', ['R-RMT-MERGE', 'R-RTS-HONOUR-DISCARD'], 'R-LOCKS-SPLIT'],
  ['leases', '租约', ['R-TSO-POSTCHECK', 'R-NO-EARLY-VOTE', 'R-FENCE'], 'R-SORT'],
  ['elections', '选举', ['R-PREVOTE', 'R-VOTE-AFTER-PERSIST', 'R-VOTE-LOG-CHECK'], 'R-SORT'],
])('a search for %s or %s finds the rules about that', async (english, chinese, wanted, unrelated) => {
  const inEnglish = idsFor(english);
  await loadLanguage('zh');
  for (const found of [inEnglish, idsFor(english), idsFor(chinese)]) {
    expect(found).toEqual(expect.arrayContaining(wanted));
    expect(found).not.toContain(unrelated);
  }
});

test('a rule that has the very word comes first, and an id finds only itself', () => {
  expect(idsFor('transfer')[0]).toBe('R-LOCKS-TRANSFER');
  expect(idsFor('R-RMT-LEADER')).toEqual(['R-RMT-LEADER']);
  expect(idsFor('???')).toEqual([]);
});
