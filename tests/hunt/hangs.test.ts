// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { cli } from '../../src/cli/testing.ts';
import type { HuntReport } from '../../src/cli/hunt/report.ts';
import { runTrial, shrinkFailingScenario } from '../../src/engine/index.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineAt, engineOf, storyOf } from '../../src/engine/testing.ts';
import { scenarioReseededAt } from '../../src/hunt/index.ts';
import type { Report } from '../../src/model/report.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../src/scenario/document/document.ts';
import {
  scenarioFromDefinition,
  STORY_CONFIG,
  STORY_PRODUCTION_CONFIG,
} from '../../src/scenario/library/story.ts';
import { DEFAULT_MIXED } from '../../src/scenario/workloads/mixed.ts';
import { storyVariantOf } from '../../src/engine/recovery/testing.ts';

/** A run that never recovers is a failure, and its document fails in the same way. */

const S = US_PER_S;

function small(commands: readonly ScenarioCommand[], changes: Partial<ScenarioDoc> = {}): ScenarioDoc {
  const load = {
    ...DEFAULT_MIXED,
    kind: 'mixed',
    id: 'load',
    threads: 1,
    thinkUs: S / 4,
    endAtUs: 2 * S,
  } as const;
  return {
    ...scenarioFromDefinition({
      id: 'small',
      title: '',
      shows: '',
      config: STORY_CONFIG,
      untilUs: 4 * S,
      cluster: { splitKeys: ['m'], captures: [], recovery: null, changefeeds: [] },
    }),
    workload: [load],
    commands,
    ...changes,
  };
}

const LOST_MAJORITY = ([1, 2] as const).map((store) => ({ at: S / 2, do: 'loseDisk', store }) as const);
const DEMAND = { at: 3 * S, do: 'expectRecovery' } as const;

function trialOf(scenario: ScenarioDoc, nemesis: boolean) {
  const trial = runTrial(scenario, { nemesis, asGiven: true });
  if (!trial.ok) throw new Error(trial.error);
  return trial.value;
}

describe('expectRecovery', () => {
  test('writes and reads a key of each Region, and then its checks hold', () => {
    const engine = engineOf(small([DEMAND]), false);
    const answered: string[] = [];
    engine.observe({
      onRecord: ({ event }) => {
        if (event.kind === 'client.acked' && event.key.endsWith('!'))
          answered.push(`${event.op} ${event.key}`);
      },
    });
    engine.advance(4 * S);
    expect(answered.sort()).toEqual(['get !', 'get m!', 'put !', 'put m!']);
    expect(engine.report().checks).toContainEqual(
      expect.objectContaining({ id: 'not-drained', evaluations: 1, violations: 0 }),
    );
  });

  test('holds after a replica has missed both its removal and the merge of its Region', () => {
    const scenario = changedScenario(
      small([], { config: STORY_PRODUCTION_CONFIG, workload: [], untilUs: 70 * S }),
      [
        '2s fault id=a fault=cut-link from=store-2 to=store-1',
        '2s fault id=b fault=cut-link from=store-2 to=store-3',
        '8s removePeer region=1 store=2',
        '25s mergeRegion region=2 target=1',
        '30s heal id=a',
        '30s heal id=b',
        '60s expectRecovery',
      ],
    );
    const engine = engineOf(scenario, false);
    const destroyed: string[] = [];
    engine.observe({
      onRecord: ({ event }) => {
        if (event.kind === 'region.destroyed' && event.region === 2)
          destroyed.push(`${event.store} ${event.reason[0]}`);
      },
    });
    engine.advance(scenario.untilUs);
    expect(destroyed.sort()).toEqual(['1 gone.merged', '2 gone.removed-meanwhile', '3 gone.merged']);
    expect(engine.frame().regions).toHaveLength(1);
    expect([engine.isCheckingRecovery, engine.violations]).toEqual([false, []]);
  });

  test('finds a Region that does not serve although nobody waits for it, also after a seek', () => {
    const engine = engineAt(small([...LOST_MAJORITY, DEMAND], { workload: [], untilUs: 40 * S }), 40 * S);
    const { violations } = engine;
    expect(violations).toMatchObject([{ check: 'not-drained', says: ['not-drained.region', 1] }]);
    const again = engineOf(engine.doc);
    for (const at of [10, 4, 40]) again.seek(at * S);
    expect(again.violations).toEqual(violations);
  });

  test('waits for a sink whose backoff has grown during a long outage', () => {
    const script = ['at=2s kill process=mysql-1', 'at=68s restart process=mysql-1', 'at=69s expectRecovery'];
    const scenario = storyVariantOf('sql-sink', script, [
      'workload.0.endAtUs=2.5s',
      'untilUs=140s',
      'stopWhenDrained=false',
    ]);
    const engine = engineAt(scenario, scenario.untilUs);
    expect([engine.violations, engine.isCheckingRecovery]).toEqual([[], false]);
  });

  test('waits for a replica that is still catching up', () => {
    const raft = { ...STORY_CONFIG.raft, maxSizePerMsgBytes: 1, maxInflightMsgs: 1 };
    const distances = [{ between: ['az-1', 'az-3'], roundTripUs: 400_000 }] as const;
    const load = {
      ...DEFAULT_MIXED,
      kind: 'mixed',
      id: 'load',
      threads: 16,
      thinkUs: S / 100,
      endAtUs: 2 * S,
    } as const;
    const scenario = small([DEMAND], {
      cluster: { ...small([]).cluster, leaderAz: 'az-1', distances },
      config: { ...STORY_CONFIG, raft },
      workload: [load],
      untilUs: 35 * S,
    });
    const engine = engineAt(scenario, scenario.untilUs);
    expect([engine.violations, engine.unequalRegions.length > 0]).toEqual([[], true]);
  });

  test('gives no verdict in a run that ends first', () => {
    const { outcome } = engineAt(small([...LOST_MAJORITY, DEMAND], { untilUs: 8 * S }), 8 * S).report();
    expect(outcome).toMatchObject({ safety: { violated: [] }, notJudged: [{ why: 'rest' }] });
  });

  test('is refused under a load that never ends', () => {
    expect(
      engineAt(small([], { workload: [{ ...DEFAULT_MIXED, kind: 'mixed', id: 'load' }] }), 0).act({
        do: 'expectRecovery',
      }),
    ).toEqual({
      ok: false,
      error: ['no.endless-load'],
    });
  });
});

