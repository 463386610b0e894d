import { expect, test } from 'vitest';
import { extremeDoc, heldBy, SEARCH_BUDGET } from './bench-memory.ts';

// What `raftide bench memory` found. A run stops behind the item that passed the budget, and the code that it compiled is on the heap too.
test.each([27, 24, 61, 48, 6, 67, 64, 55, 53, 51])(
  'the extreme document %i stops at about its budget',
  (seed) => {
    const { counted, real } = heldBy(extremeDoc(seed));
    expect(counted).toBeGreaterThan(SEARCH_BUDGET);
    expect(real).toBeLessThan(1.25 * SEARCH_BUDGET);
  },
);
