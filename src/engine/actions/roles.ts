import type { Action } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { World } from '../../sim/world.ts';
import { cdcOwner } from '../servers/captures.ts';
import { pdLeader } from '../servers/pd.ts';

/** Role names that an action can use instead of a process id, since the process with a role differs from seed to seed. */
const ROLE_RESOLVERS = new Map<unknown, (world: World) => ProcessId | undefined>([
  ['pd-leader', pdLeader],
  ['cdc-owner', cdcOwner],
]);

/** Returns the action with each role name replaced by the process that has the role now. A role that no process has stays as it is. */
export function resolveProcessRoles(action: Action, world: World): Action {
  const resolveRole = <T>(value: T) => ROLE_RESOLVERS.get(value)?.(world) ?? value;
  if ('process' in action && ROLE_RESOLVERS.has(action.process))
    return { ...action, process: resolveRole(action.process) };
  if (action.do !== 'fault' || !Object.values(action.with).some((value) => ROLE_RESOLVERS.has(value)))
    return action;
  const params = Object.entries(action.with).map(([name, value]) => [name, resolveRole(value)] as const);
  return { ...action, with: Object.fromEntries(params) };
}
