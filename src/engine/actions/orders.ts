import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { Message } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';
import type { AdminRequest, Order, Step } from '../../systems/pd/msg.ts';
import { pdLeader } from '../servers/pd.ts';

export const ORDER_BYTES = 128;

/** Only for a message that has its whole effect as it arrives. Any other needs a plan in `plans.ts`, and is followed up. */
export function tell(process: ProcessId, message: Message, world: World): void {
  world.inject(process, message);
}

/** An order to PD, on the path that `pd-ctl` takes. */
export function adminRequest(region: RegionId, step: Step | Order): AdminRequest {
  return { kind: 'pd.admin', bytes: ORDER_BYTES, region, step };
}

/** For the run's own churn, which does not care what becomes of it. */
export function askPd(region: RegionId, step: Step | Order, world: World): void {
  tell(pdLeader(world), adminRequest(region, step), world);
}
