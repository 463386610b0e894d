// @module-tag long

import { expect, test } from 'vitest';
import { changedScenario } from '../src/engine/outcome/testing.ts';
import { engineOf, storyOf, withLighterLoad, withLoadEndingAt } from '../src/engine/testing.ts';
import { US_PER_S } from '../src/model/time.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';

/**
 * Returns the checks that a scripted run violates. These tests assert that a check's limits follow `storeConfig`: no value disables a
 * check, and a slow setting is no violation.
 */

function violatedChecks(
  scenario: ScenarioDoc,
  script: readonly string[],
  seconds: number,
  set: readonly string[] = [],
) {
  const untilUs = seconds * US_PER_S;
  const engine = engineOf(
    changedScenario({ ...scenario, untilUs, stopWhenDrained: false }, script, set),
    false,
  );
  engine.advance(untilUs);
  expect(engine.refusals).toEqual([]);
  return [...new Set(engine.violations.map(({ check }) => check))];
}

test.each(['value=101ms store=3', 'value=1ms store=1', 'value=5ms', 'value=250ms store=2'])(
  'a deadlock is found with the lock wait %s, and only without the detector',
  (change) => {
    const script = [`0s storeConfig name=pessimistic-txn.wait-for-lock-timeout ${change}`];
    const story = withLighterLoad(storyOf('txn-deadlock'), 10);
    expect(violatedChecks(story, script, 3.6)).toEqual([]);
    expect(violatedChecks({ ...story, rules: { off: ['R-TXN-DEADLOCK'] } }, script, 3.6)).toEqual([
      'deadlock-ends',
    ]);
  },
);

test('a lock wait is judged by the timeout under which it began', () => {
  const story = { ...withLighterLoad(storyOf('txn-deadlock'), 10), rules: { off: ['R-TXN-DEADLOCK'] } };
  const longUntil = (at: string) => [
    '0s storeConfig name=pessimistic-txn.wait-for-lock-timeout value=1m',
    `${at} storeConfig name=pessimistic-txn.wait-for-lock-timeout value=100ms`,
  ];
  expect(violatedChecks(story, longUntil('1ms'), 3.6)).toEqual(['deadlock-ends']);
  expect(violatedChecks(story, longUntil('3s'), 3.6)).toEqual([]);
});

const LIGHT = withLighterLoad(storyOf('sql-sink', { commands: [] }), 10);

test.each([
  ['raised', ['1s storeConfig name=cdc.min-ts-interval value=6s'], []],
  ['set in the document', [], ['config.cdc.minTsIntervalUs=6s']],
  [
    'lowered while its timer runs',
    ['1s storeConfig name=cdc.min-ts-interval value=200ms'],
    ['config.cdc.minTsIntervalUs=6s'],
  ],
])('a long interval of the resolved ts is no violation if it is %s', (_, script, set) => {
  expect(violatedChecks(withLoadEndingAt(LIGHT, 13 * US_PER_S), script, 13, set)).toEqual([]);
});

test.each([
  ['interval', ['0s storeConfig name=cdc.min-ts-interval value=40s']],
  [
    'scan',
    [
      '0s storeConfig name=cdc.incremental-scan-speed-limit value=30B',
      '0.5s pauseChangefeed changefeed=cf-1',
      '2s resumeChangefeed changefeed=cf-1',
    ],
  ],
  [
    'snapshot',
    [
      '0s storeConfig name=server.snap-io-max-bytes-per-sec value=150B',
      '0s storeConfig name=raftstore.raft-log-gc-count-limit value=4',
      '0.1s kill process=store-2',
      '2.9s restart process=store-2',
    ],
  ],
])('a slow %s delays a recovery beyond the limit for hangs, and is no hang', (_, script) => {
  const story = withLoadEndingAt(LIGHT, 2.5 * US_PER_S);
  const engine = engineOf(
    changedScenario({ ...story, untilUs: 200 * US_PER_S, stopWhenDrained: false }, [
      ...script,
      '3s expectRecovery',
    ]),
    false,
  );
  engine.advance(34 * US_PER_S);
  expect(engine.isCheckingRecovery).toBe(true);
  while (engine.isCheckingRecovery && !engine.ended) engine.advance(engine.at + US_PER_S);
  expect([engine.isCheckingRecovery, engine.violations]).toEqual([false, []]);
});

test('limits under which nothing waits do not put off the verdict on a hang', () => {
  const script = [
    '0s storeConfig name=server.snap-io-max-bytes-per-sec value=1B',
    '0s storeConfig name=cdc.min-ts-interval value=1h',
    '1s kill process=store-2',
    '2s expectRecovery',
  ];
  expect(violatedChecks(withLoadEndingAt(LIGHT, 1.5 * US_PER_S), script, 33)).toEqual(['not-drained']);
});

test('a deadlock that the detector finds is no violation where waits end before its answer arrives', () => {
  const far =
    'cluster.distances=[{"between":["az-1","az-2"],"roundTripUs":"100ms"},{"between":["az-1","az-3"],"roundTripUs":"100ms"}]';
  const bank = 'workload=[{"kind":"bank","id":"bank","threads":12,"accounts":10}]';
  expect(violatedChecks(storyOf('txn-deadlock', { commands: [] }), [], 6, [far, bank])).toEqual([]);
});
