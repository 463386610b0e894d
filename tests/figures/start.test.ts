// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngineCore } from '../../src/engine/core.ts';
import { storyWithoutCommands, changedScenario, playToEnd } from '../../src/engine/outcome/testing.ts';
import { withLighterLoad, storyOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { measured } from '../measured.ts';
import { recordsOf, recountWorstLagUs } from './recount.ts';

/** No figure measures the start of a run by accident. */

const lightBank = (script: readonly string[], ...set: string[]) =>
  changedScenario(storyWithoutCommands('sql-sink', 5), script, ['workload.threads=1', ...set]);
const worstLagMs = (scenario: ScenarioDoc) => measured(scenario).summary.figures.worstLagMs ?? NaN;

function tracedMs(scenario: ScenarioDoc, fromS: number): number {
  const { untilUs } = scenario;
  return recountWorstLagUs(recordsOf(scenario, untilUs), 'cf-1', fromS * US_PER_S, untilUs) / US_PER_MS;
}

describe('the worst lag', () => {
  test.each([
    ['capture-joins', 1.5, []],
    ['dr-undo', 1.9, []],
    ['sql-sink', 1.5, ['0s fault id=f fault=slow-disk process=store-3 addUs=1ms']],
  ])('of %s leaves out the usual start', (id, startedS, script) => {
    const scenario = changedScenario(withLighterLoad(storyWithoutCommands(id, 4), 4), script);
    expect(worstLagMs(scenario)).toBeCloseTo(tracedMs(scenario, startedS), -1);
  });

  test.each([
    ['never starts', ['0.1s kill process=mysql-1'], 4_990],
    ['is delayed a little by a failure', ['1s pause process=etcd-1', '1.5s resume process=etcd-1'], 1_500],
    ['starts late', ['0s fault id=f fault=slow-disk process=mysql-1 addUs=1s', '1.5s heal id=f'], 2_000],
  ])('has the wait of a changefeed that %s', (_, script, leastMs) => {
    expect(worstLagMs(lightBank(script))).toBeGreaterThanOrEqual(leastMs);
  });

  test('of a range from time 0 is given both ways, one of them that of a trade-off', () => {
    const scenario = withLighterLoad(storyWithoutCommands('capture-joins', 4), 4);
    const built = createEngineCore(scenario, { history: true });
    const engine = must(built.ok ? built.value : null, 'an engine');
    engine.advance(scenario.untilUs);
    const range = engine.measureRange({ from: 0, to: scenario.untilUs });
    expect(range.worstLagOnceStartedMs).toBe(worstLagMs(scenario));
    expect(range.worstLagMs).toBeCloseTo(tracedMs(scenario, 0), -1);
  });

  test('has the wait of a changefeed that is created later', () => {
    const scenario = lightBank([], 'cluster.changefeeds.0.atUs=2s');
    expect(worstLagMs(scenario)).toBeGreaterThan(1_000);
  });

  test('has the wait until a whole period has followed it', () => {
    // Files are flushed at 3.6 s and 5.6 s.
    const filesFor = (seconds: number) => withLighterLoad(storyWithoutCommands('storage-sink', seconds), 10);
    expect(worstLagMs(filesFor(4))).toBeGreaterThan(3_500);
    expect(worstLagMs(filesFor(6))).toBeLessThan(2_600);
  });
});

test('throughput under a throttle leaves out the load of YCSB, in the figures and in the report', () => {
  const scenario = changedScenario(
    storyOf('ycsb-a'),
    [],
    ['workload.targetOpsPerS=100', 'cluster.changefeeds=[]'],
  );
  expect(measured(scenario).summary.figures.opsPerS).toBeCloseTo(100, -1);
  expect(playToEnd(scenario).report().throughput?.opsPerS).toBeCloseTo(100, -1);
});
