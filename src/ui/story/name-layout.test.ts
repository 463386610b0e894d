import fc from 'fast-check';
import { expect, test } from 'vitest';
import { overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { layOutNames } from './name-layout.ts';

function named(xs: readonly number[], taken: Rect[] = [], spikeFrom = Infinity) {
  return layOutNames(
    xs.map((x) => ({ x, names: ['Kill store 3', 'Kill'], isInSpike: x > spikeFrom })),
    {
      box: rect(0, 0, 400, 100),
      taken,
      widthOf: (words) => 6 * words.length,
      summarize: (lines) => `${lines} actions`,
    },
  );
}

test.each([
  [
    [10, 200],
    ['Kill store 3', 'Kill store 3'],
  ],
  [
    [10, 50],
    ['Kill', 'Kill store 3'],
  ],
  [
    [10, 11, 12, 13, 200],
    ['4 actions', 'Kill store 3'],
  ],
  [[10, 395], []],
])('lines at %j are named %j', (xs, words) => {
  expect(named(xs).map((name) => name.words)).toEqual(words);
});

test('within the spike of another command, a name stands at the foot', () => {
  expect(named([10, 30], [], 10)).toMatchObject([
    { words: 'Kill store 3', box: { y: 0 } },
    { box: { y: 86 } },
  ]);
});

test('each line is named once, clear of other text, and a name crosses only lines that are too close to part', () => {
  const figure = rect(305, 0, 80, 30);
  fc.assert(
    fc.property(fc.array(fc.nat(300), { maxLength: 12 }), (unsorted) => {
      const xs = unsorted.toSorted((a, b) => a - b);
      const names = named(xs, [figure]);
      expect(names.flatMap(({ lines }) => lines.map(({ x }) => x))).toEqual(xs);
      for (const [i, { box, lines }] of names.entries()) {
        const later = names.slice(i + 1);
        expect(box.x).toBeGreaterThan(lines[0]?.x ?? Infinity);
        expect([figure, ...later.map((name) => name.box)].filter((other) => overlaps(other, box))).toEqual(
          [],
        );
        for (const other of later)
          if (other.box.x < box.x + box.w) expect(other.box.y).toBeGreaterThan(box.y);
      }
    }),
  );
});
