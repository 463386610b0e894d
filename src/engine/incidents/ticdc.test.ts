// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { refusalText } from '../testing.ts';
import { replayIncident, THREE_PDS, type Incident } from './testing.ts';

/** The captures of these tests, which check what TiCDC 8.5 does when a server stops, goes silent or refuses. A lease lasts 3 s here. */

const CAPTURES = [{ az: 'az-1' }, { az: 'az-2' }];

/** Plays two captures that write tables to MySQL. `capture-a` is the owner, and `capture-b` has the table that takes the load. */
function play(seconds: number, script: readonly string[], more: Partial<Incident> = {}, parameters = '') {
  const cluster = {
    captures: CAPTURES,
    tables: [{ name: 't' }],
    changefeeds: [{ id: 'cf-1', startKey: 't1_r0', sink: `mysql://mysql-1/${parameters}` }],
    ...more.cluster,
  };
  const workload = [{ kind: 'journal', id: 'j', threads: 1, thinkUs: '500ms' }];
  const run = replayIncident({ seconds, script, workload, ...more, cluster });
  expect(run.report.outcome.safety.violated).toEqual([]);
  return {
    ...run,
    cause: run.engine.frame().outcome.delivery[0]?.cause,
    states: run.all('changefeed.state-changed', 1),
    replicating: (from: number) =>
      run.all('span.state-changed', from).filter(({ to }) => to === 'Replicating'),
  };
}

const cut = (from: string, to: string, at = 2) =>
  `${at}s fault id=${from}-${to} fault=cut-link from=${from} to=${to}`;

describe('SIGTERM', () => {
  test('a worker hands nothing over, and the owner waits for its last writes, but not for its lease', () => {
    const script = ['2s terminate process=capture-b'];
    expect(play(2.4, script).cause?.chain).toContainEqual(['via.departed', 'capture-b']);
    const run = play(4, script);
    expect(run.first('process.crashed')).toMatchObject({
      isGraceful: true,
      s: expect.closeTo(2, 1) as number,
    });
    expect(run.first('span.state-changed', 2)).toMatchObject({
      to: 'Absent',
      s: expect.closeTo(2.8, 0) as number,
    });
    expect(run.replicating(2)).toHaveLength(1);
  });

  test('an owner is succeeded at once', () => {
    const run = play(3.5, ['2s terminate process=capture-a']);
    expect(run.first('owner.elected', 2)).toMatchObject({
      process: 'capture-b',
      s: expect.closeTo(2, 1) as number,
    });
    expect(run.first('changefeed.checkpoint', 2.1).s).toBeLessThan(3.5);
  });

  test('a capture that cannot reach etcd exits all the same', () => {
    const run = play(4, [cut('capture-b', 'etcd-1'), '2.1s terminate process=capture-b']);
    expect(run.first('process.crashed').s).toBeCloseTo(3.1, 1);
  });

  test('a store exits once PD has moved its leaders, and may lead again after a restart that was asked for meanwhile', () => {
    const script = [
      '2s terminate process=store-1',
      '2s restart process=store-1',
      '4s transferLeader region=1 store=1',
    ];
    const run = play(4.5, script);
    const exit = run.first('process.crashed');
    expect(run.leaders(2, exit.s)).not.toEqual([]);
    expect(run.leaders(exit.s, 4)).toEqual([]);
    expect(exit.s).toBeLessThan(2.6);
    expect(run.first('process.started', 2).s).toBe(exit.s);
    expect(run.leaders(4)).toMatchObject([{ store: 1 }]);
  });

  test('a store that cannot reach PD exits with its leaders after its timeout', () => {
    const run = play(4.5, [cut('store-1', 'pd-1'), '2s terminate process=store-1']);
    expect(run.first('process.crashed').s).toBeCloseTo(4, 1);
    expect(run.leaders(2, 4)).toEqual([]);
  });

  test.each([
    ['inside PD', THREE_PDS],
    ['of its own', { pd: THREE_PDS.pd }],
  ])('PD’s leader is succeeded within its lease, with an etcd %s', (_, cluster) => {
    const run = play(3, ['2s terminate process=pd-leader'], { cluster });
    expect(run.first('pd.elected', 2).s).toBeLessThan(2.3);
    expect(run.first('process.crashed').process).toBe(run.first('pd.elected').pd);
    expect(run.all('capture.session-lost')).toEqual([]);
  });

  test.each([
    ['store-1', 'store-1 is already shutting down'],
    ['store-2', 'store-2 is paused'],
    ['mysql-1', 'kill mysql-1 instead'],
  ])('is refused for %s', (process, words) => {
    const script = [
      '1s terminate process=store-1',
      '1s pause process=store-2',
      `1s terminate process=${process}`,
    ];
    const { engine } = play(1.01, script, { mayBeRefused: true });
    expect(engine.refusals.map(({ reason }) => refusalText(reason))).toEqual([
      expect.stringContaining(words),
    ]);
  });
});

