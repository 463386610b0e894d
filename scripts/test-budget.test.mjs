import { expect, test } from 'vitest';
import { budgetLines } from './test-budget.mjs';

test('each file counts in one part of the budget, with its share', () => {
  const files = ['lint', 'src/a.test.ts', 'scripts/pack.test.mjs', 'e2e/a.spec.ts'];
  const lines = budgetLines(
    'long',
    files.map((file, i) => ({ file, ms: 1_000 * (i + 1) })),
  );
  expect(
    lines.map((line) =>
      line
        .replace(/budget.*%/, '')
        .trim()
        .replaceAll(/ +/g, ' '),
    ),
  ).toEqual([
    '1 s 10 % static checks, build',
    '2 s 20 % unit tests',
    '3 s 30 % package, outside programs',
    '4 s 40 % browser',
  ]);
});
