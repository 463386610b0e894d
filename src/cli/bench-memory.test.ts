import { expect, test } from 'vitest';
import { extremeDoc, heldBy, SEARCH_BUDGET } from './bench-memory.ts';

// What `raftide bench memory` found. A run stops behind the item that passed the budget, and the code that it compiled is on the heap too.
test.each([27, 24, 61, 48, 67, 2, 69, 10, 66, 44])(
  'the extreme document %i holds no more than it counts, and stays within its budget',
  (seed) => {
    const { counted, real } = heldBy(extremeDoc(seed));
    expect(real).toBeLessThan(1.25 * counted);
    expect(real).toBeLessThan(1.25 * SEARCH_BUDGET);
  },
);
