import { describe, expect, test } from 'vitest';
import { TS_ZERO } from '../../model/ts.ts';
import { Easing } from './easing.ts';
import { samplesFromTime, lagSamplesUntil } from './lag.ts';
import { latencyScale } from './latency-scale.ts';
import { lagPointsToSamples } from './samples.ts';
import { lagAxisMaxFor, logScale } from './scales.ts';
import { optionalCurves } from './series-style.ts';
import { measuredSamples } from './series.ts';
import {
  TEST_PALETTE,
  formatSamplesInMs,
  ONE_MS_IN_US,
  NO_EASING,
  testLagPoints,
  ONE_SECOND_IN_US,
  testSeries,
} from './testing.ts';

test('an eased value halves its distance to the target in each half-life, and has a name of its own', () => {
  const easing = new Easing();
  easing.after(null)('a', 20);
  const ease = easing.after(200);
  expect([ease('a', 100, 100), ease('b', 100, 100)]).toEqual([80, 100]);
});

test('the tide has a depth 22 % beyond the worst lag, and at least half a second', () => {
  expect([0, 0.8 * ONE_SECOND_IN_US, 0.9 * ONE_SECOND_IN_US].map(lagAxisMaxFor)).toEqual([
    0.5 * ONE_SECOND_IN_US,
    ONE_SECOND_IN_US,
    2 * ONE_SECOND_IN_US,
  ]);
});

test('a logarithmic scale runs from its low end to its high end', () => {
  expect(logScale(10, 1_000).heightOf(100)).toBeCloseTo(0.5);
});

describe('the scale of latency', () => {
  test('is linear up to five times the median, with more room above a spike if the title is inside', () => {
    const topOf = (slowestMs: number, hasTitleInside = false) =>
      Math.round(
        1 /
          latencyScale(3 * ONE_MS_IN_US, slowestMs * ONE_MS_IN_US, NO_EASING, hasTitleInside).heightOf(
            ONE_MS_IN_US,
          ),
      );
    expect([topOf(0), topOf(6), topOf(6, true), topOf(15)]).toEqual([6, 8, 10, 20]);
    expect(latencyScale(3 * ONE_MS_IN_US, 0, NO_EASING).heightOf(ONE_SECOND_IN_US)).toBeCloseTo(1_000 / 6);
  });

  test('is then logarithmic, from the decade below the median to a round value above twice the slowest write', () => {
    const heightsOf = (medianMs: number, slowestMs: number, ...ms: number[]) => {
      const scale = latencyScale(medianMs * ONE_MS_IN_US, slowestMs * ONE_MS_IN_US, NO_EASING);
      return ms.map((each) => scale.heightOf(each * ONE_MS_IN_US).toFixed(2));
    };
    expect(heightsOf(3, 4_000, 1, 100, 10_000)).toEqual(['0.00', '0.50', '1.00']);
    expect(heightsOf(3, 20, 1, 300)).toEqual(['0.00', '1.00']);
    expect(heightsOf(12, 70, 1, 1_000)).toEqual(['0.00', '1.00']);
  });
});

describe('a curve of lag', () => {
  test('rises with time from the newest checkpoint to the playhead, and has no later peak', () => {
    const checkpoint = {
      at: 2 * ONE_SECOND_IN_US,
      ageUs: ONE_SECOND_IN_US,
      ts: TS_ZERO,
    };
    const samples = lagSamplesUntil(
      { changefeed: 'cf-1', points: testLagPoints([5_000, 9_000]), checkpoint },
      4 * ONE_SECOND_IN_US,
    );
    expect(formatSamplesInMs(samples.filter((_, i) => i % 8 === 0))).toBe('2000:1000 2500:1500 4000:3000');
  });

  test('is cut on the line between two samples', () => {
    const samples = lagPointsToSamples(testLagPoints([0, 9], [1_000, 2], [3_000, 6], [4_000, 1]));
    expect(formatSamplesInMs(samplesFromTime(1.5 * ONE_SECOND_IN_US, samples))).toBe('1500:3 3000:6 4000:1');
    expect([samplesFromTime(-1, samples), samplesFromTime(5 * ONE_SECOND_IN_US, samples)]).toEqual([
      samples,
      [],
    ]);
  });
});

describe('a series', () => {
  test('has a sample in the middle of each bucket in which something was measured', () => {
    const series = testSeries({ 'write-p50': [2 * ONE_MS_IN_US, Number.NaN, 0, ONE_MS_IN_US] });
    expect(formatSamplesInMs(measuredSamples(series, 'write-p50'))).toBe('500:2 3500:1');
  });

  test('of the oldest waiting write begins a new line where the age falls', () => {
    const series = testSeries({ 'oldest-waiting': [2 * ONE_MS_IN_US, 3 * ONE_MS_IN_US, ONE_MS_IN_US] });
    expect(formatSamplesInMs(measuredSamples(series, 'oldest-waiting'))).toBe('500:2 1500:3 2500:NaN 2500:1');
  });

  test('offers the age of each view, with one colour for a view and one dash for a cluster', () => {
    const series = testSeries({ 'age:y/a': [], 'age:x/a': [], 'age:x/b': [] });
    const ages = optionalCurves(series, TEST_PALETTE).slice(optionalCurves(null, TEST_PALETTE).length);
    expect(ages.map(({ name, stroke }) => [name, stroke.colour, stroke.dashes])).toEqual([
      ['x/a', 's1', []],
      ['x/b', 's3', []],
      ['y/a', 's1', [4, 3]],
    ]);
  });
});
