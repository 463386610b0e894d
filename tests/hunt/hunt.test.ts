// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { ok } from '../../src/base/result.ts';
import { Rng } from '../../src/base/rng.ts';
import { runFailureSearchJob } from '../../src/engine/index.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { trialSourcesFor } from '../../src/hunt/sources.ts';
import { drawRegionRaceScenario } from '../../src/hunt/draw/race.ts';
import type { HuntJobResult, HuntJob, HuntPlan, HuntState, HuntJobExecutor } from '../../src/hunt/index.ts';
import { DEFAULT_HUNT_PLAN, scenarioReseededAt, hunt } from '../../src/hunt/index.ts';
import type { PlannedTrial } from '../../src/hunt/trials.ts';
import { TrialPlanner } from '../../src/hunt/trials.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { english } from '../../src/model/words/index.ts';
import { formatStatement } from '../../src/model/words/statement.ts';
import { validate } from '../../src/scenario/document/validate.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { RULES, withRuleSwitched } from '../../src/scenario/rules/index.ts';

const S = US_PER_S;

/** A job's answer depends on the job alone, so the hunts of this file share them. */
const answers = new Map<string, HuntJobResult>();

function answerOf(job: HuntJob): HuntJobResult {
  const key = JSON.stringify(job);
  const answer = answers.get(key) ?? structuredClone(runFailureSearchJob(structuredClone(job)));
  answers.set(key, answer);
  return answer;
}

/** Of the jobs that are under way together, the last is answered first. */
function workers(count: number, answer = answerOf): HuntJobExecutor {
  return (jobs, onAnswer) => {
    for (let from = 0; from < jobs.length; from += count)
      for (const [i, job] of [...jobs.slice(from, from + count).entries()].reverse())
        if (!onAnswer(answer(job), from + i)) return Promise.resolve();
    return Promise.resolve();
  };
}

async function statesOf(plan: Partial<HuntPlan>, runJobs = workers(1)) {
  const states: HuntState[] = [];
  const result = await hunt({ ...DEFAULT_HUNT_PLAN, ...plan }, runJobs, (state) => states.push(state));
  if (!result.ok) throw new Error(result.error);
  return { states, last: result.value };
}

/** Its neighbours are stories of a thousand events. */
const RULE = 'R-FLUSH-LEADER';

