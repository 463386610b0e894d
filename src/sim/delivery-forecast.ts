import { serverTraitsOf } from '../model/servers.ts';
import type { MessageLossReason } from '../model/words/servers.ts';
import type { Delivery } from './item.ts';
import type { ConnectionDirection } from './network.ts';
import type { Process } from './process.ts';
import type { World } from './world.ts';

/* Predicts what the network would do with a message now. Nothing here changes the simulation's state, so the display may ask too. */

/** A message arrives, waits in its connection's backlog, or is lost for a reason. */
export type DeliveryForecast = 'arrives' | 'waits' | MessageLossReason;

export const isLossForecast = (forecast: DeliveryForecast): forecast is MessageLossReason =>
  typeof forecast !== 'string';

export function forecastDelivery(
  world: World,
  { epoch, outcome }: Pick<Delivery, 'epoch' | 'outcome'>,
  from: Process,
  to: Process,
  direction: ConnectionDirection,
): DeliveryForecast {
  const { state, backlog } = direction;
  if (direction.epoch !== epoch) return ['loss.connection-broken'];
  if (outcome === 'buffered') return 'arrives';
  if (outcome === 'discarded') return ['loss.discarded'];
  if (to.health === 'down') return ['loss.receiver-down'];
  if (state === 'half-open') return ['loss.receiver-restarted'];
  if (state === 'dead') return ['loss.connection-stalled'];
  if (backlog.length === 0 && !isConnectionBlocked(world, from, to, direction))
    return outcome === 'lost' ? ['loss.on-the-way'] : 'arrives';
  if (from.health === 'down') return ['loss.sender-down'];
  return backlog.length < world.config.net.backlogMessages ? 'waits' : ['loss.backlog-full'];
}

/**
 * True if a message cannot pass now. An open connection needs only its own direction uncut. A handshake also needs the return path and,
 * with gRPC, a receiver that is not paused.
 */
export function isConnectionBlocked(
  world: World,
  from: Process,
  to: Process,
  { state }: ConnectionDirection,
): boolean {
  if (isLinkCut(world, from, to)) return true;
  return (
    state === 'closed' && (isLinkCut(world, to, from) || (to.health === 'paused' && hasKeepalive(from, to)))
  );
}

export function isLinkCut(world: World, from: Process, to: Process): boolean {
  return world.conditions.link(from.id, from.zone, to.id, to.zone).cut;
}

export function hasKeepalive(a: Process, b: Process): boolean {
  return serverTraitsOf(a.kind).noKeepalive !== true && serverTraitsOf(b.kind).noKeepalive !== true;
}

/** True if the link is clear again, but messages still wait for the next handshake attempt. */
export function isReconnecting(
  world: World,
  from: Process,
  to: Process,
  direction: ConnectionDirection,
): boolean {
  const { state, backlog } = direction;
  return state === 'closed' && backlog.length > 0 && !isConnectionBlocked(world, from, to, direction);
}
