import { expect, test } from 'vitest';
import { safePath } from './safe-path.ts';

test.each([
  ['s3/backup/prod/bank/2026-01-01/CDC000001.csv', 's3/backup/prod/bank/2026-01-01/CDC000001.csv'],
  ['s3/备份/a b/c=1', 's3/备份/a b/c=1'],
  ['s3/b/../../x', 's3/b/%2E%2E/%2E%2E/x'],
  ['/s3//./.git/x', 's3/%2E/%2Egit/x'],
  ['s3/a\\..\\C:/x', 's3/a%5C..%5CC%3A/x'],
  ['s3/.. /a./b\0\n', 's3/%2E%2E%20/a%2E/b%00%0A'],
  ['nul/COM1.txt/console', '%6Eul/%43OM1.txt/console'],
])('%j becomes %s', (path, safe) => {
  expect(safePath(path)).toBe(safe);
});
