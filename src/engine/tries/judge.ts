import { must } from '../../base/assert.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { currentWaitsOf, describeWait, haveSameRoot, waitNeedsUserAction } from '../../model/cause.ts';
import type { Cause, WaiterWithCause } from '../../model/cause.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { TriesReport, TryResult } from '../../model/tries.ts';
import type { WaitStatement } from '../../model/words/causes.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import type { HealthSample } from '../outcome/health.ts';
import { lastTroubleOf, recoveredAt, type RecoveryCriteria } from '../outcome/recovered.ts';
import { curveOf, curveTimes } from './curves.ts';
import type { PlayedTry } from './played-try.ts';
import { pricesOf } from './prices.ts';
import { isAhead, isMild, losesTo, rankTries, type Contender } from './rank.ts';
import type { RecordedRun } from './recorded-run.ts';
import type { Reference } from './reference.ts';

/** The curves begin this many election timeouts before the incident, so that they show what was usual. */
const LEAD_ELECTIONS = 1.5;
const LASTING_MAX = 3;

type Commands = readonly ScenarioCommand[];

interface ForkedRun {
  readonly start: RecordedRun;
  readonly at: SimTime;
  readonly incidentAt: SimTime;
  remedies(): TriesReport['remedies'];
}

/** Judges the tries of one fork by the run without the incident, and by the run in which nothing is done. */
export class TriesJudge {
  readonly electionMs: number;
  private readonly criteria: RecoveryCriteria;
  private readonly violatedBefore: readonly string[];

  constructor(
    private readonly fork: ForkedRun,
    private readonly until: SimTime,
    private readonly untouched: PlayedTry,
    private readonly reference: Reference,
  ) {
    this.electionMs = fork.start.run.watch.thresholds.electionUs / US_PER_MS;
    this.criteria = reference.criteriaFor(untouched.samples);
    this.violatedBefore = fork.start.outcome().safety.violated;
  }

  /**
   * Nothing counts as a recovery that breaks a further guarantee, loses data or sheds load, or whose run was cut short. Only what a disaster
   * has taken is past saving.
   */
  recoveredAfterMs(played: PlayedTry): number | null {
    const { at, start } = this.fork;
    const givesUp = pricesOf(played.end, this.untouched.end).some(
      ({ is }) => is === 'less-load' || (is === 'lost' && !start.run.schedule.lost),
    );
    const violates = played.end.violated.some((id) => !this.violatedBefore.includes(id));
    if (givesUp || violates || played.stoppedAtMs !== null) return null;
    const recoveryAt = recoveredAt(played.samples, at, played.isAtRest, this.criteria);
    return recoveryAt === null ? null : (recoveryAt - at) / US_PER_MS;
  }

  contenders(played: readonly PlayedTry[], commands: readonly Commands[]): (Contender & PlayedTry)[] {
    return played.map((each, index) => ({
      ...{ ...each, index },
      recoveredAfterMs: this.recoveredAfterMs(each),
      prices: pricesOf(each.end, this.untouched.end),
      worstLagMs: this.worstJudged(each.worstLagsMs),
      stopsProcess:
        commands[index]?.some((command) => ['kill', 'terminate', 'pause', 'killAz'].includes(command.do)) ===
        true,
    }));
  }

  /** Ranks the tries that have been played. Those in `tied` share the first place. */
  report(
    played: readonly PlayedTry[],
    commands: readonly Commands[],
    tied: ReadonlySet<number> = new Set(),
  ): TriesReport {
    const { fork, until, criteria, electionMs } = this;
    const contenders = this.contenders(played, commands);
    const { order, best } = rankTries(contenders, electionMs, ({ index }) => tied.has(index));
    const [first, nothing] = [must(order[0], 'a first try'), must(contenders[0], 'doing nothing')];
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
    const gentle = contenders.filter(({ prices }) => prices.every(isMild));
    const tries = order.map((each): TryResult => ({
      index: each.index,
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
      ...{
        atMs: fork.at / US_PER_MS,
        untilMs: until / US_PER_MS,
        timesMs: times.map((at) => at / US_PER_MS),
      },
      ...{ plotted, tries, best, helpsInPart },
      illWithoutIncident: this.reference.ill,
      leftOut: criteria.leftOut,
      remedies: fork.remedies(),
      lasting: lastingWaitsOf(nothing, helpsInPart ? [first] : gentle),
    };
  }

  /** Returns the highest of the lags that are judged. A changefeed that a try has created is not among them. */
  private worstJudged(lags: ReadonlyMap<string, number | null>): number | null {
    const isJudged = (id: string) =>
      this.untouched.worstLagsMs.has(id) && !this.criteria.leftOut.includes(id);
    return maxIgnoringNulls([...lags].map(([id, lag]) => (isJudged(id) ? lag : null)));
  }

  /** Returns what stays unusual for longer if nothing is done; if neither does, in the first try in which one does. */
  private whatSuffers(played: readonly PlayedTry[]): 'lag' | 'latency' {
    const trouble = played
      .map(({ samples }) => lastTroubleOf(samples, this.fork.at, this.criteria))
      .find(({ lagAt, serviceAt }) => (lagAt ?? serviceAt) !== null);
    return trouble === undefined || (trouble.serviceAt ?? -1) >= (trouble.lagAt ?? -1) ? 'latency' : 'lag';
  }
}

/**
 * Returns what is stuck or waits for somebody at the end of some tries. One failure can hide another, which shows only in a try that has mended the
 * first. But a try that has only moved a trouble to another server has found nothing new, so that is named as it is if nothing is done.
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
  const waits = tries.flatMap(waitsIn).map(asUntouched);
  const isSame = (a: Cause, b: Cause) => haveSameRoot(a, b) || (a.fault !== null && a.fault === b.fault);
  return waits
    .filter((wait, i) => waits.findIndex(({ cause }) => isSame(cause, wait.cause)) === i)
    .slice(0, LASTING_MAX)
    .map(describeWait);
}
