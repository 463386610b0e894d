import { expect, test } from 'vitest';
import { EMPTY } from './results.mjs';
import { closingLine, eventCounts, failureLine, rerunCommands, slowestFiles } from './summary.mjs';

const OUTCOMES = [
  { ...EMPTY, name: 'a.test.ts', passed: 2, ms: 2_500, events: 1_000_000 },
  { ...EMPTY, name: 'b.test.ts', passed: 3, ms: 300, events: 2_500_000 },
  { ...EMPTY, name: 'c.spec.ts', ms: 3_000 },
];

test('the closing line sums all files, and names skipped tests only when there are any', () => {
  expect(closingLine(OUTCOMES)).toBe('5 passed, 0 failed');
  const other = { ...EMPTY, failures: ['one', 'two'], skipped: 1 };
  expect(closingLine([...OUTCOMES, other])).toBe('5 passed, 2 failed, 1 skipped');
});

test('a failure is one line without colours', () => {
  expect(failureLine('fits', '\u001B[31mexpected\u001B[39m []\n\n+ "cut off"')).toBe(
    'fits: expected [] + "cut off"',
  );
});

test('the slowest file comes first', () => {
  expect(slowestFiles(OUTCOMES)).toEqual([
    '    3.0 s  c.spec.ts',
    '    2.5 s  a.test.ts',
    '    0.3 s  b.test.ts',
  ]);
});

test('the events are listed by file, and in total', () => {
  expect(eventCounts(OUTCOMES)).toEqual([
    '   2.50 M  b.test.ts',
    '   1.00 M  a.test.ts',
    '   3.50 M  in total',
  ]);
});

test('failed files are run again by one command for each runner', () => {
  expect(rerunCommands(['src/a.test.ts', 'lint', 'e2e/b.spec.ts', 'tests/c.test.ts'], true)).toEqual([
    'TEST_ALL=1 npm run unit -- src/a.test.ts tests/c.test.ts',
    'TEST_ALL=1 npm run e2e -- e2e/b.spec.ts',
  ]);
  expect(rerunCommands(['e2e/b.spec.ts'], false)).toEqual([
    'npm run e2e -- e2e/b.spec.ts --grep-invert @full',
  ]);
});
