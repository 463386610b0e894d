import type { MessageStatement } from '../../model/actions/messages.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { Delivery } from '../../sim/item.ts';
import { isLossForecast } from '../../sim/delivery-forecast.ts';
import { delayMessage, dropMessage, duplicateMessage } from '../../sim/tamper.ts';
import type { World } from '../../sim/world.ts';
import { messageLabelOf } from '../servers/in-flight-messages.ts';
import type { ActionHandlers } from './handler.ts';

/**
 * Handlers that drop, delay or duplicate one message. A single Raft message can go missing, since raftstore discards messages when a queue
 * is full, and Raft tolerates duplicates. Any other message travels on a stream that delivers each once or breaks.
 */
export const MESSAGE_HANDLERS = {
  dropMessage: {
    whyNot: ({ message }, { world }) => whyNoFlight(message, world),
    perform: ({ message }, { world }) => {
      const delivery = world.flight(message);
      dropMessage(world, message, delivery !== null && isRaft(delivery) ? 'discarded' : 'lost');
    },
    says: ({ message }, world) => ['do.drop-message', nameOf(message, world)],
  },
  delayMessage: {
    whyNot: ({ message }, { world }) =>
      whyNoFlight(message, world, ({ from }) =>
        world.process(from).health === 'down' ? ['no.message-sender', from] : null,
      ),
    perform: ({ message, byUs }, { world }) => delayMessage(world, message, byUs),
    says: ({ message, byUs }, world) => ['do.delay-message', nameOf(message, world), byUs],
  },
  duplicateMessage: {
    whyNot: ({ message }, { world }) =>
      whyNoFlight(message, world, (delivery) =>
        isRaft(delivery) ? null : ['no.message-twice', messageLabelOf(delivery.message)],
      ),
    perform: ({ message, byUs = 0 }, { world }) => duplicateMessage(world, message, byUs),
    says: ({ message, byUs = 0 }, world) => ['do.duplicate-message', nameOf(message, world), byUs],
  },
} satisfies Partial<ActionHandlers>;

/**
 * Returns why an action cannot target this message: it is not in flight, or will be lost anyway. `judge` may add a reason of its own. Null
 * if the action can.
 */
function whyNoFlight(
  message: number,
  world: World,
  judge?: (delivery: Delivery) => RefusalStatement | null,
): RefusalStatement | null {
  const delivery = world.flight(message);
  if (delivery === null) return ['no.message', message];
  return isLossForecast(world.forecast(delivery))
    ? ['no.message-arrives', message]
    : (judge?.(delivery) ?? null);
}

function isRaft(delivery: Delivery): boolean {
  return delivery.message.kind === 'raft.batch';
}

function nameOf(message: number, world: World): MessageStatement {
  const delivery = world.flight(message);
  return delivery === null
    ? ['message.number', message]
    : ['message.on-its-way', messageLabelOf(delivery.message), delivery.from, delivery.to];
}
