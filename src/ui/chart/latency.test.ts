import { expect, test } from 'vitest';
import { outcomeWith } from '../../model/testing.ts';
import { latencyLayers } from './latency.ts';
import type { LatencyPlotInput } from './latency.ts';
import {
  COLOURS,
  formatSamplesInMs,
  journalWith,
  layersOf,
  MS,
  testLagPoints,
  S,
  outcomeWithWait,
  testWriteRow,
} from './testing.ts';

function plotOf(parts: Partial<LatencyPlotInput>) {
  const usual = { journal: journalWith(), outcome: outcomeWith(), now: 4 * S, medianUs: 10 * MS };
  return { layers: latencyLayers({ ...usual, dotRadius: 2, twin: null, ...parts }, COLOURS) };
}
/** Returns the start, middle and end of each waiting write's rising curve. */
const climbsOf = (parts: Partial<LatencyPlotInput>) =>
  layersOf(plotOf(parts), 'curve').map(({ samples }) =>
    formatSamplesInMs(samples.filter((_, i) => i % 8 === 0)),
  );

test('the line of the slowest writes leaps only from where the slow write began', () => {
  const lineOf = (...points: [number, number][]) =>
    formatSamplesInMs(
      layersOf(plotOf({ journal: journalWith({ slowest: testLagPoints(...points) }) }), 'line')[0]?.samples,
    );
  expect(lineOf([1_000, 3], [2_000, 100])).toBe('1000:3 1900:3 2000:100');
  expect(lineOf([1_000, 3], [2_000, 12])).toBe('1000:3 2000:12');
  expect(lineOf([1_950, 3], [2_000, 100])).toBe('1950:3 2000:100');
});

test('a write that waited climbs from the median to its end, in equal steps on a logarithmic scale', () => {
  const journal = journalWith({ writes: [testWriteRow(2_000, 1_000)] });
  expect(climbsOf({ journal })).toEqual(['2010:10 2100:100 3000:1000']);
});

test('a write counts as waiting beyond both the journal’s limit and five times the median', () => {
  const journal = journalWith({ writes: [40, 60, 110].map((ms) => testWriteRow(2_000, ms)) });
  expect([MS, 20 * MS].map((medianUs) => climbsOf({ journal, medianUs }).length)).toEqual([2, 1]);
});

test('the oldest write that waits climbs to the playhead, also if the journal lacks it', () => {
  expect(climbsOf({ outcome: outcomeWithWait(1_000) })).toEqual(['3010:10 3100:100 4000:1000']);
  expect(climbsOf({ outcome: outcomeWithWait(1_000), now: 2 * S })).toEqual([]);
});

test('with outcomes shown, each write has the dot of its outcome, and all but answered ones are larger', () => {
  const journal = journalWith({ writes: [testWriteRow(1_000, 3), testWriteRow(3_990, null)] });
  const dots = layersOf(plotOf({ journal, showsOutcomes: true }), 'dots').filter(
    ({ samples }) => samples.length > 0,
  );
  expect(
    dots.map(({ data, radius, samples }) => [data?.['data-outcome'], radius, formatSamplesInMs(samples)]),
  ).toEqual([
    ['acked', 2, '1003:3'],
    ['waiting', 3, '4000:10'],
  ]);
});
