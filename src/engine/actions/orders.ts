import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { Message } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';
import type { AdminRequest, Order, Step } from '../../systems/pd/msg.ts';
import { pdLeader } from '../servers/pd.ts';

export const ADMIN_MESSAGE_BYTES = 128;

/** Sends a message without tracking it. Use only if the message takes full effect on arrival; any other needs a plan in `plans.ts`. */
export function tell(process: ProcessId, message: Message, world: World): void {
  world.inject(process, message);
}

/** Builds a request to PD, as `pd-ctl` would send it. */
export function buildPdAdminRequest(region: RegionId, step: Step | Order): AdminRequest {
  return { kind: 'pd.admin', bytes: ADMIN_MESSAGE_BYTES, region, step };
}

/** Sends PD a request without tracking the result. Used for the splits, merges and other Region changes that a run makes by itself. */
export function sendPdAdminRequest(region: RegionId, step: Step | Order, world: World): void {
  tell(pdLeader(world), buildPdAdminRequest(region, step), world);
}
