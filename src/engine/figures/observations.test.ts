import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Observations } from './observations.ts';

test('any stretch has what a plain list has, also after a cut, and a clone is left alone', () => {
  const moment = fc.integer({ min: 0, max: 1_200 });
  fc.assert(
    fc.property(moment, moment, moment, (from, to, cut) => {
      const all = Array.from({ length: 3_500 }, (_, i) => ({
        at: Math.floor(i / 3),
        value: (i * 7_919) % 5_003,
      }));
      const observations = new Observations();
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