describe('the owner', () => {
  test('schedules nothing while a capture has never answered, until that capture is stopped', () => {
    const script = [
      cut('capture-a', 'capture-b'),
      '2.1s kill process=capture-b',
      '2.2s restart process=capture-b',
    ];
    const stuck = play(8, script);
    expect(stuck.all('capture.gone')).toHaveLength(1);
    expect(stuck.replicating(2)).toEqual([]);
    expect(stuck.cause).toMatchObject({
      says: ['cause.link-cut', 'capture-a', 'capture-b'],
      chain: [['via.first-answer', 'capture-b']],
    });
    expect(play(8, [...script, '6s terminate process=capture-b']).replicating(6)).toHaveLength(1);
  });

  test('keeps waiting for a departed capture through a pause', () => {
    const script = [
      '2s terminate process=capture-b',
      '2.2s pauseChangefeed changefeed=cf-1',
      '2.3s resumeChangefeed changefeed=cf-1',
    ];
    const run = play(6, script, { set: ['ticdc.captureRemoveTtlUs=2s'] });
    expect(run.replicating(2)[0]?.s).toBeGreaterThan(4);
  });

  test('balances batch after batch, and a new owner begins at once', () => {
    const cluster = { captures: CAPTURES.slice(0, 1), tables: [...'abcdefg'].map((name) => ({ name })) };
    const limits = { 'ticdc.span-moves': 1 };
    const run = play(8, ['2s addCapture az=az-2', '2.5s resignOwner'], {
      cluster,
      limits,
      set: ['ticdc.balanceIntervalUs=60s'],
    });
    expect(run.replicating(2.5).filter(({ from }) => from === 'Commit')).toHaveLength(4);
  });

  test('stands still for a silent follower of etcd, then resigns and registers anew', () => {
    const script = [cut('capture-a', 'pd-3'), cut('capture-b', 'pd-3')];
    const hanging = play(3.8, [...script, '3s resignOwner'], { cluster: THREE_PDS });
    expect(hanging.all('owner.elected', 2)).toEqual([]);
    expect(hanging.cause).toMatchObject({ chain: [['via.owner-request', 'pd-3']], end: 'timeout' });
    expect(hanging.all('sql.committed', 3)).toEqual([]);
    const run = play(7, script, { cluster: THREE_PDS });
    const lost = run.first('capture.session-lost');
    expect(lost.process).toBe(run.first('owner.elected').process);
    expect(1_000 * lost.s).toBeCloseTo(must(hanging.cause?.endsAtMs, 'an end'), -2);
    expect(run.first('capture.registered', 2).capture).toBe(`${lost.process}#2`);
    expect(run.all('sql.committed', lost.s)).not.toEqual([]);
  });

  test('that succeeds it waits for the same member, but its reads are sent again, so it stays in office', () => {
    const script = [cut('capture-a', 'pd-3', 2.2), cut('capture-b', 'pd-3', 2.2)];
    const run = play(6.5, script, { cluster: THREE_PDS });
    const elected = run.first('owner.elected', 2);
    const { cause } = play(Math.ceil(10 * elected.s + 1) / 10, script, { cluster: THREE_PDS });
    expect(cause).toMatchObject({ chain: [['via.owner-request', 'pd-3']], end: 'timeout' });
    const endsAtS = must(cause?.endsAtMs, 'an end') / 1_000;
    expect(run.first('span.state-changed', elected.s).s).toBeGreaterThan(endsAtS);
    expect(run.all('owner.elected', 2)).toHaveLength(1);
  });

  test.each([
    [
      'a short silence',
      [
        cut('capture-a', 'pd-3'),
        cut('capture-b', 'pd-3'),
        '3.5s heal id=capture-a-pd-3',
        '3.5s heal id=capture-b-pd-3',
      ],
    ],
    ['a member that refuses connections', ['2s kill process=pd-3']],
  ])('rides out %s', (_, script) => {
    const run = play(5, script, { cluster: THREE_PDS });
    expect(run.all('capture.session-lost')).toEqual([]);
    expect(run.all('changefeed.checkpoint', 4.5)).not.toEqual([]);
  });
});

