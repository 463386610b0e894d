import { assert, must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { currentWaitsOf, type WaiterWithCause } from '../../model/cause.ts';
import { RUN_PAIRS_TO_CONFIRM } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TriesProgress, TriesReport } from '../../model/tries.ts';
import { lastCommandAt } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { scenarioOfTry, type TriesRequest } from '../../scenario/document/tries.ts';
import { troubleStartOf } from '../outcome/usual.ts';
import { startRun } from '../run/start.ts';
import { TriesJudge } from './judge.ts';
import { playedTryOf, type PlayedTry } from './played-try.ts';
import { isAhead, isWithinLuck, rankTries } from './rank.ts';
import { RecordedRun } from './recorded-run.ts';
import { remediesFor } from './remedies.ts';

type Commands = readonly ScenarioCommand[];

/** How often the causes are noted in the election timeout before a fork. */
const WAIT_SAMPLES = 10;

/**
 * A run that is played once up to a moment, and then continued in several ways. It keeps what each continuation gave, so that one more try
 * costs only its own.
 */
export class Fork {
  readonly troubleAt: SimTime;
  /** The run before its trouble, from which a try is repeated with other random timeouts. */
  private beforeTrouble: RecordedRun | null = null;
  /** Newest first. */
  private readonly waits: WaiterWithCause[] = [];
  private samplesLeft = WAIT_SAMPLES;
  private readonly played = new Map<string, PlayedTry>();

  private constructor(
    readonly start: RecordedRun,
    private readonly scenario: ScenarioDoc,
    readonly at: SimTime,
  ) {
    this.troubleAt = troubleStartOf(scenario, at);
  }

  /** Fails if the cluster cannot be built. */
  static of(scenario: ScenarioDoc, at: SimTime): Result<Fork> {
    const run = startRun({ ...scenario, untilUs: LIMITS.untilUs }, false);
    return run.ok ? ok(new Fork(new RecordedRun(run.value), scenario, at)) : run;
  }

  /** Plays the common beginning, unless that is done. Causes come and go, so it notes those of several moments before the fork. */
  *reach(): Generator<SimTime, void> {
    const { start, at } = this;
    if (this.beforeTrouble === null) {
      if (this.troubleAt > 0) yield* start.playTo(this.troubleAt - 1);
      this.beforeTrouble = start.fork(start.run.scenario);
    }
    const stepUs = Math.floor(start.run.watch.thresholds.electionUs / WAIT_SAMPLES);
    for (; this.samplesLeft >= 0; this.samplesLeft--) {
      const moment = at - this.samplesLeft * stepUs;
      if (moment < this.troubleAt) continue;
      yield* start.playTo(moment);
      this.waits.unshift(...currentWaitsOf(start.outcome()));
    }
  }

  /** Returns the remedies for what has waited just before the fork. Call `reach` first. */
  remedies(): Commands[] {
    return this.start.run.world.now < this.at ? [] : remediesFor(this.waits, this.start.run);
  }

  /** Plays doing nothing and each try, and ranks them as they finish. */
  *compare({ until, tries }: Pick<TriesRequest, 'until' | 'tries'>): Generator<TriesProgress, TriesReport> {
    const { at } = this;
    const all = [[], ...tries];
    const totalUs = at + all.length * (until - at);
    const played: PlayedTry[] = [];
    let report: TriesReport | null = null;
    const progress = (now: SimTime) => ({
      done: Math.min(0.99, (played.length * (until - at) + now) / totalUs),
      report,
    });
    for (const now of this.reach()) yield progress(now);
    let judge: TriesJudge | undefined;
    for (const commands of all) {
      for (const now of this.play(commands, until, 0)) yield progress(Math.max(at, now));
      played.push(this.resultOf(commands, until, 0));
      judge ??= new TriesJudge(this, until, this.resultOf([], until, 0));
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

  /** Plays one try, unless that is done. Draw 0 is the run itself; any other draws new random numbers from the start of the trouble on. */
  private *play(commands: Commands, until: SimTime, draw: number): Generator<SimTime, void> {
    const key = keyOf(commands, until, draw);
    if (this.played.has(key)) return;
    const scenario = scenarioOfTry({ scenario: this.scenario, at: this.at, until }, commands);
    let recorded = draw === 0 ? this.start : must(this.beforeTrouble, 'the run before its trouble');
    if (draw === 0 && !this.sharesBeginning(scenario)) {
      const run = startRun(scenario, false);
      assert(run.ok, 'a cluster that was built before cannot be built again');
      recorded = new RecordedRun(run.value);
    } else recorded = recorded.fork(scenario);
    if (draw > 0) recorded.run.world.reroll(draw);
    yield* recorded.playTo(until);
    this.played.set(key, playedTryOf(recorded, this.at, commands));
  }

  private resultOf(commands: Commands, until: SimTime, draw: number): PlayedTry {
    return must(this.played.get(keyOf(commands, until, draw)), 'a try that was played');
  }

  /** A run drains only after its last command. So if the beginning has been idle, a try's later command changes it, and it is played anew. */
  private sharesBeginning(scenario: ScenarioDoc): boolean {
    const { run } = this.start;
    const [last, lastOfTry] = [lastCommandAt(run.scenario), lastCommandAt(scenario)];
    const couldDrain = run.watch.rest.firstQuietAt !== null && Math.min(last, lastOfTry) <= this.at;
    return run.state === 'running' && (last === lastOfTry || !couldDrain);
  }
}

function keyOf(commands: Commands, until: SimTime, draw: number): string {
  return JSON.stringify([commands, until, draw]);
}

/** Plays and ranks tries without pausing. Fails if the cluster cannot be built. */
export function compareTries(request: TriesRequest): Result<TriesReport> {
  const fork = Fork.of(request.scenario, request.at);
  return fork.ok ? ok(toEnd(fork.value.compare(request))) : fork;
}

export function toEnd<T>(work: Generator<unknown, T>): T {
  for (let step = work.next(); ; step = work.next()) if (step.done === true) return step.value;
}
