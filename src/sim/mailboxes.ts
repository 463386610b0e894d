import { must } from '../base/assert.ts';
import type { ActorContext } from './actor.ts';
import { exponential } from './exponential.ts';
import type { LocalEventQueueItem } from './item.ts';
import type { Process } from './process.ts';
import type { World } from './world.ts';

/* Serves the queues (mailboxes) of each process's disk and lanes. `lane` is null for the disk. */

/** Starts serving the first entry of a disk's or lane's queue, unless one is already in service. */
export function serveNextMailboxEntry(world: World, process: Process, lane: string | null): void {
  const mailbox = lane === null ? process.disk : process.lane(lane);
  if (mailbox.busy) return;
  let first = mailbox.first();
  while (first !== null && first.tag !== '' && isTagStalled(world, process, lane, first.tag)) {
    mailbox.setFirstAside();
    first = mailbox.first();
  }
  if (first === null) return;
  mailbox.busy = true;
  let cost = first.cost;
  if (lane === null) {
    const { fsyncUs, fsyncJitterUs, bytesPerS } = world.config.disk;
    const extraDelayUs = world.conditions.disk(process.id) ?? 0;
    const jitterUs = exponential(world.stream(process, 'kernel/disk'), fsyncJitterUs);
    if (process.actor.groupCommit) mailbox.batched = mailbox.depth - 1;
    const bytes = mailbox.batched > 0 ? mailbox.totalCost : first.cost;
    cost = fsyncUs + jitterUs + Math.ceil((bytes * 1_000_000) / bytesPerS) + extraDelayUs;
    process.fsyncUs = cost;
  } else if (mailbox.batched > 0) {
    mailbox.batched--;
  } else {
    const extraDelayUs = world.conditions.laneDelayUs(process.id, lane);
    if (extraDelayUs > 0) mailbox.batched = mailbox.depth - mailbox.asideDepth - 1;
    cost += extraDelayUs;
  }
  world.pushLocal(lane === null ? 'disk' : 'lane', process, world.now + cost, lane ?? '', null);
}

/** Completes the disk write in service and calls `written`. While the disk is stalled, the completion is held instead. */
export function onDiskDone(
  world: World,
  process: Process,
  item: LocalEventQueueItem,
  ctx: ActorContext,
): void {
  if (world.conditions.disk(process.id) === null) {
    process.held.push(item);
    return;
  }
  const { disk } = process;
  const group = [disk.shift()];
  for (; disk.batched > 0; disk.batched--) group.push(disk.shift());
  disk.busy = false;
  serveNextMailboxEntry(world, process, null);
  for (const work of group) process.actor.written(work, ctx);
}

/**
 * Completes a lane's work in service and calls `worked`. If the lane is stalled, the completion is held; if only its tag is, the work is
 * set aside.
 */
export function onLaneDone(
  world: World,
  process: Process,
  item: LocalEventQueueItem,
  ctx: ActorContext,
): void {
  const { name } = item;
  const lane = process.lane(name);
  const stall = world.conditions.laneStall(process.id, name, must(lane.first(), 'work in service').tag);
  if (stall === 'lane') {
    process.held.push(item);
    return;
  }
  if (stall === 'tag') {
    lane.setFirstAside();
    lane.busy = false;
    serveNextMailboxEntry(world, process, name);
    return;
  }
  const work = lane.shift();
  lane.busy = false;
  serveNextMailboxEntry(world, process, name);
  process.actor.worked(name, work, ctx);
}

/** Resumes the lane work that was set aside, if its tag is no longer stalled. */
export function resumeStalledWork(world: World, process: Process): void {
  for (const [name, lane] of process.lanes) {
    if (lane.asideDepth === 0) continue;
    lane.recall((tag) => isTagStalled(world, process, name, tag));
    serveNextMailboxEntry(world, process, name);
  }
}

function isTagStalled(world: World, process: Process, lane: string | null, tag: string): boolean {
  return lane !== null && world.conditions.laneStall(process.id, lane, tag) === 'tag';
}
