import type { Action } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { World } from '../../sim/world.ts';
import { cdcOwner } from '../servers/captures.ts';
import { pdLeader } from '../servers/pd.ts';

/** Role names that an action can use instead of a process id, since the process with a role differs from seed to seed. */
const ROLES = new Map<unknown, (world: World) => ProcessId | undefined>([
  ['pd-leader', pdLeader],
  ['cdc-owner', cdcOwner],
]);

/** Returns the action with each role name replaced by the process that has the role now. A role that no process has stays as it is. */
export function resolveProcessRoles(action: Action, world: World): Action {
  const filled = <T>(value: T) => ROLES.get(value)?.(world) ?? value;
  if ('process' in action && ROLES.has(action.process)) return { ...action, process: filled(action.process) };
  if (action.do !== 'fault' || !Object.values(action.with).some((value) => ROLES.has(value))) return action;
  const params = Object.entries(action.with).map(([name, value]) => [name, filled(value)] as const);
  return { ...action, with: Object.fromEntries(params) };
}
