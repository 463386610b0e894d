import type { ProcessId } from '../model/ids.ts';
import { serverKind } from '../model/servers.ts';
import type { SimTime } from '../model/time.ts';
import type { Loss } from '../model/words/servers.ts';
import type { Context, Message, Misdirected } from './actor.ts';
import { baseLatencyUs } from './network.ts';
import type { Direction } from './network.ts';
import type { Delivery } from './item.ts';
import type { Process } from './process.ts';
import type { World } from './world.ts';

/** Why the message does not arrive (and what that does to its connection), or null. */
export function lossReason(
  world: World,
  item: Delivery,
  from: Process,
  to: Process,
  direction: Direction,
): Loss | null {
  if (direction.epoch !== item.epoch) return ['loss.connection-broken'];
  if (direction.dead) return ['loss.connection-stalled'];
  if (item.fate === 'discarded') return ['loss.discarded'];
  if (isCut(world, from, to)) {
    stall(world, from, to);
    return ['loss.link-cut'];
  }
  if (to.health === 'down') {
    reset(world, from, to);
    return ['loss.receiver-down'];
  }
  if (item.fate === 'lost') {
    direction.dead = true;
    reset(world, from, to);
    return ['loss.on-the-way'];
  }
  return null;
}

function isCut(world: World, from: Process, to: Process): boolean {
  return world.conditions.link(from.id, from.zone, to.id, to.zone).cut;
}

/** Nothing tells `from` that the connection is dead, until its keepalive times out. */
function stall(world: World, from: Process, to: Process): void {
  world.direction(from, to).dead = true;
  scheduleBreak(world, from, to, world.config.net.keepaliveTimeoutUs);
}

/** The machine of `to` answers with a reset, which has to cross the network like any packet. */
function reset(world: World, from: Process, to: Process): void {
  if (to.isPoweredOff || isCut(world, to, from)) stall(world, from, to);
  else scheduleBreak(world, from, to, baseLatencyUs(world.config, to, from));
}

function scheduleBreak(world: World, from: Process, to: Process, delayUs: number): void {
  const direction = world.direction(from, to);
  if (direction.breaking) return;
  direction.breaking = true;
  world.pushLocal('break', from, world.now + delayUs, to.id, null, direction.epoch);
}

/** Both directions end; both ends are told. */
export function breakConnection(world: World, from: Process, to: Process, epoch: number): void {
  const direction = world.direction(from, to);
  if (direction.epoch !== epoch) return;
  direction.end();
  world.direction(to, from).end();
  world.pushLocal('disconnected', from, world.now, to.id, null);
  if (to.health === 'down') return;
  world.pushLocal(to.health === 'paused' ? 'closed-in-pause' : 'disconnected', to, world.now, from.id, null);
}

/** gRPC's keepalive is answered by the process, not by its machine. So a long pause breaks its connections, idle ones too. */
export function pingPaused(world: World, paused: Process): void {
  for (const other of peersOf(world, paused)) ping(world, other, paused, world.now);
}

/** `from` breaks the connection, unless `paused` resumes within the keepalive timeout after `since`. */
export function ping(world: World, from: Process, paused: Process, since: SimTime): void {
  if ([from, paused].some(({ kind }) => serverKind(kind).noKeepalive === true)) return;
  const direction = world.direction(from, paused);
  if (direction.pinging) return;
  direction.pinging = true;
  const at = since + world.config.net.keepaliveTimeoutUs;
  world.pushLocal('ping-timeout', from, at, paused.id, null, direction.epoch);
}

export function onPingTimeout(world: World, from: Process, to: Process, epoch: number): void {
  const direction = world.direction(from, to);
  if (direction.epoch !== epoch) return;
  direction.pinging = false;
  if (to.health !== 'paused') return;
  const ranMeanwhile = world.now - to.stoppedAt < world.config.net.keepaliveTimeoutUs;
  if (ranMeanwhile) ping(world, from, to, to.stoppedAt);
  else breakConnection(world, from, to, epoch);
}

/** The processes that it has a connection with. */
function peersOf(world: World, process: Process): Process[] {
  return [...world.allProcesses()].filter(
    (other) => other !== process && (process.out.has(other.id) || other.out.has(process.id)),
  );
}

/** The process died: each peer that is up sees its connection reset, unless its power or the link is cut. */
export function resetConnections(world: World, died: Process): void {
  for (const other of peersOf(world, died)) {
    if (died.isPoweredOff || isCut(world, died, other)) {
      stall(world, other, died);
      continue;
    }
    const out = died.out.get(other.id);
    const back = other.out.get(died.id);
    // What it sent before it died still arrives; the reset comes behind it.
    const resetAt = Math.max(out?.lastDueAt ?? 0, world.now + baseLatencyUs(world.config, died, other));
    back?.end();
    if (other.health !== 'down') world.pushLocal('disconnected', other, resetAt, died.id, null);
  }
}

/** A process learns that its connection to `peer` broke. Connections are per address: it may know that one by a former name. */
export function onDisconnected(world: World, process: Process, peer: ProcessId, ctx: Context): void {
  const direction = process.out.get(peer);
  if (direction !== undefined) direction.breaking = false;
  world.trace(process.id, { kind: 'net.connection-lost', from: process.id, to: peer });
  for (const { id, successor } of world.allProcesses())
    if (id === peer || successor === peer) process.actor.disconnected(id, ctx);
}

/** From now on `heir` gets what is sent to `gone`, or to any that had the address before. */
export function handAddressOver(world: World, gone: ProcessId, heir: ProcessId): void {
  for (const process of world.allProcesses())
    if (process.id === gone || process.successor === gone) process.successor = heir;
}

export function asReceived({ meantFor, message }: Delivery): Message | Misdirected {
  return meantFor === null ? message : { kind: 'net.misdirected', bytes: message.bytes, meantFor, message };
}
