import { expect, test } from 'vitest';
import { regionScore, type ScoredStore, type ScoreSettings } from './score.ts';

const GIB = 1_024;
const TIB = 1_024 * GIB;
const V2: ScoreSettings = { scoreFormula: 'v2', lowSpaceRatio: 0.8, highSpaceRatio: 0.7 };
const V1: ScoreSettings = { ...V2, scoreFormula: 'v1' };

/** A store of 1,000 GiB whose files take half of what PD counts. */
const holding = (usedGib: number, weight = 1): ScoredStore => ({
  regionMib: 2 * usedGib * GIB,
  weight,
  disk: { capacityMib: 1_000 * GIB, availableMib: (1_000 - usedGib) * GIB, usedMib: usedGib * GIB },
});

test('v2 gives the score that PD printed in tikv/pd#5417, within the rounding of its sizes', () => {
  const disk = { capacityMib: 3.438 * TIB, availableMib: 2.272 * TIB, usedMib: TIB };
  expect(Math.abs(regionScore({ regionMib: 3_981_723, weight: 1, disk }, V2) - 4_397_617)).toBeLessThan(50);
});

test.each([V1, V2])('$scoreFormula grows with the size, and is huge below low-space-ratio', (settings) => {
  const scores = [10, 300, 690, 750, 790, 850].map((gib) => regionScore(holding(gib), settings));
  expect(scores).toEqual(scores.toSorted((a, b) => a - b));
  expect(scores.at(-1)).toBeGreaterThan(1e9);
});

test.each([V1, V2])('$scoreFormula foresees the score after a move', (settings) => {
  for (const gib of [300, 740]) {
    const foreseen = regionScore(holding(gib), settings, 40 * GIB);
    expect(foreseen / regionScore(holding(gib + 20), settings)).toBeCloseTo(1, 9);
  }
});

test('a weight divides the score, and without a disk the size alone counts', () => {
  expect(regionScore(holding(300, 3), V2)).toBe(regionScore(holding(300), V2) / 3);
  expect(regionScore({ regionMib: 600, weight: 2, disk: null }, V2, 100)).toBe(350);
});
