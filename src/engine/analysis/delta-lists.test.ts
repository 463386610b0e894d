import { expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { DeltaEncodedLists } from './delta-lists.ts';

test('equals a plain list of lists, whatever is forgotten on the way', () => {
  const rng = Rng.fromSeed(5);
  const lists = new DeltaEncodedLists();
  const twin: (readonly number[])[] = [];
  let counts = [0, 0, 0];
  for (let i = 0; i < 2_000; i++) {
    counts = counts.map((count) => count + rng.below(3) * rng.below(1_000));
    lists.push(counts);
    twin.push(counts);
    if (rng.chance(1, 60)) {
      // Truncate, sometimes far back.
      twin.length -= rng.below(Math.min(twin.length, rng.chance(1, 9) ? 500 : 40) + 1);
      lists.truncate(twin.length);
    }
    expect(lists.count).toBe(twin.length);
    const place = rng.below(twin.length + 1);
    expect(lists.at(place)).toEqual(twin[place] ?? []);
  }
  expect(twin.length).toBeGreaterThan(100);
});
