import { AssertionError } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import type { RunResult } from '../../model/outcome.ts';
import type { Report } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { put } from '../../model/words/statement.ts';
import { formatTimed } from '../../scenario/actions/index.ts';
import type { ScenarioDoc, WorkloadSpec } from '../../scenario/document/document.ts';
import type { RunPrint } from '../../scenario/link/run-print.ts';
import type { Engine } from '../api.ts';
import { createEngine } from '../engine.ts';
import type { Tally } from './agents.ts';
import { agentTally } from './agents.ts';
import { reportedCaveats } from '../analysis/warnings.ts';
import { NOT_AT_REST } from '../outcome/not-judged.ts';
import { lightened, Mix } from './mix.ts';
import { Nemesis } from './nemesis/index.ts';
import type { Troublemaker } from './nemesis/index.ts';
import { endOfTrouble } from './nemesis/swarm.ts';
import { RarePaths } from './rare-paths.ts';
import { LIMITS } from '../../scenario/document/limits.ts';

/** How a trial failed: a check that was violated, work that never came to an end, or a bug of the simulator itself. */
export interface Failure {
  /** Id of the check, `not-drained`, `replicas-differ` or `assertion`. */
  readonly id: string;
  readonly words: string;
  readonly at: SimTime;
}

/** Failures that only a run shows which must come to rest. */
const UNSETTLED: readonly string[] = ['not-drained', 'replicas-differ'];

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
  /** Commands that were not possible, as text. */
  readonly refused: readonly string[];
  readonly fingerprint: string;
}

export interface TrialOptions {
  /** Random faults and operations in the first half of the run; the second half is for healing and draining. */
  readonly nemesis: boolean;
  /** The nemesis leaves the document's settings and load alone, except that the load ends with the trouble. */
  readonly asGiven?: boolean;
  /** Random actions of any kind take the place of the script. They may leave a cluster that never comes to rest. */
  readonly mix?: boolean;
  /** Ids of the checks that judge; all when absent. */
  readonly checks?: readonly string[] | undefined;
  /** `Trial.scenario` is there also when nothing failed. It then ends where the trial did. */
  readonly keepScenario?: boolean;
}

/**
 * Runs `scenario` to its end, or to its first violation. With the nemesis, or where the document says that it stops when drained,
 * it must also come to rest: every write answered, every change arrived, and the same log and data in all replicas of a Region.
 * After a disaster only the recovery has to end.
 */
export function runTrial(given: ScenarioDoc, options: TrialOptions): Result<Trial> {
  const nemesis = options.nemesis ? new Nemesis(given, options.asGiven) : null;
  const scenario = nemesis?.scenario ?? given;
  const mix = options.mix === true ? new Mix(scenario) : null;
  const chance = mix ?? nemesis;
  const mustRest = mix === null && (scenario.stopWhenDrained || nemesis !== null);
  const judged = scenarioToJudge(scenario, mix, nemesis);
  const built = createEngine(judged, { history: false, checks: options.checks });
  if (!built.ok) return built;
  const engine = built.value;
  const paths = new RarePaths(scenario, options.nemesis);
  engine.onRecord = (record) => {
    paths.observe(record.event);
    nemesis?.observe(record);
  };
  const failure = catchingAssertions(engine, () => {
    if (chance !== null) {
      engine.expectCommands(true);
      trouble(engine, chance);
      engine.expectCommands(false);
    }
    if (mustRest || mix !== null) settle(engine, { ...scenario, commands: judged.commands }, chance);
    else engine.advance(judged.untilUs);
    return verdict(engine, mustRest);
  });
  const { doc: played } = engine;
  const report = engine.report();
  const { damage, replication } = report;
  return ok({
    seed: scenario.seed,
    failure,
    ...resultOf(report, failure, mustRest && engine.isRolling, judged),
    damage,
    scenario:
      failure === null && options.keepScenario !== true
        ? null
        : scenarioToReplay(scenario, judged, engine, failure),
    print: engine.print(failure?.at ?? 0),
    events: engine.events,
    commands: played.commands.length,
    swarm: nemesis?.names ?? [],
    actions: actionCounts(engine),
    agents:
      nemesis === null || scenario.config.replication.mode === 'leader'
        ? {}
        : agentTally(nemesis.toAgents, replication),
    paths: { ...paths.tally, ...(mix === null ? {} : { [engine.atRest ? 'at rest' : 'not at rest']: 1 }) },
    refused: engine.refusals.map(formatTimed),
    fingerprint: engine.fingerprint,
  });
}

/** `isCutShort`: it had to come to rest, which the engine does not know, and a rolling restart was still under way. */
function resultOf(
  { outcome, notJudged }: Report,
  failure: Failure | null,
  isCutShort: boolean,
  scenario: ScenarioDoc,
): Pick<Trial, 'result' | 'notJudged'> {
  if (failure !== null) return { result: 'broken', notJudged };
  if (!isCutShort) return { result: outcome.result, notJudged };
  return {
    result: outcome.result === 'ok' ? 'unjudged' : outcome.result,
    notJudged: [...notJudged, ...reportedCaveats([NOT_AT_REST], scenario).notJudged],
  };
}

