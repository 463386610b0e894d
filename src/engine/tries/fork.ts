import { assert, must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { currentWaitsOf, type WaiterWithCause } from '../../model/cause.ts';
import { RUN_PAIRS_TO_CONFIRM } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TriesProgress, TriesReport } from '../../model/tries.ts';
import { lastCommandAt } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { incidentCommandsOf, referenceOf } from '../../scenario/document/incident.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { scenarioOfTry, type TriesRequest } from '../../scenario/document/tries.ts';
import { startRun } from '../run/start.ts';
import { TriesJudge } from './judge.ts';
import { playedTryOf, type PlayedTry } from './played-try.ts';
import { isAhead, isWithinLuck, rankTries } from './rank.ts';
import { RecordedRun } from './recorded-run.ts';
import { Reference } from './reference.ts';
import { remediesFor } from './remedies.ts';

type Commands = readonly ScenarioCommand[];

/** How often the causes are noted in the election timeout before a fork. */
const WAIT_SAMPLES = 10;
/**
 * Each run of a fork gets this share of the memory budget. Four are alive at once: before the incident, at the fork, the reference and a
 * try. They share the records of their common past.
 */
export const MEMORY_SHARE = 0.4;

type ForkRequest = Pick<TriesRequest, 'scenario' | 'at' | 'toggled'>;

/**
 * A run that is played once up to a moment, and then continued in several ways. It keeps what each continuation gave, so that one more try
 * costs only its own.
 */
export class Fork {
  /** When the incident's first command is given, or else the time of the fork. */
  readonly incidentAt: SimTime;
  readonly at: SimTime;
  /** The run just before `incidentAt`. The reference begins there, and so does a try that is repeated with other random timeouts. */
  private beforeIncident: RecordedRun | null = null;
  private reference: { readonly until: SimTime; readonly played: Reference } | null = null;
  /** Newest first. */
  private readonly waits: WaiterWithCause[] = [];
  private samplesLeft = WAIT_SAMPLES;
  private readonly played = new Map<string, PlayedTry>();

  private constructor(
    readonly start: RecordedRun,
    private readonly request: ForkRequest,
  ) {
    const { scenario, at, toggled } = request;
    this.at = at;
    this.incidentAt = Math.min(at, incidentCommandsOf(scenario, toggled)[0]?.at ?? at);
  }

  /** Fails if the cluster cannot be built. */
  static of(request: ForkRequest, memoryBytes: number = LIMITS.memoryBytes): Result<Fork> {
    const endless = scenarioOfTry({ ...request, until: LIMITS.untilUs }, []);
    const run = startRun(endless, false, MEMORY_SHARE * memoryBytes);
    return run.ok ? ok(new Fork(new RecordedRun(run.value), request)) : run;
  }

