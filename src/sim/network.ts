import type { Rng } from '../base/rng.ts';
import type { NetConfig } from '../model/config.ts';
import type { ZoneId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import { exponential } from './exponential.ts';
import type { LinkCondition } from './condition.ts';
import type { Delivery } from './item.ts';
import type { Process } from './process.ts';

/**
 * One direction of the connection between two processes: ordered and lossless until it breaks.
 *
 *     closed ──handshake──▶ open ──a message is lost──────────────────────────────────▶ dead
 *                             └───the receiver loses power──▶ half-open ──next message──┘
 *
 * While it is closed or open, a message that cannot pass waits in the backlog. On a dead one all messages are lost. A reset or a timeout
 * closes it from any state, and the actors learn of that by `disconnected`.
 */
export class ConnectionDirection {
  /** Incremented when the connection breaks; a message of an older epoch is lost. */
  epoch = 0;
  state: 'closed' | 'open' | 'half-open' | 'dead' = 'closed';
  /** The messages that wait for a cut link to heal or for the handshake, oldest first. */
  backlog: Delivery[] = [];
  /** When the connection will break, by a reset or the sender's timeout; null while nothing is wrong. */
  breaksAt: SimTime | null = null;
  /** True while the sender's keepalive ping waits for a paused receiver. */
  pinging = false;
  lastDueAt: SimTime = 0;
  /** When the link will have sent the last byte handed to it. */
  freeAt: SimTime = 0;
  /** The sum of `payloadBytes` of the messages that have crossed in this direction. */
  payloadBytes = 0;
  readonly rng: Rng;

  constructor(rng: Rng) {
    this.rng = rng;
  }

  /** Ends the connection. Messages still in flight keep the old epoch, and will be lost. */
  end(): void {
    this.epoch++;
    this.state = 'closed';
    this.breaksAt = null;
    this.pinging = false;
  }

  /** Resets the connection's times that are already in the past to 0 before serialisation, since they no longer have any effect. */
  settle(now: SimTime): void {
    if (this.lastDueAt <= now) this.lastDueAt = 0;
    if (this.freeAt <= now) this.freeAt = 0;
  }

  clone(): ConnectionDirection {
    const copy = new ConnectionDirection(this.rng.clone());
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

/** Returns the one-way latency between two processes without jitter, in µs. */
export function baseLatencyUs(
  { net, zoneLatencies }: { readonly net: NetConfig; readonly zoneLatencies?: ZoneLatencies },
  from: Process,
  to: Process,
): number {
  const zoneLatencyUs = zoneLatencies?.get(from.zone)?.get(to.zone);
  // Between clusters the latency is at least `crossClusterUs`, however near their zones are, unless the sender is a client. A message
  // broker or SQL database counts as outside the cluster, although it is listed in a zone.
  if (from.cluster !== to.cluster && from.kind !== 'client')
    return Math.max(net.crossClusterUs, zoneLatencyUs ?? 0);
  return from.zone === to.zone ? net.intraAzUs : (zoneLatencyUs ?? net.crossAzUs);
}

/**
 * Returns when a message of `bytes` that is sent now arrives, never before an earlier one on the connection. Always takes exactly one
 * random draw.
 */
export function scheduleArrivalTime(
  net: NetConfig,
  direction: ConnectionDirection,
  latencyUs: number,
  condition: LinkCondition,
  bytes: number,
  now: SimTime,
): SimTime {
  const jitterUs = exponential(direction.rng, net.jitterUs);
  const start = direction.freeAt > now ? direction.freeAt : now;
  const sentAt = start + Math.ceil((bytes * 1_000_000) / net.bandwidthBytesPerS);
  direction.freeAt = sentAt;
  const arrivesAt = sentAt + latencyUs + jitterUs + condition.addUs;
  direction.lastDueAt = arrivesAt > direction.lastDueAt ? arrivesAt : direction.lastDueAt;
  return direction.lastDueAt;
}
