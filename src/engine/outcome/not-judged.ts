import type { Delivery } from '../../model/outcome.ts';
import { isDeliveryStuck, DOWNSTREAM_CLUSTER_TARGET_ID } from '../../model/outcome.ts';
import type { Caveat, WhyNotJudged } from '../../model/verdict.ts';
import type { CaveatStatement } from '../../model/words/caveats.ts';
import type { CheckResults } from '../analysis/check-results.ts';
import { isRecovering } from '../recovery/index.ts';
import type { Run } from '../run/run.ts';

const RECOVERY_ACTIONS: readonly string[] = ['recover', 'switchover', 'restore'];

export const NOT_IDLE_CAVEAT = ofRun('rest', ['unjudged.rest']);

/**
 * Returns a run's caveats: the data damage that the user's actions caused, and everything that was not judged, whether by a check or
 * because the run did not get far enough.
 */
export function caveatsOf(run: Run, checkResults: CheckResults, delivery: readonly Delivery[]): Caveat[] {
  const hasEnded = run.state !== 'running';
  // Report stuck changefeeds only once the run has ended: under load a changefeed is always a little behind.
  const stuckDeliveries = hasEnded
    ? delivery.filter((each) => each.kind === 'changefeed' && isDeliveryStuck(each))
    : [];
  const ofChecks = checkResults.caveats.filter(
    ({ unfinishedBy }) => unfinishedBy === undefined || stuckDeliveries.some(({ id }) => id === unfinishedBy),
  );
  const isIdle = run.world.now === 0 || checkResults.checks.every(({ evaluations }) => evaluations === 0);
  return [
    ...stoppedEarly(run),
    ...unfinishedRecovery(run, checkResults),
    ...(isIdle ? [ofRun('idle', ['unjudged.idle'])] : []),
    ...ofChecks,
    ...stuckDeliveries.flatMap(uncompared),
    ...(run.state === 'ended' && hasYetToDrain(run) ? [NOT_IDLE_CAVEAT] : []),
  ];
}

function hasYetToDrain({ scenario, schedule, atRest }: Run): boolean {
  return (scenario.stopWhenDrained || schedule.recoveryCheck !== null) && !atRest && !schedule.isContinued;
}

/** Returns the caveats of a run that the memory budget stopped. A run that a violation stopped has been judged, and needs none. */
function stoppedEarly({ state, scenario, world, schedule }: Run): Caveat[] {
  if (state !== 'full') return [];
  const memory = ofRun('memory', ['unjudged.memory', world.now, scenario.untilUs]);
  const remainingCommands = scenario.commands
    .slice(schedule.executed)
    .filter(({ at }) => at <= scenario.untilUs);
  if (remainingCommands[0] === undefined) return [memory];
  return [
    memory,
    {
      ...ofRun('script', ['unjudged.script', remainingCommands.length, remainingCommands[0].at]),
      size: remainingCommands.length,
      unit: 'commands',
    },
  ];
}

function unfinishedRecovery(run: Run, checkResults: CheckResults): Caveat[] {
  const statement = whyNotRecovered(run, checkResults);
  return statement === null ? [] : [ofRun('recovery', statement)];
}

function whyNotRecovered(
  { state, world, schedule, watch }: Run,
  checkResults: CheckResults,
): CaveatStatement | null {
  const isAtWork = isRecovering(schedule.failover, world);
  if (checkResults.gaveUp !== null && !isAtWork) return ['unjudged.gave-up', checkResults.gaveUp];
  const refusedRecovery = schedule.refusals.findLast(({ action }) => RECOVERY_ACTIONS.includes(action.do));
  const hasRecovered = (checkResults.recovery?.rtoMs ?? null) !== null;
  if (refusedRecovery !== undefined && !hasRecovered && !isAtWork)
    return ['unjudged.refused', refusedRecovery.action.do, refusedRecovery.reason];
  if (state === 'running' || state === 'violated') return null;
  if (isAtWork) return ['unjudged.recovering'];
  if (checkResults.isRecoveringUnsafely) return ['unjudged.unsafe-recovery'];
  return watch.rehearsal === null || watch.rehearsal.state === 'done' ? null : ['unjudged.rehearsal'];
}

/**
 * Returns a "not judged" warning for keys that the downstream cluster or a blackhole still lacks. Other kinds of target get this warning from their own
 * check.
 */
function uncompared({ id, target, lacking }: Delivery): Caveat[] {
  const check = target === null ? 'target-completeness' : 'downstream-equality';
  if ((target !== null && target !== DOWNSTREAM_CLUSTER_TARGET_ID) || lacking === null || lacking === 0)
    return [];
  const caveat = ofRun('check', ['unjudged.unfinished', id, lacking]);
  return [
    {
      ...caveat,
      id: `${check}/unfinished/${id}`,
      check,
      size: lacking,
      unit: 'keys',
    },
  ];
}

function ofRun(why: WhyNotJudged, says: CaveatStatement): Caveat {
  return {
    id: why,
    kind: 'not-judged',
    why,
    check: null,
    cause: null,
    size: 1,
    unit: 'runs',
    keys: [],
    says,
  };
}