describe('the SQL sink', () => {
  const ONE_TRY = { limits: { 'sink.sql-tries': 1 } };

  test('waits out a cut for read-timeout, and then for the timeout of each new connection', () => {
    const limits = { 'sink.sql-tries': 2 };
    const pendingAt = (parameters: string) =>
      must(play(13, [cut('capture-b', 'mysql-1')], { limits }, parameters).states[0], 'an error').s;
    const base = pendingAt('?read-timeout=2s&timeout=1s');
    expect(base).toBeGreaterThan(2 + 2 + 0.5 + 1);
    expect(pendingAt('?read-timeout=3s&timeout=3s') - base).toBeCloseTo(3, 0);
  });

  test('goes on within the same try when a cut heals', () => {
    const run = play(6, [cut('capture-b', 'mysql-1'), '5s heal id=capture-b-mysql-1'], ONE_TRY);
    expect(run.states).toEqual([]);
    expect(run.first('sql.committed', 5).s).toBeLessThan(5.5);
  });

  test('connects first, so restarts fail at once, and come at growing intervals until the next would be too late', () => {
    const set = ['ticdc.changefeedErrorStuckUs=10s'];
    const { states } = play(10, ['2s kill process=mysql-1'], { ...ONE_TRY, set });
    expect(states.map(({ state }) => state).join(' ')).toBe('pending warning pending warning pending failed');
    const [error, first, , second, , last] = states.map(({ s }) => s);
    expect(Number(first) - Number(error)).toBeLessThan(0.3);
    expect(Number(second) - Number(first)).toBeCloseTo(2, 0);
    expect(Math.abs(Number(last) - Number(second) - 4)).toBeLessThan(0.7);
  });

  test('keeps a span that is drained while its batch backs off', () => {
    const script = [
      '2s fault id=f fault=target-error process=mysql-1 error=read-only',
      '3.5s drainCapture process=capture-b',
    ];
    const states = play(7, script)
      .all('span.table-state', 3.5)
      .filter(({ capture }) => capture === 'capture-b#1');
    expect(states.map(({ state }) => state)).toEqual(['Stopping']);
  });

  test('keeps a span with a backlog while another span of its capture retries', () => {
    const cluster = { tables: [...'abcd'].map((name) => ({ name })) };
    const workload = [{ kind: 'journal', id: 'j', threads: 1, rows: 8, thinkUs: '20ms' }];
    const script = [
      '2s fault id=f fault=target-error process=mysql-1 error=read-only',
      '3.5s heal id=f',
      '3.5s drainCapture process=capture-b',
    ];
    const run = play(8, script, { cluster, workload });
    const ofWorker = ({ capture }: { capture: string }) => capture === 'capture-b#1';
    const lastWrite = must(run.all('sink.wrote').findLast(ofWorker), 'a write');
    const stops = run
      .all('span.table-state', 3.5)
      .filter((each) => ofWorker(each) && each.state === 'Stopped');
    expect(stops.length).toBeGreaterThan(1);
    for (const { s } of stops) expect(s).toBeGreaterThanOrEqual(lastWrite.s);
  });

  test('is not drained while its changefeed is in error', () => {
    const run = play(6, ['2s kill process=mysql-1', '4s drainCapture process=capture-b'], ONE_TRY);
    expect(run.engine.frame().captures.map(({ drained }) => drained)).toEqual([false, false]);
    expect(run.report.outcome.notCarriedOut).toMatchObject([{ why: ['no.drain-state', 'cf-1', 'pending'] }]);
  });
});
