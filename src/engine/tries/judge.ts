import { CHANGEFEED_ACTIONS } from '../../model/actions/changefeeds.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { MetricsSinceIncident, Price, SearchCounts, TriesReport, TryResult } from '../../model/tries.ts';
import { cdcSystemOf, isMissingCommand } from '../../scenario/actions/missing-command.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { incidentStartOf } from '../../scenario/document/incident.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import type { World } from '../../sim/world.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { HealthSample } from '../outcome/health.ts';
import {
  isRecoveryUnconfirmed,
  lastTroubleOf,
  recoveredAt,
  type RecoveryCriteria,
} from '../outcome/recovered.ts';
import { curveOf, curveTimes } from './curves.ts';
import { causesOf, changefeedsLostToGc, expectedEndMsOf, lastingWaitsOf } from './diagnosis.ts';
import type { BranchPoint } from './branch-point.ts';
import type { PlayedTry } from './played-try.ts';
import { pricesOf } from './prices.ts';
import { canBeBeaten, forceOf, isAhead, isMild, losesTo, rankTries, whyOutranked } from './rank.ts';
import type { BestCase, Contender } from './rank.ts';
import type { RecordedRun } from './recorded-run.ts';
import type { Reference } from './reference.ts';
import type { Symptoms } from './suspects.ts';

/** The charts begin this many election timeouts before the incident, so that they show normal operation too. */
const LEAD_ELECTIONS = 1.5;

type Commands = readonly ScenarioCommand[];

export interface JudgedTry extends PlayedTry, Contender {
  /** True if the run looks healthy at its end, but has not been so for long enough to count as recovered. */
  readonly isUnconfirmed: boolean;
}

/** Measures alternative remedies against two baselines: the run without the incident, and the run with the incident but no remedy. */
export class TriesJudge {
  readonly electionMs: number;
  readonly nothing: JudgedTry;
  private readonly criteria: RecoveryCriteria;
  private readonly violatedBefore: readonly string[];
  /** When the incident starts. It is later than the mitigations if they are meant to prevent it. */
  private readonly incidentAt: SimTime;

  constructor(
    private readonly branchPoint: BranchPoint,
    private readonly until: SimTime,
    private readonly untouched: PlayedTry,
    private readonly reference: Reference,
  ) {
    this.electionMs = branchPoint.start.run.watch.thresholds.electionUs / US_PER_MS;
    this.criteria = reference.criteriaFor(untouched.samples);
    this.violatedBefore = branchPoint.start.outcome().safety.violated;
    const { scenario, toggled, at } = branchPoint.request;
    this.incidentAt = incidentStartOf(scenario, toggled, until) ?? at;
    this.nothing = this.judged(untouched);
  }

  get symptoms(): Symptoms {
    const { branchPoint, untouched } = this;
    return {
      waits: [
        ...branchPoint.waits,
        ...untouched.waits,
        ...(branchPoint.slowdown === null ? [] : [branchPoint.slowdown]),
        ...untouched.impending.map(({ changefeed, cause }) => ({
          what: ['waiter.changefeed', changefeed] as const,
          cause,
        })),
      ].filter(({ what }) => what[0] !== 'waiter.command'),
      lags: lastTroubleOf(untouched.samples, branchPoint.at, this.criteria).lagAt !== null,
      isShortOfReplicas: this.nothing.wholeAfterMs !== 0,
      isRepairing: untouched.isRepairing,
    };
  }

  /**
   * Adds a mitigation's side effects and recovery time. Its run does not count as recovered if it violates a further check, runs out of
   * memory, or discards changes. Data loss is accepted only after a disaster, or as a last resort.
   */
  judged(played: PlayedTry): JudgedTry {
    const { at, start } = this.branchPoint;
    const { commands, end, samples, isAtRest } = played;
    const prices = pricesOf(played, this.untouched.end, this.criteria);
    const has = (kind: Price['is']) => prices.some(({ is }) => is === kind);
    const discards = has('diverted') || (has('lost') && !has('given-up') && !start.run.schedule.lost);
    const violates = end.violated.some((id) => !this.violatedBefore.includes(id));
    const counts = !discards && !violates && played.stoppedAtMs === null;
    // Dropping a view is meant to save the other views, so only those are judged.
    const droppedViews = this.untouched.end.views.filter((view) => !end.views.includes(view));
    const criteria = { ...this.criteria, leftOut: [...this.criteria.leftOut, ...droppedViews] };
    const recoveryAt = counts ? recoveredAt(samples, at, isAtRest, criteria) : null;
    return {
      ...played,
      prices,
      recoveredAfterMs: recoveryAt === null ? null : (recoveryAt - at) / US_PER_MS,
      isUnconfirmed: counts && isRecoveryUnconfirmed(samples, at, isAtRest, criteria),
      wholeAfterMs: this.wholeAfterMsOf(played),
      worstLagMs: this.worstJudged(played.worstLagsMs),
      force: commands.length === 0 ? null : forceOf(commands),
      barred: this.whyBarred(commands, has),
    };
  }

