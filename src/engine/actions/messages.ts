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
      const flight = world.flight(message);
      dropMessage(world, message, flight !== null && isRaft(flight) ? 'discarded' : 'lost');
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
      whyNoFlight(message, world, (flight) =>
        isRaft(flight) ? null : ['no.message-twice', messageLabelOf(flight.message)],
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
  judge?: (flight: Delivery) => RefusalStatement | null,
): RefusalStatement | null {
  const flight = world.flight(message);
  if (flight === null) return ['no.message', message];
  return isLossForecast(world.forecast(flight)) ? ['no.message-arrives', message] : (judge?.(flight) ?? null);
}

function isRaft(flight: Delivery): boolean {
  return flight.message.kind === 'raft.batch';
}

function nameOf(message: number, world: World): MessageStatement {
  const flight = world.flight(message);
  return flight === null
    ? ['message.number', message]
    : ['message.on-its-way', messageLabelOf(flight.message), flight.from, flight.to];
}
