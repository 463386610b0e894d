import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Action } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';

/** Returns the action that ends a fault, stop, pause or leader eviction, such as `restart` for `kill`; null for any other action. */
export function inverseAction(action: Action): Action | null {
  if (action.do === 'fault') return { do: 'heal', id: action.id };
  if (action.do === 'kill' || action.do === 'terminate') return { do: 'restart', process: action.process };
  if (action.do === 'pause') return { do: 'resume', process: action.process };
  if (action.do === 'killAz') return { do: 'restartAz', az: action.az };
  if (action.do === 'evictLeader' && action.state !== 'off')
    return { do: 'evictLeader', store: action.store, state: 'off' };
  if (action.do === 'pauseChangefeed') return { do: 'resumeChangefeed', changefeed: action.changefeed };
  return null;
}

/** True if a command is the inverse of `fault`. */
export function undoes({ at: _at, ...action }: Action & { readonly at: SimTime }, fault: Action): boolean {
  return isDeepEqual(inverseAction(fault), action);
}

/** True if `stop` ends a process, and `start` starts it again. */
export function isRestartOf(stop: Action, start: Action): boolean {
  const inverse = inverseAction(stop);
  return inverse?.do === 'restart' && start.do === 'restart' && inverse.process === start.process;
}

/** True if two actions inject the same fault. Each `fault` action has its own id, so their kinds and parameters are compared instead. */
export function isSameFault(a: Action, b: Action): boolean {
  return a.do === 'fault' && b.do === 'fault'
    ? a.fault === b.fault && isDeepEqual(a.with, b.with)
    : a.do === b.do && isDeepEqual(inverseAction(a), inverseAction(b));
}

/** True if `now` lies between two occurrences of a flapping fault: the next fault in `commands` has already struck and been healed. */
export function isBetweenFlaps(
  commands: readonly (Action & { readonly at: SimTime })[],
  now: SimTime,
): boolean {
  const next = commands.find((command) => command.at > now && inverseAction(command) !== null);
  const past = commands.filter(({ at }) => at <= now);
  const last = next && past.findLast((command) => isSameFault(command, next));
  if (last === undefined) return false;
  return past
    .slice(past.indexOf(last))
    .some(({ at: _at, ...later }) => isDeepEqual(inverseAction(last), later));
}

const HARMFUL_ACTIONS = [
  ...['fault', 'pause', 'loseDisk', 'killAz', 'disaster', 'hotRegion', 'setLoad'],
  ...['slowView', 'failActor', 'failUpload', 'failCommit'],
];

/** True for an action that an incident has only to harm the cluster. Whether stopping a server does depends on the situation. */
export function isAlwaysFault(action: Action): boolean {
  return HARMFUL_ACTIONS.includes(action.do) || 'message' in action;
}

export const REPAIR_ACTIONS = ['heal', 'restart', 'resume', 'restartAz', 'resumeChangefeed', 'slowView'];
const ONE_OFF = ['loseDisk', 'removeFailedStores', 'disaster', 'recover', 'rollingRestart'];

/**
 * True if the action begins or ends a fault of a process, a disk, the network, a changefeed or a view. Leader evictions, rolling restarts
 * and recoveries count too.
 */
export function isFaultOrRepair(action: Action): boolean {
  return (
    inverseAction(action) !== null ||
    action.do === 'evictLeader' ||
    'message' in action ||
    [...REPAIR_ACTIONS, ...ONE_OFF].includes(action.do)
  );
}