  private whyBarred(commands: Commands, has: (kind: Price['is']) => boolean): JudgedTry['barred'] {
    const removesChangefeed = has('stopped') && commands.some((command) => command.do === 'removeChangefeed');
    if (has('given-up') || has('dropped') || removesChangefeed) return 'last-resort';
    if (has('less-load')) return 'sheds-load';
    return commands.some((command) => isMissingCommand(command, this.branchPoint.start.run.scenario))
      ? 'no-command'
      : null;
  }

  /** Returns the time until all Regions have their replicas, and every scale-in that is stuck without a mitigation has ended. */
  private wholeAfterMsOf({ wholeAfterMs, samples }: PlayedTry): number | null {
    const lastStuck = samples.findLastIndex((sample) => this.stuckStoresIn(sample) > 0);
    if (wholeAfterMs === null || lastStuck < 0) return wholeAfterMs;
    const endedAt = samples[lastStuck + 1]?.at;
    return endedAt === undefined ? null : Math.max(wholeAfterMs, (endedAt - this.branchPoint.at) / US_PER_MS);
  }

  private stuckStoresIn({ offlineStores }: HealthSample): number {
    return offlineStores.filter((store) => this.untouched.stuckStores.includes(store)).length;
  }

  /** True if a remedy with these commands could outrank `rival`, given the figures that its run has reached `soFar`. */
  canBeat(rival: JudgedTry, commands: Commands, soFar: BestCase = {}): boolean {
    const { world } = this.branchPoint.start.run;
    const repair = commands.every((each) => isAboutTiCdc(each, world)) && {
      wholeAfterMs: this.nothing.wholeAfterMs,
    };
    return canBeBeaten(rival, forceOf(commands), this.electionMs, { ...repair, ...soFar });
  }

  /** False once a remedy's run has been unhealthy for so long that the remedy cannot outrank doing nothing, whatever follows. */
  canBeatWaiting(commands: Commands, { run, meter, health }: RecordedRun): boolean {
    const { at } = this.branchPoint;
    const { lagAt, serviceAt } = lastTroubleOf(health.samples, at, this.criteria);
    return this.canBeat(this.nothing, commands, {
      recoveredAfterMs: (Math.max(lagAt ?? at, serviceAt ?? at) - at) / US_PER_MS,
      withoutServiceMs: computeFigures(meter.stretch(run, at, run.world.now)).withoutServiceMs ?? 0,
    });
  }

  /** False once a run has been unhealthy for so long that no recovery could be confirmed before the end. */
  canRecover({ health }: RecordedRun): boolean {
    const { lagAt, serviceAt } = lastTroubleOf(health.samples, this.branchPoint.at, this.criteria);
    return Math.max(lagAt ?? 0, serviceAt ?? 0) < this.until - HOLD_ELECTIONS * this.criteria.electionUs;
  }