describe('a hunt for a rule', () => {
  test('shrinks its find, and the link fails without the rule and is clean with it', async () => {
    const { last } = await statesOf({ off: [RULE] });
    const find = must(last.find, 'a find');
    const { scenario, finding, kept, linkFingerprint } = must(last.shrunk, 'a shrunk run');
    expect(find.control).toBe('clean');
    expect(scenario.commands.length).toBeLessThan(find.scenario.commands.length);
    expect(kept.map((i) => find.scenario.commands[i]?.do)).toEqual(
      scenario.commands.map((command) => command.do),
    );

    const link = await encodeLink(scenario, { at: finding.at, selection: null }, linkFingerprint);
    const opened = link.ok ? await decodeLink(link.value) : link;
    if (!opened.ok) throw new Error(opened.error);
    const linked = opened.value.doc;
    const replay = engineAt(linked, linked.untilUs);
    expect(replay.violations[0]).toMatchObject({ check: finding.check, at: finding.at, says: finding.says });
    expect(formatStatement(must(finding.says, 'a statement'), english)).toBe(finding.words);
    expect(replay.differsFrom(linkFingerprint)).toBeNull();
    const control = { ...linked, rules: withRuleSwitched(linked.rules, RULE, true) };
    expect(engineAt(control, control.untilUs).violations).toEqual([]);
  });

  test('finds the command from which all futures fail, whatever the workers and the order of their answers', async () => {
    const { last, states } = await statesOf({ off: [RULE], futures: true });
    const { scenario } = must(last.shrunk, 'a shrunk run');
    const { dropped, kept, inevitable } = must(last.futures, 'futures');
    const command = must(scenario.commands.at(-1), 'a command');
    expect(inevitable).toEqual({ at: command.at, command });
    expect(dropped.map(({ fails }) => fails.filter(Boolean).length)).toEqual(
      dropped.map(({ at }) => (at < command.at ? 0 : 12)),
    );
    expect(kept.map(({ at }) => at)).toEqual(dropped.map(({ at }) => at));
    expect(kept[0]?.fails).toContain(true);
    expect(
      engineAt(scenarioReseededAt(scenario, command.at - 1, 'dropped', 3), scenario.untilUs).violations,
    ).toEqual([]);
    expect([...new Set(states.map(({ phase }) => phase))]).toEqual([
      'hunting',
      'shrinking',
      'futures',
      'done',
    ]);

    expect((await statesOf({ off: [RULE], futures: true }, workers(3))).states).toEqual(states);
  });

  test('never starts from the rule’s own story, or from a copy of its script', () => {
    for (const rule of RULES) {
      const ids = trialSourcesFor([rule]).flatMap((base) => ('scenario' in base ? base.scenario.id : []));
      expect(ids.length, rule.id).toBeGreaterThan(0);
      expect(ids, rule.id).not.toContain(rule.story);
    }
    // The script of hlc-transfer, with a split added.
    const transfer = RULES.filter(({ story }) => story === 'hlc-transfer');
    const ids = trialSourcesFor(transfer).flatMap((base) => ('scenario' in base ? base.scenario.id : []));
    expect([ids.includes('hlc-split'), ids.includes('hlc-merge')]).toEqual([false, true]);
  });

  test('plans valid trials, among them some with small quotas and some with a long outage of PD', () => {
    const trials = TrialPlanner.of({ ...DEFAULT_HUNT_PLAN, off: ['R-SORT'] });
    if (!trials.ok) throw new Error(trials.error);
    const all = Array.from({ length: 400 }, (_, i) => trials.value.next(i));
    const scripts = all.filter(({ job }) => !job.nemesis);
    expect(scripts.flatMap(({ job }) => validate(job.scenario) ?? [])).toEqual([]);
    const quotas = all.filter(
      ({ job, plain }) => job.scenario.config.cdc.sinkMemoryQuotaBytes < plain.cdc.sinkMemoryQuotaBytes,
    );
    expect(quotas.length).toBeGreaterThan(10);
    const isLongOutage = ({ job }: PlannedTrial) => {
      const [first, last] = job.scenario.commands.filter(
        (each) => 'process' in each && each.process === 'pd-1',
      );
      return first !== undefined && (last?.at ?? Infinity) - first.at > 2 * S;
    };
    expect(scripts.some(isLongOutage)).toBe(true);
  });

  test.each([
    ['is a find if its control does', false, 'failed'],
    ['is none if its control does not either', true, 'not-at-rest'],
  ])('a run that does not come to rest %s', async (_, controlHangs, outcome) => {
    const finding = { check: 'not-drained', says: null, words: '', at: S, seenAt: S };
    const hanging = (job: HuntJob): HuntJobResult => {
      const answer = answerOf(job);
      return answer.ok ? ok({ ...answer.value, finding, control: controlHangs ? finding : null }) : answer;
    };
    const stop = { aborted: false };
    const onState = ({ dots }: HuntState) => void (stop.aborted = dots.length > 0);
    expect(
      await hunt({ ...DEFAULT_HUNT_PLAN, off: [RULE] }, workers(1, hanging), onState, stop),
    ).toMatchObject({
      value: { dots: [{ outcome }] },
    });
  });

  test('looks for the harm with clients, although the run that broke the invariant has none', async () => {
    const stop = { aborted: false };
    const branches: HuntJob[] = [];
    const untilHarm: HuntJobExecutor = (jobs, onAnswer) => {
      branches.push(...jobs.filter(({ harmOnly, branch }) => harmOnly === true && branch !== undefined));
      stop.aborted = branches.length > 0;
      return stop.aborted ? Promise.resolve() : workers(1)(jobs, onAnswer);
    };
    const ended = await hunt({ ...DEFAULT_HUNT_PLAN, off: [RULE], harm: true }, untilHarm, () => {}, stop);
    expect(ended).toMatchObject({ value: { find: { scenario: { workload: [] } } } });
    expect(new Set(branches.map(({ scenario }) => scenario.workload.length))).toEqual(new Set([1]));
  });

  test('goes on to the harm where only an internal invariant broke @full', async () => {
    // It stops before the harm is shrunk, which takes long.
    const stop = { aborted: false };
    const onState = ({ harm }: HuntState) => void (stop.aborted = Boolean(harm?.find));
    const ended = await hunt({ ...DEFAULT_HUNT_PLAN, off: [RULE], harm: true }, workers(1), onState, stop);
    const last = must(ended.ok ? ended.value : null, 'a state');
    expect(last.shrunk?.noticed).toEqual([]);
    const { scenario, finding } = must(last.harm?.find, 'the harm');
    const { noticed } = engineAt(scenario, scenario.untilUs).report().outcome.safety;
    expect(noticed).toContain(finding.check);
  }, 180_000);

  test('sets aside a failure that the rule does not prevent, and goes on', async () => {
    // The scenario has another rule off, which stays off in the control.
    const scenario = storyOf('h1-transfer-without-flush', { rules: { off: [RULE] } });
    const { last } = await statesOf({ scenario, off: ['R-STREAM-ALIGN'], budget: 8_000 });
    expect(last.find).toBeNull();
    expect(last.dots.filter(({ outcome }) => outcome === 'unrelated').length).toBeGreaterThan(1);
    expect(last.unrelated[0]?.control).toBe('fails');
  });
});

