import type { ProcessId } from '../model/ids.ts';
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
  const { net } = world.config;
  if (direction.epoch !== item.epoch) return ['loss.connection-broken'];
  if (direction.dead) return ['loss.connection-stalled'];
  if (item.fate === 'discarded') return ['loss.discarded'];
  if (to.health === 'down') {
    scheduleBreak(world, direction, from, to, baseLatencyUs(world.config, to, from));
    return ['loss.receiver-down'];
  }
  if (world.conditions.link(from.id, from.zone, to.id, to.zone).cut) {
    direction.dead = true;
    scheduleBreak(world, direction, from, to, net.keepaliveTimeoutUs);
    return ['loss.link-cut'];
  }
  if (item.fate === 'lost') {
    direction.dead = true;
    scheduleBreak(world, direction, from, to, baseLatencyUs(world.config, to, from));
    return ['loss.on-the-way'];
  }
  return null;
}

function scheduleBreak(
  world: World,
  direction: Direction,
  from: Process,
  to: Process,
  delayUs: number,
): void {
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
  if (to.health !== 'down') world.pushLocal('disconnected', to, world.now, from.id, null);
}

/** The process died: each peer that is up sees its connection reset. */
export function resetConnections(world: World, died: Process): void {
  for (const other of world.allProcesses()) {
    if (other === died) continue;
    const out = died.out.get(other.id);
    const back = other.out.get(died.id);
    if (out === undefined && back === undefined) continue;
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
