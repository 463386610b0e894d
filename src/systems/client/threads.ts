import type { Rng } from '../../base/rng.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { OpSpec, Slot } from './slot.ts';
import type { Workload } from './workload.ts';

/** The client's services to the threads of a workload. */
export interface ThreadHost {
  begin(slot: Slot, spec: OpSpec, typed: string, ctx: ActorContext): void;
  askTs(slot: Slot, ctx: ActorContext): void;
}

export type ThreadTimer =
  /** Fires when all threads have reached the workload's barrier, and the pause after it is over. */
  | { readonly kind: 'client.phase'; readonly workload: number }
  /**
   * Fires when a thread's next operation is due. `changes` is the workload's count of load factor changes when the timer was set. The timer
   * is ignored if that count has grown.
   */
  | { readonly kind: 'client.next'; readonly slot: number; readonly changes: number };

/** How often an idle thread checks whether the data that it needs has been written, or its workload has ended. */
const IDLE_POLL_US = 100 * US_PER_MS;

/** Asks the workload what a client thread does next, and does it: start an operation, wait at the barrier, idle or finish. */
export function step(slot: Slot, workload: Workload, host: ThreadHost, ctx: ActorContext): void {
  slot.isPausing = false;
  const nextStep = workload.nextStepOf(slot.thread, slot.opsStarted, ctx.monotonicUs(), () =>
    rngOf(slot, workload, ctx),
  );
  switch (nextStep.type) {
    case 'op':
      slot.opsStarted++;
      host.begin(slot, nextStep.op, '', ctx);
      return;
    case 'meet':
      workload.threadsAtBarrier++;
      if (workload.threadsAtBarrier === workload.threads) {
        const timer: ThreadTimer = { kind: 'client.phase', workload: slot.owner };
        ctx.setTimer(workload.barrierPauseUs, timer);
      }
      return;
    case 'idle':
      slot.dueUs = ctx.monotonicUs() + IDLE_POLL_US;
      sleep(slot, workload, IDLE_POLL_US, ctx);
      return;
    case 'done':
      slot.isDone = true;
      if (slot.thread >= workload.threads) workload.activeAdded--;
      workload.active--;
      if (workload.active > 0) return;
      // Fetch a timestamp above all writes of the workload, so that later comparisons know where it ended.
      workload.closing = true;
      slot.deadlineUs = Infinity;
      host.askTs(slot, ctx);
      return;
  }
}

/** Schedules a thread's next call of {@link step}, after an operation or at the workload's start. If it is already due, it runs at once. */
export function scheduleNext(slot: Slot, workload: Workload, host: ThreadHost, ctx: ActorContext): void {
  const now = ctx.monotonicUs();
  slot.dueUs = workload.nextDueUs(slot.thread, slot.dueUs, now, () => rngOf(slot, workload, ctx));
  if (slot.dueUs <= now) step(slot, workload, host, ctx);
  else sleep(slot, workload, slot.dueUs - now, ctx);
}

function sleep(slot: Slot, { loadFactorChanges }: Workload, us: number, ctx: ActorContext): void {
  slot.isPausing = true;
  const timer: ThreadTimer = { kind: 'client.next', slot: slot.index, changes: loadFactorChanges };
  ctx.setTimer(us, timer);
}

/** Starts a workload's configured threads, and those that its load factor adds. */
export function begin(slots: readonly Slot[], workload: Workload, host: ThreadHost, ctx: ActorContext): void {
  workload.hasBegun = true;
  for (const slot of slots.slice(0, workload.threads)) {
    slot.dueUs = ctx.monotonicUs();
    if (workload.staggersStart) scheduleNext(slot, workload, host, ctx);
    else step(slot, workload, host, ctx);
  }
  startAdded(slots, workload, host, ctx);
}

/**
 * Sets the factor that multiplies a workload's rate. It takes effect at once, because threads that pause between operations draw a new
 * pause.
 */
export function setFactor(
  times: number,
  slots: readonly Slot[],
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  workload.loadFactor = times;
  workload.loadFactorChanges++;
  for (const slot of slots.filter(({ isPausing }) => isPausing)) {
    slot.dueUs = ctx.monotonicUs();
    scheduleNext(slot, workload, host, ctx);
  }
  if (workload.hasBegun) startAdded(slots, workload, host, ctx);
}

function startAdded(slots: readonly Slot[], workload: Workload, host: ThreadHost, ctx: ActorContext): void {
  if (workload.active > workload.activeAdded) resume(slots.slice(workload.threads), workload, host, ctx);
}

/** Restarts finished threads, as many as the workload's load factor needs. */
export function resume(
  slots: readonly Slot[],
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  const threadsNeeded = workload.threadsAt(workload.loadFactor);
  const done = slots.filter(({ isDone, thread }) => isDone && thread < threadsNeeded);
  workload.active += done.length;
  workload.activeAdded += done.filter(({ thread }) => thread >= workload.threads).length;
  for (const slot of done) {
    slot.isDone = false;
    slot.dueUs = ctx.monotonicUs();
    scheduleNext(slot, workload, host, ctx);
  }
}

function rngOf(slot: Slot, workload: Workload, ctx: ActorContext): Rng {
  slot.stream ||= `workload/${workload.id}/${slot.thread}`;
  return ctx.rng(slot.stream);
}
