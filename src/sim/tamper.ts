import { must } from '../base/assert.ts';
import type { Delivery } from './item.ts';
import type { World } from './world.ts';

/**
 * Lets a user drop, delay or duplicate one message in flight, named by its `seq`. Connections remain ordered and lossless until they break.
 * Call these functions inside `world.external`, and only for a message that is in flight.
 */

/** Drops a message in flight. `lost` also breaks its connection, as loss on a TCP stream does; `discarded` has no other effect. */
export function dropMessage(world: World, seq: number, outcome: 'lost' | 'discarded'): void {
  world.changeFlights((delivery) => (delivery.seq === seq ? { ...delivery, outcome } : delivery));
}

/** Delays a message in flight by `byUs`. Later messages on its connection wait for it. */
export function delayMessage(world: World, seq: number, byUs: number): void {
  const { from, to, epoch, dueAt } = flightOf(world, seq);
  const delayedDueAt = Math.max(dueAt, world.now) + byUs;
  const isAffected = (delivery: Delivery): boolean =>
    delivery.seq >= seq && delivery.from === from && delivery.to === to && delivery.epoch === epoch;
  world.changeFlights((delivery) =>
    isAffected(delivery) && delivery.dueAt < delayedDueAt ? { ...delivery, dueAt: delayedDueAt } : delivery,
  );
  const direction = must(world.process(from).out.get(to), 'connection of a message in flight');
  direction.lastDueAt = Math.max(direction.lastDueAt, delayedDueAt);
}

/** Delivers a message a second time, `byUs` after the first, even if later messages arrive in between. */
export function duplicateMessage(world: World, seq: number, byUs: number): void {
  const delivery = flightOf(world, seq);
  world.sendCopy(delivery, Math.max(delivery.dueAt, world.now) + byUs);
}

function flightOf(world: World, seq: number): Delivery {
  return must(world.flight(seq), `message ${seq} in flight`);
}
