import { describe, expect, it } from 'vitest';
import { InFlightMap } from './in-flight.ts';
import { Rng } from './rng.ts';

describe('what is in flight', () => {
  it('answers like a map, in the same order, however long it is used', () => {
    const rng = Rng.fromSeed(5);
    const flying = new InFlightMap<number, number>();
    const twin = new Map<number, number>();
    for (let step = 0; step < 2_000; step++) {
      const key = rng.below(12);
      if (rng.chance(1, 2)) expect(flying.delete(key)).toBe(twin.delete(key));
      else for (const map of [flying, twin]) map.set(key, step);
      expect([flying.size, flying.get(key), ...flying]).toEqual([twin.size, twin.get(key), ...twin]);
    }
  });
});
