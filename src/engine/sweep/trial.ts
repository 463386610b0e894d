import { AssertionError } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import type { RunResult } from '../../model/outcome.ts';
import type { Report } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { put } from '../../model/words/statement.ts';
import { formatTimed } from '../../scenario/actions/index.ts';
import { isContinuation } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import { stuckAfterUs } from '../../scenario/document/stuck-after.ts';
import type { RunPrint } from '../../scenario/link/run-print.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';
import type { Tally } from './agents.ts';
import { agentTally } from './agents.ts';
import { reportedCaveats } from '../analysis/warnings.ts';
import { NOT_AT_REST } from '../outcome/not-judged.ts';
import { firstMarksOf } from './marks.ts';
import { lightened, Mix } from './mix.ts';
import { Nemesis } from './nemesis/index.ts';
import { playMix, playNemesis, playToRest } from './play.ts';
import { replayable, withRecoveryChecks } from './replayable.ts';
import { RarePaths } from './rare-paths.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Branch, Reached, SometimesId } from '../../model/sometimes.ts';

/** How a trial failed: a check that was violated, work that never came to an end, or a bug of the simulator itself. */
export interface Failure {
  /** Id of the check, `not-drained`, `replicas-differ` or `assertion`. */
  readonly id: string;
  readonly words: string;
  readonly at: SimTime;
}

/** What became of one seed. */
export interface Trial extends Pick<Report, 'damage' | 'notJudged'> {
  readonly seed: number;
  readonly failure: Failure | null;
  readonly result: RunResult;
  /** With every command, load and setting that chance has drawn; replays the trial. Null when nothing failed, unless `keepScenario` asks for it. */
  readonly scenario: ScenarioDoc | null;
  /** For the link to the failure. */
  readonly print: RunPrint;
  readonly events: number;
  readonly commands: number;
  /** What the nemesis drew for this seed: its kinds of trouble first, then what it aimed at, the load and the settings. */
  readonly swarm: readonly string[];
  /** How often each operation was carried out and each fault began: chance may never draw what a sweep is to prove. */
  readonly actions: Readonly<Record<string, number>>;
  /** Under the nemesis, where replicas pass entries on: what became of those; else empty. */
  readonly agents: Tally;
  /** How often the nemesis led where a calm run never goes, and a recovery came to its end. */
  readonly paths: Tally;
  /** The "sometimes" marks that it reached, and where it first did. */
  readonly marks: readonly Reached[];
  /** It came to rest and recovered, or failed. Otherwise it ended too early for a verdict, or its recovery gave up. */
  readonly isJudged: boolean;
  /** Commands that were not possible, as text. */
  readonly refused: readonly string[];
  readonly fingerprint: string;
}

export interface TrialOptions {
  /** Random faults and operations in the first half of the run; the second half is for healing and draining. */
  readonly nemesis: boolean;
  /** The nemesis leaves the document's settings and load alone, except that the load ends with the trouble. */
  readonly asGiven?: boolean;
  /** The nemesis leaves the script alone up to this moment, and strikes there first. */
  readonly branch?: Branch | undefined;
  /** Marks that few trials reach: the nemesis strikes at them whenever they come. */
  readonly rare?: readonly SometimesId[] | undefined;
  /** Random actions of any kind take the place of the script. They may leave a cluster that never comes to rest. */
  readonly mix?: boolean;
  /** Ids of the checks that judge; all when absent. */
  readonly checks?: readonly string[] | undefined;
  /** `Trial.scenario` is there also when nothing failed. It then ends where the trial did. */
  readonly keepScenario?: boolean;
}

/**
 * Runs `scenario` to its end, or to its first violation. With the nemesis it must also recover: every Region serves, every request ends,
 * every change arrives, and all replicas of a Region hold the same log and data. A document that stops when drained must come to rest.
 * After a disaster only the recovery has to end.
 */
export function runTrial(given: ScenarioDoc, options: TrialOptions): Result<Trial> {
  const nemesis = options.nemesis ? new Nemesis(given, options.asGiven, options.branch, options.rare) : null;
  const scenario = nemesis?.scenario ?? given;
  const mix = options.mix === true ? new Mix(scenario) : null;
  const judged = scenarioToJudge(scenario, mix, nemesis);
  const built = createEngine(judged, { history: false, checks: withRecoveryChecks(options.checks) });
  if (!built.ok) return built;
  const engine = built.value;
  const paths = new RarePaths(given, options.nemesis);
  const marks = firstMarksOf(engine, (reached) => nemesis?.onMark(reached));
  engine.onRecord = (record) => {
    paths.observe(record.event);
    nemesis?.observe(record);
  };

  let isCutShort = false;
  const failure = catchingAssertions(engine, () => {
    if (mix !== null) playMix(engine, mix);
    else if (nemesis !== null) isCutShort = !playNemesis(engine, nemesis);
    else if (scenario.stopWhenDrained) isCutShort = !playToRest(engine, scenario.untilUs);
    else engine.advance(judged.untilUs);
    const [violation] = engine.violations;
    return violation === undefined
      ? null
      : { id: violation.check, words: put(violation.says, english), at: violation.at };
  });
  const report = engine.report();
  const { result, notJudged } = resultOf(report, failure, isCutShort && engine.state !== 'full', judged);
  const played = scenarioToReplay(scenario, judged, engine, failure, isCutShort);
  const link =
    failure === null ? { scenario: played, print: engine.print(0) } : replayable(played, engine, failure.at);
  return ok({
    ...{ seed: scenario.seed, failure, result, notJudged, damage: report.damage, print: link.print },
    scenario: failure === null && options.keepScenario !== true ? null : link.scenario,
    events: engine.events,
    commands: engine.doc.commands.length,
    swarm: nemesis?.names ?? [],
    actions: actionCounts(engine),
    agents:
      nemesis === null || scenario.config.replication.mode === 'leader'
        ? {}
        : agentTally(nemesis.toAgents, report.replication),
    paths: { ...paths.tally, ...(mix === null ? {} : { [engine.atRest ? 'at rest' : 'not at rest']: 1 }) },
    marks: [...marks.values()],
    isJudged: failure !== null || notJudged.every(({ why }) => why === 'check'),
    refused: engine.refusals.map(formatTimed),
    fingerprint: engine.fingerprint,
  });
}

