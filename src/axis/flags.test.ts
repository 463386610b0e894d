import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { layOutFlags } from './flags.ts';
import type { FlagArea } from './flags.ts';

type Look = Partial<FlagArea<{ x: number; w: number }>>;

/** Lays out flags whose texts are their widths. */
const layOut = (poles: readonly { x: number; w: number; rank?: number }[], look: Look = {}) =>
  layOutFlags(poles, {
    left: 0,
    right: 400,
    lanes: 3,
    gapPx: 0,
    textsOf: ({ w }) => [String(w)],
    measure: Number,
    ...look,
  });

const placesAt = (xs: readonly number[], look?: Look) =>
  layOut(
    xs.map((x) => ({ x, w: 100 })),
    look,
  ).map(({ x, text, lane, textX }) => `${lane} ${text === '' ? 'blank ' : ''}${textX - x}`);

test('close flags form a staircase, so that no pole crosses a label', () => {
  expect(placesAt([50, 60, 70])).toEqual(['2 0', '1 0', '0 0']);
});

test('flags at the right end open to the left, each in its lane', () => {
  expect(placesAt([392, 392])).toEqual(['1 -100', '0 -100']);
});

test('a label that fits on neither side is left out', () => {
  expect(placesAt([50, 100, 250], { lanes: 1 })).toEqual(['0 blank 0', '0 0', '0 0']);
});

test('simultaneous flags use both sides, and then stand side by side without labels', () => {
  expect(placesAt([200, 200], { lanes: 1 })).toEqual(['0 -100', '0 0']);
  expect(placesAt([60, 60, 60], { lanes: 1, blankPx: 24 })).toEqual(['0 blank -49', '0 blank -24', '0 0']);
});

const POLES = fc.array(
  fc.record({ x: fc.nat(40).map((x) => 10 * x), w: fc.integer({ min: 24, max: 150 }), rank: fc.nat(1) }),
  { maxLength: 8 },
);

test.each<[string, Look]>([
  ['in several lanes', { gapPx: 4 }],
  ['with pennants', { lanes: 1, gapPx: 3, pennantPx: 7 }],
  ['that all need a place', { lanes: 4, blankPx: 24 }],
])('flags %s stay in the area, and cover neither each other nor the pole of a label', async (_, look) => {
  const { blankPx = 0, pennantPx = 0 } = look;
  await fc.assert(
    fc.property(POLES, (poles) => {
      const flags = layOut(poles, look).map((flag) => ({
        ...flag,
        end: flag.textX + (flag.text === '' ? blankPx : flag.w),
      }));
      for (const a of flags.filter(({ textX, end }) => end > textX)) {
        expect([a.textX >= 0, a.end <= 400]).toEqual([true, true]);
        const covers = (from: number, to: number) => a.textX < to && from < a.end;
        const covered = flags.filter(
          (b) =>
            (b !== a && b.lane === a.lane && b.end > b.textX && covers(b.textX, b.end)) ||
            (a.text !== '' && b.text !== '' && b.lane > a.lane && covers(b.x, b.x)) ||
            (pennantPx > 0 && covers(b.x, b.x + pennantPx)),
        );
        expect(covered).toEqual([]);
      }
    }),
    { numRuns: 500 },
  );
});