/** The scenario as a trial plays it: it stops at a violation, and its load ends with the trouble. */
function scenarioToJudge(scenario: ScenarioDoc, mix: Mix | null, nemesis: Nemesis | null): ScenarioDoc {
  // Healing may make the run longer, but not its script.
  const commands = scenario.commands.filter(({ at }) => at <= scenario.untilUs);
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
  if (nemesis === null) return judged;
  const workload = scenario.workload.map((spec) => endingBy(spec, nemesis.untilUs));
  return { ...judged, untilUs: endOfHealing(scenario), workload };
}

/** It stays close to the scenario that was given, so that a library story keeps its short link. */
function scenarioToReplay(
  scenario: ScenarioDoc,
  judged: ScenarioDoc,
  engine: Engine,
  failure: Failure | null,
): ScenarioDoc {
  return {
    ...scenario,
    workload: judged.workload,
    commands: engine.doc.commands,
    untilUs: failure === null ? engine.at : judged.untilUs,
    stopWhenDrained: failure === null ? engine.isRolling : UNSETTLED.includes(failure.id),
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

/** Short against any story, long against the looking. */
const LOOK_EVERY_US = 200 * US_PER_MS;

/** Election timeouts that healing may take, however short the story: leases run out, and changefeeds back off. */
const HEALING_ELECTIONS = 30;

function endOfHealing(scenario: ScenarioDoc): SimTime {
  const { electionTicks, tickUs } = scenario.config.raft;
  const healedAt = Math.max(endOfTrouble(scenario), endOfScript(scenario));
  return Math.min(
    LIMITS.untilUs,
    Math.max(scenario.untilUs, healedAt + HEALING_ELECTIONS * electionTicks * tickUs),
  );
}

function endOfScript({ commands, untilUs }: ScenarioDoc): SimTime {
  return commands.findLast(({ at }) => at <= untilUs)?.at ?? 0;
}

/** Runs until everything is at rest, or to the end. What the story's own script breaks or pauses is put right too. */
function settle(engine: Engine, scenario: ScenarioDoc, nemesis: Troublemaker | null): void {
  // A run is at rest between a disaster and the recovery that the script has for it.
  const disaster = scenario.commands.some((command) => command.do === 'disaster');
  if (nemesis !== null || scenario.workload.length === 0 || disaster) engine.advance(endOfScript(scenario));
  while (!engine.ended) {
    // Again and again: an order that had to wait may still pause a changefeed or create a slow view.
    nemesis?.heal(engine);
    engine.advance(engine.at + LOOK_EVERY_US);
    if (engine.atRest && engine.unequalRegions.length === 0) return;
  }
}

/** A run takes only so many commands. In a long story trouble ends early, or nothing could be healed. */
const COMMANDS_FOR_HEALING = 100;

/** How long trouble goes on in a run that has drained. Some stories allow twenty minutes and need a few seconds. */
const IDLE_TROUBLE_US = 20 * US_PER_S;

function trouble(engine: Engine, nemesis: Troublemaker): void {
  let endUs = nemesis.untilUs;
  for (;;) {
    const goal = () => Math.min(nemesis.nextAt, endUs);
    while (nemesis.isWatching === true && !engine.ended && engine.at < goal()) engine.advance(goal(), 1);
    engine.advance(goal());
    if (engine.ended) return;
    if (nemesis.nextAt >= endUs) break;
    if (engine.doc.commands.length >= LIMITS.commands - COMMANDS_FOR_HEALING) return nemesis.heal(engine);
    nemesis.strike(engine);
    if (engine.hasBeenQuiet) endUs = Math.min(endUs, engine.at + IDLE_TROUBLE_US);
  }
  nemesis.heal(engine);
}

function verdict(engine: Engine, mustRest: boolean): Failure | null {
  const violation = engine.violations[0];
  if (violation !== undefined)
    return { id: violation.check, words: put(violation.says, english), at: violation.at };
  // Both are named as not judged. A rolling restart may rightly wait a minute for each store whose leaders cannot leave.
  if (engine.state === 'full' || engine.isRolling) return null;
  if (mustRest && !engine.atRest) {
    return {
      id: 'not-drained',
      words: 'the run was healed and did not come to rest before its end',
      at: engine.at,
    };
  }
  const [unequal] = mustRest ? engine.unequalRegions : [];
  if (unequal !== undefined) {
    const words = `the run was healed, and the replicas of Region ${unequal} still hold different logs or data`;
    return { id: 'replicas-differ', words, at: engine.at };
  }
  return null;
}
