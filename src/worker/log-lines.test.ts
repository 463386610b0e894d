import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../engine/testing.ts';
import { TraceStore } from '../engine/history/trace-store.ts';
import { parseTestTrace } from '../model/fork-testing.ts';
import { allLogLines, foldRepeats, notableLines } from './log-lines.ts';

const engine = engineOf(storyOf('a-store-dies'));
engine.seek(4_600_000);
const search = engine.trace.bind(engine);
const filter = { before: 4_600_000, limit: 500, kinds: null, region: null, process: null, text: '' };

test('what matters has the crash among its last lines, and counts the retries that followed', () => {
  const { lines, matched } = notableLines(search, filter);
  const since = lines.filter(({ record }) => record.at >= 3_750_000);
  expect(since.length).toBeLessThan(15);
  expect(since.slice(0, 2).map(({ record }) => record.event.kind)).toEqual([
    'command.applied',
    'process.crashed',
  ]);
  const retries = since.filter(({ record }) => record.event.kind === 'client.retried');
  expect(retries.reduce((sum, { count }) => sum + count, 0)).toBe(
    search({ ...filter, kinds: ['client.retried'] }).records.filter(({ at }) => at >= 3_750_000).length,
  );
  expect(matched).toBe(allLogLines(search, filter).matched);
});

test('a search also finds routine lines, and a Region keeps only its own, and the commands', () => {
  expect(notableLines(search, { ...filter, text: 'raft.applied' }).lines.length).toBeGreaterThan(0);
  const regions = notableLines(search, { ...filter, region: 3 }).lines.map(({ record: { event } }) =>
    'region' in event ? event.region : event.kind,
  );
  expect([...new Set(regions)]).toEqual([3, 'command.applied']);
});

test('a line that stands for several requests says so', () => {
  const retries = (...requests: number[]) =>
    foldRepeats(
      search({ ...filter, kinds: ['client.retried'], limit: 1 }).records.flatMap((record) =>
        requests.map((request) => ({ ...record, event: { ...record.event, request } })),
      ),
    ).map(({ count, others }) => [count, others]);
  expect([retries(7, 7, 7), retries(7, 8, 7, 9)]).toEqual([[[3, undefined]], [[4, 2]]]);
});

test('a deadlock names its transactions, the one that fails first', () => {
  const bank = engineOf(storyOf('txn-deadlock'));
  bank.seek(2_600_000);
  const { lines } = notableLines(bank.trace.bind(bank), { ...filter, before: 2_600_000 });
  expect(lines.flatMap(({ txnNames }) => txnNames ?? [])).toEqual(['west', 'east']);
});

test('an event without a line of its own matters, and belongs to its area', () => {
  const store = new TraceStore();
  const { records } = parseTestTrace(`
    10 store-1 pd.network-score store=1 score=2
    20 pd-1 tso.window-saved pd=pd-1 savedMs=3`);
  for (const record of records) store.push(record);
  const kindsIn = (area?: string) =>
    notableLines((each) => store.window(each, Infinity), { ...filter, ...(area && { area }) }).lines.map(
      ({ record }) => record.event.kind,
    );
  expect(kindsIn()).toEqual(['pd.network-score']);
  expect(kindsIn('pd')).toEqual(['pd.network-score']);
  expect(kindsIn('tso')).toEqual(['tso.window-saved']);
});
