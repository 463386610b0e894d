import { describe, expect, it } from 'vitest';
import { IdArray, IdMap } from './id-map.ts';
import { Rng } from './rng.ts';

/** Ids at the boundaries of the map's pages, and ids that are far apart. */
const IDS = [0, 1, 999, 1_000, 1_001, 1_100, 1_200, 3_000, 100_001, 100_002, 5_000_000_000];

describe('values by id', () => {
  it('answer like a map, in the same order', () => {
    const rng = Rng.fromSeed(1);
    const map = new IdMap<number>();
    const twin = new Map<number, number>();
    for (let step = 0; step < 500; step++) {
      const id = IDS[rng.below(IDS.length)] as number;
      const deletes = rng.chance(1, 3);
      for (const each of [map, twin])
        if (deletes) each.delete(id);
        else each.set(id, step);
      expect([map.size, ...map.values()]).toEqual([twin.size, ...twin.values()]);
      expect(IDS.map((each) => map.get(each))).toEqual(IDS.map((each) => twin.get(each)));
    }
  });

  it('are not found under a number that is no id', () => {
    const map = new IdMap<string>();
    map.set(1, 'one');
    expect([1.5, -1, 2 ** 32 + 1, NaN].filter((id) => map.get(id) !== undefined)).toEqual([]);
  });

  it('are copied one by one into a clone, which goes its own way', () => {
    const array = new IdArray<number>();
    array.set(1, 0);
    array.set(100_001, 7);
    const copy = array.clone((value) => value + 1);
    array.set(1, undefined);
    copy.set(2, 5);
    expect([1, 2, 100_001].map((id) => array.get(id))).toEqual([undefined, undefined, 7]);
    expect([1, 2, 100_001].map((id) => copy.get(id))).toEqual([1, 5, 8]);
  });
});
