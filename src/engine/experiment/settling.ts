import { waitNeedsUserAction } from '../../model/cause.ts';
import { MIN_OBSERVATION_US } from '../../model/experiment.ts';
import type { ExperimentSpec, ExperimentFigures } from '../../model/experiment.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { Effect } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { faultDelayUs, viewDelayUs } from '../../scenario/document/observation.ts';
import { HOLD_ELECTIONS } from '../../scenario/document/tries.ts';
import { writesRawKeys } from '../../scenario/workloads/traits.ts';
import { impendingFailures } from '../causes/changefeed.ts';
import { blocksAllProgress } from '../causes/wait-obstacle.ts';
import { pdObstacle } from '../causes/pd.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { destinationsOf, divertedChangefeeds } from '../outcome/destinations.ts';
import { LAG_DIFFERENCE_MIN_US } from '../outcome/effects.ts';
import { offeredLoadOf } from '../outcome/health.ts';
import { UsualLags } from '../outcome/usual.ts';
import type { Run } from '../run/run.ts';

/** The conditions under which the comparison of a run with and without some commands may end. */

/** Measuring goes on for this long after a lag has come down, so that the figures and the chart include the recovery itself. */
const AFTER_CATCH_UP_US = 300_000;

type Compared = Pick<ExperimentFigures, 'lags' | 'readers' | 'withoutServiceMs'>;

/** Follows how far the run with the commands is behind the run without them. */
export class CatchUpTracker {
  /** When the changefeeds caught up after one had been behind; null while one is behind, or if none ever was. */
  at: SimTime | null = null;
  private wasBehind = false;
  private readonly usual: UsualLags;

  constructor(private readonly electionUs: number) {
    this.usual = new UsualLags(electionUs);
  }

  /**
   * Takes one sample of the runs with and without the commands. Returns false while a changefeed, view or read client is behind with the
   * commands, or the changefeeds have only just caught up. They cannot catch up while `isLagMisleading` (see `isOffCourse`).
   */
  compare(
    own: Compared,
    without: Compared,
    changefeeds: readonly ChangefeedId[],
    now: SimTime,
    isLagMisleading = false,
  ): boolean {
    const limitsUs = this.usual.limitsAt(
      now,
      without.lags.map(({ id, us }) => [id, us]),
    );
    const late = own.lags.filter(({ id, us }) => us > (limitsUs.get(id) ?? Infinity));
    const isBehind = late.some(({ id }) => changefeeds.includes(id)) || (this.wasBehind && isLagMisleading);
    if (isBehind || this.wasBehind) this.at = isBehind ? null : now;
    this.wasBehind = isBehind;
    const hasGap = own.readers?.some(({ gapUs }) => gapUs > 0) === true;
    return late.length === 0 && !isBehind && !hasGap && now - (this.at ?? -Infinity) >= AFTER_CATCH_UP_US;
  }

  /** True while the changefeeds have caught up, but not yet for as long as the recovery after a mitigation must hold. */
  isUnconfirmed(now: SimTime): boolean {
    return this.at !== null && now - this.at < HOLD_ELECTIONS * this.electionUs;
  }
}

/**
 * True if a low lag in the run with the commands would not be a recovery, by the same rules as for a mitigation: a changefeed no longer
 * replicates to its original downstream, the load has been lowered, or a connection is about to time out.
 */
export function isOffCourse(own: Run, without: Run): boolean {
  return (
    divertedChangefeeds(destinationsOf(own), destinationsOf(without)).length > 0 ||
    offeredLoadOf(own) < Math.min(1, offeredLoadOf(without)) ||
    impendingFailures(new CauseSearchContext(own)).length > 0
  );
}

/**
 * True if the measured commands seem to improve the run, but not yet clearly enough to report. `isWaiting` is true if writes are waiting in
 * the run without the commands.
 */
export function isImprovementInconclusive(
  { with: own, without, differences }: { with: Compared; without: Compared; differences: readonly Effect[] },
  isWaiting: boolean,
): boolean {
  const differsIn = (figure: Effect['figure'], subject: string | null) =>
    differences.some((each) => each.figure === figure && each.subject === subject);
  // Require a clear difference: repeated pairs of runs elect a leader sooner or later than this pair, so one near the threshold would not
  // repeat.
  const isClear = differsIn('withoutService', null) && without.withoutServiceMs >= 2 * own.withoutServiceMs;
  if (isWaiting && !isClear) return true;
  if (without.readers?.some(({ id, gapUs }) => gapUs > 0 && !differsIn('readGap', id)) === true) return true;
  return without.lags.some(
    ({ id, us }) =>
      us > (own.lags.find((lag) => lag.id === id)?.us || Infinity) + LAG_DIFFERENCE_MIN_US &&
      !differsIn('lag', id),
  );
}

/**
 * True if the load writes raw keys with timestamps from PD, and PD is unavailable until an operator acts. Stores can then timestamp writes
 * only while their caches last.
 */
export function dependsOnCachedTimestamps(run: Run): boolean {
  const { config, workload } = run.scenario;
  if (config.causalTs.generation === 'hlc' || !workload.some(writesRawKeys)) return false;
  const pdProblem = pdObstacle(new CauseSearchContext(run));
  return pdProblem !== null && blocksAllProgress(pdProblem) && waitNeedsUserAction(pdProblem);
}

/** The minimum time for which the runs with and without these commands are compared. */
export function minExperimentUs(
  commands: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
  { horizonUs }: ExperimentSpec,
): number {
  const addsCapture = commands.some((command) => command.do === 'addCapture');
  return Math.max(
    MIN_OBSERVATION_US,
    viewDelayUs(scenario),
    faultDelayUs(scenario, commands),
    // A new capture gets its share of spans only when the owner next balances.
    addsCapture ? Math.min(horizonUs, scenario.config.ticdc.balanceIntervalUs + MIN_OBSERVATION_US) : 0,
  );
}
