import { expect, test } from 'vitest';
import { must } from './base/assert.ts';
import { engineOf } from './engine/testing.ts';
import type { ScenarioDoc } from './scenario/document/document.ts';
import { libraryDoc } from './scenario/library/index.ts';
import { accountOf, BUSY_KINDS } from './ui/story/account.ts';
import { curveOf, depthOf, lagAt, strokesOf, windowAt } from './ui/story/chart.ts';

function recordsOf(doc: ScenarioDoc, before: number, kinds = BUSY_KINDS) {
  const engine = engineOf(doc, true);
  engine.advance(before);
  return engine.trace({ before, limit: 8_000, kinds, region: null, process: null, text: '' }).records;
}

test('the axis reaches down to a lag that grows without any checkpoint', () => {
  const at = 6_500_000;
  const account = accountOf([], recordsOf(must(libraryDoc('full-hands'), 'a story'), at));
  const lag = must(lagAt(account, at), 'a lag');
  expect(lag).toBeGreaterThan(4_000_000);
  expect(depthOf(account, windowAt(at, 0), at)).toBeGreaterThan(lag);
});

test('a transfer that finds too little money is no write that waits', () => {
  const doc = must(libraryDoc('txn-bank'), 'a story');
  const workload = doc.workload.map((spec) => ({ ...spec, balance: 5, endAtUs: 1_500_000 }));
  const records = recordsOf({ ...doc, workload, commands: [] }, 3_000_000);
  const { writes } = accountOf([], records);
  const transfers = records.filter(
    ({ event }) => event.kind === 'txn.begun' && event.says[0] === 'bank.move',
  );
  const commits = records.filter(({ event }) => event.kind === 'txn.committed');
  expect(writes.length).toBeLessThan(transfers.length);
  expect(writes.filter(({ until }) => until === null)).toEqual([]);
  // One more opened the accounts.
  expect(writes.filter(({ how }) => how === 'acked')).toHaveLength(commits.length - 1);
});

test('the write of a client that has died waits no longer', () => {
  const doc = must(libraryDoc('half-committed'), 'a story');
  const crashes = recordsOf(doc, 8_000_000, ['process.crashed']);
  const { writes } = accountOf(crashes, recordsOf(doc, 8_000_000));
  expect(writes[0]).toMatchObject({ until: crashes[0]?.at, how: 'unknown' });
});

const firstVisit = (at: number) => accountOf([], recordsOf(must(libraryDoc('a-store-dies'), 'a story'), at));

test('writes that wait together can be counted, and none changes its row', () => {
  const rowsAt = (at: number) => {
    const strokes = strokesOf(firstVisit(at), windowAt(at, 0), at);
    return {
      all: strokes.map(({ row }) => row),
      waiting: strokes.filter(({ to, waits }) => waits && to === at).map(({ row }) => row),
    };
  };
  const { all, waiting } = rowsAt(4_900_000);
  expect(waiting.length).toBeGreaterThan(3);
  expect(waiting).toEqual([...new Set(waiting)]);
  const before = rowsAt(4_300_000).all;
  expect(all.slice(0, before.length)).toEqual(before);
});

test('the curve ends at the lag that its figure tells', () => {
  const at = 4_900_000;
  const account = firstVisit(at);
  expect(curveOf(account, windowAt(at, 0), at).at(-1)).toEqual({ at, us: lagAt(account, at) });
});

test('the curve begins at the first checkpoint, and a stalled one is as old at the edge as it was then', () => {
  const account = { ...accountOf([], []), lags: [{ at: 2_000_000, us: 1_000_000 }] };
  const beginAt = (now: number) => curveOf(account, windowAt(now, 0), now)[0];
  expect(beginAt(1_000_000)).toBeUndefined();
  expect(beginAt(3_000_000)).toEqual(account.lags[0]);
  const { from } = windowAt(20_000_000, 0);
  expect(beginAt(20_000_000)?.at).toBe(from);
  expect(beginAt(20_000_000)?.us).toBeCloseTo(from - 1_000_000);
});
