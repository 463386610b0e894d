import { assert, must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { currentWaitsOf, type WaiterWithCause } from '../../model/cause.ts';
import type { SimTime } from '../../model/time.ts';
import type { Draw } from '../../model/tries.ts';
import { formatTimedCommand } from '../../scenario/actions/index.ts';
import { lastCommandAt } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { incidentCommandsOf, referenceOf } from '../../scenario/document/incident.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { scenarioOfTry, type TriesRequest } from '../../scenario/document/tries.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { slowWritesCause } from '../causes/slow-writes.ts';
import { startRun } from '../run/start.ts';
import { playedTryOf, type PlayedTry } from './played-try.ts';
import { RecordedRun } from './recorded-run.ts';
import { Reference } from './reference.ts';

type Commands = readonly ScenarioCommand[];

/** How many times the root causes of waits are sampled during the last election timeout before the remedies start. */
const WAIT_SAMPLES = 10;
/**
 * The share of the memory budget for each run in a comparison of remedies. Four runs are alive at once (before the incident, at the
 * remedies' start, without the incident, and with one remedy), but they share the records of their common past.
 */
export const MEMORY_SHARE = 0.4;

export const SAME_DRAW: Draw = { salt: 0, from: 'branch-point' };

type BranchPointRequest = Pick<TriesRequest, 'scenario' | 'at' | 'toggled'>;

/**
 * A run that is played once up to a moment, and then continued with different commands. Each continuation is called a try. Results are
 * cached, so adding a try does not replay the others.
 */
export class BranchPoint {
  /** The time of the incident's first command; if there is no incident, the time `at` at which the remedies start. */
  readonly incidentAt: SimTime;
  readonly at: SimTime;
  /** The commands that make up the incident, such as faults, up to the moment at which the remedies start. */
  readonly incident: Commands;
  /** A copy of the run just before `incidentAt`. The run without the incident starts from it, as do repeats with other timeouts. */
  private beforeIncident: RecordedRun | null = null;
  private reference: { readonly until: SimTime; readonly played: Reference } | null = null;
  /** The waits, with their root causes, that were sampled in the last election timeout before the remedies start, newest first. */
  readonly waits: WaiterWithCause[] = [];
  /** The waits at the moment at which the mitigations start. */
  currentWaits: readonly WaiterWithCause[] = [];
  /** What was last seen to slow writes down before the mitigations start, whether or not any write counted as waiting. */
  slowdown: WaiterWithCause | null = null;
  private samplesLeft = WAIT_SAMPLES;
  /** The runs that were played to their end, by {@link keyOf}. */
  readonly played = new Map<string, PlayedTry>();

  private constructor(
    readonly start: RecordedRun,
    readonly request: BranchPointRequest,
  ) {
    const { scenario, at, toggled } = request;
    this.at = at;
    this.incident = incidentCommandsOf(scenario, toggled).filter((command) => command.at <= at);
    this.incidentAt = this.incident[0]?.at ?? at;
  }

  /** Sets up the run that all remedies share, without playing it. Returns an error if the scenario's cluster cannot be built. */
  static of(request: BranchPointRequest, memoryBytes: number = LIMITS.memoryBytes): Result<BranchPoint> {
    const endless = scenarioOfTry({ ...request, until: LIMITS.untilUs }, []);
    const run = startRun(endless, false, MEMORY_SHARE * memoryBytes);
    return run.ok ? ok(new BranchPoint(new RecordedRun(run.value), request)) : run;
  }

  /**
   * Plays the run up to the remedies' start, unless it is there already. Waits can be brief, so they are sampled several times on the way.
   */
  *reach(): Generator<SimTime, void> {
    const { start, at } = this;
    if (this.beforeIncident === null) {
      if (this.incidentAt > 0) yield* start.playTo(this.incidentAt - 1);
      this.beforeIncident = start.fork(start.run.scenario);
    }
    const stepUs = Math.floor(start.run.watch.thresholds.electionUs / WAIT_SAMPLES);
    for (; this.samplesLeft >= 0; this.samplesLeft--) {
      const moment = at - this.samplesLeft * stepUs;
      if (moment < this.incidentAt) continue;
      yield* start.playTo(moment);
      this.currentWaits = currentWaitsOf(start.outcome());
      this.waits.unshift(...this.currentWaits);
      this.slowdown = slowWritesCause(new CauseSearchContext(start.run)) ?? this.slowdown;
    }
  }

  /** False if the run has ended before the remedies were due. Call `reach` first. */
  get isReached(): boolean {
    return this.start.run.world.now >= this.at;
  }

  /** Returns the scenario's commands that were refused in the run without a remedy, which must have been played up to `until`. */
  refusalsUntil(until: SimTime): PlayedTry['refusals'] {
    return must(this.played.get(keyOf([], until, SAME_DRAW)), 'a try that was played').refusals;
  }

  /**
   * Continues the shared run with a remedy's `commands` added. It asks `shouldStop` twice per election timeout; on true, the run is abandoned
   * and the result is null. Call `playReference` first.
   */
  *playUnless(
    commands: Commands,
    until: SimTime,
    shouldStop: (recorded: RecordedRun, step: { from: SimTime; to: SimTime }) => boolean,
    draw: Draw,
  ): Generator<SimTime, PlayedTry | null> {
    const scenario = scenarioOfTry({ ...this.request, until }, commands);
    const recorded = draw.from === 'incident' ? this.fromIncident(scenario) : this.fromBranchPoint(scenario);
    const redraw = (from: Draw['from']) => {
      if (draw.from === from && draw.salt !== 0) recorded.run.world.reroll(draw.salt);
    };
    redraw('incident');
    yield* this.playToBranchPoint(recorded);
    redraw('branch-point');
    const stepUs = Math.ceil(recorded.run.watch.thresholds.electionUs / 2);
    for (let to = this.at + stepUs; to < until; to += stepUs) {
      yield* recorded.playTo(to);
      if (shouldStop(recorded, { from: to - stepUs, to })) return null;
    }
    yield* recorded.playTo(until);
    return playedTryOf(recorded, this.at, commands, must(this.reference, 'a reference').played);
  }

  *playReference(until: SimTime): Generator<SimTime, Reference> {
    if (this.reference?.until === until) return this.reference.played;
    this.reference = null;
    const { scenario, toggled } = this.request;
    const document = referenceOf(scenarioOfTry({ ...this.request, until }, []), toggled);
    // A disabled safety rule is part of the incident from time 0 on, so the run without the incident must then start from scratch.
    const recorded = scenario.rules.off.length === 0 ? this.fromIncident(document) : this.startAnew(document);
    yield* this.playToBranchPoint(recorded);
    yield* recorded.playTo(until);
    this.reference = { until, played: new Reference(recorded, this.at) };
    return this.reference.played;
  }

  private *playToBranchPoint(recorded: RecordedRun): Generator<SimTime, void> {
    if (recorded.run.world.now < this.at) yield* recorded.playTo(this.at);
    recorded.watchClosely();
  }

  private fromBranchPoint(scenario: ScenarioDoc): RecordedRun {
    return this.sharesBeginning(scenario) ? this.start.fork(scenario) : this.startAnew(scenario);
  }

  private fromIncident(scenario: ScenarioDoc): RecordedRun {
    return must(this.beforeIncident, 'the run before its incident').fork(scenario);
  }

  private startAnew(scenario: ScenarioDoc): RecordedRun {
    const run = startRun(scenario, false, this.start.run.watch.memory.budget);
    assert(run.ok, 'a cluster that was built before cannot be built again');
    return new RecordedRun(run.value);
  }

  /**
   * True if a remedy's run can continue from the shared run `start`. A run winds down only after its last command. So if `start` has
   * already been idle, a run with a later command would have had a different past, and must be played from time 0.
   */
  private sharesBeginning(scenario: ScenarioDoc): boolean {
    const { run } = this.start;
    const [last, lastOfTry] = [lastCommandAt(run.scenario), lastCommandAt(scenario)];
    const couldDrain = run.watch.rest.firstQuietAt !== null && Math.min(last, lastOfTry) <= this.at;
    return run.state === 'full' || (run.state === 'running' && (last === lastOfTry || !couldDrain));
  }
}

export function keyOf(commands: Commands, until: SimTime, { salt, from }: Draw): string {
  const texts = commands.map((action) => formatTimedCommand({ at: action.at, action }));
  return JSON.stringify([texts, until, salt, from]);
}
