// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { createEngine } from '../index.ts';
import { engineAt, storyOf } from '../testing.ts';
import { shrinkFailingScenario } from '../hunt/shrink.ts';
import { runTrial } from './trial.ts';

const S = 1_000_000;

function scenarioOf(seed: number, off: readonly string[]): ScenarioDoc {
  const scenario = must(libraryDoc('nemesis-tikv'), 'the story');
  return { ...scenario, seed, rules: { off: [...off] }, untilUs: 40 * S };
}

function trialOf(scenario: ScenarioDoc, nemesis: boolean) {
  const trial = runTrial(scenario, { nemesis });
  if (!trial.ok) throw new Error(trial.error);
  return trial.value;
}

describe('a trial under the nemesis', () => {
  test('does many different things, breaks nothing, and comes to rest @full', () => {
    const trial = trialOf(scenarioOf(3, []), true);
    expect(trial.failure).toBeNull();
    expect(trial.commands).toBeGreaterThan(5);
    expect(trialOf(scenarioOf(3, []), true).fingerprint).toBe(trial.fingerprint);
    expect(trialOf(scenarioOf(4, []), true).fingerprint).not.toBe(trial.fingerprint);
  });

  test('may be judged by some checks alone, and is the same run @full', () => {
    const all = trialOf(scenarioOf(3, []), true);
    const some = runTrial(scenarioOf(3, ['R-SORT']), { nemesis: true, checks: ['election-safety'] });
    expect(some).toMatchObject({ ok: true, value: { failure: null } });
    expect(runTrial(scenarioOf(3, []), { nemesis: true, checks: ['election-safety'] })).toMatchObject({
      value: { fingerprint: all.fingerprint },
    });
  });

  test('a leader that hands over while its links are slow answers no read in its old term', () => {
    const scenario = { ...must(libraryDoc('nemesis-tikv'), 'the story'), seed: 13 };
    const trial = runTrial(scenario, { nemesis: true, checks: ['lease-disjoint'] });
    expect(trial).toMatchObject({ ok: true, value: { failure: null } });
  });

  test('that passed keeps its document on request, which replays it', () => {
    const trial = runTrial(storyOf('nemesis-tikv', { untilUs: 6 * S }), {
      nemesis: true,
      keepScenario: true,
    });
    if (!trial.ok) throw new Error(trial.error);
    const scenario = must(trial.value.scenario, 'its document');
    expect(trial.value.failure).toBeNull();
    expect(engineAt(scenario, scenario.untilUs).fingerprint).toBe(trial.value.fingerprint);
  });

  test('a failure replays from its document, and shrinks to what it takes', () => {
    // This seed fails within two seconds, so each attempt to shrink it is a short run.
    let seed = 5;
    let trial = trialOf(scenarioOf(seed, ['R-SORT']), true);
    while ((trial.failure === null || trial.commands < 2) && seed < 12)
      trial = trialOf(scenarioOf(++seed, ['R-SORT']), true);
    const failure = must(trial.failure, 'a failing seed');
    const scenario = must(trial.scenario, 'its document');

    const built = createEngine({ ...scenario, stopOnViolation: true }, { history: false });
    if (!built.ok) throw new Error(built.error);
    built.value.advance(scenario.untilUs);
    expect(built.value.refusals).toEqual([]);
    const [first] = built.value.violations;
    expect(first).toMatchObject({ check: failure.id, at: failure.at });
    expect(formatStatement(must(first, 'a violation').says, english)).toBe(failure.words);

    const small = shrinkFailingScenario(scenario, failure);
    expect(small.failure.id).toBe(failure.id);
    expect(small.scenario.commands.length).toBeLessThan(scenario.commands.length);
    expect(trialOf(small.scenario, false).failure).toEqual(small.failure);
  });
});

describe('a sweep finds no failure in a story', () => {
  test.each([
    ['without load', 'h1-transfer-without-flush'],
    ['that pauses its changefeed', 'two-feeds'],
    ['that is short', 'late-feed'],
  ])('%s', (_, id) => {
    // Two changefeeds that write the same keys to one target can overtake each other, so only the first gets a target.
    const { cluster } = storyOf(id);
    const changefeeds = cluster.changefeeds.map((spec, i) =>
      i === 0 ? spec : { ...spec, sink: 'blackhole://' },
    );
    for (const seed of [700_000, 700_001, 700_002])
      expect(trialOf(storyOf(id, { seed, cluster: { ...cluster, changefeeds } }), true).failure).toBeNull();
  });
});

test('after a disaster a run is at rest once its recovery has ended', () => {
  const warningsAt = (untilUs: number) =>
    engineAt(storyOf('dr-redo', { stopWhenDrained: true, untilUs }), untilUs).report().warnings;
  expect(warningsAt(storyOf('dr-redo').untilUs)).not.toContain(
    'not checked: the run did not quiesce before it ended',
  );
  expect(warningsAt(5 * S)).toContain('not checked: the run did not quiesce before it ended');
});

test.each(['dr-redo', 'dr-undo'])('%s: a sweep waits for the recovery, not for the lost cluster', (id) => {
  const { failure, paths } = trialOf({ ...must(libraryDoc(id), id), seed: 770_001 }, true);
  expect(failure).toBeNull();
  expect(paths['service back']).toBe(1);
});

test.each(['dr-undo', 'dr-flashback'])(
  '%s: trouble waits for the first syncpoint, and goes on through the recovery',
  (id) => {
    const trials = [0, 1].map((seed) =>
      runTrial(storyOf(id, { seed }), { nemesis: true, keepScenario: true }),
    );
    const played = trials.flatMap((trial) => (trial.ok ? trial.value : []));
    expect(played.map(({ paths }) => paths['recovered and compared'])).toEqual([1, 1]);
    const late = played.flatMap(({ scenario }) => {
      const { commands } = must(scenario, 'its document');
      return commands.slice(commands.findIndex((each) => each.do === 'recover')).map((each) => each.do);
    });
    expect(late).toContain('fault');
  },
);

test('a disaster before the first syncpoint is damage, and says why there was no recovery', () => {
  const story = storyOf('dr-undo');
  const paused = { at: S / 10, do: 'pauseChangefeed', changefeed: 'cf-1' } as const;
  const commands = [paused, ...story.commands];
  const trial = runTrial({ ...story, commands, stopWhenDrained: true }, { nemesis: false });
  expect(trial).toMatchObject({
    value: {
      failure: null,
      damage: [
        {
          cause: 'at=5.9s disaster',
          unit: 'transactions',
          words: expect.stringMatching(/recovery was abandoned: no syncpoint was written/) as string,
        },
      ],
    },
  });
});

test('the nemesis leaves enough commands for healing', () => {
  const script = Array.from(
    { length: 895 },
    () => ({ at: 0, do: 'pdScheduler', name: 'balance-leader', state: 'off' }) as const,
  );
  const trial = runTrial(storyOf('resolved-ts', { commands: script, workload: [], untilUs: 200 * S }), {
    nemesis: true,
  });
  expect(trial).toMatchObject({ value: { failure: null } });
  expect(trial.ok && trial.value.commands).toBeLessThan(950);
});

test('the nemesis ends soon after a run has drained, however far away its time limit is', () => {
  const trial = trialOf(storyOf('rawkv-case-1'), true);
  expect(trial.failure).toBeNull();
  expect(trial.commands).toBeLessThan(200);
});