/** `isCutShort`: it had to come to rest, which the engine may not know, and did not do so in time. */
function resultOf(
  { outcome, notJudged }: Report,
  failure: Failure | null,
  isCutShort: boolean,
  scenario: ScenarioDoc,
): Pick<Trial, 'result' | 'notJudged'> {
  if (failure !== null) return { result: 'broken', notJudged };
  if (!isCutShort || notJudged.some(({ why }) => why === 'rest' || why === 'recovery'))
    return { result: outcome.result, notJudged };
  return {
    result: outcome.result === 'ok' ? 'unjudged' : outcome.result,
    notJudged: [...notJudged, ...reportedCaveats([NOT_AT_REST], scenario).notJudged],
  };
}

/** Healing may take this many times as long as the wait for a hang, so that a slow run gets its verdict too. */
const HEALING_FACTOR = 4;
/** A link goes on for so long after its failure, if the scenario itself is shorter. */
const AFTER_FAILURE_US = 2 * US_PER_S;

/** The scenario as a trial plays it: it stops at a violation, and its load ends with the trouble. */
function scenarioToJudge(scenario: ScenarioDoc, mix: Mix | null, nemesis: Nemesis | null): ScenarioDoc {
  // Healing may make the run longer, but not its script.
  const due = scenario.commands.filter(({ at }) => at <= scenario.untilUs);
  // A continued load would never let the run come to rest after the nemesis.
  const commands = nemesis === null ? due : due.filter((command) => !isContinuation(command));
  // Replicas still have to hear what is committed, so it goes on when drained.
  const judged: ScenarioDoc = {
    ...scenario,
    stopOnViolation: true,
    stopWhenDrained: false,
    beats: [],
    commands,
  };
  if (mix !== null) {
    const workload = scenario.workload.map((spec) => endingBy(lightened(spec), mix.untilUs));
    return { ...judged, untilUs: mix.healedByUs, commands: [], workload };
  }
  const longer = (fromUs: SimTime) =>
    Math.min(LIMITS.untilUs, fromUs + HEALING_FACTOR * stuckAfterUs(scenario));
  if (nemesis === null)
    return scenario.stopWhenDrained ? { ...judged, untilUs: longer(scenario.untilUs) } : judged;
  const workload = scenario.workload.map((spec) => endingBy(spec, nemesis.untilUs));
  const healedAt = Math.max(nemesis.untilUs, commands.at(-1)?.at ?? 0);
  return { ...judged, untilUs: Math.max(scenario.untilUs, longer(healedAt)), workload };
}

/** It stays close to the scenario that was given, so that a library story keeps its short link. */
function scenarioToReplay(
  scenario: ScenarioDoc,
  judged: ScenarioDoc,
  engine: Engine,
  failure: Failure | null,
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
    // Whether a later command would be possible, nobody has seen.
    commands: commands.filter(({ at }) => at <= engine.at),
    untilUs: Math.min(judged.untilUs, Math.max(scenario.untilUs, engine.at + AFTER_FAILURE_US)),
    stopWhenDrained: false,
  };
}

/** A bug of the simulator is a failure of the trial too. */
function catchingAssertions(engine: Engine, play: () => Failure | null): Failure | null {
  try {
    return play();
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    return { id: 'assertion', words: error.message, at: engine.at };
  }
}

/** Of the commands that were carried out. */
export function actionCounts({ doc: { commands }, at, refusals }: Engine): Readonly<Record<string, number>> {
  const actions: Record<string, number> = {};
  for (const [i, command] of commands.entries()) {
    if (command.at > at || refusals.some(({ id }) => id === `c${i + 1}`)) continue;
    const name = command.do === 'fault' ? command.fault : command.do;
    actions[name] = (actions[name] ?? 0) + 1;
  }
  return actions;
}

/** A load without an end could never drain. */
function endingBy(spec: WorkloadSpec, endUs: SimTime): WorkloadSpec {
  if (!('endAtUs' in spec) || (spec.endAtUs !== 0 && spec.endAtUs <= endUs)) return spec;
  return { ...spec, endAtUs: Math.max(endUs, spec.startAtUs) };
}
