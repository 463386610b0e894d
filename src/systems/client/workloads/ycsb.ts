import { assert } from '../../../base/assert.ts';
import type { Rng } from '../../../base/rng.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { exponential } from '../../../sim/exponential.ts';
import { valueOf } from '../keys.ts';
import type { Ending } from '../operation.ts';
import type { SingleSpec } from '../operations/single.ts';
import type { OpSpec } from '../slot.ts';
import { DONE, MEET, Workload } from '../workload.ts';
import type { Move, WorkloadBase, WorkloadPlace } from '../workload.ts';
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
/** The number of inserts that the popularity table of mix `d` covers. After more inserts, the oldest records are no longer read. */
const INSERTS_MAX = 20_000;
const VALUES_PER_THREAD = 100_000_000;
const WRITERS_PER_COPY = 100_000;

/** A thread's state between two calls of `next`: loading, running the mix, or about to write the key of a read-modify-write. */
type Step = 'load' | 'run' | { readonly write: string };

/** The popularity distributions. They are computed once from the spec and never change, so clones share them. */
interface Tables {
  readonly zipfian: ScrambledZipfian;
  readonly latest: SkewedLatest | null;
}

export class YcsbWorkload extends Workload {
  private readonly spec: YcsbSpec;
  private readonly tables: Tables;
  private steps: Record<number, Step> = {};
  /** The number of records that exist or are being inserted. */
  private inserted: number;
  /** The number of records that readers may assume to exist. */
  private known: number;
  /** The number of operations begun after the load phase. */
  private begun = 0;

  constructor(spec: YcsbSpec, place: WorkloadPlace, tables: Tables = tablesOf(spec)) {
    super(spec, place);
    assert(spec.records >= 1, `workload ${spec.id} needs records`);
    this.spec = spec;
    this.tables = tables;
    this.inserted = spec.records;
    this.known = spec.records;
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

  next(thread: number, made: number, nowUs: number, rng: () => Rng): Move {
    const { spec } = this;
    const step = this.steps[thread] ?? (thread < spec.threads ? 'load' : 'run');
    if (step === 'load') {
      const record = thread + made * spec.threads;
      if (record < spec.records) return this.put(ycsbKey(record), thread, made);
      if (!this.released) return MEET;
      this.steps[thread] = 'run';
    } else if (step !== 'run') {
      this.steps[thread] = 'run';
      return this.put(step.write, thread, made);
    }
    const over = !this.continued && spec.operations > 0 && this.begun >= spec.operations;
    if (over || this.isOver(spec.endAtUs, nowUs)) return DONE;
    this.begun++;
    return this.mixed(thread, made, rng());
  }

  private mixed(thread: number, made: number, rng: Rng): Move {
    const { mix } = this.spec;
    const reads = rng.below(100) < READ_PERCENT[mix];
    if (mix === 'd' && !reads) return this.put(ycsbKey(this.inserted++), thread, made);
    const { latest, zipfian } = this.tables;
    const record = latest === null ? zipfian.next(rng) : latest.next(this.known, rng);
    const key = ycsbKey(record);
    if (!reads && mix !== 'f') return this.put(key, thread, made);
    if (!reads) this.steps[thread] = { write: key };
    return move({ op: 'get', key, value: null });
  }

  /** Returns a put with a unique value, from which a checker can identify the writer. */
  private put(key: string, thread: number, made: number): Move {
    const { spec, place } = this;
    const { own, copy } = this.originOf(thread);
    const writer = copy * WRITERS_PER_COPY + place.run * spec.threads + own;
    const value = valueOf(key, writer * VALUES_PER_THREAD + made + 1, spec.fields * spec.fieldBytes);
    return move({ op: 'put', key, value });
  }

  override nextDueUs(dueUs: number, nowUs: number, rng: () => Rng): number {
    const { targetOpsPerS, arrivals } = this.spec;
    // The load phase is not throttled.
    if (targetOpsPerS === 0 || !this.released) return nowUs;
    const everyUs = this.pauseUs;
    // The pause counts from the last due time, so a thread that is late catches up.
    return dueUs + (arrivals === 'random' ? exponential(rng(), everyUs) : everyUs);
  }

  /**
   * Makes one more record readable after an acknowledged put. This approximates waiting for all earlier inserts, since those in flight are
   * the newest few.
   */
  override onEnded(_thread: number, op: OpSpec, how: Ending): void {
    const { mix, records } = this.spec;
    if (mix !== 'd' || op.op !== 'put' || how !== 'acked' || this.inserted === records) return;
    this.known = Math.min(this.inserted, this.known + 1);
  }

  override clone(): Workload {
    const copy = super.clone() as YcsbWorkload;
    copy.steps = { ...this.steps };
    copy.inserted = this.inserted;
    copy.known = this.known;
    copy.begun = this.begun;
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

  protected fresh(place: WorkloadPlace): Workload {
    return new YcsbWorkload(this.spec, place, this.tables);
  }
}

function tablesOf(spec: YcsbSpec): Tables {
  return {
    zipfian: new ScrambledZipfian(spec.records),
    latest: spec.mix === 'd' ? new SkewedLatest(spec.records + INSERTS_MAX) : null,
  };
}

/** Returns the key of a record. Record numbers are hashed, so that successive inserts spread over all Regions. */
export function ycsbKey(record: number): string {
  return `user${hashOf(record).decimal()}`;
}

function move(op: SingleSpec): Move {
  return { type: 'op', op };
}
