import { describe, expect, test } from 'vitest';
import type { ReadClientFigures } from '../../model/experiment.ts';
import type { Effect } from '../../model/outcome.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { DEFAULT_STREAMING } from '../../model/streaming/spec.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { commandAt, NO_CHANGEFEED, scriptRunnerFor, THREE_PDS, tinyScenario } from '../causes/testing.ts';
import {
  CatchUpTracker,
  isImprovementInconclusive,
  dependsOnCachedTimestamps,
  minExperimentUs,
} from './settling.ts';

/** Builds a run's current lags, and the times for which its read clients have had no answer, in ms. */
function figures(lags: Record<string, number>, gaps: Record<string, number> = {}, withoutServiceMs = 0) {
  return {
    lags: Object.entries(lags).map(([id, ms]) => ({ id, us: ms * MS, worstUs: ms * MS })),
    readers: Object.entries(gaps).map(([id, ms]) => ({ id, gapUs: ms * MS }) as ReadClientFigures),
    withoutServiceMs,
  };
}

describe('the run with the commands', () => {
  const WITHOUT = figures({ cf: 1_000, view: 2_000 });
  const isLevel = (own: typeof WITHOUT) =>
    new CatchUpTracker(1_000 * MS).compare(own, WITHOUT, ['cf', 'new'], 0);

  test('is level while no changefeed or view is over 500 ms further behind, and no reader waits', () => {
    expect(isLevel(figures({ cf: 1_500, view: 2_500 }, { a: 0 }))).toBe(true);
    expect(isLevel(figures({ cf: 1_501, view: 2_000 }))).toBe(false);
    expect(isLevel(figures({ cf: 1_000, view: 2_501 }))).toBe(false);
    expect(isLevel(figures({}, { a: 0, b: 1 }))).toBe(false);
  });

  test('is not behind by a changefeed that the other run lacks', () => {
    expect(isLevel(figures({ new: 9_000 }))).toBe(true);
  });

  test('has caught up when its lag comes down, and is level once that has stayed down for 300 ms', () => {
    const catchUp = new CatchUpTracker(1_000 * MS);
    const sample = (atMs: number, cf: number) => [
      catchUp.compare(figures({ cf }), WITHOUT, ['cf'], atMs * MS),
      catchUp.at,
    ];
    expect([
      sample(100, 1_000),
      sample(200, 3_000),
      sample(300, 1_000),
      sample(500, 1_000),
      sample(600, 1_000),
      sample(700, 3_000),
    ]).toEqual([
      [true, null],
      [false, null],
      [false, 300 * MS],
      [false, 300 * MS],
      [true, 300 * MS],
      [false, null],
    ]);
  });
});

test('a catch-up must hold for three election timeouts, and does not count while the lag is misleading', () => {
  const catchUp = new CatchUpTracker(1_000 * MS);
  const sample = (atMs: number, cf: number, isLagMisleading = false) => {
    catchUp.compare(figures({ cf }), figures({ cf: 1_000 }), ['cf'], atMs * MS, isLagMisleading);
    return [catchUp.at, catchUp.isUnconfirmed(atMs * MS)];
  };
  expect([
    sample(100, 3_000),
    sample(200, 1_000, true),
    sample(300, 1_000),
    sample(3_200, 1_000),
    sample(3_300, 1_000),
  ]).toEqual([
    [null, false],
    [null, false],
    [300 * MS, true],
    [300 * MS, true],
    [300 * MS, false],
  ]);
});

describe('an experiment waits while the run without the commands is worse off', () => {
  const difference = (figure: Effect['figure'], subject: string | null): Effect => ({
    figure,
    subject,
    a: 1,
    b: 0,
  });
  const OWN = figures({ other: 9_000, cf: 1_000, ended: 0 }, {}, 400);
  const isPending = (without: typeof OWN, differences: Effect[] = [], isWaiting = false) =>
    isImprovementInconclusive({ with: OWN, without, differences }, isWaiting);

  test('in its writes, until it has been without service for twice as long', () => {
    const found = [difference('lag', 'cf'), difference('withoutService', null)];
    const after = (ms: number, differences: Effect[]) => isPending(figures({}, {}, ms), differences, true);
    expect([after(799, found), after(800, []), after(800, found)]).toEqual([true, true, false]);
    expect(isPending(figures({}, {}, 799))).toBe(false);
  });

  test('in a reader, until that reader’s gap is a difference', () => {
    const without = figures({}, { a: 0, b: 1 });
    expect(['a', 'b'].map((id) => isPending(without, [difference('readGap', id)]))).toEqual([true, false]);
  });

  test('in a lag by 500 ms, until that lag is a difference', () => {
    const without = figures({ other: 9_000, cf: 1_501 });
    expect([isPending(without), isPending(without, [difference('lag', 'cf')])]).toEqual([true, false]);
    expect(isPending(figures({ cf: 1_500, ended: 9_000, removed: 9_000 }))).toBe(false);
  });
});

test('a fault or a pause is observed for two election timeouts, a new capture until the owner has balanced, and views for six checkpoints', () => {
  const tiny = tinyScenario();
  const observedS = (lines: string[], horizonS = 100, scenario = tiny) =>
    minExperimentUs(
      lines.map((line) => commandAt(0, line)),
      scenario,
      { commands: [0], horizonUs: horizonS * S },
    ) / S;
  const [KILL, JOIN] = ['kill process=store-1', 'addCapture az=az-1'];
  expect([observedS([KILL]), observedS([KILL, 'pause process=pd-1'])]).toEqual([1.4, 20]);
  expect(observedS(['pause process=pd-1'], 100, withTimers(tiny, 'watchable'))).toBe(3);
  expect([observedS([JOIN]), observedS([JOIN], 8)]).toEqual([61.4, 8]);
  const streaming = [
    { ...DEFAULT_STREAMING, id: 'mv', changefeed: 'cf-1', views: [], checkpointFrequency: 2 },
  ];
  expect(observedS([KILL], 100, { ...tiny, cluster: { ...tiny.cluster, streaming } })).toBe(12);
});

test('raw writes live on cached timestamps while PD is lost until somebody acts', () => {
  const idle = { threads: 1, startAtUs: '500s' };
  const workload = [
    { ...idle, kind: 'mixed', id: 'raw' },
    { ...idle, kind: 'bank', id: 'bank' },
  ];
  const scenario = tinyScenario({ ...NO_CHANGEFEED, ...THREE_PDS }, { workload });
  const after = scriptRunnerFor(scenario, S);
  const lives = (dead: number[], changes: Partial<ScenarioDoc> = {}) => {
    const { run } = after(...dead.map((n) => `kill process=pd-${n}`));
    run.scenario = { ...run.scenario, ...changes };
    return dependsOnCachedTimestamps(run);
  };
  const { config } = scenario;
  expect([lives([]), lives([1]), lives([1, 2])]).toEqual([false, false, true]);
  expect(lives([1, 2], { workload: scenario.workload.slice(1) })).toBe(false);
  expect(lives([1, 2], { config: { ...config, causalTs: { ...config.causalTs, generation: 'hlc' } } })).toBe(
    false,
  );
});
