import { describeBug, must, topFramesOf } from '../../base/assert.ts';
import { ok } from '../../base/result.ts';
import type { RunFailure, HuntJobResult, HuntJob } from '../../hunt/job.ts';
import { GOAL_MET_CHECK_ID } from '../../hunt/job.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';
import { trackFirstCoverageHits } from '../sweep/coverage-hits.ts';
import { RareEventCounter } from '../sweep/rare-paths.ts';
import { refusedCommandIndexes, replayableFailure, withRecoveryChecks } from '../sweep/replayable.ts';
import { actionCounts, runTrial } from '../sweep/trial.ts';
import { CHECKS } from '../../checks/index.ts';

/** How long a failing run continues after its failure: enough to watch the consequences, and for a shrunk run to fail a little later. */
const AFTER_FAILURE_US = 2 * US_PER_S;
const ROUND_END_US = 100 * US_PER_MS;

/**
 * Does one job of the random search for failures: plays the run, and if it fails and the job has `control` rules, a control run with those
 * rules. A job with `toEnd` only plays the run to its end.
 */
export function runFailureSearchJob(job: HuntJob): HuntJobResult {
  if (job.toEnd === true) return playToEnd(job);
  const answer = play(job);
  if (!answer.ok || job.control === null) return answer;
  const { scenario, finding, events } = answer.value;
  if (finding === null) return answer;
  const control = play({ ...job, scenario: { ...scenario, rules: job.control }, nemesis: false });
  if (!control.ok) return control;
  return ok({ ...answer.value, control: control.value.finding, events: events + control.value.events });
}

/** Plays a run with every check and past the first violation, the only way to learn whether a client would have noticed. */
function playToEnd({ scenario }: HuntJob): HuntJobResult {
  const engineResult = createEngine({ ...scenario, stopOnViolation: false }, { history: false });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  let isCutShort = false;
  try {
    engine.advance(scenario.untilUs);
  } catch {
    isCutShort = true;
  }
  const { noticed } = engine.report().outcome.safety;
  // If the run stopped early, it cannot show that the violation would have gone unnoticed by clients.
  const isKnown = noticed.length > 0 || !(isCutShort || engine.state === 'full');
  return ok({
    scenario,
    finding: null,
    control: null,
    linkFingerprint: engine.linkFingerprint(0),
    events: engine.events,
    refused: [],
    actions: {},
    paths: {},
    marks: [],
    isJudged: isKnown,
    noticed: isKnown ? noticed : undefined,
  });
}

/**
 * Plays one run of the random search for failures. `runTrial` plays it if it has random faults or must become idle; a failure found that
 * way is then replayed, as a shared link would be.
 */
function play(job: HuntJob): HuntJobResult {
  const forViolation = job.goal.on === 'violation';
  if (!job.nemesis && !(forViolation && job.scenario.stopWhenDrained)) return replay(job.scenario, job);
  const checks = forViolation ? checksOf(job) : [];
  const trial = runTrial(job.scenario, {
    nemesis: job.nemesis,
    asGiven: job.asGiven ?? false,
    branch: job.branch,
    rare: job.rare,
    checks,
    keepScenario: true,
  });
  if (!trial.ok) return trial;
  const { failure, linkFingerprint, events, actions, paths, marks, isJudged } = trial.value;
  const scenario = must(trial.value.scenario, 'the document of a trial');
  if (forViolation && failure === null)
    return ok({
      scenario,
      finding: null,
      control: null,
      linkFingerprint,
      events,
      refused: [],
      actions,
      paths,
      marks,
      isJudged,
    });
  const replayResult = replay(held(scenario, job), job);
  return replayResult.ok
    ? ok({ ...replayResult.value, events: events + replayResult.value.events })
    : replayResult;
}

function checksOf({ checks, harmOnly }: HuntJob): readonly string[] | undefined {
  if (harmOnly !== true) return checks;
  return CHECKS.filter(({ id, noticeable }) => noticeable && checks?.includes(id) !== false).map(
    ({ id }) => id,
  );
}

/** Postpones the later commands, so that the faults active before them last longer. */
function held(scenario: ScenarioDoc, { hold }: HuntJob): ScenarioDoc {
  if (hold === undefined) return scenario;
  const last = Math.floor((scenario.commands.length * hold.percent) / 100);
  const untilUs = Math.min(LIMITS.untilUs, scenario.untilUs + hold.us);
  const commands = scenario.commands.map((each, i) => (i > last ? { ...each, at: each.at + hold.us } : each));
  return { ...scenario, untilUs, commands: commands.filter(({ at }) => at <= untilUs) };
}

function replay(given: ScenarioDoc, job: HuntJob): HuntJobResult {
  const forViolation = job.goal.on === 'violation';
  const scenario = { ...given, stopWhenDrained: false };
  const engineResult = createEngine(
    { ...scenario, stopOnViolation: forViolation },
    { history: false, checks: withRecoveryChecks(checksOf(job)) },
  );
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const rareEvents = new RareEventCounter(scenario, true);
  engine.observe({ onRecord: ({ event }) => rareEvents.observe(event) });
  const coverageHits = trackFirstCoverageHits(engine);
  const finding = findingOf(engine, job);
  const link =
    finding === null
      ? { scenario, linkFingerprint: engine.linkFingerprint(0), events: 0 }
      : replayableFailure(cut(scenario, finding), engine, finding.at);
  return ok({
    ...link,
    finding,
    control: null,
    events: engine.events + link.events,
    refused: refusedCommandIndexes(engine),
    actions: actionCounts(engine),
    paths: rareEvents.tally,
    marks: [...coverageHits.values()],
    isJudged: finding !== null || !(engine.state === 'full' || engine.isCheckingRecovery),
  });
}

function findingOf(engine: Engine, { goal }: HuntJob): RunFailure | null {
  const { untilUs } = engine.doc;
  try {
    if (goal.on !== 'violation') {
      const { met } = engine.runUntil(goal, untilUs);
      return met === null ? null : unstated(GOAL_MET_CHECK_ID, met, engine.at);
    }
    playOut(engine);
  } catch (error) {
    return { ...unstated('assertion', describeBug(error), engine.at), frames: topFramesOf(error) };
  }
  const [violation] = engine.violations;
  if (violation === undefined) return null;
  const { check, says, at } = violation;
  return { check, says, words: formatStatement(says, english), at, seenAt: engine.at };
}

/**
 * Plays a run to its end, but stops early once it has recovered after `expectRecovery`. The rest of the run is only needed to detect a
 * hang.
 */
function playOut(engine: Engine): void {
  const { commands, untilUs } = engine.doc;
  const demandedAt = commands.findLast((command) => command.do === 'expectRecovery')?.at ?? untilUs;
  engine.advance(demandedAt);
  while (!engine.ended && (engine.isCheckingRecovery || !engine.atRest)) engine.advance(engine.at + US_PER_S);
}

function unstated(check: string, words: string, at: number): RunFailure {
  return { check, says: null, words, at, seenAt: at };
}

function cut(scenario: ScenarioDoc, { seenAt }: RunFailure): ScenarioDoc {
  const endUs = Math.ceil((seenAt + AFTER_FAILURE_US) / ROUND_END_US) * ROUND_END_US;
  return {
    ...scenario,
    commands: scenario.commands.filter(({ at }) => at <= seenAt),
    untilUs: Math.min(scenario.untilUs, endUs),
  };
}
