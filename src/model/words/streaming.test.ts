import { expect, test } from 'vitest';
import { english } from './index.ts';
import { put } from './statement.ts';

test('an answer lists the epochs of its views only if it has read several', () => {
  expect(put(['read.involved-min', 2999, 'total 2999'], english)).not.toContain('total');
  expect(put(['read.latest', 'total 2999'], english)).not.toContain('total');
  expect(put(['read.latest', 'total 2999, rich 1999'], english)).toContain('(total 2999, rich 1999)');
});
