import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Message } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';
import type { AdminRequest, Order as PeerOrder, Step } from '../../systems/pd/msg.ts';
import { pdLeader } from '../servers/pd.ts';
import type { Order } from './follow-up.ts';
import { whyDown } from './refusals.ts';

export const ORDER_BYTES = 128;

/** Only for a message that has its whole effect as it arrives. Any other is an `Order`, which is followed up. */
export function tell(process: ProcessId, message: Message, world: World): void {
  world.inject(process, message);
}

/** An order to PD, on the path that `pd-ctl` takes. */
export function adminRequest(region: RegionId, step: Step | PeerOrder): AdminRequest {
  return { kind: 'pd.admin', bytes: ORDER_BYTES, region, step };
}

/** For the run's own churn, which does not care what becomes of it. */
export function askPd(region: RegionId, step: Step | PeerOrder, world: World): void {
  tell(pdLeader(world), adminRequest(region, step), world);
}

/** A request that a running process answers with a record. It dies with that process, unless it is `durable`. */
export function request(
  process: ProcessId,
  message: Message,
  isAnswer: (event: TraceEvent) => boolean,
  { world, durable = false }: { readonly world: World; readonly durable?: boolean },
): Order {
  const { incarnation } = world.process(process);
  return {
    send: (on) => on.world.inject(process, message),
    hear: (event) => (isAnswer(event) ? 'done' : null),
    look(at) {
      const asked = at.world.process(process);
      if (!durable && (asked.health === 'down' || asked.incarnation !== incarnation))
        return { fails: ['no.answer-before-crash', process] };
      return { waits: whyDown(process, at.world) ?? ['no.answer-yet', process] };
    },
  };
}
