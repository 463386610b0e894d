import { isDeepEqual } from '../../base/deep-equal.ts';
import { CHANGEFEED_ACTIONS } from '../../model/actions/changefeeds.ts';
import { currentWaitsOf, describeWait, waitNeedsUserAction } from '../../model/cause.ts';
import type { WaiterWithCause } from '../../model/cause.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { IncidentHistory, Price, SearchCounts, TriesReport, TryResult } from '../../model/tries.ts';
import type { WaitStatement } from '../../model/words/causes.ts';
import { cdcSystemOf, isMissingCommand } from '../../scenario/actions/missing-command.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { HealthSample } from '../outcome/health.ts';
import { lastTroubleOf, recoveredAt, type RecoveryCriteria } from '../outcome/recovered.ts';
import { curveOf, curveTimes } from './curves.ts';
import type { Fork } from './fork.ts';
import { historyOf } from './history.ts';
import type { PlayedTry } from './played-try.ts';
import { pricesOf } from './prices.ts';
import { canBeBeaten, forceOf, isAhead, isMild, losesTo, rankTries } from './rank.ts';
import type { BestCase, Contender } from './rank.ts';
import type { RecordedRun } from './recorded-run.ts';
import type { Reference } from './reference.ts';
import type { Symptoms } from './suspects.ts';

/** The charts begin this many election timeouts before the incident, so that they show normal operation too. */
const LEAD_ELECTIONS = 1.5;
const LASTING_MAX = 3;

const CAUSES_MAX = 2;

type Commands = readonly ScenarioCommand[];

export type JudgedTry = PlayedTry & Contender;

/** Measures alternative remedies against two baselines: the run without the incident, and the run with the incident but no remedy. */
export class TriesJudge {
  readonly electionMs: number;
  readonly nothing: JudgedTry;
  private readonly criteria: RecoveryCriteria;
  private readonly violatedBefore: readonly string[];
  private readonly history: IncidentHistory;

  constructor(
    private readonly fork: Fork,
    private readonly until: SimTime,
    private readonly untouched: PlayedTry,
    private readonly reference: Reference,
  ) {
    this.electionMs = fork.start.run.watch.thresholds.electionUs / US_PER_MS;
    this.criteria = reference.criteriaFor(untouched.samples);
    this.violatedBefore = fork.start.outcome().safety.violated;
    const from = fork.incidentAt - LEAD_ELECTIONS * this.criteria.electionUs;
    this.history = historyOf(fork, untouched, this.criteria, curveTimes(from, until));
    this.nothing = this.judged(untouched);
  }

  get symptoms(): Symptoms {
    const { fork, untouched } = this;
    return {
      waits: [...fork.waits, ...untouched.waits].filter(({ what }) => what[0] !== 'waiter.command'),
      lags: lastTroubleOf(untouched.samples, fork.at, this.criteria).lagAt !== null,
      isShortOfReplicas: untouched.wholeAfterMs !== 0,
      isRepairing: untouched.isRepairing,
    };
  }

  /**
   * Adds a remedy's side effects and recovery time. Its run does not count as recovered if it violates a further check, sheds load, runs
   * out of memory or loses data. Data loss is accepted only after a disaster or from an unsafe recovery.
   */
  judged(played: PlayedTry): JudgedTry {
    const { at, start } = this.fork;
    const { commands, end, samples, isAtRest } = played;
    const prices = pricesOf(end, this.untouched.end);
    const has = (kind: Price['is']) => prices.some(({ is }) => is === kind);
    const isLastResort = has('given-up');
    const givesUp = has('less-load') || (has('lost') && !isLastResort && !start.run.schedule.lost);
    const violates = end.violated.some((id) => !this.violatedBefore.includes(id));
    const counts = !givesUp && !violates && played.stoppedAtMs === null;
    const recoveryAt = counts ? recoveredAt(samples, at, isAtRest, this.criteria) : null;
    const missing = commands.some((command) => isMissingCommand(command, start.run.scenario))
      ? 'no-command'
      : null;
    return {
      ...played,
      prices,
      recoveredAfterMs: recoveryAt === null ? null : (recoveryAt - at) / US_PER_MS,
      worstLagMs: this.worstJudged(played.worstLagsMs),
      force: commands.length === 0 ? null : forceOf(commands),
      barred: isLastResort ? 'last-resort' : missing,
    };
  }

