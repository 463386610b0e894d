// @module-tag long

import { describe, expect, test } from 'vitest';
import { withLighterLoad, storyOf } from '../testing.ts';
import { storyWithoutCommands, deliveryStateById, playToEnd, outcomeInEnglish } from './testing.ts';

test('ordinary lag under load is no warning', () => {
  const report = playToEnd(storyWithoutCommands('ckpt-whole-way', 12)).report();
  expect(report).toMatchObject({ outcome: { result: 'ok' }, warnings: [], notJudged: [] });
  expect(report.outcome.delivery.map(({ state }) => state)).toEqual(Array(5).fill('following'));
});

test('a changefeed without captures is behind, and has the lag of the report', () => {
  const report = playToEnd(storyWithoutCommands('first-light', 15), [
    '3s kill process=capture-a',
    '3s kill process=capture-b',
  ]).report();
  expect(report.outcome.result).toBe('degraded');
  expect(deliveryStateById(report.outcome, 'cf-1')).toMatchObject({
    lagMs: report.changefeeds[0]?.checkpointLagMs,
    wrong: 0,
  });
  expect(outcomeInEnglish(report.outcome)).toBe(
    'Every write was acknowledged, but the downstream cluster is 13.2 s behind and is missing changes to 89 keys.',
  );
  expect(report.notJudged).toMatchObject([{ why: 'check', check: 'downstream-equality' }]);
});

test('before its first checkpoint a changefeed lags by its age', () => {
  const { outcome } = playToEnd(withLighterLoad(storyWithoutCommands('txn-bank', 8), 10), [
    '0.1s kill process=capture-a',
  ]).report();
  expect(deliveryStateById(outcome, 'cf-1')).toMatchObject({
    state: 'behind',
    starting: true,
    lacking: null,
  });
  expect(deliveryStateById(outcome, 'cf-1').lagMs).toBeGreaterThan(5_000);
});

test('one that has failed says since when and why', () => {
  const create = '12s createChangefeed changefeed=cf-2 startTs=1s sink=blackhole://';
  const { outcome, warnings } = playToEnd(
    storyWithoutCommands('collected-too-early', 25),
    [create],
    ['stopWhenDrained=false'],
  ).report();
  expect(outcome.delivery.map(({ state }) => state)).toEqual(['following', 'failed']);
  expect(outcomeInEnglish(outcome)).toContain('Changefeed cf-2 failed at 12 s: ErrStartTsBeforeGC');
  expect(warnings).toEqual([
    expect.stringMatching(/^changefeed cf-2 has been in the state failed since 12\.0\d+ s/),
  ]);
});

test('one that restarts for ever says since when and why', () => {
  const { outcome } = playToEnd(
    withLighterLoad(storyWithoutCommands('sql-sink', 135), 5),
    ['2s kill process=mysql-1'],
    ['workload[0].endAtUs=3s'],
  ).report();
  expect(outcome.result).toBe('degraded');
  expect(outcomeInEnglish(outcome)).toMatch(
    /has been retrying after an error since [\d.]+ s, with \d restarts?: .*is not responding/,
  );
});

test('views are behind when their own cluster stops', () => {
  const { outcome } = playToEnd(storyWithoutCommands('ckpt-whole-way', 12), [
    '3s kill process=mv-meta',
  ]).report();
  expect(outcome.result).toBe('degraded');
  expect(outcomeInEnglish(outcome)).toContain(
    'Four views are 10.6 s old, although their changefeed is keeping up.',
  );
});

test('views that are wrong after a protocol that they cannot read name that update', () => {
  const report = playToEnd(storyWithoutCommands('ckpt-view-fails', 9), [
    '2s pauseChangefeed changefeed=cf-1',
    '2.5s updateChangefeed changefeed=cf-1 sink=kafka://kafka-1:9092/bank?protocol=open-protocol',
    '3s resumeChangefeed changefeed=cf-1',
  ]).report();
  expect(report.outcome.safety).toMatchObject({
    violated: ['stream-content'],
    possibleCauses: [{ at: 2_500_000 }],
  });
  expect(outcomeInEnglish(report.outcome)).toContain('Six views have stopped: changefeed cf-1 was updated');
});

