import { expect, test } from 'vitest';
import { outcomeWith } from '../../model/testing.ts';
import { latencyLayers } from './latency.ts';
import type { LatencyPlotInput } from './latency.ts';
import {
  TEST_PALETTE,
  formatSamplesInMs,
  testJournalWindow,
  plotLayersOfKind,
  ONE_MS_IN_US,
  testLagPoints,
  ONE_SECOND_IN_US,
  testOutcomeWithWaitingWrite,
  testWriteRow,
} from './testing.ts';

function plotOf(parts: Partial<LatencyPlotInput>) {
  const usual = {
    journal: testJournalWindow(),
    outcome: outcomeWith(),
    now: 4 * ONE_SECOND_IN_US,
    medianUs: 10 * ONE_MS_IN_US,
  };
  return { layers: latencyLayers({ ...usual, dotRadius: 2, twin: null, ...parts }, TEST_PALETTE) };
}
/** Returns the start, middle and end of each waiting write's rising curve. */
const climbsOf = (parts: Partial<LatencyPlotInput>) =>
  plotLayersOfKind(plotOf(parts), 'curve').map(({ samples }) =>
    formatSamplesInMs(samples.filter((_, i) => i % 8 === 0)),
  );

test('the line of the slowest writes leaps only from where the slow write began', () => {
  const lineOf = (...points: [number, number][]) =>
    formatSamplesInMs(
      plotLayersOfKind(
        plotOf({ journal: testJournalWindow({ slowest: testLagPoints(...points) }) }),
        'line',
      )[0]?.samples,
    );
  expect(lineOf([1_000, 3], [2_000, 100])).toBe('1000:3 1900:3 2000:100');
  expect(lineOf([1_000, 3], [2_000, 12])).toBe('1000:3 2000:12');
  expect(lineOf([1_950, 3], [2_000, 100])).toBe('1950:3 2000:100');
});

test('a write that waited climbs from the median to its end, in equal steps on a logarithmic scale', () => {
  const journal = testJournalWindow({ writes: [testWriteRow(2_000, 1_000)] });
  expect(climbsOf({ journal })).toEqual(['2010:10 2100:100 3000:1000']);
});

test('a write counts as waiting beyond both the journal’s limit and five times the median', () => {
  const journal = testJournalWindow({ writes: [40, 60, 110].map((ms) => testWriteRow(2_000, ms)) });
  expect([ONE_MS_IN_US, 20 * ONE_MS_IN_US].map((medianUs) => climbsOf({ journal, medianUs }).length)).toEqual(
    [2, 1],
  );
});

test('the oldest write that waits climbs to the playhead, also if the journal lacks it', () => {
  expect(climbsOf({ outcome: testOutcomeWithWaitingWrite(1_000) })).toEqual(['3010:10 3100:100 4000:1000']);
  expect(climbsOf({ outcome: testOutcomeWithWaitingWrite(1_000), now: 2 * ONE_SECOND_IN_US })).toEqual([]);
});

test('with outcomes shown, each write has the dot of its outcome, and all but answered ones are larger', () => {
  const journal = testJournalWindow({ writes: [testWriteRow(1_000, 3), testWriteRow(3_990, null)] });
  const dots = plotLayersOfKind(plotOf({ journal, showsOutcomes: true }), 'dots').filter(
    ({ samples }) => samples.length > 0,
  );
  expect(
    dots.map(({ data, radius, samples }) => [data?.['data-outcome'], radius, formatSamplesInMs(samples)]),
  ).toEqual([
    ['acked', 2, '1003:3'],
    ['waiting', 3, '4000:10'],
  ]);
});