  /** True if a remedy with these commands could outrank `rival`, given the figures that its run has reached `soFar`. */
  canBeat(rival: JudgedTry, commands: Commands, soFar: BestCase = {}): boolean {
    const { world } = this.fork.start.run;
    const repair = commands.every((each) => isAboutTiCdc(each, world)) && {
      wholeAfterMs: this.untouched.wholeAfterMs,
    };
    return canBeBeaten(rival, forceOf(commands), this.electionMs, { ...repair, ...soFar });
  }

  /** False once a remedy's run has been unhealthy for so long that the remedy cannot outrank doing nothing, whatever follows. */
  canBeatWaiting(commands: Commands, { run, meter, health }: RecordedRun): boolean {
    const { at } = this.fork;
    const { lagAt, serviceAt } = lastTroubleOf(health.samples, at, this.criteria);
    return this.canBeat(this.nothing, commands, {
      recoveredAfterMs: (Math.max(lagAt ?? at, serviceAt ?? at) - at) / US_PER_MS,
      withoutServiceMs: computeFigures(meter.stretch(run, at, run.world.now)).withoutServiceMs ?? 0,
    });
  }

  /** True if a remedy's run is still unhealthy, and its writes and lags so far equal those of the run without a remedy. */
  repeatsWaiting({ health: { samples } }: RecordedRun): boolean {
    const { at } = this.fork;
    const signsOf = (sample?: HealthSample) =>
      sample && [sample.answered, sample.slowestUs, sample.shortRegions, ...sample.lagsUs.values()].join();
    const isSame = samples.every(
      (each, i) => each.at <= at || signsOf(each) === signsOf(this.untouched.samples[i]),
    );
    const { lagAt, serviceAt } = lastTroubleOf(samples, at, this.criteria);
    return isSame && ((lagAt ?? serviceAt) !== null || (samples.at(-1)?.shortRegions ?? 0) > 0);
  }

  /** Ranks the simulated remedies into a report. The first of `played` must be doing nothing. Those in `tied` tie with the winner. */
  report(
    played: readonly JudgedTry[],
    tied: ReadonlySet<JudgedTry>,
    search: SearchCounts | null,
  ): TriesReport {
    const { fork, until, criteria, electionMs, nothing } = this;
    const { order, best } = rankTries(played, electionMs, (each) => tied.has(each));
    const first = order.find(({ barred }) => barred === null) ?? nothing;
    const isRepair =
      nothing.wholeAfterMs !== 0 &&
      nothing.recoveredAfterMs !== null &&
      !isAhead(first.recoveredAfterMs, nothing.recoveredAfterMs, electionMs);
    const plotted = isRepair ? 'repair' : this.whatSuffers(played);
    const from = Math.max(fork.incidentAt - LEAD_ELECTIONS * criteria.electionUs, 2 * fork.at - until);
    const times = curveTimes(from, until);
    const valueOf = ({ lagsUs, slowestUs, shortRegions }: HealthSample) => {
      if (plotted === 'repair') return shortRegions;
      const valueUs = plotted === 'lag' ? this.worstJudged(lagsUs) : slowestUs;
      return valueUs === null ? null : valueUs / US_PER_MS;
    };
    const helpsInPart = best === 0 && losesTo(nothing, first, electionMs);
    const gentle = played.filter(({ prices, barred }) => barred === null && prices.every(isMild));
    const tries = order.map((each): TryResult => ({
      index: played.indexOf(each),
      commands: each.commands,
      barred: each.barred,
      recoveredAfterMs: each.recoveredAfterMs,
      wholeAfterMs: each.wholeAfterMs,
      worstLagMs: each.worstLagMs,
      withoutServiceMs: each.withoutServiceMs,
      failedWrites: each.failedWrites,
      remaining: each.recoveredAfterMs === null ? [] : each.remaining,
      violated: each.end.violated,
      stoppedAtMs: each.stoppedAtMs,
      isWorse: losesTo(each, nothing, electionMs),
      prices: each.prices,
      isRefused: each.isRefused,
      notCarriedOut: each.notCarriedOut,
      fingerprint: each.fingerprint,
      curve: curveOf(each.samples, times, valueOf),
    }));
    return {
      atMs: fork.at / US_PER_MS,
      untilMs: until / US_PER_MS,
      timesMs: times.map((at) => at / US_PER_MS),
      plotted,
      tries,
      best,
      helpsInPart,
      history: this.history,
      illWithoutIncident: this.reference.ill,
      leftOut: criteria.leftOut,
      search,
      broken: nothing.broken,
      repairObstacle: nothing.repairObstacle,
      cdcSystem: cdcSystemOf(fork.start.run.scenario),
      causes: nothing.recoveredAfterMs === 0 ? [] : causesOf(this.symptoms.waits),
      lasting: lastingWaitsOf(nothing, helpsInPart ? [first] : gentle),
    };
  }

