import { AssertionError, describeBug, throwsAgain } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import type { RunResult } from '../../model/outcome.ts';
import type { Report } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { formatTimedCommand } from '../../scenario/actions/index.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import { noProgressTimeoutUs } from '../../scenario/document/no-progress-timeout.ts';
import type { LinkFingerprint } from '../../scenario/link/fingerprint.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';
import type { CountsByName } from './agents.ts';
import { relayAgentFaultCounts } from './agents.ts';
import { reportedCaveats } from '../analysis/warnings.ts';
import { NOT_IDLE_CAVEAT } from '../outcome/not-judged.ts';
import { trackFirstCoverageHits } from './coverage-hits.ts';
import { lightWorkloadOf, RandomActionMix } from './mix.ts';
import { Nemesis } from './nemesis/index.ts';
import { playRandomActions, playNemesis, playUntilIdle } from './play.ts';
import { replayableFailure, withRecoveryChecks } from './replayable.ts';
import { RareEventCounter } from './rare-paths.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { SearchBranchPoint, CoverageHit, CoveragePointId } from '../../model/coverage-points.ts';

/** How a trial failed: a violated check, work that never ended, or a bug in the simulator itself. */
export interface TrialFailure {
  /** The id of the violated check, such as `not-drained` or `replicas-differ`, or `assertion` for any error in a server or a check. */
  readonly id: string;
  readonly words: string;
  readonly at: SimTime;
}

/** The result of playing one seed. */
export interface SeedTrialResult extends Pick<Report, 'damage' | 'notJudged'> {
  readonly seed: number;
  readonly failure: TrialFailure | null;
  readonly result: RunResult;
  /**
   * A document that replays the trial, with every command, load and setting that was drawn. Null if nothing failed, unless `keepScenario`
   * is set.
   */
  readonly scenario: ScenarioDoc | null;
  /** The trace fingerprint for the shareable link that replays the failure. */
  readonly linkFingerprint: LinkFingerprint;
  readonly events: number;
  readonly commands: number;
  /**
   * The names of what the nemesis drew for this seed: its kinds of fault first, then the events that trigger faults, the load and the
   * settings.
   */
  readonly swarm: readonly string[];
  /** How often each operation was carried out and each fault began. Random draws may never produce what a sweep is meant to prove. */
  readonly actions: Readonly<Record<string, number>>;
  /** What happened to the replicas that relay entries (agents); empty without the nemesis or without follower replication. */
  readonly agents: CountsByName;
  /** How often each rare event occurred that a healthy run never has, and how often a recovery finished. */
  readonly paths: CountsByName;
  /** The coverage points that the trial reached, and where it first did. */
  readonly marks: readonly CoverageHit[];
  /** True if the run became idle and recovered, or failed. False if it ended too early for a verdict, or its recovery gave up. */
  readonly isJudged: boolean;
  /** The commands, as text, that gave up a guarantee before the failure. */
  readonly possibleCauses: readonly string[];
  /** The refused commands, as text. */
  readonly refused: readonly string[];
  readonly fingerprint: string;
}

export interface TrialOptions {
  /** Inject random faults and operations in the first half of the run; the second half is for healing and draining. */
  readonly nemesis: boolean;
  /** If true, the run starts with the document's settings and load instead of random ones. The load still ends when the faults do. */
  readonly asGiven?: boolean;
  /**
   * A point in an earlier run to branch off from: the nemesis leaves the scenario's commands alone up to this point, and injects its first
   * fault there.
   */
  readonly branch?: SearchBranchPoint | undefined;
  /** Coverage points (rare branches) that few trials reach. The nemesis injects faults at these, besides the points that it draws. */
  readonly rare?: readonly CoveragePointId[] | undefined;
  /** Replace the script with random actions of any kind. They may leave a cluster that never becomes idle. */
  readonly mix?: boolean;
  /** The ids of the checks to run, besides those of `expectRecovery`; by default, all that apply to the scenario. */
  readonly checks?: readonly string[] | undefined;
  /** Return `SeedTrialResult.scenario` even if nothing failed. It then ends where the trial did. */
  readonly keepScenario?: boolean;
}

/**
 * Runs `scenario` to its end, or to its first violation. With the nemesis it must also recover: every Region serves, every request ends,
 * every change arrives, and all replicas of a Region hold the same log and data. A document with `stopWhenDrained` must become idle. After
 * a disaster only the recovery has to end.
 */