  /** Plays the common beginning, unless that is done. Causes come and go, so it notes those of several moments before the fork. */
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
      this.waits.unshift(...currentWaitsOf(start.outcome()));
    }
  }

  /** Returns the remedies for what has waited just before the fork. Call `reach` first. */
  remedies(): Commands[] {
    return this.start.run.world.now < this.at ? [] : remediesFor(this.waits, this.start.run);
  }

  /** Returns the commands that the run in which nothing is done has refused. Call `compare` first. */
  refusalsUntil(until: SimTime): PlayedTry['refusals'] {
    return this.resultOf([], until, 0).refusals;
  }

  /** Plays the reference, doing nothing and each try, and ranks them as they finish. */
  *compare({ until, tries }: Pick<TriesRequest, 'until' | 'tries'>): Generator<TriesProgress, TriesReport> {
    const { at } = this;
    const totalUs = at + (tries.length + 2) * (until - at);
    const played: PlayedTry[] = [];
    let runsDone = 0;
    let report: TriesReport | null = null;
    const progress = (now: SimTime) => ({
      done: Math.min(0.99, (runsDone * (until - at) + now) / totalUs),
      report,
    });
    for (const now of this.reach()) yield progress(now);
    // If the memory budget has stopped the run before the fork, no try can begin.
    const all = this.start.run.state === 'full' ? [[]] : [[], ...tries];
    for (const now of this.playReference(until)) yield progress(Math.max(at, now));
    runsDone++;
    let judge: TriesJudge | undefined;
    for (const commands of all) {
      for (const now of this.play(commands, until, 0)) yield progress(Math.max(at, now));
      played.push(this.resultOf(commands, until, 0));
      runsDone++;
      judge ??= new TriesJudge(this, until, this.resultOf([], until, 0), this.playedReference);
      report = judge.report(played, all);
      yield progress(at);
    }
    const finalJudge = must(judge, 'a judge');
    const tied = new Set<number>();
    const confirmation = this.findLuck(finalJudge, played, all, until, tied);
    while (confirmation.next().done !== true) yield progress(at);
    return finalJudge.report(played, all, tied);
  }

  /** Adds to `tied` each try whose place behind the winner may rest on an election timeout, unless the lead recurs with other timeouts. */
  private *findLuck(
    judge: TriesJudge,
    played: readonly PlayedTry[],
    all: readonly Commands[],
    until: SimTime,
    tied: Set<number>,
  ) {
    const { electionMs } = judge;
    const { order, best } = rankTries(judge.contenders(played, all), electionMs);
    const [winner] = order;
    if (winner === undefined) return;
    for (const other of order.slice(best)) {
      const pair = [winner, other].map(({ index }) => all[index] ?? []);
      const isRandom = [winner, other].some(({ index }) => played[index]?.hasTimedOut);
      if (!isRandom || !isWithinLuck(winner, other, electionMs)) continue;
      for (let draw = 1; draw < RUN_PAIRS_TO_CONFIRM && !tied.has(other.index); draw++) {
        for (const commands of pair) yield* this.play(commands, until, draw);
        const [winnerMs = null, otherMs = null] = pair.map((commands) =>
          judge.recoveredAfterMs(this.resultOf(commands, until, draw)),
        );
        if (!isAhead(winnerMs, otherMs, electionMs)) tied.add(other.index);
      }
    }
  }

  /** Plays one try, unless that is done. Draw 0 is the run itself; any other draws new random numbers from the start of the incident on. */
  private *play(commands: Commands, until: SimTime, draw: number): Generator<SimTime, void> {
    const key = keyOf(commands, until, draw);
    if (this.played.has(key)) return;
    const scenario = scenarioOfTry({ ...this.request, until }, commands);
    const origin = draw === 0 ? this.start : must(this.beforeIncident, 'the run before its incident');
    const recorded =
      draw > 0 || this.sharesBeginning(scenario) ? origin.fork(scenario) : this.startAnew(scenario);
    if (draw > 0) recorded.run.world.reroll(draw);
    yield* this.playPastFork(recorded, until);
    this.played.set(key, playedTryOf(recorded, this.at, commands, this.playedReference));
  }

  private *playReference(until: SimTime): Generator<SimTime, void> {
    if (this.reference?.until === until) return;
    this.reference = null;
    const { scenario, toggled } = this.request;
    const document = referenceOf(scenarioOfTry({ ...this.request, until }, []), toggled);
    const origin = must(this.beforeIncident, 'the run before its incident');
    // A rule that is switched off acts from time 0 on.
    const recorded = scenario.rules.off.length === 0 ? origin.fork(document) : this.startAnew(document);
    yield* this.playPastFork(recorded, until);
    this.reference = { until, played: new Reference(recorded, this.at) };
  }

  private get playedReference(): Reference {
    return must(this.reference, 'a reference that was played').played;
  }

  private *playPastFork(recorded: RecordedRun, until: SimTime): Generator<SimTime, void> {
    if (recorded.run.world.now < this.at) yield* recorded.playTo(this.at);
    recorded.watchClosely();
    yield* recorded.playTo(until);
  }

  private startAnew(scenario: ScenarioDoc): RecordedRun {
    const run = startRun(scenario, false, this.start.run.watch.memory.budget);
    assert(run.ok, 'a cluster that was built before cannot be built again');
    return new RecordedRun(run.value);
  }

  private resultOf(commands: Commands, until: SimTime, draw: number): PlayedTry {
    return must(this.played.get(keyOf(commands, until, draw)), 'a try that was played');
  }

  /** A run drains only after its last command. So if the beginning has been idle, a try's later command changes it, and it is played anew. */
  private sharesBeginning(scenario: ScenarioDoc): boolean {
    const { run } = this.start;
    const [last, lastOfTry] = [lastCommandAt(run.scenario), lastCommandAt(scenario)];
    const couldDrain = run.watch.rest.firstQuietAt !== null && Math.min(last, lastOfTry) <= this.at;
    return run.state === 'full' || (run.state === 'running' && (last === lastOfTry || !couldDrain));
  }
}

function keyOf(commands: Commands, until: SimTime, draw: number): string {
  return JSON.stringify([commands, until, draw]);
}

/** Plays and ranks tries without pausing. Fails if the cluster cannot be built. */
export function compareTries(request: TriesRequest): Result<TriesReport> {
  const fork = Fork.of(request);
  return fork.ok ? ok(toEnd(fork.value.compare(request))) : fork;
}

export function toEnd<T>(work: Generator<unknown, T>): T {
  for (let step = work.next(); ; step = work.next()) if (step.done === true) return step.value;
}