describe('a trial', () => {
  test('fails where a majority is gone for good, and shrinks to that', () => {
    const { failure, scenario } = trialOf(small(LOST_MAJORITY, { workload: [] }), true);
    expect(failure?.words).toMatch(/Region \d+ is unavailable/);
    const shrunk = shrinkFailingScenario(must(scenario, 'a document'), must(failure, 'a failure'));
    expect(shrunk.scenario.commands.map((each) => each.do)).toEqual([
      'loseDisk',
      'loseDisk',
      'expectRecovery',
    ]);
  });

  test('that must drain names what its script has left broken', () => {
    const commands = [{ at: S / 10, do: 'kill', process: 'r-store-101' } as const];
    const { failure, scenario } = trialOf(
      storyOf('resolved-ts', {
        ...small(commands),
        cluster: storyOf('resolved-ts').cluster,
        stopWhenDrained: true,
      }),
      false,
    );
    expect(failure).toMatchObject({
      id: 'not-drained',
      words: expect.stringContaining('r-store-101') as string,
    });
    const replay = must(scenario, 'its document');
    expect(engineAt(replay, replay.untilUs).violations).toMatchObject([
      { check: 'not-drained', at: failure?.at },
    ]);
  });

  test('that is only too short is not judged', () => {
    expect(trialOf(small([], { untilUs: S, stopWhenDrained: true }), false)).toMatchObject({
      failure: null,
      isJudged: false,
      result: 'unjudged',
    });
  });

  test('leaves the steps that were impossible out of its document', () => {
    const impossible = { at: S, do: 'restart', process: 'store-1' } as const;
    const { scenario, linkFingerprint, refused } = trialOf(small([...LOST_MAJORITY, impossible]), true);
    expect(refused).toHaveLength(1);
    const replay = engineAt(must(scenario, 'a document'), Infinity);
    expect([replay.refusals, replay.differsFrom(linkFingerprint), replay.violations.length]).toEqual([
      [],
      null,
      1,
    ]);
  });
});

test('a hunt finds a hang, and its link opens with the same check and exit code 1', async () => {
  const files = { 'lost.json': JSON.stringify(small(LOST_MAJORITY, { workload: [] })) };
  const { code, out } = await cli(['hunt', 'lost.json', '--from', '1', '--budget', '1', '--json'], { files });
  const { found } = JSON.parse(out) as HuntReport;
  expect([code, found?.check]).toEqual([1, 'not-drained']);
  const opened = await cli(['open', found?.link ?? '', '--json'], { real: true });
  expect([opened.code, opened.err]).toEqual([1, '']);
  expect((JSON.parse(opened.out) as Report).outcome.safety.violated).toEqual(['not-drained']);
});

describe('the futures of a hang', () => {
  const process = 'store-3';
  const outages = [0.1, 1].flatMap((from) => [
    { at: from * S, do: 'kill', process } as const,
    { at: (from + 0.2) * S, do: 'restart', process } as const,
  ]);
  const scenario = small([...outages.slice(0, 2), ...LOST_MAJORITY, ...outages.slice(2), DEMAND], {
    untilUs: 35 * S,
  });

  test.each([
    { at: 0.2, later: ['restart', 'expectRecovery'], fails: false },
    { at: 0.4, later: ['expectRecovery'], fails: false },
    { at: 0.5, later: ['expectRecovery'], fails: true },
  ])('from $at s keep $later, and are judged', ({ at, later, fails }) => {
    const future = scenarioReseededAt(scenario, at * S, 'dropped', 0);
    expect(future.commands.filter((each) => each.at > at * S).map((each) => each.do)).toEqual(later);
    const { violations, isCheckingRecovery, refusals } = engineAt(future, future.untilUs);
    expect([violations.length > 0, isCheckingRecovery, refusals]).toEqual([fails, false, []]);
  });

  test('give up a store whose disk is lost, and let an evicted store lead again', () => {
    const problem = [
      { at: S, do: 'loseDisk', store: 1 },
      { at: S, do: 'evictLeader', store: 2, state: 'on' },
    ] as const;
    const repairs = [
      { at: 2 * S, do: 'deleteStore', store: 1 },
      { at: 2 * S, do: 'evictLeader', store: 2, state: 'off' },
    ] as const;
    const from = (at: number) =>
      scenarioReseededAt(small([...problem, ...repairs, DEMAND]), at, 'dropped', 0).commands.filter(
        (each) => each.at > at,
      );
    expect(from(S)).toEqual([...repairs, DEMAND]);
    expect(from(S - 1)).toEqual([DEMAND]);
  });

  test('fail from the command that caused it, and not from the demand to recover @full', async () => {
    const files = { 'lost.json': JSON.stringify(small(LOST_MAJORITY, { workload: [] })) };
    const { out } = await cli(['hunt', 'lost.json', '--from', '1', '--budget', '1', '--futures', '--json'], {
      files,
    });
    expect((JSON.parse(out) as HuntReport).futures?.inevitable).toEqual({
      atMs: 500,
      command: expect.stringContaining('loseDisk') as string,
    });
  });
});