export function runTrial(given: ScenarioDoc, options: TrialOptions): Result<SeedTrialResult> {
  const nemesis = options.nemesis ? new Nemesis(given, options.asGiven, options.branch, options.rare) : null;
  const scenario = nemesis?.scenario ?? given;
  const mix = options.mix === true ? new RandomActionMix(scenario) : null;
  const judgedScenario = scenarioToJudge(scenario, mix, nemesis);
  const engineResult = createEngine(judgedScenario, {
    history: false,
    checks: withRecoveryChecks(options.checks),
  });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const rareEventCounter = new RareEventCounter(given, options.nemesis);
  const marks = trackFirstCoverageHits(engine, (reached) => nemesis?.onMark(reached));
  engine.observe({
    onRecord: (record) => {
      rareEventCounter.observe(record.event);
      nemesis?.observe(record);
    },
  });

  let isCutShort = false;
  const failure = catchingBugs(scenario, judgedScenario, engine, () => {
    if (mix !== null) playRandomActions(engine, mix);
    else if (nemesis !== null) isCutShort = !playNemesis(engine, nemesis);
    else if (scenario.stopWhenDrained) isCutShort = !playUntilIdle(engine, scenario.untilUs);
    else engine.advance(judgedScenario.untilUs);
    const [violation] = engine.violations;
    return violation === undefined
      ? null
      : { id: violation.check, words: formatStatement(violation.says, english), at: violation.at };
  });
  const report = engine.report();
  const { result, notJudged } = resultOf(
    report,
    failure,
    isCutShort && engine.state !== 'full',
    judgedScenario,
  );
  const replayScenario = scenarioToReplay(scenario, judgedScenario, engine, failure, isCutShort);
  const link =
    failure === null
      ? { scenario: replayScenario, linkFingerprint: engine.linkFingerprint(0) }
      : replayableFailure(replayScenario, engine, failure.at);
  return ok({
    seed: scenario.seed,
    failure,
    possibleCauses: report.checks.find(({ id }) => id === failure?.id)?.first?.possibleCauses ?? [],
    result,
    notJudged,
    damage: report.damage,
    linkFingerprint: link.linkFingerprint,
    scenario: failure === null && options.keepScenario !== true ? null : link.scenario,
    events: engine.events,
    commands: engine.doc.commands.length,
    swarm: nemesis?.names ?? [],
    actions: actionCounts(engine),
    agents:
      nemesis === null || scenario.config.replication.mode === 'leader'
        ? {}
        : relayAgentFaultCounts(nemesis.toAgents, report.replication),
    paths: {
      ...rareEventCounter.tally,
      ...(mix === null ? {} : { [engine.atRest ? 'at rest' : 'not at rest']: 1 }),
    },
    marks: [...marks.values()],
    isJudged: failure !== null || notJudged.every(({ why }) => why === 'check'),
    refused: engine.refusals.map(formatTimedCommand),
    fingerprint: engine.fingerprint,
  });
}

/**
 * Returns a trial's result. `isCutShort` is true if the trial required the run to become idle and it did not in time; the engine's report
 * may not know of that requirement.
 */
function resultOf(
  { outcome, notJudged }: Report,
  failure: TrialFailure | null,
  isCutShort: boolean,
  scenario: ScenarioDoc,
): Pick<SeedTrialResult, 'result' | 'notJudged'> {
  if (failure !== null) return { result: 'broken', notJudged };
  if (!isCutShort || notJudged.some(({ why }) => why === 'rest' || why === 'recovery'))
    return { result: outcome.result, notJudged };
  return {
    result: outcome.result === 'ok' ? 'unjudged' : outcome.result,
    notJudged: [...notJudged, ...reportedCaveats([NOT_IDLE_CAVEAT], scenario).notJudged],
  };
}

/**
 * The time allowed for recovery after healing, as a multiple of the time after which a run counts as hung. It lets a slow run get its
 * verdict too.
 */
const HEALING_FACTOR = 4;
/** How long the scenario that replays a failure continues past that failure, if the original scenario would end sooner. */
const AFTER_FAILURE_US = 2 * US_PER_S;

