// @module-tag long

import { describe, expect, test } from 'vitest';
import { US_PER_S } from '../../model/time.ts';
import { engineOf } from '../testing.ts';
import { replayIncident } from './testing.ts';

const MYSQL = 'mysql://mysql-1:3306/';
const TIDB = 'tidb://tidb-1:4000/';

function bank(seconds: number, script: readonly string[], sink = MYSQL) {
  return replayIncident({
    seconds,
    script,
    realClocks: true,
    set: ['net.crossClusterUs=20ms'],
    cluster: {
      stores: [{ az: 'az-1' }],
      replicas: 1,
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      changefeeds: [{ id: 'cf-1', sink }],
    },
    workload: [
      { kind: 'bank', id: 'bank', threads: 1, accounts: 2, thinkUs: '700ms', sumPercent: 0, endAtUs: '12s' },
    ],
  });
}

/** Pauses capture-a after it has sent its SQL statements, and before their answer lets it send COMMIT. */
function frozen(seconds: number, script: readonly string[], parameters = '') {
  const atMs = Math.round(bank(8, []).first('sink.sent', 5).s * 1_000) + 60;
  return bank(seconds, [`${atMs}ms pause process=capture-a`, ...script], MYSQL + parameters);
}

test.each([
  ['resume', 30, ''],
  ['kill', 30, ''],
  ['resume', 80, ''],
  ['resume', 30, '?write-timeout=1s'],
])('a frozen capture’s row locks stall its successor until its %s at %i s %s', (end, second, parameters) => {
  const { engine, report, first } = frozen(second + 6, [`${second}s ${end} process=capture-a`], parameters);
  expect(first('sink.sent', 8).s).toBeLessThan(20);
  expect(first('sql.committed', 8).s).toBeCloseTo(second, 0);
  expect(report).toMatchObject({ ok: true, damage: [], outcome: { result: 'ok' } });

  // Sample in steps shorter than the backoff after error 1205, during which the cause must stay the same.
  const again = engineOf(engine.doc, true);
  for (let at = 20 * US_PER_S; at < second * US_PER_S; at += 400_000) {
    again.advance(at);
    expect(again.frame().outcome.delivery[0]?.cause).toMatchObject({
      says: ['cause.paused', 'capture-a'],
      chain: [['via.sink'], ['via.row-locks', 'capture-a', 'mysql-1']],
      end: 'resume',
    });
  }
  again.seek(25 * US_PER_S);
  again.advance(engine.doc.untilUs);
  expect(again.frame().fingerprint).toBe(engine.frame().fingerprint);
});

test('the changefeed starts over with error 1205 after eight waits of 50 s', () => {
  const { first } = frozen(600, []);
  const { s, ...change } = first('changefeed.state-changed', 8);
  expect(JSON.stringify(change)).toContain('1205 (lock wait timeout)');
  const backoffsS = s - first('sink.sent', 8).s - 8 * 50;
  expect(backoffsS).toBeGreaterThan(40);
  expect(backoffsS).toBeLessThan(190);
});

test('a crash of the database releases the locks', () => {
  const { report, first } = frozen(36, ['25s kill process=mysql-1', '26s restart process=mysql-1']);
  expect(first('sql.committed', 8).s).toBeGreaterThan(26);
  expect(report).toMatchObject({ ok: true, damage: [] });
});

test('a sink that is dropped while it waits leaves no locks behind', () => {
  const { first } = frozen(36, [
    '20s pauseChangefeed changefeed=cf-1',
    '22s resumeChangefeed changefeed=cf-1',
    '30s kill process=capture-a',
  ]);
  expect(first('sql.committed', 8).s).toBeCloseTo(30, 0);
});

test('locks are held until the commit is on disk', () => {
  const { all, report } = frozen(40, [
    '29s fault id=f fault=stall-disk process=mysql-1',
    '30s resume process=capture-a',
    '33s heal id=f',
  ]);
  const [former, successor] = all('sql.committed', 8);
  expect([former?.from, successor?.from]).toEqual(['capture-a', 'capture-b']);
  // The successor can send its COMMIT only after the disk is healed at 33 s, and that takes a round trip.
  expect(successor?.s).toBeGreaterThan(33.04);
  expect(report.ok).toBe(true);
});

describe('in TiDB', () => {
  /** Pauses capture-a `ms` after it sends BEGIN. A round trip takes 40 ms; the statements leave 80 ms after BEGIN, and COMMIT after 120 ms. */
  function frozenAfter(ms: number, seconds: number, script: readonly string[]) {
    const atMs = Math.round(bank(6, [], TIDB).first('sink.sent', 5).s * 1_000) + ms;
    return bank(seconds, [`${atMs}ms pause process=capture-a`, ...script], TIDB);
  }

  test('the successor of a frozen capture does not wait, and the late COMMIT is refused', () => {
    // A capture that freezes before its next tick notices the loss of its session first, and sends no COMMIT.
    const { engine, report, all, first } = frozenAfter(110, 26, ['22s resume process=capture-a']);
    expect(first('sql.committed', 8).s - first('sink.sent', 8).s).toBeLessThan(0.2);
    expect(all('target.refused')).toMatchObject([
      { error: '9007 (write conflict)', s: expect.closeTo(22, 0) as number },
    ]);
    expect(all('sql.committed', 22)).toEqual([]);
    expect(report).toMatchObject({ ok: true, damage: [], outcome: { result: 'ok' } });

    const again = engineOf(engine.doc, true);
    again.advance(engine.doc.untilUs);
    again.seek(21 * US_PER_S);
    again.advance(engine.doc.untilUs);
    expect(again.frame().fingerprint).toBe(engine.frame().fingerprint);
  });

  test('a transaction whose rows nobody else wrote commits, however late', () => {
    const { all, first } = frozenAfter(110, 10, ['9s resume process=capture-a']);
    expect([first('sql.committed', 8).from, all('target.refused')]).toEqual(['capture-a', []]);
  });
});
