import { expect, test } from 'vitest';
import { initialTables } from '../../model/catalogue.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { SharedCheckState } from '../shared/shared-state.ts';
import { TraceBuilder } from '../testing.ts';
import { tablesCoveredCheck } from './tables-covered.ts';

const changefeed = 'cf-1';
const CATALOGUE = { initial: initialTables([{ name: 'a' }, { name: 'b' }]), jobs: [] };

const filter = (...rules: string[]): TraceEvent => ({
  kind: 'ddl.followed',
  changefeed,
  startKey: '',
  endKey: '',
  filter: rules,
});

const stored = (checkpoint: number): TraceEvent => ({
  kind: 'changefeed.persisted',
  changefeed,
  process: 'capture-a',
  state: 'normal',
  checkpoint: checkpoint as Ts,
  resolved: checkpoint as Ts,
  fresh: false,
  revision: 1,
});

const flushed = (table: number, ts: number): TraceEvent => ({
  kind: 'sink.flushed',
  capture: 'capture-a#1',
  changefeed,
  span: `[t${table}_r0, t${table + 1}_r0)`,
  ts: ts as Ts,
});

const sent = (table: string): TraceEvent => ({
  kind: 'ddl.sent',
  changefeed,
  process: 'capture-a',
  version: 1,
  verb: 'ADD INDEX',
  table,
  ts: 5 as Ts,
});

function violations(...events: readonly TraceEvent[]) {
  const shared = new SharedCheckState(undefined, false, [], 0, CATALOGUE);
  const check = tablesCoveredCheck.create(shared);
  const found: unknown[] = [];
  for (const record of events.reduce((trace, event) => trace.add(event), new TraceBuilder()).records) {
    shared.replicated.observe(record.event);
    check.observe(record, ({ says }) => found.push(says));
  }
  return found;
}

test('a chosen table must have a span, though nothing ever subscribed it', () => {
  expect(violations(filter('bank.a'), stored(1), flushed(3, 10), stored(10))).toEqual([]);
  expect(violations(filter('bank.?'), stored(1), flushed(3, 10), stored(10))).toEqual([
    ['tables-covered.checkpoint', changefeed, 10, 'bank.b', 4],
  ]);
});

test('a new filter holds from the checkpoint that is stored with it', () => {
  const widened = [filter('bank.a'), stored(1), flushed(3, 20), filter('bank.?'), stored(10)];
  expect(violations(...widened)).toEqual([]);
  expect(violations(...widened, stored(20))).toEqual([
    ['tables-covered.checkpoint', changefeed, 20, 'bank.b', 4],
  ]);
});

test('nothing of a table that is left out may be sent', () => {
  expect(violations(filter('bank.a'), stored(1), sent('bank.a'), sent('bank.b'))).toEqual([
    ['tables-covered.unchosen', changefeed, 'bank.b', 5],
  ]);
});