/** Adapts a scenario for one trial of random testing: the run stops at a violation, and its load ends when the faults do. */
function scenarioToJudge(
  scenario: ScenarioDoc,
  mix: RandomActionMix | null,
  nemesis: Nemesis | null,
): ScenarioDoc {
  // Drop commands after the scenario's original end: the run may be extended for healing, but that must not bring more commands into it.
  const commandsWithinRun = scenario.commands.filter(({ at }) => at <= scenario.untilUs);
  // Under the nemesis, drop `continueRun` commands: their endless load would never let the run become idle.
  const commands =
    nemesis === null
      ? commandsWithinRun
      : commandsWithinRun.filter((command) => !isContinueRunCommand(command));
  // Keep running after draining, because replicas still have to learn what is committed.
  const judgedScenario: ScenarioDoc = {
    ...scenario,
    stopOnViolation: true,
    stopWhenDrained: false,
    beats: [],
    commands,
  };
  if (mix !== null) {
    const workload = scenario.workload.map((spec) => endingBy(lightWorkloadOf(spec), mix.untilUs));
    return { ...judgedScenario, untilUs: mix.healedByUs, commands: [], workload };
  }
  const endTimeWithHealing = (fromUs: SimTime) =>
    Math.min(LIMITS.untilUs, fromUs + HEALING_FACTOR * noProgressTimeoutUs(scenario));
  if (nemesis === null)
    return scenario.stopWhenDrained
      ? { ...judgedScenario, untilUs: endTimeWithHealing(scenario.untilUs) }
      : judgedScenario;
  const workload = scenario.workload.map((spec) => endingBy(spec, nemesis.untilUs));
  const healedAt = Math.max(nemesis.untilUs, commands.at(-1)?.at ?? 0);
  return { ...judgedScenario, untilUs: Math.max(scenario.untilUs, endTimeWithHealing(healedAt)), workload };
}

/** Returns the document that replays a trial. It stays close to the given scenario, so that a library story keeps its short link. */
function scenarioToReplay(
  scenario: ScenarioDoc,
  judged: ScenarioDoc,
  engine: Engine,
  failure: TrialFailure | null,
  isCutShort: boolean,
): ScenarioDoc {
  const { commands } = engine.doc;
  if (failure === null)
    return {
      ...scenario,
      workload: judged.workload,
      commands,
      untilUs: engine.at,
      stopWhenDrained: isCutShort,
    };
  return {
    ...scenario,
    workload: judged.workload,
    // Drop the commands after the failure, since it is unknown whether they would be possible.
    commands: commands.filter(({ at }) => at <= engine.at),
    untilUs: Math.min(judged.untilUs, Math.max(scenario.untilUs, engine.at + AFTER_FAILURE_US)),
    stopWhenDrained: false,
  };
}

/** Calls `play`, and turns an error in a server or a check into a failure of the trial. An error that no link would reproduce is thrown on. */
function catchingBugs(
  scenario: ScenarioDoc,
  judged: ScenarioDoc,
  engine: Engine,
  play: () => TrialFailure | null,
): TrialFailure | null {
  try {
    return play();
  } catch (error) {
    const failure = { id: 'assertion', words: describeBug(error), at: engine.at };
    const replay = () => {
      const replayScenario = scenarioToReplay(scenario, judged, engine, failure, false);
      const engineResult = createEngine(replayScenario, { history: false });
      if (engineResult.ok) engineResult.value.advance(replayScenario.untilUs);
    };
    if (error instanceof AssertionError || throwsAgain(error, replay)) return failure;
    throw error;
  }
}

/** Counts the commands that were carried out, by action or kind of fault. */
export function actionCounts({ doc: { commands }, at, refusals }: Engine): Readonly<Record<string, number>> {
  const actions: Record<string, number> = {};
  for (const [i, command] of commands.entries()) {
    if (command.at > at || refusals.some(({ id }) => id === `c${i + 1}`)) continue;
    const name = command.do === 'fault' ? command.fault : command.do;
    actions[name] = (actions[name] ?? 0) + 1;
  }
  return actions;
}

/** Makes a workload end by `endUs`, since a run with an endless load could never drain. */
function endingBy(spec: WorkloadSpec, endUs: SimTime): WorkloadSpec {
  if (!('endAtUs' in spec) || (spec.endAtUs !== 0 && spec.endAtUs <= endUs)) return spec;
  return { ...spec, endAtUs: Math.max(endUs, spec.startAtUs) };
}