  /** True if a remedy's run is still unhealthy, and its writes and lags so far equal those of the run without a remedy. */
  repeatsWaiting({ health: { samples } }: RecordedRun): boolean {
    const { at } = this.branchPoint;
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
    const { branchPoint, until, criteria, electionMs, nothing } = this;
    const { order, best } = rankTries(played, electionMs, (each) => tied.has(each));
    const first = order.find(({ barred }) => barred === null) ?? nothing;
    const isRepair =
      nothing.wholeAfterMs !== 0 &&
      nothing.recoveredAfterMs !== null &&
      !isAhead(first.recoveredAfterMs, nothing.recoveredAfterMs, electionMs);
    const repaired = this.untouched.wholeAfterMs === 0 ? 'scale-in' : 'repair';
    const plotted = isRepair ? repaired : this.whatSuffers(played);
    const from = Math.max(
      branchPoint.incidentAt - LEAD_ELECTIONS * criteria.electionUs,
      2 * branchPoint.at - until,
    );
    const times = curveTimes(from, until);
    const valueOf = (sample: HealthSample) => {
      const { lagsUs, slowestUs, shortRegions } = sample;
      if (plotted === 'scale-in') return this.stuckStoresIn(sample);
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
      sinceIncident: this.sinceIncident(each),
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
      atMs: branchPoint.at / US_PER_MS,
      untilMs: until / US_PER_MS,
      timesMs: times.map((at) => at / US_PER_MS),
      plotted,
      tries,
      best,
      helpsInPart,
      incidentAtMs: this.incidentAt / US_PER_MS,
      isWaitingUnconfirmed: nothing.isUnconfirmed,
      illWithoutIncident: this.reference.ill,
      leftOut: criteria.leftOut,
      search,
      broken: (helpsInPart ? first : nothing).broken,
      stuckStores: nothing.stuckStores,
      outranked: this.fasterLoserOf(order, played),
      unconfirmed: best === 0 && first !== nothing && first.isUnconfirmed ? played.indexOf(first) : null,
      expectedEndMs: nothing.recoveredAfterMs === null ? expectedEndMsOf(nothing) : null,
      lostToGc: changefeedsLostToGc(nothing),
      // While writes are unavailable, PD's reason for not repairing is only a consequence of that.
      repairObstacle: nothing.outcome.service.stalled ? null : nothing.repairObstacle,
      cdcSystem: cdcSystemOf(branchPoint.start.run.scenario),
      causes:
        nothing.recoveredAfterMs === 0 && nothing.remaining.length === 0
          ? []
          : causesOf(branchPoint, nothing),
      lasting: lastingWaitsOf(nothing, helpsInPart ? [first] : gentle),
    };
  }

  /** Extends a mitigation's metrics back to the start of the incident, through the past that all mitigations share. */
  private sinceIncident(each: JudgedTry): MetricsSinceIncident {
    const { at, start } = this.branchPoint;
    const { run, meter } = start;
    const [from, to] = [Math.min(this.incidentAt, run.world.now), run.world.now];
    const before = computeFigures(meter.stretch(run, from, to));
    const lagsBefore = [...meter.changefeeds, ...meter.views].map(
      ([id, log]) => [id, log.worst(from, to)] as const,
    );
    const lagBeforeUs = this.worstJudged(new Map(lagsBefore));
    // A time of 0 means that the trouble was over before the mitigation started, or that there was none.
    const shifted = (afterMs: number | null, earlierEnd: () => SimTime) => {
      if (afterMs === null) return null;
      const end = afterMs > 0 ? at + Math.round(afterMs * US_PER_MS) : earlierEnd();
      return Math.max(0, end - this.incidentAt) / US_PER_MS;
    };
    return {
      recoveredAfterMs: shifted(
        each.recoveredAfterMs,
        () => recoveredAt(each.samples, from, each.isAtRest, this.criteria) ?? at,
      ),
      wholeAfterMs: shifted(each.wholeAfterMs, () => run.watch.shortages.at(-1)?.until ?? 0),
      worstLagMs: maxIgnoringNulls([each.worstLagMs, lagBeforeUs && lagBeforeUs / US_PER_MS]),
      withoutServiceMs: (before.withoutServiceMs ?? 0) + each.withoutServiceMs,
      failedWrites: (before.failedWrites ?? 0) + each.failedWrites,
    };
  }

  /** Returns the first mitigation that recovers sooner than the winner of `order`, with the reason why it ranks lower. */
  private fasterLoserOf(order: readonly JudgedTry[], played: readonly JudgedTry[]): TriesReport['outranked'] {
    const [winner, ...others] = order.filter(({ barred }) => barred === null);
    for (const other of others) {
      const why = winner && whyOutranked(other, winner, this.electionMs);
      if (why) return { index: played.indexOf(other), why };
    }
    return null;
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
      .map(({ samples }) => lastTroubleOf(samples, this.branchPoint.at, this.criteria))
      .find(({ lagAt, serviceAt }) => (lagAt ?? serviceAt) !== null);
    return trouble === undefined || (trouble.serviceAt ?? -1) >= (trouble.lagAt ?? -1) ? 'latency' : 'lag';
  }
}

/** True if a command acts only on captures or changefeeds. Such a command cannot give a Region its replicas back. */
function isAboutTiCdc(command: ScenarioCommand, world: World): boolean {
  if (command.do in CHANGEFEED_ACTIONS || command.do === 'resignOwner') return true;
  const process = 'process' in command ? command.process : undefined;
  return process !== undefined && world.hasProcess(process) && world.process(process).kind === 'capture';
}
