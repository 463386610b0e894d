import { expect, test } from 'vitest';
import { inverseAction, isFaultOrRepair } from './inverse.ts';

const evict = { do: 'evictLeader', store: 2 } as const;
const letLead = { ...evict, state: 'off' } as const;

test('a fault is ended by its repair, and nothing ends a repair', () => {
  expect(inverseAction({ do: 'kill', process: 'store-1' })).toEqual({ do: 'restart', process: 'store-1' });
  expect(inverseAction({ do: 'restart', process: 'store-1' })).toBeNull();
  expect(inverseAction({ do: 'killAz', az: 'az-1' })).toEqual({ do: 'restartAz', az: 'az-1' });
  expect(inverseAction(evict)).toEqual(letLead);
  expect(inverseAction(letLead)).toBeNull();
});

test('an eviction, its end and a restart count as faults or repairs, and a split does not', () => {
  expect([evict, letLead].map(isFaultOrRepair)).toEqual([true, true]);
  expect(isFaultOrRepair({ do: 'restart', process: 'store-1' })).toBe(true);
  expect(isFaultOrRepair({ do: 'splitRegion', region: 2 })).toBe(false);
});
