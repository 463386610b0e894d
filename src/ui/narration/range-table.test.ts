import { expect, test } from 'vitest';
import type { RangeFigures } from '../../model/range.ts';
import { formatTimeRange, timeRangeTableNote, timeRangeTableRows } from './range-table.ts';
import type { RangeTableOptions } from './range-table.ts';

const EMPTY: RangeFigures = {
  from: 0,
  to: 2_000_000,
  answered: 0,
  abortedAttempts: 0,
  failed: 0,
  waiting: 0,
  writesPerS: 0,
  readsPerS: 0,
  latencyCount: 0,
  writeP50Ms: null,
  writeP99Ms: null,
  cdcCount: 0,
  cdcP99Ms: null,
  medianLagMs: null,
  worstLagMs: null,
  medianAtRiskMs: null,
  worstAtRiskMs: null,
  crossZoneBytes: null,
  streams: [],
  isExact: true,
};
const BUSY: RangeFigures = {
  ...EMPTY,
  answered: 1_200,
  writesPerS: 600,
  latencyCount: 1_200,
  writeP50Ms: 3.3,
  writeP99Ms: 1_270,
  cdcCount: 100,
  cdcP99Ms: 717,
  medianLagMs: 900,
  worstLagMs: 2_450,
};

function tableOf(columns: readonly RangeFigures[], topic: Partial<RangeTableOptions> = {}) {
  const rows = timeRangeTableRows(columns, { design: null, hasReads: false, ...topic });
  return Object.fromEntries(rows.map(({ name, cells }) => [name, cells]));
}

test('a range is named exactly to the millisecond', () => {
  expect(formatTimeRange({ from: 3_820_000, to: 5_499_999 })).toBe('3.82–5.5\u00a0s');
});

test('a table has the writes, their latency and the changefeed, with a dash where nothing was measured', () => {
  expect(tableOf([BUSY, EMPTY])).toEqual({
    'Writes · per second': ['1,200 · 600', '0 · 0'],
    'Median · p99': ['3.3 ms · 1.3 s', '– · –'],
    'CDC p99 · peak lag': ['717 ms · 2.5 s', '– · –'],
  });
  expect(timeRangeTableNote([BUSY, EMPTY])).toBe('');
});

test('it has no row for a changefeed that the run lacks, and no CDC p99 where nothing arrived', () => {
  expect(Object.keys(tableOf([EMPTY]))).toEqual(['Writes · per second', 'Median · p99']);
  expect(tableOf([{ ...EMPTY, worstLagMs: 4_000 }])['Peak lag']).toEqual(['4.0 s']);
});

test.each([
  [{ failed: 2 }, '2 · 0'],
  [{ waiting: 3 }, '0 · 3'],
])('writes without an answer get a row, if either column has any: %j', (unanswered, cell) => {
  expect(tableOf([BUSY, { ...BUSY, ...unanswered }])['Failed · still waiting']).toEqual(['0 · 0', cell]);
});

test('a p99 of fewer than 100 values is marked, and the note says how many there are', () => {
  const few = [30, 99].map((latencyCount) => ({ ...BUSY, latencyCount }));
  expect(tableOf([...few, BUSY])['Median · p99']?.map((cell) => cell.endsWith('*'))).toEqual([
    true,
    true,
    false,
  ]);
  expect(timeRangeTableNote(few)).toBe('*The slowest of only 30 and 99 writes');
  expect(timeRangeTableNote([{ ...BUSY, latencyCount: 7, cdcCount: 5 }])).toBe(
    '*The slowest of only 7 writes, 5 changes',
  );
  expect(timeRangeTableNote([{ ...BUSY, cdcCount: 1 }])).toBe('*The slowest of only 1 change');
});

test('a range whose counts are not exact says so', () => {
  expect(timeRangeTableNote([BUSY, { ...BUSY, isExact: false }])).toMatch(/^Approximate/);
});

test('each design adds the figures of its own chart', () => {
  const stream = { scope: 'global', medianAgeMs: 1_500, worstAgeMs: 9_000 } as const;
  const figures = {
    ...BUSY,
    medianAtRiskMs: 1_400,
    worstAtRiskMs: 2_200,
    crossZoneBytes: 2_700,
    streams: ['global', 'partial'].map((id) => ({ ...stream, id })),
  };
  const added = (design: RangeTableOptions['design']) =>
    Object.entries(tableOf([figures], { design })).slice(3);
  expect(added('ticdc')).toEqual([['Median lag', ['0.9 s']]]);
  expect(added('undo')).toEqual([['At risk: median · peak', ['1.4 s · 2.2 s']]]);
  expect(added('follower-replication')).toEqual([['Cross-AZ per write', ['2.7 kB']]]);
  expect(added('partial-checkpoints').map(([, cells]) => cells)).toEqual([
    ['1.5 s · 9.0 s'],
    ['1.5 s · 9.0 s'],
  ]);
});

test('reads get a row where they are asked for, and there are any', () => {
  const reading = { ...BUSY, readsPerS: 2.5 };
  const tables = [
    tableOf([reading], { hasReads: true }),
    tableOf([reading]),
    tableOf([BUSY], { hasReads: true }),
  ];
  expect(tables.map((table) => table['Reads per second'])).toEqual([['2.5'], undefined, undefined]);
});

test('the lag of a changefeed’s start has a row of its own', () => {
  expect(tableOf([{ ...BUSY, worstLagMs: 1_700, worstLagOnceStartedMs: 700 }, BUSY])).toMatchObject({
    'CDC p99 · peak lag': ['717 ms · 0.7 s', '717 ms · 2.5 s'],
    'Lag during startup': ['1.7 s', '–'],
  });
});