  /** Returns the highest of `lags`, ignoring changefeeds that are excluded from judging or that a remedy has created. */
  private worstJudged(lags: ReadonlyMap<string, number | null>): number | null {
    const isJudged = (id: string) =>
      this.untouched.worstLagsMs.has(id) && !this.criteria.leftOut.includes(id);
    return maxIgnoringNulls([...lags].map(([id, lag]) => (isJudged(id) ? lag : null)));
  }

  /** Returns whether lag or write latency stays abnormal for longer, in the first of `played` in which either is abnormal. */
  private whatSuffers(played: readonly PlayedTry[]): 'lag' | 'latency' {
    const trouble = played
      .map(({ samples }) => lastTroubleOf(samples, this.fork.at, this.criteria))
      .find(({ lagAt, serviceAt }) => (lagAt ?? serviceAt) !== null);
    return trouble === undefined || (trouble.serviceAt ?? -1) >= (trouble.lagAt ?? -1) ? 'latency' : 'lag';
  }
}

/**
 * Returns the waits that are stuck or need an operator at the end of the remedies' runs. Mending one failure can reveal a second, which is
 * then reported. If a remedy has only moved a wait to another server, the wait is reported as in the run without a remedy.
 */
function lastingWaitsOf(nothing: PlayedTry, tries: readonly PlayedTry[]): WaitStatement[] {
  const waitsIn = ({ outcome }: PlayedTry) =>
    currentWaitsOf(outcome).filter(
      ({ what, cause }) =>
        waitNeedsUserAction(cause) ||
        outcome.delivery.some((each) => each.id === what[1] && isDeliveryStuck(each)),
    );
  const asUntouched = (wait: WaiterWithCause) => {
    const own = currentWaitsOf(nothing.outcome).find(({ what }) => isDeepEqual(what, wait.what));
    const wasHidden =
      own === undefined || (waitNeedsUserAction(own.cause) && own.cause.says[0] !== wait.cause.says[0]);
    return wasHidden ? wait : own;
  };
  return distinct(tries.flatMap(waitsIn).map(asUntouched)).slice(0, LASTING_MAX).map(describeWait);
}

/** Returns the waits to report as the incident's causes: those that need an operator, or else the first with a known cause. */
function causesOf(waits: readonly WaiterWithCause[]): WaitStatement[] {
  const known = distinct(waits.filter(({ cause }) => cause.says[0] !== 'cause.unknown'));
  const lasting = known.filter(({ cause }) => waitNeedsUserAction(cause));
  return (lasting.length > 0 ? lasting.slice(0, CAUSES_MAX) : known.slice(0, 1)).map(describeWait);
}

/** Keeps one wait for each fault or culprit, so that a transaction is named once, however many keys it has locked. */
function distinct(waits: readonly WaiterWithCause[]): WaiterWithCause[] {
  const keyOf = ({ cause: { fault, says } }: WaiterWithCause) => fault ?? says.slice(0, 2).join();
  return [...Map.groupBy(waits, keyOf).values()].flatMap((same) => same.slice(0, 1));
}

/** True if a command acts only on captures or changefeeds. Such a command cannot give a Region its replicas back. */
function isAboutTiCdc(command: ScenarioCommand, world: World): boolean {
  if (command.do in CHANGEFEED_ACTIONS || command.do === 'resignOwner') return true;
  const process = 'process' in command ? command.process : undefined;
  return process !== undefined && world.hasProcess(process) && world.process(process).kind === 'capture';
}
