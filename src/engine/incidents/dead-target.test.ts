// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from '../recovery/testing.ts';

/** Plays a light bank workload on one capture, whose changefeed gives up after eight seconds of errors. */
function played(
  sink: string,
  commands: readonly string[],
  untilS: number,
  more: readonly string[] = [],
): QueryableTestRun {
  const set = [
    ...['cluster.captures=[{"az":"az-1"}]', `cluster.changefeeds[0].sink=${sink}`, 'untilUs=100s'],
    ...['workload[0].threads=1', 'workload[0].thinkUs=300ms', 'workload[0].endAtUs=3s'],
    'config.ticdc.changefeedErrorStuckUs=8s',
    ...more,
  ];
  return new QueryableTestRun(storyVariantOf('mq-consumer', commands, set), untilS);
}

const statesOf = (run: QueryableTestRun) => run.all('changefeed.state-changed').map(({ state }) => state);

test.each([
  ['kafka-1', 'kafka://kafka-1/bank?protocol=canal-json'],
  ['s3', 's3://b/p?protocol=csv&flush-interval=2s'],
])('while %s is down the sink is rebuilt, and the changefeed warns until it fails', (server, sink) => {
  const run = played(sink, [`at=1s kill process=${server}`], 14);
  const [, warned, failed] = run.all('changefeed.state-changed');
  expect(statesOf(run)).toEqual(['normal', 'warning', 'failed']);
  const moved = run
    .all('changefeed.checkpoint')
    .find((each, _, all) => each.checkpoint === all.at(-1)?.checkpoint);
  expect(((failed?.at ?? 0) - (moved?.at ?? 0)) / SECOND_US).toBeCloseTo(8, 0);
  expect(run.all('span.table-state').filter(({ state }) => state === 'Replicating')).toHaveLength(1);
  expect(run.all('sink.sent').filter(({ at }) => at > (warned?.at ?? 0)).length).toBeGreaterThan(1);

  expect(run.type(`restart process=${server}`, 0)).toBe('');
  expect(run.type('resumeChangefeed changefeed=cf-1', 5)).toBe('');
  expect([run.engine.drained, run.violated]).toEqual([true, []]);
});

/** A sink for which each write attempt times out after five seconds. */
const DATABASE = 'mysql://mysql-1/?read-timeout=5s';
const tries = (count: number) => [`limits.sink.sql-tries=${count}`];

test('a database that was down is reported only while it still is (tiflow#7706)', () => {
  const killed = 'at=1s kill process=mysql-1';
  const pendingAt = must(
    played(DATABASE, [killed], 12, tries(3)).all('changefeed.state-changed')[1],
    'restart',
  ).at;
  const back = `at=${Math.floor(pendingAt / 1_000) - 400}ms restart process=mysql-1`;
  expect(statesOf(played(DATABASE, [killed, back], 12, tries(3)))).toEqual(['normal']);
});

test('a silent database restarts the changefeed, which is not normal again, and fails', () => {
  const run = played(DATABASE, ['at=1s pause process=mysql-1'], 32, tries(2));
  expect(statesOf(run)).toEqual(['normal', 'pending', 'warning', 'pending', 'failed']);
});

test('a failure counts once for the backoff, however long etcd takes to store it', () => {
  const slowEtcd = ['at=6.5s fault id=f fault=stall-disk process=etcd-1', 'at=8.3s heal id=f'];
  const run = played(
    DATABASE,
    ['at=1s pause process=mysql-1', ...slowEtcd, 'at=8.3s resume process=mysql-1'],
    12,
    tries(1),
  );
  const [, pending, restarted] = run.all('changefeed.state-changed');
  expect(pending?.at).toBeGreaterThan(8.3 * SECOND_US);
  expect(restarted).toMatchObject({ state: 'warning', at: expect.closeTo(8.8 * SECOND_US, -6) as number });
  expect([run.engine.drained, run.violated]).toEqual([true, []]);
});

test('a row that exceeds max-message-bytes fails the changefeed in the end (tiflow#10439)', () => {
  const run = played('kafka://kafka-1/bank?protocol=canal-json&max-message-bytes=100', [], 11);
  expect(statesOf(run)).toEqual(['normal', 'warning', 'failed']);
  expect(run.engine.report().incidents[1]?.words).toContain('ErrMessageTooLarge');
});

test('no alert of TiCDC 8.5 fires while the queue of alerts-fire is down', () => {
  const run = new QueryableTestRun(storyVariantOf('alerts-fire', null), 9.9);
  const status = run.engine.scrape().samples.filter(({ name }) => name === 'ticdc_owner_status');
  expect(status.map(({ labels, value }) => [labels['changefeed'], value])).toContainEqual(['cf-queue', 6]);
  expect(run.engine.frame().alerts).toEqual([]);
});
