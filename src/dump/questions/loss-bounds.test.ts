import { expect, test } from 'vitest';
import { countedBounds } from './loss-bounds.ts';

test('a Region stops only if it has a replica on the dead store that holds few', () => {
  expect(countedBounds([40, 6_000], [6_000, 6_000, 2_960], 3, 7_000)).toMatchObject({ least: 0, most: 40 });
});

/** Every way to place `regions` Regions, each as the bit set of its stores. The Regions' order does not matter. */
function placementsOf(sets: readonly number[], regions: number): number[][] {
  if (regions === 0) return [[]];
  return sets.flatMap((set, i) => placementsOf(sets.slice(i), regions - 1).map((rest) => [set, ...rest]));
}

const sizeOf = (set: number) => set.toString(2).replaceAll('0', '').length;

test.each([
  [5, 3, 5],
  [6, 3, 3],
  [4, 2, 4],
  [7, 5, 3],
])(
  'on %i stores with %i replicas, each bound of %i Regions is reached and none is exceeded',
  (stores, replicas, all) => {
    const sets = Array.from({ length: 2 ** stores }, (_, set) => set).filter(
      (set) => sizeOf(set) === replicas,
    );
    const placements = placementsOf(sets, all);
    for (let dead = 1; dead <= stores; dead++) {
      const found = new Map<string, number[]>();
      for (const placement of placements) {
        const counts = Array.from(
          { length: stores },
          (_, store) => placement.filter((set) => (set >> store) & 1).length,
        );
        const stopped = placement.filter((set) => 2 * sizeOf(set % 2 ** dead) >= replicas).length;
        found.set(counts.join(), [...(found.get(counts.join()) ?? []), stopped]);
      }
      const wrong = [...found].filter(([key, stopped]) => {
        const counts = key.split(',').map(Number);
        const { least, most } = countedBounds(counts.slice(0, dead), counts.slice(dead), replicas, all);
        return least !== Math.min(...stopped) || most !== Math.max(...stopped);
      });
      expect(wrong, `${dead} dead`).toEqual([]);
    }
  },
);
