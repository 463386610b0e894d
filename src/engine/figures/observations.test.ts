// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SketchedTimeSeries } from './observations.ts';

test('any stretch has what a plain list has, also after a cut, and a clone is left alone', async () => {
  const moment = fc.integer({ min: 0, max: 1_200 });
  await fc.assert(
    fc.property(moment, moment, moment, (from, to, cut) => {
      const all = Array.from({ length: 3_500 }, (_, i) => ({
        at: Math.floor(i / 3),
        value: (i * 7_919) % 5_003,
      }));
      const observations = new SketchedTimeSeries();
      for (const { at, value } of all) observations.add(at, value);
      const clone = observations.clone();
      observations.truncate(cut);
      for (const [each, end] of [
        [observations, Math.min(to, cut)],
        [clone, to],
      ] as const) {
        const values = all.flatMap(({ at, value }) => (at >= from && at <= end ? value : []));
        expect(each.between(from, to).sketch).toMatchObject({
          count: values.length,
          max: Math.max(0, ...values),
        });
      }
    }),
    { numRuns: 30 },
  );
});

test('a stretch is exact unless one of its ends lies inside a block that was reduced to its sketch', () => {
  const observations = new SketchedTimeSeries();
  // Filling the 257th block of 1,024 values reduces the first block, which covers the times 0 to 1,023, to its sketch.
  for (let at = 0; at < 257 * 1_024; at++) observations.add(at);
  const stretches = [
    [0, 1_023],
    [1_024, 1_500],
    [500, 2_000],
    [0, 500],
  ] as const;
  expect(stretches.map(([from, to]) => observations.isExact(from, to))).toEqual([true, true, false, false]);
});
