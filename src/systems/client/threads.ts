import type { Rng } from '../../base/rng.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { OpSpec, ClientThread } from './client-thread.ts';
import type { Workload } from './workload.ts';

/** The client's services to the threads of a workload. */
export interface ThreadHost {
  begin(thread: ClientThread, spec: OpSpec, commandText: string, ctx: ActorContext): void;
  askTs(thread: ClientThread, ctx: ActorContext): void;
}

export type ThreadTimer =
  /** Fires when all threads have reached the workload's barrier, and the pause after it is over. */
  | { readonly kind: 'client.phase'; readonly workload: number }
  /**
   * Fires when a thread's next operation is due. `changes` is the workload's count of load factor changes when the timer was set. The timer
   * is ignored if that count has grown.
   */
  | { readonly kind: 'client.next'; readonly thread: number; readonly changes: number };

/** How often an idle thread checks whether the data that it needs has been written, or its workload has ended. */
const IDLE_POLL_US = 100 * US_PER_MS;

/** Asks the workload what a client thread does next, and does it: start an operation, wait at the barrier, idle or finish. */
export function step(thread: ClientThread, workload: Workload, host: ThreadHost, ctx: ActorContext): void {
  thread.isPausing = false;
  const nextStep = workload.nextStepOf(thread.numberInWorkload, thread.opsStarted, ctx.monotonicUs(), () =>
    rngOf(thread, workload, ctx),
  );
  switch (nextStep.type) {
    case 'op':
      thread.opsStarted++;
      host.begin(thread, nextStep.op, '', ctx);
      return;
    case 'meet':
      workload.threadsAtBarrier++;
      if (workload.threadsAtBarrier === workload.threads) {
        const timer: ThreadTimer = { kind: 'client.phase', workload: thread.owner };
        ctx.setTimer(workload.barrierPauseUs, timer);
      }
      return;
    case 'idle':
      thread.dueUs = ctx.monotonicUs() + IDLE_POLL_US;
      sleep(thread, workload, IDLE_POLL_US, ctx);
      return;
    case 'done':
      thread.isDone = true;
      if (thread.numberInWorkload >= workload.threads) workload.activeAdded--;
      workload.active--;
      if (workload.active > 0) return;
      // Fetch a timestamp above all writes of the workload, so that later comparisons know where it ended.
      workload.closing = true;
      thread.deadlineUs = Infinity;
      host.askTs(thread, ctx);
      return;
  }
}

/** Schedules a thread's next call of {@link step}, after an operation or at the workload's start. If it is already due, it runs at once. */
export function scheduleNext(
  thread: ClientThread,
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  const now = ctx.monotonicUs();
  thread.dueUs = workload.nextDueUs(thread.numberInWorkload, thread.dueUs, now, () =>
    rngOf(thread, workload, ctx),
  );
  if (thread.dueUs <= now) step(thread, workload, host, ctx);
  else sleep(thread, workload, thread.dueUs - now, ctx);
}

function sleep(thread: ClientThread, { loadFactorChanges }: Workload, us: number, ctx: ActorContext): void {
  thread.isPausing = true;
  const timer: ThreadTimer = { kind: 'client.next', thread: thread.index, changes: loadFactorChanges };
  ctx.setTimer(us, timer);
}

/** Starts a workload's configured threads, and those that its load factor adds. */
export function begin(
  threads: readonly ClientThread[],
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  workload.hasBegun = true;
  for (const thread of threads.slice(0, workload.threads)) {
    thread.dueUs = ctx.monotonicUs();
    if (workload.staggersStart) scheduleNext(thread, workload, host, ctx);
    else step(thread, workload, host, ctx);
  }
  startAdded(threads, workload, host, ctx);
}

/**
 * Sets the factor that multiplies a workload's rate. It takes effect at once, because threads that pause between operations draw a new
 * pause.
 */
export function setFactor(
  times: number,
  threads: readonly ClientThread[],
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  workload.loadFactor = times;
  workload.loadFactorChanges++;
  for (const thread of threads.filter(({ isPausing }) => isPausing)) {
    thread.dueUs = ctx.monotonicUs();
    scheduleNext(thread, workload, host, ctx);
  }
  if (workload.hasBegun) startAdded(threads, workload, host, ctx);
}

function startAdded(
  threads: readonly ClientThread[],
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  if (workload.active > workload.activeAdded) resume(threads.slice(workload.threads), workload, host, ctx);
}

/** Restarts finished threads, as many as the workload's load factor needs. */
export function resume(
  threads: readonly ClientThread[],
  workload: Workload,
  host: ThreadHost,
  ctx: ActorContext,
): void {
  const threadsNeeded = workload.threadsAt(workload.loadFactor);
  const done = threads.filter(({ isDone, numberInWorkload }) => isDone && numberInWorkload < threadsNeeded);
  workload.active += done.length;
  workload.activeAdded += done.filter(({ numberInWorkload }) => numberInWorkload >= workload.threads).length;
  for (const thread of done) {
    thread.isDone = false;
    thread.dueUs = ctx.monotonicUs();
    scheduleNext(thread, workload, host, ctx);
  }
}

function rngOf(thread: ClientThread, workload: Workload, ctx: ActorContext): Rng {
  thread.stream ||= `workload/${workload.id}/${thread.numberInWorkload}`;
  return ctx.rng(thread.stream);
}
