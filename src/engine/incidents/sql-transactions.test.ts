// @module-tag long

import { expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { engineOf } from '../testing.ts';
import { replayIncident } from './testing.ts';

const ROUND_TRIP_S = 0.2;
const BANK = { kind: 'bank', id: 'bank', threads: 1, accounts: 10, sumPercent: 0, thinkUs: '100ms' };

/** A bank whose database is in a distant zone. */
function distant(script: readonly string[], { server = 'mysql-1', az = 'az-1', endAtUs = '1s' } = {}) {
  return replayIncident({
    seconds: 9,
    cluster: {
      azs: ['az-1', 'az-2'].map((id) => ({ id, name: id })),
      distances: [{ between: ['az-1', 'az-2'], roundTripUs: ROUND_TRIP_S * US_PER_S }],
      stores: [{ az: 'az-1' }],
      replicas: 1,
      captures: [{ az }],
      recovery: { az: 'az-2' },
      changefeeds: [{ id: 'cf-1', sink: `mysql://${server}/?worker-count=1` }],
    },
    workload: [{ ...BANK, endAtUs }],
    // Disable the backlog, so that even a cut of a few round trips loses the message in flight.
    set: ['net.backlogMessages=0'],
    script,
  });
}

/** Runs each action the given number of round trips after the first BEGIN was sent. COMMIT leaves at 2, and arrives at 2.5. */
function disturbed(...actions: readonly (readonly [roundTrips: number, action: string])[]) {
  const begin = distant([]).first('sink.sent').s;
  const secondOf = (roundTrips: number) => begin + roundTrips * ROUND_TRIP_S;
  const run = distant(actions.map(([at, action]) => `${Math.round(secondOf(at) * 1_000)}ms ${action}`));
  return { ...run, secondOf };
}

function expectWhole({ engine, report }: ReturnType<typeof replayIncident>): void {
  expect(report).toMatchObject({ ok: true, damage: [] });
  expect(engine.frame().targets[0]?.balances).toMatchObject({ sum: 1_000, expected: 1_000 });
}

test.each([
  ['mysql-1', 3],
  ['tidb-1', 4],
])('a transaction in %s takes %i round trips', (server, roundTrips) => {
  const { first } = distant([], { server });
  expect((first('sink.wrote').s - first('sink.sent').s) / ROUND_TRIP_S).toBeCloseTo(roundTrips, 0);
});

test('a capture beside a distant database lags less than one beside the source', () => {
  const lagMs = (az: string) => distant([], { az, endAtUs: '9s' }).report.latency.checkpointLag?.p50Ms ?? NaN;
  expect(lagMs('az-2')).toBeLessThan(lagMs('az-1'));
});

test.each([
  ['kill process=capture-a', 'restart process=capture-a'],
  ['pause process=capture-a', 'resume process=capture-a'],
  ['kill process=mysql-1', 'restart process=mysql-1'],
  ['fault id=f fault=cut-link from=capture-a to=mysql-1', 'heal id=f'],
])('%s between the statements and COMMIT leaves nothing behind', (fault, repair) => {
  const run = disturbed([1.8, fault], [5, repair]);
  expect(run.first('sql.committed').s).toBeGreaterThan(run.secondOf(5));
  expectWhole(run);
});

test('a restarted database does not commit what it executed before the crash', () => {
  const run = disturbed([1.8, 'kill process=mysql-1'], [1.9, 'restart process=mysql-1']);
  expect(run.first('sql.committed').s).toBeGreaterThan(run.secondOf(5));
  expectWhole(run);
});

test('a COMMIT that is on its way outlives its capture', () => {
  const run = disturbed([2.3, 'kill process=capture-a']);
  expect([run.all('sql.committed').length, run.all('sink.wrote')]).toEqual([1, []]);
});

test('after a lost answer to COMMIT, the same rows are written again', () => {
  const run = disturbed([2.8, 'fault id=f fault=cut-link from=mysql-1 to=capture-a'], [4, 'heal id=f']);
  const [first, second] = run.all('sql.committed');
  expect(first?.s).toBeLessThan(run.secondOf(2.8));
  expect(second?.tss).toContain(first?.tss[0]);
  expectWhole(run);
});

test('a copy of the run keeps its open transactions', () => {
  const { engine: straight } = distant([], { endAtUs: '9s' });
  const engine = engineOf(straight.doc, true);
  engine.advance(9 * US_PER_S);
  for (const second of [7, 5, 3]) {
    engine.seek(second * US_PER_S);
    engine.advance(9 * US_PER_S);
    expect(engine.frame().fingerprint).toBe(straight.frame().fingerprint);
  }
});
