import type { Rng } from '../base/rng.ts';
import type { NetConfig } from '../model/config.ts';
import type { ZoneId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import { exponential } from './draw.ts';
import type { LinkCondition } from './condition.ts';
import type { Delivery } from './item.ts';
import type { Process } from './process.ts';

/**
 * One direction of the connection between two processes: ordered and lossless until it breaks.
 *
 *     closed ──handshake──▶ open ──a message is lost──────────────────────────────────▶ dead
 *                             └───the receiver loses power──▶ half-open ──next message──┘
 *
 * While it is closed or open, a message that cannot pass waits in the backlog. On a dead one all messages are lost.
 * A reset or a timeout closes it from any state, and the actors learn of that by `disconnected`.
 */
export class Direction {
  /** Raised when the connection breaks; a message of an older epoch is lost. */
  epoch = 0;
  state: 'closed' | 'open' | 'half-open' | 'dead' = 'closed';
  /** What waits behind a cut or for the handshake, oldest first. */
  backlog: Delivery[] = [];
  /** When a reset arrives or the sender gives up; null while nothing is wrong. */
  breaksAt: SimTime | null = null;
  /** The sender's keepalive waits for a paused receiver. */
  pinging = false;
  lastDueAt: SimTime = 0;
  /** When the last byte handed to the link will have left. */
  freeAt: SimTime = 0;
  /** The sum of `payloadBytes` of the messages that have crossed. */
  payloadBytes = 0;
  readonly rng: Rng;

  constructor(rng: Rng) {
    this.rng = rng;
  }

  /** The connection is over: what is still on its way belongs to no connection any more. */
  end(): void {
    this.epoch++;
    this.state = 'closed';
    this.breaksAt = null;
    this.pinging = false;
  }

  /** What lies in the past says nothing any more. */
  settle(now: SimTime): void {
    if (this.lastDueAt <= now) this.lastDueAt = 0;
    if (this.freeAt <= now) this.freeAt = 0;
  }

  clone(): Direction {
    const copy = new Direction(this.rng.clone());
    copy.epoch = this.epoch;
    copy.state = this.state;
    copy.backlog = this.backlog.slice();
    copy.breaksAt = this.breaksAt;
    copy.pinging = this.pinging;
    copy.lastDueAt = this.lastDueAt;
    copy.freeAt = this.freeAt;
    copy.payloadBytes = this.payloadBytes;
    return copy;
  }
}

/** One-way latency from a zone to another, µs, for the pairs that have their own. */
export type ZoneLatencies = ReadonlyMap<ZoneId, ReadonlyMap<ZoneId, number>>;

/** One-way latency without the tail, µs. */
export function baseLatencyUs(
  { net, zoneLatencies }: { readonly net: NetConfig; readonly zoneLatencies?: ZoneLatencies },
  from: Process,
  to: Process,
): number {
  const own = zoneLatencies?.get(from.zone)?.get(to.zone);
  // A broker or a database is listed in a zone but stands outside the cluster, so a short distance brings it no nearer.
  if (from.cluster !== to.cluster && from.kind !== 'client') return Math.max(net.crossClusterUs, own ?? 0);
  return from.zone === to.zone ? net.intraAzUs : (own ?? net.crossAzUs);
}

/** When a message of `bytes` sent now arrives; keeps the order of the connection. Always draws once. */
export function arrivalAt(
  net: NetConfig,
  direction: Direction,
  latencyUs: number,
  condition: LinkCondition,
  bytes: number,
  now: SimTime,
): SimTime {
  const tail = exponential(direction.rng, net.jitterUs);
  const start = direction.freeAt > now ? direction.freeAt : now;
  const sent = start + Math.ceil((bytes * 1_000_000) / net.bandwidthBytesPerS);
  direction.freeAt = sent;
  const due = sent + latencyUs + tail + condition.addUs;
  direction.lastDueAt = due > direction.lastDueAt ? due : direction.lastDueAt;
  return direction.lastDueAt;
}
