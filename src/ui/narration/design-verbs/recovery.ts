import type { Frame } from '../../../model/frame.ts';
import type { RecoveryReport } from '../../../model/report.ts';
import type { RecoveryMethod } from '../../../model/recovery.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import { hasRedoLog } from '../../../scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { rewindBeforeDisaster } from '../../base/playable.ts';
import type { RewindTarget } from '../../base/playable.ts';
import { say } from '../../strings/index.ts';
import { disabledActionVerb, actionVerbNeedingRewind } from '../verbs.ts';
import type { ActionButtonVerb } from '../verbs.ts';
import type { ActionButtonVerbInput } from './context.ts';

const RECOVERIES = [
  ['roll-back', 'undo'],
  ['roll-forward', 'redo'],
  ['flashback', 'flashback'],
] as const;

/** A changefeed that works writes its first recovery point within two of its periods and this much more. */
const STARTS_WITHIN_US = 3 * US_PER_S;
const SEARCH_STEP_COUNT = 40;
/** A recovery starts at least this long after its disaster, so that there are moments between them from which to try other methods. */
export const RECOVERY_DELAY_US = US_PER_MS;
/** A recovery tool has protected its syncpoint from GC this long after it was started. */
const TOOL_STARTS_US = 100 * US_PER_MS;

export function recoveryActionVerbs(context: ActionButtonVerbInput): ActionButtonVerb[] {
  return [disasterVerb(context), ...RECOVERIES.map(([id, way]) => recoverVerb(id, way, context))];
}

/** Returns the button that loses upstream. It waits for the first recovery point, since no other button could work after a disaster before it. */
function disasterVerb({ scenario, frame }: ActionButtonVerbInput): ActionButtonVerb {
  const { recovery } = frame;
  const { why } = say.story.verbs;
  const awaitedPoint = awaitedRecoveryPoint(scenario, frame);
  if (recovery !== null) {
    const disasterAt = Math.round(recovery.disasterAtMs * US_PER_MS);
    const isEarly = awaitedPoint !== null && disasterAt < awaitedPoint.dueAt;
    const earliestAt = Math.max(rewindBeforeDisaster(recovery).to, frame.recoverability?.readyAt ?? 0);
    const verb = actionVerbNeedingRewind('disaster', {
      why: 'disaster',
      to: Math.max(0, Math.min(earliestAt, disasterAt - 1)),
    });
    return isEarly ? { ...verb, action: null, why: why.after[awaitedPoint.way] } : verb;
  }
  const verb = { id: 'disaster', action: { do: 'disaster' }, target: '', about: [] } as const;
  return awaitedPoint === null || frame.at >= awaitedPoint.dueAt || frame.run !== 'running'
    ? verb
    : {
        ...verb,
        target: why.after[awaitedPoint.way],
        strideUs: Math.ceil(awaitedPoint.dueAt / SEARCH_STEP_COUNT),
      };
}

/** Returns the method whose first recovery point is still to come within the run, and by when it is due; null if there is none. */
function awaitedRecoveryPoint({ cluster, untilUs }: ScenarioDoc, { recoverability }: Frame) {
  const awaitedPoints = cluster.changefeeds.flatMap(({ atUs, syncpointIntervalUs, redo }) =>
    (
      [
        ['undo', syncpointIntervalUs],
        ['redo', redo?.flushUs],
      ] as const
    ).flatMap(([way, periodUs]) =>
      periodUs === undefined || recoverability?.obstacles[way]?.why !== 'none-yet'
        ? []
        : { way, dueAt: atUs + 2 * periodUs + STARTS_WITHIN_US },
    ),
  );
  return awaitedPoints.find(({ dueAt }) => dueAt < untilUs) ?? null;
}

function recoverVerb(
  id: ActionButtonVerb['id'],
  way: RecoveryMethod,
  { scenario, frame }: ActionButtonVerbInput,
): ActionButtonVerb {
  const { why } = say.story.verbs;
  const { recovery } = frame;
  if (way === 'redo' && !hasRedoLog(scenario)) return disabledActionVerb(id, why.noRedoLog);
  if (way !== 'redo' && scenario.cluster.changefeeds.every((each) => each.syncpointIntervalUs === undefined))
    return disabledActionVerb(id, why.noSyncpoints);
  if (recovery === null || recovery.way === 'switchover') return disabledActionVerb(id, why.noDisaster);
  const wayBack = wayBackToRecover(recovery, frame);
  const obstacle = frame.recoverability?.obstacles[way] ?? null;
  if (obstacle !== null && obstacle.since <= (wayBack?.to ?? frame.at)) {
    const disasterAt = Math.round(recovery.disasterAtMs * US_PER_MS);
    const isInTime = obstacle.why === 'collected' && obstacle.since - disasterAt > TOOL_STARTS_US;
    if (isInTime) return actionVerbNeedingRewind(id, { why: 'barred', to: disasterAt + RECOVERY_DELAY_US });
    return disabledActionVerb(
      id,
      way === 'redo' && obstacle.why === 'none-yet' ? why.noLogYet : why.barred[obstacle.why],
    );
  }
  if (wayBack !== null) return actionVerbNeedingRewind(id, wayBack);
  return {
    id,
    action: { do: 'recover', way },
    target: way === 'flashback' ? '' : say.story.recovery.ways[way],
    about: [],
  };
}

/**
 * Returns the time to rewind to so that a disaster recovery can start; null if one can start now. A second recovery method is tried from
 * the same moment as the first.
 */
function wayBackToRecover(
  { way, disasterAtMs, phases }: RecoveryReport,
  { run, processes }: Frame,
): RewindTarget | null {
  const isRunning = run === 'running';
  const disasterAt = Math.round(disasterAtMs * US_PER_MS);
  const [first, second] = phases;
  const hasBegun =
    way !== null || processes.some(({ kind, health }) => kind === 'recovery-tool' && health !== 'down');
  if (hasBegun || second !== undefined) {
    const waitedUs = first?.name === 'wait' ? Math.round(first.ms * US_PER_MS) : 0;
    return { why: 'recovery', to: disasterAt + Math.max(0, waitedUs - 1) };
  }
  return isRunning
    ? null
    : { why: 'ended', to: disasterAt + Math.min(US_PER_S, Math.floor(((first?.ms ?? 0) * US_PER_MS) / 2)) };
}
