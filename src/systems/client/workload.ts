import { assert } from '../../base/assert.ts';
import type { Rng } from '../../base/rng.ts';
import type { WorkloadRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { WorkloadStatement } from '../../model/words/workloads.ts';
import { exponential } from '../../sim/exponential.ts';
import type { Ending } from './operation.ts';
import type { OpSpec } from './client-thread.ts';

/** The fields that all workload specs share, in the same shape as in a scenario document. */
export interface WorkloadBase {
  readonly kind: string;
  readonly id: string;
  readonly threads: number;
  readonly startAtUs: number;
  /** The time at which the workload ends. If 0 or absent, it has no end time. */
  readonly endAtUs?: number;
  /** The mean pause of a thread. */
  readonly thinkUs?: number;
}

/**
 * The lower limits of a thread's mean pause between operations. A higher load factor shortens pauses down to these, and then adds threads.
 * A pause that starts at the response (closed loop) must stay far above the latency, or the rate would fall short. A gap between arrivals
 * (open loop) overlaps the operation, so it may be shorter.
 */
const PAUSE_MIN_US = 200 * US_PER_MS;
const ARRIVAL_GAP_MIN_US = 10 * US_PER_MS;

/** What a client thread does next, as its workload decides. */
export type ThreadStep =
  | { readonly type: 'op'; readonly op: OpSpec }
  /** A barrier: the thread waits until all threads have reached it, and then for `barrierPauseUs`. */
  | { readonly type: 'meet' }
  | { readonly type: 'done' };

export const BARRIER: ThreadStep = { type: 'meet' };
export const DONE: ThreadStep = { type: 'done' };
/** The step of a thread that does nothing now, and checks again a little later. */
const IDLE = { type: 'idle' } as const;

/** The context that a workload gets from its client. */
export interface WorkloadContext {
  /** The number of the workload's first thread among all threads of the client, so that the keys of different workloads never collide. */
  readonly firstThread: number;
  /** The number of restarts of the client so far, so that writes repeated after a restart have new values. */
  readonly run: number;
  /** The tables that the run began with; absent in a document without any. */
  readonly tables?: readonly Table[] | undefined;
}

/** The base class of workloads. It keeps the counters and the shared state of the threads; each subclass supplies the operations. */
export abstract class Workload {
  readonly id: string;
  readonly threads: number;
  readonly startAtUs: number;
  readonly context: WorkloadContext;
  issued = 0;
  acked = 0;
  failed = 0;
  unknown = 0;
  inFlight = 0;
  /** The number of threads that have not finished. */
  active: number;
  /** The number of threads that wait at the barrier. */
  threadsAtBarrier = 0;
  /** True once the threads may continue past the barrier. */
  released = false;
  /** True while all threads have finished and the workload waits for a timestamp from PD, with which it marks its end in the trace. */
  closing = false;
  /** True if an operator has stopped the workload early. */
  stopped = false;
  /** True if the workload was told to run indefinitely, past its planned end. */
  continued = false;
  /** The load factor, which multiplies the workload's rate (`setLoad`). */
  loadFactor = 1;
  /** The number of times that the load factor has changed. */
  loadFactorChanges = 0;
  hasBegun = false;
  /** The number of active threads that the load factor has added. They are numbered from `threads` on. */
  activeAdded = 0;
  private readonly plan: WorkloadBase;

  constructor(spec: WorkloadBase, place: WorkloadContext) {
    assert(spec.threads >= 1, `workload ${spec.id} needs threads`);
    this.id = spec.id;
    this.threads = spec.threads;
    this.startAtUs = spec.startAtUs;
    this.context = place;
    this.plan = spec;
    this.active = spec.threads;
  }

  /** The number of planned operations, or 0 if there is no limit. */
  abstract readonly total: number;
  abstract readonly says: WorkloadStatement;
  /** True if operations have no deadline, and are retried until they succeed. */
  get retriesForever(): boolean {
    return false;
  }

  /** True if the threads start at random times, as arrivals would. False if all start at once. */
  get staggersStart(): boolean {
    return false;
  }

  /** True if the threads only load data until they reach the barrier. */
  get loadsFirst(): boolean {
    return false;
  }

  /** The pause after all threads have reached the barrier. */
  get barrierPauseUs(): number {
    return 0;
  }

  /** Returns the next step of `thread` (from 0), which has started `opsStarted` operations so far. */
  abstract next(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep;

  /** Returns the next step like `next`, except that a thread that the load factor does not need is idle or done. */
  nextStepOf(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep | typeof IDLE {
    const isAddedThread = thread >= this.threads;
    if ((isAddedThread || this.loadFactor === 0) && !this.mustContinue(thread)) {
      if (isAddedThread && (thread >= this.threadsAt(this.loadFactor) || this.active === this.activeAdded))
        return DONE;
      const isWaiting = isAddedThread ? !this.isPrepared : !this.isOver(this.plan.endAtUs ?? 0, nowUs);
      if (isWaiting) return IDLE;
    }
    return this.next(thread, opsStarted, nowUs, rng);
  }

  /**
   * Returns the time of a thread's next operation, if its last was due at `dueUs`. An arrival that found the thread busy is due at once.
   */
  nextDueUs(_thread: number, dueUs: number, nowUs: number, rng: () => Rng): number {
    if (this.plannedPauseUs === 0) return nowUs;
    return Math.max(nowUs, (this.hasArrivals ? dueUs : nowUs) + exponential(rng(), this.pauseUs));
  }

  /** Returns the number of threads under the load factor `times`. It is a multiple of `threads`. */
  threadsAt(times: number): number {
    const minPauseUs = this.hasArrivals ? ARRIVAL_GAP_MIN_US : PAUSE_MIN_US;
    const shorterMax = Math.max(1, Math.floor(this.plannedPauseUs / minPauseUs));
    return this.threads * Math.max(1, Math.ceil(times / shorterMax));
  }

  /** The mean pause of a thread under the current load factor. */
  protected get pauseUs(): number {
    const { loadFactor, plannedPauseUs } = this;
    if (loadFactor <= 1) return plannedPauseUs;
    return Math.floor((plannedPauseUs * this.threadsAt(loadFactor)) / (this.threads * loadFactor));
  }

  protected get plannedPauseUs(): number {
    return this.plan.thinkUs ?? 0;
  }

  /** True if a pause counts from the time when the last operation was due, false if from its response. */
  protected get hasArrivals(): boolean {
    return false;
  }

  /** True once the configured threads have written the data that added threads need. */
  protected get isPrepared(): boolean {
    return true;
  }

  /** True if the thread is in the middle of work that a lower load factor must not interrupt. */
  protected mustContinue(_thread: number): boolean {
    return false;
  }

  /**
   * Threads that the load factor adds are copies of the configured threads. Returns the configured thread that `thread` copies (`own`), and
   * the number of the copy, which gives it separate keys. `copy` is 0 for a configured thread itself.
   */
  protected originOf(thread: number): { readonly own: number; readonly copy: number } {
    return { own: thread % this.threads, copy: Math.floor(thread / this.threads) };
  }

  /** Handles the end of an operation. `result` is its final `thread.work`. */
  onEnded(_thread: number, _op: OpSpec, _how: Ending, _result: object | null): void {
    // Most workloads do not depend on the outcomes of their operations.
  }

  /** True if the workload was stopped, or has reached `endAtUs` and is not continued. An `endAtUs` of 0 means no end. */
  protected isOver(endAtUs: number, nowUs: number): boolean {
    return this.stopped || (!this.continued && endAtUs > 0 && nowUs >= endAtUs);
  }

  /** Returns a new workload with the same spec, in its initial state. `clone` fills in the counters. */
  protected abstract fresh(place: WorkloadContext): Workload;

  clone(): Workload {
    const copy = this.fresh(this.context);
    copy.issued = this.issued;
    copy.acked = this.acked;
    copy.failed = this.failed;
    copy.unknown = this.unknown;
    copy.inFlight = this.inFlight;
    copy.active = this.active;
    copy.threadsAtBarrier = this.threadsAtBarrier;
    copy.released = this.released;
    copy.closing = this.closing;
    copy.stopped = this.stopped;
    copy.continued = this.continued;
    copy.loadFactor = this.loadFactor;
    copy.loadFactorChanges = this.loadFactorChanges;
    copy.hasBegun = this.hasBegun;
    copy.activeAdded = this.activeAdded;
    return copy;
  }

  /** Returns the workload that a restarted client begins with. */
  afterRestart(run: number): Workload {
    const next = this.fresh({ ...this.context, run });
    next.stopped = this.stopped;
    next.continued = this.continued;
    next.loadFactor = this.loadFactor;
    return next;
  }

  row(process: ProcessId): WorkloadRow {
    const { id, says, issued, acked, failed, unknown, inFlight, total } = this;
    return { id, process, says, issued, acked, failed, unknown, inFlight, total: this.continued ? 0 : total };
  }
}
