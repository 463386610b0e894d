import type { Action } from '../../model/command.ts';
import type { World } from '../../sim/world.ts';
import { pdLeader } from '../servers/pd.ts';

/** Stands for a process in an action: who leads PD differs from seed to seed. */
const PD_LEADER = 'pd-leader';

/** The action with the process that has the role now. */
export function withRolesFilled(action: Action, world: World): Action {
  if ('process' in action && action.process === PD_LEADER) return { ...action, process: pdLeader(world) };
  if (action.do !== 'fault' || !Object.values(action.with).includes(PD_LEADER)) return action;
  const params = Object.entries(action.with).map(
    ([name, value]) => [name, value === PD_LEADER ? pdLeader(world) : value] as const,
  );
  return { ...action, with: Object.fromEntries(params) };
}
