import { expect, test } from 'vitest';
import { english } from './index.ts';
import { formatStatement } from './statement.ts';

test('an answer lists the epochs of its views only if it has read several', () => {
  expect(formatStatement(['read.involved-min', 2999, 'total 2999'], english)).not.toContain('total');
  expect(formatStatement(['read.latest', 'total 2999'], english)).not.toContain('total');
  expect(formatStatement(['read.latest', 'total 2999, rich 1999'], english)).toContain(
    '(total 2999, rich 1999)',
  );
});
