import { expect, test } from 'vitest';
import type { StoreId } from '../../model/ids.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { raftLogPictureAt } from './log.ts';

const appended = (store: StoreId, from: number, ...terms: number[]): TraceEvent => ({
  kind: 'raft.appended',
  region: 1,
  store,
  from,
  terms,
  digests: terms,
  kinds: terms.map((_, i) => (from + i === 1 ? 'empty' : 'write')),
});
const persisted = (store: StoreId, index: number, term: number): TraceEvent => ({
  kind: 'raft.persisted',
  region: 1,
  store,
  index,
  term,
});
const proposed = (index: number, term: number, value: string): TraceEvent => ({
  kind: 'raw.proposed',
  cluster: 'upstream',
  store: 1,
  region: 1,
  version: 1,
  index,
  term,
  key: 'a',
  value,
  ts: TS_ZERO,
  sourceTs: TS_ZERO,
  request: index,
  waitedUs: 0,
});
const acked = (request: number): TraceEvent => ({
  kind: 'client.acked',
  client: 'client-1',
  op: 'put',
  key: 'a',
  value: null,
  ts: TS_ZERO,
  request,
  latencyUs: 3_000,
});

function logOf(events: readonly TraceEvent[], line: number | null = null) {
  const records = events.map((event, n): TraceRecord => ({ n, at: n, by: '', item: n, cause: 0, event }));
  return raftLogPictureAt(records, 1, events.length, line);
}

/** A store's slots in order: `7m` is term 7 in memory, `7d` on disk, and `~6` a lost entry of term 6. */
const rowsOf = (events: readonly TraceEvent[]) =>
  logOf(events).rows.map(({ slots }) =>
    slots
      .toSorted((a, b) => a.index - b.index)
      .map(({ entry, lost }) => {
        const kept = entry === null ? '' : `${entry.term}${entry.onDiskAt === null ? 'm' : 'd'}`;
        return `${kept}${lost === null ? '' : `~${lost.term}`}` || '-';
      })
      .join(' '),
  );

const WRITTEN = [
  proposed(2, 6, '1'),
  appended(1, 1, 6, 6),
  appended(2, 1, 6, 6),
  persisted(1, 2, 6),
  persisted(2, 1, 6),
];

test('an entry is in memory until its disk has it', () => {
  expect(rowsOf(WRITTEN)).toEqual(['6d 6d', '6d 6m']);
  expect(logOf(WRITTEN).rows[0]?.slots.map(({ entry }) => [entry?.kind, entry?.write])).toEqual([
    ['write', { key: 'a', value: '1' }],
    ['empty', null],
  ]);
});

test('an overwritten entry stays, and one that is sent again was not lost', () => {
  expect(rowsOf([...WRITTEN, appended(1, 2, 7)])).toEqual(['6d 7m~6', '6d 6m']);
  expect(rowsOf([...WRITTEN, appended(1, 2, 7), persisted(1, 2, 6)])).toEqual(['6d 7m~6', '6d 6m']);
  expect(rowsOf([...WRITTEN, appended(2, 2, 6)])).toEqual(['6d 6d', '6d 6m']);
});

test('a restart loses what was only in memory', () => {
  const recovered: TraceEvent = {
    kind: 'raft.recovered',
    region: 1,
    store: 2,
    term: 6,
    commit: 1,
    applied: 1,
    last: 1,
  };
  expect(rowsOf([...WRITTEN, recovered])).toEqual(['6d 6d', '6d ~6']);
});

test('a long log folds to where the stores part, and its end', () => {
  const terms = Array.from({ length: 40 }, () => 6);
  const events = [appended(1, 1, ...terms), appended(2, 1, ...terms.slice(0, 10))];
  expect(logOf(events).indexes).toEqual([11, 10, 12, 40, 39, 38]);
  expect(logOf(events, 20).indexes.toSorted((a, b) => a - b)).toEqual([17, 18, 19, 20, 21, 22]);
});

test('only an answered write is told', () => {
  expect(logOf(WRITTEN).acked).toEqual([]);
  expect(logOf([...WRITTEN, acked(2), acked(9)]).acked).toMatchObject([
    { index: 2, value: '1', tookUs: 3_000 },
  ]);
});
