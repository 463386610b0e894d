import {
  currentWaitsOf,
  describeWait,
  haveSameRoot,
  waitNeedsUserAction,
  type Cause,
} from '../../model/cause.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { TriesReport, TryResult } from '../../model/tries.ts';
import type { WaitStatement } from '../../model/words/causes.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { viewDelayUs } from '../../scenario/document/observation.ts';
import { checkpointLagLimitUs } from '../causes/lateness.ts';
import { maxIgnoringNulls, START_TS_TOLERANCE_US } from '../figures/age-log.ts';
import type { HealthSample } from '../outcome/health.ts';
import { minTsIntervalInForceUs } from '../servers/stores.ts';
import { lastTroubleOf, recoveredAt, usualLagLimitUs, type RecoveryCriteria } from '../outcome/recovered.ts';
import { usualBefore } from '../outcome/usual.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { infoOfChangefeed } from '../servers/changefeeds.ts';
import { curveOf, curveTimes } from './curves.ts';
import { pricesOf, type PlayedTry } from './played-try.ts';
import { isAhead, losesTo, rankTries, type Contender } from './rank.ts';
import type { RecordedRun } from './recorded-run.ts';

/** The curves begin this many election timeouts before the trouble, so that they show what was usual. */
const LEAD_ELECTIONS = 1.5;
const LASTING_MAX = 3;

interface ForkedRun {
  readonly start: RecordedRun;
  readonly at: SimTime;
  readonly troubleAt: SimTime;
  remedies(): TriesReport['remedies'];
}

/** Judges the tries of one fork by what was usual before it, and by the run in which nothing is done. */
export class TriesJudge {
  readonly electionMs: number;
  private readonly criteria: RecoveryCriteria;

  constructor(
    private readonly fork: ForkedRun,
    private readonly until: SimTime,
    private readonly untouched: PlayedTry,
  ) {
    this.electionMs = fork.start.run.watch.thresholds.electionUs / US_PER_MS;
    this.criteria = criteriaOf(fork, untouched.samples);
  }

  /** Nothing counts as a recovery that breaks a guarantee, loses data or sheds load. Only what a disaster has taken is past saving. */
  recoveredAfterMs(played: PlayedTry): number | null {
    const { at, start } = this.fork;
    const givesUp = pricesOf(played, this.untouched).some(
      ({ is }) => is === 'less-load' || (is === 'lost' && !start.run.schedule.lost),
    );
    if (givesUp || played.outcome.safety.violated.length > 0) return null;
    const recoveryAt = recoveredAt(played.samples, at, played.isAtRest, this.criteria);
    return recoveryAt === null ? null : (recoveryAt - at) / US_PER_MS;
  }

  contenders(
    played: readonly PlayedTry[],
    commands: readonly (readonly ScenarioCommand[])[],
  ): (Contender & PlayedTry)[] {
    return played.map((each, index) => ({
      ...{
        ...each,
        index,
        recoveredAfterMs: this.recoveredAfterMs(each),
        prices: pricesOf(each, this.untouched),
      },
      worstLagMs: maxIgnoringNulls(
        [...this.criteria.lagLimitsUs.keys()].map((id) => each.worstLagsMs.get(id) ?? null),
      ),
      stopsProcess:
        commands[index]?.some((command) => ['kill', 'pause', 'killAz'].includes(command.do)) === true,
    }));
  }

  /** Ranks the tries that have been played. Those in `tied` share the first place. */
  report(
    played: readonly PlayedTry[],
    commands: readonly (readonly ScenarioCommand[])[],
    tied: ReadonlySet<number> = new Set(),
  ): TriesReport {
    const { fork, until, criteria } = this;
    const { order, best } = rankTries(this.contenders(played, commands), this.electionMs, ({ index }) =>
      tied.has(index),
    );
    const plotted = this.whatSuffers(played);
    const from = Math.max(fork.troubleAt - LEAD_ELECTIONS * criteria.electionUs, 2 * fork.at - until);
    const times = curveTimes(from, until);
    const valueUsOf = ({ lagsUs, slowestUs }: HealthSample) =>
      plotted === 'latency'
        ? slowestUs
        : maxIgnoringNulls([...criteria.lagLimitsUs.keys()].map((id) => lagsUs.get(id) ?? null));
    const [first, nothing] = [order[0], order.find(({ index }) => index === 0)];
    const helpsInPart =
      best === 0 && first !== undefined && nothing !== undefined && losesTo(nothing, first, this.electionMs);
    const unpriced = order.filter(({ prices }) => prices.length === 0).toSorted((a, b) => a.index - b.index);
    const tries = order.map((each): TryResult => ({
      index: each.index,
      recoveredAfterMs: each.recoveredAfterMs,
      wholeAfterMs: each.wholeAfterMs,
      worstLagMs: each.worstLagMs,
      withoutServiceMs: each.withoutServiceMs,
      failedWrites: each.failedWrites,
      isWorse: nothing !== undefined && losesTo(each, nothing, this.electionMs),
      prices: each.prices,
      notCarriedOut: each.notCarriedOut,
      fingerprint: each.fingerprint,
      curveMs: curveOf(each.samples, times, valueUsOf),
    }));
    return {
      atMs: fork.at / US_PER_MS,
      untilMs: until / US_PER_MS,
      plotted,
      timesMs: times.map((at) => at / US_PER_MS),
      tries,
      best,
      helpsInPart,
      repairsSooner: this.repairsSooner(order),
      remedies: fork.remedies(),
      lasting: lastingWaitsOf(helpsInPart ? [first] : unpriced),
    };
  }