test('a goal can be a lag far longer than any fault of the nemesis', async () => {
  const scenario = storyOf('one-lock-holds-all', { commands: [], untilUs: 4 * S });
  const goal = { on: 'lag', of: 'checkpoint', aboveMs: 8_000 } as const;
  const { last } = await statesOf({ scenario, goal, seed: 3, budget: 200_000 });
  const { scenario: shrunk, finding } = must(last.shrunk, 'a shrunk run');
  expect([last.find?.control, finding.check]).toEqual(['none', 'goal']);
  expect(shrunk.commands.length).toBeGreaterThan(0);
  expect(engineAt(shrunk, 0).runUntil(goal, shrunk.untilUs)).toMatchObject({
    met: finding.words,
    at: finding.at,
  });
});

describe('a hunt that finds nothing', () => {
  const plan = { scenario: storyOf('hlc-transfer'), budget: 5_000 };

  test('ends with its budget, and another can go on from there', async () => {
    const { last, states } = await statesOf(plan);
    expect(last).toMatchObject({ find: null, stopped: false, next: last.dots.length });
    expect(last.tried.events).toBeGreaterThanOrEqual(plan.budget);
    expect(states.at(-3)?.tried.events).toBeLessThan(plan.budget);
    expect((await statesOf(plan, workers(3))).last).toEqual(last);
    expect((await statesOf({ ...plan, from: 1, budget: 1 })).last.dots).toEqual([last.dots[1]]);
  });

  test('can be stopped, by its flag or by workers that give up', async () => {
    const stop = { aborted: false };
    const onState = ({ dots }: HuntState) => void (stop.aborted = dots.length > 0);
    expect(await hunt({ ...DEFAULT_HUNT_PLAN, ...plan }, workers(1), onState, stop)).toMatchObject({
      value: { phase: 'done', stopped: true, next: 1 },
    });
    expect((await statesOf(plan, () => Promise.resolve())).last).toMatchObject({ stopped: true, dots: [] });
  });
});

test('races recover, and reach states of a replica that take several events in one place @full', () => {
  const played = Array.from({ length: 200 }, (_, seed) => {
    const scenario = { ...drawRegionRaceScenario(Rng.fromSeed(seed)), seed };
    const answer = runFailureSearchJob({
      scenario,
      goal: { on: 'violation' },
      nemesis: false,
      control: null,
    });
    if (!answer.ok) throw new Error(answer.error);
    return answer.value;
  });
  expect(played.flatMap(({ finding }) => finding?.words ?? [])).toEqual([]);
  expect(played.filter(({ isJudged }) => !isJudged)).toHaveLength(0);
  expect(played.flatMap(({ marks }) => marks.map(({ mark }) => mark))).toEqual(
    expect.arrayContaining(['merge.rolled-back', 'raft.snapshot-destroys-peer', 'raft.joint-state-entered']),
  );
});

test('the harm of a scenario is found although shrinking to its first violation has cut it off', async () => {
  const scenario = storyOf('h1-transfer-without-flush');
  const { last } = await statesOf({ scenario, off: [RULE], harm: true, budget: 1 });
  expect(last.shrunk?.noticed).toEqual([]);
  expect(last.harm?.find).toMatchObject({ trial: 0, scenario: { seed: scenario.seed } });
});
