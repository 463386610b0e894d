// @module-tag long

import { expect, test } from 'vitest';
import { physicalMs } from '../../model/ts.ts';
import { runTrial } from '../sweep/trial.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from './testing.ts';

const CHANGEFEED = 'cluster.changefeeds[0]';
const cut = (at: string, from: string, to: string): string =>
  `at=${at} fault id=${from} fault=cut-link from=${from} to=${to}`;
const REDO_AT = (at: string): readonly string[] => [`at=${at} disaster`, `at=${at} recover way=redo`];

/** Returns the run's violations, and the reasons of failed recoveries and of changefeeds that left the normal state. */
function symptomsOf(run: QueryableTestRun): readonly string[] {
  const failures = [
    ...run.all('recovery.failed'),
    ...run.all('changefeed.state-changed').filter(({ state }) => state !== 'normal'),
  ];
  return [...run.engine.violations.map(({ says }) => says[0]), ...failures.map(({ reason }) => reason[0])];
}

test.each([
  ['R-REDO-ALL-SPANS', 'redo-coverage.lacks', 6, ['at=1.5s kill process=capture-a'], []],
  [
    'R-REDO-MONOTONE',
    'watermark-order.went-back',
    5,
    ['at=1s kill process=r-store-101', 'at=2.5s drainCapture process=capture-a'],
    [],
  ],
  ['R-REDO-KEEP', 'redo-coverage.deleted', 6, [], []],
  ['R-REDO-PATIENCE', 'feed.sink-failed', 4, ['at=1s kill process=s3'], []],
  [
    'R-REDO-APPLY-ALL',
    'point-in-time.differs',
    10,
    [
      cut('1.2s', 'capture-a', 's3'),
      cut('2.7s', 'capture-b', 'store-3'),
      'at=4s heal id=capture-a',
      ...REDO_AT('5.6s'),
    ],
    [],
  ],
  [
    'R-REDO-SAFE-MODE',
    'tool.duplicate-entry',
    7,
    [cut('0s', 'capture-a', 'r-store-101'), ...REDO_AT('3s')],
    [],
  ],
  [
    'R-REDO-APPLY-QUOTA',
    'sink-memory.of-target',
    7,
    [cut('0s', 'capture-a', 'r-store-101'), ...REDO_AT('3s')],
    ['config.ticdc.memoryQuotaBytes=1024'],
  ],
])('without %s: %s', (rule, symptom, untilS, commands, set) => {
  expect(symptomsOf(new QueryableTestRun(storyVariantOf('dr-redo', commands, set), untilS))).toEqual([]);
  expect(
    symptomsOf(new QueryableTestRun(storyVariantOf('dr-redo', commands, set, [rule]), untilS)),
  ).toContain(symptom);
});

test('an outage of the store holds rows and syncpoints back, and loses none (tiflow#8089, tiflow#11375)', () => {
  const run = new QueryableTestRun(storyVariantOf('dr-store-outage', null), 14);
  expect(run.all('sink.wrote').filter(({ at }) => at > 5 * SECOND_US && at < 7 * SECOND_US)).toEqual([]);
  const points = run.all('syncpoint.written').slice(0, 4);
  expect(points.map(({ primaryTs }) => physicalMs(primaryTs))).toEqual([2_000, 4_000, 6_000, 8_000]);
  expect(points[1]?.at).toBeGreaterThan(7 * SECOND_US);
  expect(run.engine.report()).toMatchObject({ ok: true, drained: true, downstream: { equal: true } });
});

test('with the older alignment points drift, also over a change of owner, and old rows are deleted', () => {
  const set = [
    `${CHANGEFEED}.syncpointAlign=resolved`,
    `${CHANGEFEED}.syncpointIntervalUs=1s`,
    `${CHANGEFEED}.syncpointRetentionUs=1s`,
  ];
  const run = new QueryableTestRun(
    storyVariantOf('dr-undo', ['at=3.3s resignOwner', 'at=8s disaster'], set),
    8.1,
  );
  const points = run.all('syncpoint.written');
  expect(points.filter(({ primaryTs }) => physicalMs(primaryTs) % 1_000 !== 0).length).toBeGreaterThan(1);
  expect(run.type(`recover way=flashback tso=${points[0]?.secondaryTs}`, 0.1)).toContain(
    'expected the secondary_ts',
  );
  expect(run.type('recover way=flashback')).toBe('');
  expect([run.bill.equal, run.violated]).toEqual([true, []]);
});

test('syncpoints and the redo log are for the second cluster, with the limits of the real ones', () => {
  const refusal = (id: string, set: string) => () => storyVariantOf(id, [], [`${CHANGEFEED}.${set}`]);
  expect(refusal('dr-redo', 'redo.flushUs=49999')).toThrow('expected µs from 50000');
  expect(refusal('dr-redo', 'sink=blackhole://')).toThrow('whose tables the redo log is for');
  expect(refusal('dr-undo', 'sink=blackhole://')).toThrow('ErrSinkURIInvalid');
  expect(refusal('dr-nothing', 'syncpointAlign=resolved')).toThrow('expected syncpointIntervalUs');
});

test('two seeds of trouble over syncpoints, the redo log and its store drain @full', () => {
  for (const seed of [1, 2])
    expect(
      runTrial(
        { ...storyVariantOf('dr-store-outage', []), seed, untilUs: 24 * SECOND_US },
        { nemesis: true },
      ),
    ).toMatchObject({ ok: true, value: { failure: null } });
});