test('skipped changes are lost', () => {
  const script = [
    '2s pauseChangefeed changefeed=cf-1',
    '3s resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=now',
  ];
  const { outcome } = playToEnd(withLighterLoad(storyWithoutCommands('sql-sink', 10), 5), script).report();
  expect(outcome.result).toBe('degraded');
  expect(deliveryStateById(outcome, 'cf-1').lost).toBeGreaterThan(0);
});

describe('a former writer leaves wrong rows in a database', () => {
  const settings = (endAt: string) => [
    'cluster.captures=[{"az":"az-1"},{"az":"az-2"}]',
    'cluster.changefeeds=[{"id":"cf-1","sink":"mysql://root@mysql-1:3306/?safe-mode=true"}]',
    `workload=[{"kind":"bank","id":"bank","accounts":40,"endAtUs":${endAt},"thinkUs":200000,"lockTtlMs":500}]`,
    'stopWhenDrained=false',
    // A capture that notices the loss of its session sends no more statements.
    'rules.off=["R-SUICIDE"]',
  ];
  const faults = [
    // BEGIN is delayed, so the former writer has no row locks that would make its successor wait.
    '2.75s fault id=f fault=slow-link from=capture-a to=mysql-1 ways=one addUs=7s',
    '4s heal id=f',
    ...[1, 2, 3].map((n) => `3.5s fault id=s${n} fault=cut-link from=store-${n} to=capture-a`),
    '3.5s fault id=g fault=cut-link from=capture-a to=etcd-1',
  ];

  test('they are found although another changefeed keeps the run from draining', () => {
    const other = [
      '1s createChangefeed changefeed=cf-2 sink=blackhole://',
      '2s pauseChangefeed changefeed=cf-2',
    ];
    const report = playToEnd(
      storyWithoutCommands('sql-sink', 16),
      [...faults, ...other],
      settings('5500000'),
    ).report();
    expect(report).toMatchObject({
      ok: false,
      drained: false,
      outcome: { safety: { noticed: ['target-contents'] } },
    });
    expect(deliveryStateById(report.outcome, 'cf-1').wrong).toBeGreaterThan(0);
  });

  test('under endless load they are a violation too', () => {
    const { outcome } = playToEnd(storyWithoutCommands('sql-sink', 11.5), faults, settings('0')).report();
    expect(outcome.safety.violated).toEqual(['single-writer', 'target-contents']);
    expect(deliveryStateById(outcome, 'cf-1').wrong).toBeGreaterThan(0);
  });
});

test('the second cluster is compared once its own changefeed has caught up', () => {
  const story = storyOf('rawkv-case-1', { stopWhenDrained: false, untilUs: 8_000_000 });
  const other = [
    '0.2s createChangefeed changefeed=cf-2 sink=blackhole://',
    '0.4s pauseChangefeed changefeed=cf-2',
  ];
  const { drained, checks } = playToEnd(story, other).report();
  expect(drained).toBe(false);
  expect(checks.find(({ id }) => id === 'downstream-equality')?.evaluations).toBeGreaterThan(0);
});

test('a target that has missed a change is not said to have all, even once its keys are right again', () => {
  const statementsWith = (off: readonly string[]) => {
    const story = storyOf('stale-leader', { rules: { off }, workload: [], stopOnViolation: false });
    const { outcome } = playToEnd(story, ['5s put key=a value=lost', '10s put key=a value=new']).report();
    expect(outcome).toMatchObject({ atRest: true, delivery: [{ lacking: 0, wrong: 0 }] });
    return outcomeInEnglish(outcome);
  };
  expect(statementsWith([])).toContain('is fully caught up');
  expect(statementsWith(['R-CHECK-LEADER'])).not.toContain('is fully caught up');
});
