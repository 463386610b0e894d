import { expect, test } from 'vitest';
import { US_PER_MS as MS } from '../../model/time.ts';
import { HEALTHY_CHECKPOINT_STEPS, fakeLagHistory, fakeWaitCause } from '../journal/testing.ts';
import type { FakeWaitCausePeriod, CheckpointStep } from '../journal/testing.ts';
import { lagBreakdownRows } from './lag.ts';

const DOWN = ['cause.down', 'a'] as const;
const SCAN = ['cause.scan', 'b', 2] as const;

/** Returns the rows of a wait from 5 s to 10 s, each with its bars in ms. With the steps `HEALTHY_CHECKPOINT_STEPS`, 1.5 s of it is the normal lag. */
function rowsOf(
  holds: readonly FakeWaitCausePeriod[],
  steps: readonly CheckpointStep[] = HEALTHY_CHECKPOINT_STEPS,
) {
  return lagBreakdownRows(fakeLagHistory(10_000, steps, ...holds).track, 10_000 * MS, 5_000 * MS).map(
    ({ cause, bars }) =>
      `${cause?.says[0] ?? 'usual'} ${bars.map(({ from, to }) => `${from / MS}-${to / MS}`).join(' ')}`,
  );
}

test('if something was always in the way, the usual lag takes the earliest time', () => {
  expect(rowsOf([[4_500, 10_000, DOWN]])).toEqual(['usual 5000-6500', 'cause.down 6500-10000']);
});

test('the usual lag takes idle time first, then ordinary work, so a failure keeps its whole time', () => {
  expect(
    rowsOf([
      [5_000, 7_000, DOWN],
      [7_000, 9_500, ['cause.next-round', 'b']],
    ]),
  ).toEqual(['usual 7000-8000 9500-10000', 'cause.down 5000-7000', 'cause.next-round 8000-9500']);
});

test('adjacent bars of a row are one bar', () => {
  expect(rowsOf([[5_500, 10_000, DOWN]])).toEqual(['usual 5000-6500', 'cause.down 6500-10000']);
});

test('a cause that comes back has one row, in the order of the first bars', () => {
  expect(
    rowsOf([
      [6_500, 7_000, SCAN],
      [7_000, 9_000, DOWN],
      [9_000, 10_000, SCAN],
    ]),
  ).toEqual(['usual 5000-6500', 'cause.scan 6500-7000 9000-10000', 'cause.down 7000-9000']);
});

test('a cause lasts until the next one, unless a sample between them found none', () => {
  const withNextAt = (ms: number) =>
    rowsOf([
      [6_500, 8_000, DOWN],
      [ms, 10_000, SCAN],
    ])[1];
  expect([withNextAt(8_100), withNextAt(8_500)]).toEqual(['cause.down 6500-8100', 'cause.down 6500-8000']);
});

test('idle time beyond the usual lag is unexplained from two samples on', () => {
  expect(rowsOf([[6_600, 10_000, DOWN]])).toEqual(['usual 5000-6600', 'cause.down 6600-10000']);
  expect(rowsOf([[6_700, 10_000, DOWN]])).toEqual([
    'usual 5000-6500',
    'cause.unknown 6500-6700',
    'cause.down 6700-10000',
  ]);
});

test('while the usual lag is not known, the idle time stands in for it', () => {
  expect(rowsOf([[5_500, 10_000, DOWN]], [])).toEqual(['usual 5000-5500', 'cause.down 5500-10000']);
});

test('only the row of a failure is marked as one', () => {
  const { track } = fakeLagHistory(
    10_000,
    HEALTHY_CHECKPOINT_STEPS,
    [6_500, 8_000, DOWN],
    [8_000, 10_000, SCAN],
  );
  expect(lagBreakdownRows(track, 10_000 * MS, 5_000 * MS).map(({ isFailure }) => isFailure)).toEqual([
    false,
    true,
    false,
  ]);
});

test('a cause that blocks one Region after another names each, with its own time', () => {
  const { track } = fakeLagHistory(
    10_000,
    HEALTHY_CHECKPOINT_STEPS,
    [4_500, 6_000, DOWN, { chain: [['via.leader', 2]] }],
    [6_000, 9_000, DOWN, { chain: [['via.leader', 4]] }],
    [9_000, 10_000, DOWN, { chain: [['via.leader', 1]] }],
  );
  const blockedAt = (ms: number) =>
    lagBreakdownRows(track, ms * MS, (ms - 5_000) * MS)[1]?.blocked.map(({ link, us }) => [link[1], us / MS]);
  // Region 2 was blocked only during the 1.5 s that count as the normal lag.
  expect(blockedAt(10_000)).toEqual([
    [4, 2_500],
    [1, 1_000],
  ]);
  track.truncate(8_000 * MS);
  track.note(fakeWaitCause(4_500, DOWN, { chain: [['via.leader', 4]] }), 8_000 * MS, 10_000 * MS, 0);
  expect(blockedAt(10_000)).toEqual([[4, 3_500]]);
});
