import { actionStatement } from '../../model/actions/index.ts';
import type { Gap, UnfulfilledCommand, Outcome, RunResult } from '../../model/outcome.ts';
import { isDeliveryStuck } from '../../model/outcome.ts';
import { readOutageThresholdUs } from '../../model/read-rows.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { realRegionCountOf } from '../../scenario/document/imported.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import type { CheckResults } from '../analysis/check-results.ts';
import { writeWaitCauses } from '../causes/clients.ts';
import { adminOrderObstacle } from '../causes/command.ts';
import { causeOfObstacle, blocksAllProgress } from '../causes/wait-obstacle.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { readsOutcome } from '../reads/index.ts';
import type { Run } from '../run/run.ts';
import { changefeedAndViewStates, lostChangeCount, lostWriteCount } from './delivery.ts';
import { caveatsOf } from './not-judged.ts';

/** An operator's request that takes longer than this is late: a healthy cluster carries one out sooner, unless the work itself takes time. */
const OVERDUE_AFTER_US = 2 * US_PER_S;
const AT_WORK: readonly string[] = ['no.operator-end', 'no.rolling-end'];

/** Returns how a run has gone so far, with the full caveats. Both the frame and the report use this function. */
export function outcomeOf(
  run: Run,
  checkResults: CheckResults,
  ctx = new CauseSearchContext(run),
): { outcome: Outcome; caveats: readonly Caveat[] } {
  const delivery = changefeedAndViewStates(run, checkResults, ctx);
  const caveats = caveatsOf(run, checkResults, delivery);
  const violatedChecks = checkResults.checks.filter(({ violations }) => violations > 0);
  const evaluatedChecks = checkResults.checks.filter(({ evaluations }) => evaluations > 0);
  const { possibleCauses } = checkResults;
  const service = run.watch.service.report(run.world);
  const gaps = service.gaps.map((gap) => weighted(gap, run.scenario));
  const parts = {
    atMs: run.world.now / US_PER_MS,
    safety: {
      judged: evaluatedChecks.length,
      violated: violatedChecks.map(({ id }) => id),
      noticed: violatedChecks.filter(({ noticeable }) => noticeable).map(({ id }) => id),
      ...(possibleCauses.length > 0 && { possibleCauses }),
    },
    service: { ...service, gaps, waits: writeWaitCauses(ctx), lost: lostWriteCount(caveats) },
    ...(hasReadWorkloads(run.scenario) && { reads: readsOutcome(run, ctx) }),
    delivery,
    lost: lostChangeCount(caveats),
    damage: caveats.filter(({ kind }) => kind === 'damage').map(({ says }) => says),
    notJudged: caveats
      .filter(({ kind }) => kind === 'not-judged')
      .map(({ why = 'check', says }) => ({ why, says })),
    notCarriedOut: notCarriedOut(run, ctx),
    discouraged: run.schedule.discouraged.map(({ action, reason }) => ({
      says: actionStatement(action),
      why: reason,
    })),
    atRest: run.atRest,
  };
  return { outcome: { result: resultOf(parts), ...parts }, caveats };
}

function notCarriedOut(
  { schedule, scenario, world, state, watch }: Run,
  present: CauseSearchContext,
): UnfulfilledCommand[] {
  return schedule.orders
    .unfinished(schedule.preconditionState(scenario, world))
    .flatMap(({ at, order, ...each }) => {
      const ageUs = world.now - at;
      const mayHaveCause = each.state === 'waiting' || each.why[0] === 'cancel.timed-out';
      const obstacle =
        mayHaveCause && ageUs > readOutageThresholdUs(watch.thresholds.waitsUs)
          ? adminOrderObstacle(order, present)
          : null;
      // A transfer of leadership copies nothing, so it has no reason to take long.
      const isTransfer = order[0] === 'operator' && order[2].type === 'transfer-leader';
      const isOrderOverdue =
        blocksAllProgress(obstacle) ||
        (ageUs > OVERDUE_AFTER_US && (isTransfer || !AT_WORK.includes(each.why[0])));
      const hasCause =
        each.state === 'waiting'
          ? isOrderOverdue && (obstacle !== null || !isTransfer)
          : blocksAllProgress(obstacle) && (obstacle?.since ?? Infinity) <= at + OVERDUE_AFTER_US;
      if (each.state === 'waiting' && state === 'running' && !isOrderOverdue) return [];
      return {
        ...each,
        atMs: at / US_PER_MS,
        cause: hasCause ? causeOfObstacle(obstacle, at) : null,
      };
    });
}

function weighted(gap: Gap, scenario: ScenarioDoc): Gap {
  const standsFor = gap.regions.map((region) => realRegionCountOf(scenario, region));
  return standsFor.some((weight) => weight !== 1) ? { ...gap, standsFor } : gap;
}

function resultOf({
  safety,
  service,
  reads,
  delivery,
  damage,
  notJudged,
}: Omit<Outcome, 'result'>): RunResult {
  if (safety.violated.length > 0) return 'broken';
  const lacksService = service.stalled || service.failed + service.failedReads + service.blockedThreads > 0;
  const lacksDelivery = delivery.some((each) => isDeliveryStuck(each) || each.wrong > 0);
  const lacksReads = reads !== undefined && reads.failed + reads.stuck + reads.stopped > 0;
  if (lacksService || lacksReads || lacksDelivery || damage.length > 0) return 'degraded';
  return notJudged.length > 0 ? 'unjudged' : 'ok';
}
