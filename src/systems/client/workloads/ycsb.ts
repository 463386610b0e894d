import { assert } from '../../../base/assert.ts';
import type { Rng } from '../../../base/rng.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { exponential } from '../../../sim/exponential.ts';
import { valueOf } from '../keys.ts';
import type { Ending } from '../operation.ts';
import type { SingleSpec } from '../operations/single.ts';
import type { OpSpec } from '../client-thread.ts';
import { DONE, BARRIER, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';
import { hashOf, ScrambledZipfian, SkewedLatest } from '../zipf.ts';

/** YCSB's core workloads over one table of records (`CoreWorkload` in github.com/brianfrankcooper/YCSB). */
export interface YcsbSpec extends WorkloadBase {
  readonly kind: 'ycsb';
  readonly mix: 'a' | 'b' | 'c' | 'd' | 'f';
  /** The number of records that are loaded before the mix begins. */
  readonly records: number;
  readonly fields: number;
  readonly fieldBytes: number;
  /** The total number of operations after the load phase, or 0 for no limit. */
  readonly operations: number;
  /** The time after which no operation begins, or 0 for no limit. */
  readonly endAtUs: number;
  /** The target rate of all threads together. With 0, each thread sends its next operation as soon as it has a response (closed loop). */
  readonly targetOpsPerS: number;
  /** The spacing of operations: `even` is YCSB's throttle, and `random` is an open loop with Poisson arrivals. */
  readonly arrivals: 'even' | 'random';
}

/** By mix, the percentage of reads. The rest are updates, inserts (d) or read-modify-writes (f). */
const READ_PERCENT = { a: 50, b: 95, c: 100, d: 95, f: 50 } as const;
/**
 * The number of inserts that the table of record popularities covers in YCSB workload D. After more inserts, the oldest records are no
 * longer read.
 */
const INSERTS_MAX = 20_000;
const VALUES_PER_THREAD = 100_000_000;
const WRITERS_PER_COPY = 100_000;

/** A thread's state between two calls of `next`: loading, running the mix, or about to write the key of a read-modify-write. */
type Step = 'load' | 'run' | { readonly write: string };

/** The popularity distributions. They are computed once from the spec and never change, so clones share them. */
interface Distributions {
  readonly zipfian: ScrambledZipfian;
  readonly latest: SkewedLatest | null;
}

export class YcsbWorkload extends Workload {
  private readonly spec: YcsbSpec;
  private readonly distributions: Distributions;
  private steps: Record<number, Step> = {};
  /** The number of records that exist or are being inserted. */
  private inserted: number;
  /** The number of records that read operations may assume to exist. */
  private readable: number;
  /** The number of operations begun after the load phase. */
  private operationsBegun = 0;

  constructor(spec: YcsbSpec, place: WorkloadContext, tables: Distributions = tablesOf(spec)) {
    super(spec, place);
    assert(spec.records >= 1, `workload ${spec.id} needs records`);
    this.spec = spec;
    this.distributions = tables;
    this.inserted = spec.records;
    this.readable = spec.records;
  }

  get total(): number {
    const { operations, records } = this.spec;
    return operations === 0 ? 0 : records + operations;
  }

  override get loadsFirst(): boolean {
    return true;
  }

  get says(): WorkloadStatement {
    const { mix, threads, records, targetOpsPerS } = this.spec;
    return ['workload.ycsb', mix, threads, records, targetOpsPerS];
  }

  next(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { spec } = this;
    const step = this.steps[thread] ?? (thread < spec.threads ? 'load' : 'run');
    if (step === 'load') {
      const record = thread + opsStarted * spec.threads;
      if (record < spec.records) return this.put(ycsbKey(record), thread, opsStarted);
      if (!this.released) return BARRIER;
      this.steps[thread] = 'run';
    } else if (step !== 'run') {
      this.steps[thread] = 'run';
      return this.put(step.write, thread, opsStarted);
    }
    const isQuotaReached = !this.continued && spec.operations > 0 && this.operationsBegun >= spec.operations;
    if (isQuotaReached || this.isOver(spec.endAtUs, nowUs)) return DONE;
    this.operationsBegun++;
    return this.mixed(thread, opsStarted, rng());
  }

  private mixed(thread: number, opsStarted: number, rng: Rng): ThreadStep {
    const { mix } = this.spec;
    const reads = rng.below(100) < READ_PERCENT[mix];
    if (mix === 'd' && !reads) return this.put(ycsbKey(this.inserted++), thread, opsStarted);
    const { latest, zipfian } = this.distributions;
    const record = latest === null ? zipfian.next(rng) : latest.next(this.readable, rng);
    const key = ycsbKey(record);
    if (!reads && mix !== 'f') return this.put(key, thread, opsStarted);
    if (!reads) this.steps[thread] = { write: key };
    return move({ op: 'get', key, value: null });
  }

  /** Returns a put with a unique value, from which a checker can identify the writer. */
  private put(key: string, thread: number, opsStarted: number): ThreadStep {
    const { spec, context } = this;
    const { own, copy } = this.originOf(thread);
    const writer = copy * WRITERS_PER_COPY + context.run * spec.threads + own;
    const value = valueOf(key, writer * VALUES_PER_THREAD + opsStarted + 1, spec.fields * spec.fieldBytes);
    return move({ op: 'put', key, value });
  }

  override nextDueUs(thread: number, dueUs: number, nowUs: number, rng: () => Rng): number {
    const { targetOpsPerS, arrivals } = this.spec;
    // The load phase is not throttled.
    if (targetOpsPerS === 0 || !this.released) return nowUs;
    // A read-modify-write is one operation, so its write follows without a pause (`ClientThread` in YCSB).
    if (this.mustContinue(thread)) return dueUs;
    const pauseUs = this.pauseUs;
    // The pause counts from the last due time, so a thread that is late catches up.
    return dueUs + (arrivals === 'random' ? exponential(rng(), pauseUs) : pauseUs);
  }

  /**
   * In YCSB workload D, lets reads choose from one more record after an acknowledged insert. This approximates waiting for all earlier
   * inserts, since those in flight are the newest few.
   */
  override onEnded(_thread: number, op: OpSpec, how: Ending): void {
    const { mix, records } = this.spec;
    if (mix !== 'd' || op.op !== 'put' || how !== 'acked' || this.inserted === records) return;
    this.readable = Math.min(this.inserted, this.readable + 1);
  }

  override clone(): Workload {
    const copy = super.clone() as YcsbWorkload;
    copy.steps = { ...this.steps };
    copy.inserted = this.inserted;
    copy.readable = this.readable;
    copy.operationsBegun = this.operationsBegun;
    return copy;
  }

  protected override get plannedPauseUs(): number {
    const { targetOpsPerS, threads } = this.spec;
    return targetOpsPerS === 0 ? 0 : Math.floor((threads * US_PER_S) / targetOpsPerS);
  }

  protected override get hasArrivals(): boolean {
    return true;
  }

  protected override get isPrepared(): boolean {
    return this.released;
  }

  /** True between the read and the write of a read-modify-write. */
  protected override mustContinue(thread: number): boolean {
    return typeof this.steps[thread] === 'object';
  }

  protected fresh(place: WorkloadContext): Workload {
    return new YcsbWorkload(this.spec, place, this.distributions);
  }
}

function tablesOf(spec: YcsbSpec): Distributions {
  return {
    zipfian: new ScrambledZipfian(spec.records),
    latest: spec.mix === 'd' ? new SkewedLatest(spec.records + INSERTS_MAX) : null,
  };
}

/** Returns the key of a record. Record numbers are hashed, so that successive inserts spread over all Regions. */
export function ycsbKey(record: number): string {
  return `user${hashOf(record).decimal()}`;
}

function move(op: SingleSpec): ThreadStep {
  return { type: 'op', op };
}
