import { expect, test } from 'vitest';
import type { WriteRow } from '../../model/journal.ts';
import { encodeRawKey } from '../../model/key.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { matchWritesAcrossRuns } from './matched-writes.ts';

const range = (start: string, end: string) => ({ startKey: encodeRawKey(start), endKey: encodeRawKey(end) });
const RANGES = [range('a', 'c'), range('x', 'z')];
const NO_TESTS = { keys: [], medianUs: null };
const NONE = { retries: [], twins: [], testWrites: [] };

/** Builds a write that begins at 100 µs and takes `us`. */
function write(key: string, us: number, more: Partial<WriteRow> = {}): WriteRow {
  return {
    request: 1,
    at: 100,
    op: 'put',
    key,
    ts: TS_ZERO,
    until: 100 + us,
    outcome: 'acked',
    retries: 0,
    ...more,
  };
}

test('twins have the same key and start, and lie in one of the ranges', () => {
  const own = [write('a', 30), write('b', 30), write('m', 30)];
  const others = [write('a', 10), write('b', 10, { at: 101 }), write('m', 10)];
  expect(matchWritesAcrossRuns(own, others, RANGES, NO_TESTS)).toEqual({
    ...NONE,
    twins: [{ at: 130, withUs: 30, withoutUs: 10 }],
  });
});

test.each<Partial<WriteRow>>([{ until: null }, { outcome: 'failed' }])(
  'a write with %j in either run has no twin',
  (more) => {
    expect(matchWritesAcrossRuns([write('a', 30, more)], [write('a', 10)], RANGES, NO_TESTS)).toEqual(NONE);
    expect(matchWritesAcrossRuns([write('a', 30)], [write('a', 10, more)], RANGES, NO_TESTS)).toEqual(NONE);
  },
);

test('writes that were retried only with the commands are listed apart, the slowest first', () => {
  const own = [
    write('a', 30, { retries: 1 }),
    write('b', 50, { retries: 1 }),
    write('x', 70, { retries: 1 }),
  ];
  const others = [write('a', 10), write('b', 10), write('x', 10, { retries: 1 })];
  expect(matchWritesAcrossRuns(own, others, RANGES, NO_TESTS)).toMatchObject({
    retries: [{ withUs: 50 }, { withUs: 30 }],
    twins: [],
  });
});

test('a test write is slowed from 1.5 times the latency of its twin, and of the usual write', () => {
  const slowed = (us: number, medianUs: number | null, retries = 0) =>
    matchWritesAcrossRuns([write('t', us, { retries })], [write('t', 20)], [], { keys: ['t'], medianUs })
      .testWrites;
  expect([slowed(29, null), slowed(29, 10), slowed(59, 40)]).toEqual([[], [], []]);
  expect(slowed(30, null)).toEqual([
    { key: 't', at: 130, withUs: 30, withoutUs: 20, usualUs: 20, isRetried: false },
  ]);
  expect(slowed(60, 40, 1)).toMatchObject([{ usualUs: 40, isRetried: true }]);
});
