import { assert } from '../../base/assert.ts';
import type { Rng } from '../../base/rng.ts';
import type { WorkloadRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { WorkloadStatement } from '../../model/words/workloads.ts';
import { exponential } from '../../sim/exponential.ts';
import type { Ending } from './operation.ts';
import type { OpSpec } from './slot.ts';

/** What every workload's spec has: the same shape as in a scenario document. */
export interface WorkloadBase {
  readonly kind: string;
  readonly id: string;
  readonly threads: number;
  readonly startAtUs: number;
  /** 0 or absent: never. */
  readonly endAtUs?: number;
  /** The mean pause of a thread. */
  readonly thinkUs?: number;
}

/**
 * A higher load shortens a thread's pauses down to these, and adds threads for the rest of its factor. A pause that begins with the answer
 * must stay far above the latency, or the rate would fall short. Arrivals go on during an operation, so they may be closer.
 */
const PAUSE_MIN_US = 200 * US_PER_MS;
const ARRIVAL_GAP_MIN_US = 10 * US_PER_MS;

/** What a thread does next. */
export type Move =
  | { readonly type: 'op'; readonly op: OpSpec }
  /** Waits until all threads have come here, and then for `meetingUs`. */
  | { readonly type: 'meet' }
  | { readonly type: 'done' };

export const MEET: Move = { type: 'meet' };
export const DONE: Move = { type: 'done' };
/** The thread does nothing, and asks again a little later. */
const IDLE = { type: 'idle' } as const;

/** Where a workload stands among those of its client. */
export interface WorkloadPlace {
  /** Number of its first thread among all threads of the client: keys of its workloads never collide. */
  readonly firstThread: number;
  /** Restarts of the client process so far: what it writes again has new values. */
  readonly run: number;
  /** The tables that the run began with; absent in a document without any. */
  readonly tables?: readonly Table[] | undefined;
}

/** One workload of a client: its plan (each kind's own), its counters, and how far its threads are together. */
export abstract class Workload {
  readonly id: string;
  readonly threads: number;
  readonly startAtUs: number;
  readonly place: WorkloadPlace;
  issued = 0;
  acked = 0;
  failed = 0;
  unknown = 0;
  inFlight = 0;
  /** Threads that are not done. */
  active: number;
  /** Threads waiting for the others; they may go on once `released`. */
  meeting = 0;
  released = false;
  /** All threads are done: the timestamp that closes the workload is asked for, then traced. */
  closing = false;
  /** An operator has ended it before its time. */
  stopped = false;
  /** It goes on past the end of its plan. */
  continued = false;
  /** The factor on its rate (`setLoad`), and how often that has changed. */
  times = 1;
  changes = 0;
  hasBegun = false;
  /** Those of the active threads that the factor has added. They are numbered from `threads` on. */
  activeAdded = 0;
  private readonly plan: WorkloadBase;

  constructor(spec: WorkloadBase, place: WorkloadPlace) {
    assert(spec.threads >= 1, `workload ${spec.id} needs threads`);
    this.id = spec.id;
    this.threads = spec.threads;
    this.startAtUs = spec.startAtUs;
    this.place = place;
    this.plan = spec;
    this.active = spec.threads;
  }

  /** Planned operations, 0 when endless. */
  abstract readonly total: number;
  abstract readonly says: WorkloadStatement;
  /** True: its operations are tried until they succeed. */
  get patient(): boolean {
    return false;
  }

  /** True: threads begin spread over time, as arrivals would; false: all at once. */
  get spread(): boolean {
    return false;
  }

  /** True: until its threads meet, they only load data. */
  get loadsFirst(): boolean {
    return false;
  }

  /** Pause after all threads have met. */
  get meetingUs(): number {
    return 0;
  }

  /** The next move of thread `thread` (from 0), which has made `made` operations. */
  abstract next(thread: number, made: number, nowUs: number, rng: () => Rng): Move;

  /** Like `next`, but a thread that the factor does not need is idle or done. */
  moveOf(thread: number, made: number, nowUs: number, rng: () => Rng): Move | typeof IDLE {
    const isAdded = thread >= this.threads;
    if ((isAdded || this.times === 0) && !this.mustGoOn(thread)) {
      if (isAdded && (thread >= this.threadsAt(this.times) || this.active === this.activeAdded)) return DONE;
      const isWaiting = isAdded ? !this.isPrepared : !this.isOver(this.plan.endAtUs ?? 0, nowUs);
      if (isWaiting) return IDLE;
    }
    return this.next(thread, made, nowUs, rng);
  }

  /** When a thread whose last operation was due at `dueUs` acts again. An arrival that found its thread busy is due at once. */
  nextDueUs(dueUs: number, nowUs: number, rng: () => Rng): number {
    if (this.plannedPauseUs === 0) return nowUs;
    return Math.max(nowUs, (this.hasArrivals ? dueUs : nowUs) + exponential(rng(), this.pauseUs));
  }

  /** The number of its threads under a factor: a multiple of `threads`. */
  threadsAt(times: number): number {
    const leastUs = this.hasArrivals ? ARRIVAL_GAP_MIN_US : PAUSE_MIN_US;
    const shorterMax = Math.max(1, Math.floor(this.plannedPauseUs / leastUs));
    return this.threads * Math.max(1, Math.ceil(times / shorterMax));
  }

  /** The mean pause of a thread under the present factor. */
  protected get pauseUs(): number {
    const { times, plannedPauseUs } = this;
    if (times <= 1) return plannedPauseUs;
    return Math.floor((plannedPauseUs * this.threadsAt(times)) / (this.threads * times));
  }

  protected get plannedPauseUs(): number {
    return this.plan.thinkUs ?? 0;
  }

  /** True: a pause counts from when the last operation was due. False: from its answer. */
  protected get hasArrivals(): boolean {
    return false;
  }

  /** False while its own threads write the data that the others need. */
  protected get isPrepared(): boolean {
    return true;
  }

  /** True if the thread is in the middle of something that a lower load must not interrupt. */
  protected mustGoOn(_thread: number): boolean {
    return false;
  }

  /** An added thread works like one of the workload's own, but on keys of its own: `copy` counts from 1, and is 0 for that own thread. */
  protected originOf(thread: number): { readonly own: number; readonly copy: number } {
    return { own: thread % this.threads, copy: Math.floor(thread / this.threads) };
  }

  /** An operation of it ended; `result` is what its kind left in `slot.work`. */
  onEnded(_thread: number, _op: OpSpec, _how: Ending, _result: object | null): void {
    // Most plans do not depend on how operations end.
  }

  /** `endAtUs` is 0 for a plan without an end. */
  protected isOver(endAtUs: number, nowUs: number): boolean {
    return this.stopped || (!this.continued && endAtUs > 0 && nowUs >= endAtUs);
  }

  /** A fresh one of the same plan; `clone` fills in the counters. */
  protected abstract fresh(place: WorkloadPlace): Workload;

  clone(): Workload {
    const copy = this.fresh(this.place);
    copy.issued = this.issued;
    copy.acked = this.acked;
    copy.failed = this.failed;
    copy.unknown = this.unknown;
    copy.inFlight = this.inFlight;
    copy.active = this.active;
    copy.meeting = this.meeting;
    copy.released = this.released;
    copy.closing = this.closing;
    copy.stopped = this.stopped;
    copy.continued = this.continued;
    copy.times = this.times;
    copy.changes = this.changes;
    copy.hasBegun = this.hasBegun;
    copy.activeAdded = this.activeAdded;
    return copy;
  }

  /** What a restarted client begins with. */
  anew(run: number): Workload {
    const next = this.fresh({ ...this.place, run });
    next.stopped = this.stopped;
    next.continued = this.continued;
    next.times = this.times;
    return next;
  }

  row(process: ProcessId): WorkloadRow {
    const { id, says, issued, acked, failed, unknown, inFlight, total } = this;
    return { id, process, says, issued, acked, failed, unknown, inFlight, total: this.continued ? 0 : total };
  }
}
