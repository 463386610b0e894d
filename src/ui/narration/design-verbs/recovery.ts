import type { RecoveryReport } from '../../../model/report.ts';
import type { RecoveryMethod } from '../../../model/recovery.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import { hasRedoLog } from '../../../scenario/document/baselines.ts';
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

export function recoveryActionVerbs(context: ActionButtonVerbInput): ActionButtonVerb[] {
  const { recovery } = context.frame;
  const disaster: ActionButtonVerb =
    recovery === null
      ? { id: 'disaster', action: { do: 'disaster' }, target: '', about: [] }
      : actionVerbNeedingRewind('disaster', rewindBeforeDisaster(recovery));
  return [disaster, ...RECOVERIES.map(([id, way]) => recoverVerb(id, way, context))];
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
  const wayBack = wayBackToRecover(recovery, frame.run === 'running');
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
  isRunning: boolean,
): RewindTarget | null {
  const disasterAt = Math.round(disasterAtMs * US_PER_MS);
  const [first, second] = phases;
  const hasBegun = way !== null || phases.at(-1)?.name === 'prepare';
  if (hasBegun || (!isRunning && second !== undefined)) {
    const waitedUs = first?.name === 'wait' ? Math.round(first.ms * US_PER_MS) : 0;
    return { why: 'recovery', to: disasterAt + Math.max(0, waitedUs - 1) };
  }
  return isRunning
    ? null
    : { why: 'ended', to: disasterAt + Math.min(US_PER_S, Math.floor(((first?.ms ?? 0) * US_PER_MS) / 2)) };
}
