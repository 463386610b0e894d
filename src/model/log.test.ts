import { expect, test } from 'vitest';
import { withDisplayNames } from './log.ts';

test.each([
  ['store-2 sends to capture-a, not capture-b#2', 'store 2 sends to capture A, not capture B #2'],
  ['store-1 writes key "store-2" as "a \\" capture-a"', 'store 1 writes key "store-2" as "a \\" capture-a"'],
  ['put key=store-2 reaches store-2, “capture-a”', 'put key=store-2 reaches store 2, “capture-a”'],
])('servers are named as on the stage, but keys and values are not: %s', (text, named) => {
  expect(withDisplayNames(text)).toBe(named);
});