  private repairsSooner(order: readonly Contender[]): number | null {
    const { order: byRecovery, best } = rankTries(
      order.map((each) => ({ ...each, wholeAfterMs: 0 })),
      this.electionMs,
    );
    const leaders = order.filter(({ index }) =>
      byRecovery.slice(0, best).some((each) => each.index === index),
    );
    const nothing = leaders.find(({ index }) => index === 0);
    const sooner =
      nothing &&
      leaders.find(({ wholeAfterMs }) => isAhead(wholeAfterMs, nothing.wholeAfterMs, this.electionMs));
    return sooner?.index ?? null;
  }

  /** Returns what stays unusual for longer if nothing is done; if neither does, in the first try in which one does. */
  private whatSuffers(played: readonly PlayedTry[]): TriesReport['plotted'] {
    if (this.criteria.lagLimitsUs.size === 0) return 'latency';
    const trouble = played
      .map(({ samples }) => lastTroubleOf(samples, this.fork.at, this.criteria))
      .find(({ lagAt, serviceAt }) => (lagAt ?? serviceAt) !== null);
    return trouble === undefined || (trouble.serviceAt ?? -1) >= (trouble.lagAt ?? -1) ? 'latency' : 'lag';
  }
}

/** One failure can hide another, which shows only in a try that has mended the first. */
function lastingWaitsOf(played: readonly PlayedTry[]): WaitStatement[] {
  const waits = played
    .flatMap(({ outcome }) => currentWaitsOf(outcome))
    .filter(({ cause }) => waitNeedsUserAction(cause));
  const isSame = (a: Cause, b: Cause) => haveSameRoot(a, b) || (a.fault !== null && a.fault === b.fault);
  return waits
    .filter((wait) => waits.find(({ cause }) => isSame(cause, wait.cause)) === wait)
    .slice(0, LASTING_MAX)
    .map(describeWait);
}

/**
 * Returns what counts as usual. The changefeeds and views that were there before the trouble are judged. Later ones are too, unless something
 * else suffers: pausing a new changefeed is a fair remedy for an older one, but not for itself.
 */
function criteriaOf(
  { start, at, troubleAt }: ForkedRun,
  untouched: readonly HealthSample[],
): RecoveryCriteria {
  const { run, meter } = start;
  const { thresholds } = run.watch;
  const { electionUs } = thresholds;
  const roundUs = minTsIntervalInForceUs(run);
  const healthyLimitUs = (id: string) =>
    meter.views.has(id)
      ? checkpointLagLimitUs(run.scenario, roundUs, null) + viewDelayUs(run.scenario)
      : checkpointLagLimitUs(run.scenario, roundUs, infoOfChangefeed(id, run.world) ?? null);
  // Until its first checkpoint a lag grows from zero, which would pass for a low one.
  const hasStarted = (id: string, lagUs: number, now: SimTime) =>
    now - lagUs > START_TS_TOLERANCE_US && lagUs <= healthyLimitUs(id);
  const usual = usualBefore(start.health.samples, troubleAt, thresholds, hasStarted);
  const limitsAt = (moment: SimTime) => {
    const ids = untouched.findLast((sample) => sample.at <= moment)?.lagsUs.keys() ?? [];
    return new Map(
      [...ids].map((id) => {
        const usualUs = usual.lagsUs.get(id);
        return [id, usualLagLimitUs(usualUs ?? healthyLimitUs(id), electionUs)];
      }),
    );
  };
  const criteria = {
    usual,
    electionUs,
    untouched,
    lagLimitsUs: limitsAt(Math.max(SAMPLE_INTERVAL_US, troubleAt - 1)),
  };
  const { lagAt, serviceAt } = lastTroubleOf(untouched, at, criteria);
  return (lagAt ?? serviceAt) === null
    ? { ...criteria, lagLimitsUs: new Map([...criteria.lagLimitsUs, ...limitsAt(at + SAMPLE_INTERVAL_US)]) }
    : criteria;
}
