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
  /** Records loaded before the mix begins. */
  readonly records: number;
  readonly fields: number;
  readonly fieldBytes: number;
  /** Operations of all threads after the load, 0: no end. */
  readonly operations: number;
  /** No operation begins after this, 0: no end. */
  readonly endAtUs: number;
  /** Operations per second of all threads together; 0: each thread as fast as it is answered (closed loop). */
  readonly targetOpsPerS: number;
  /** `even`: YCSB's throttle. `random`: an open loop, arrivals of a Poisson process. */
  readonly arrivals: 'even' | 'random';
}

/** Of a hundred operations: reads; the rest are updates, inserts (d) or reads followed by a write of the same key (f). */
const READ_PERCENT = { a: 50, b: 95, c: 100, d: 95, f: 50 } as const;
/** Of these inserts the popularity table of `d` knows; with more, the oldest records are not read. */
const INSERTS_MAX = 20_000;
const VALUES_PER_THREAD = 100_000_000;
const WRITERS_PER_COPY = 100_000;

/** What a thread does between two calls of `next`. */
type Step = 'load' | 'run' | { readonly write: string };

/** What clones share: made once from the spec, and never changed. */
interface Tables {
  readonly zipfian: ScrambledZipfian;
  readonly latest: SkewedLatest | null;
}

export class YcsbWorkload extends Workload {
  private readonly spec: YcsbSpec;
  private readonly tables: Tables;
  private steps: Record<number, Step> = {};
  /** Records that exist or are being inserted, and those that every reader may take for existing. */
  private inserted: number;
  private known: number;
  /** Operations begun after the load. */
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

  /** A record whose every version is different: a checker can tell who wrote it. */
  private put(key: string, thread: number, made: number): Move {
    const { spec, place } = this;
    const { own, copy } = this.originOf(thread);
    const writer = copy * WRITERS_PER_COPY + place.run * spec.threads + own;
    const value = valueOf(key, writer * VALUES_PER_THREAD + made + 1, spec.fields * spec.fieldBytes);
    return move({ op: 'put', key, value });
  }

  override nextDueUs(dueUs: number, nowUs: number, rng: () => Rng): number {
    const { targetOpsPerS, arrivals } = this.spec;
    // The load, and the second half of a read-modify-write, wait for nothing.
    if (targetOpsPerS === 0 || !this.released) return nowUs;
    const everyUs = this.pauseUs;
    // A thread that is late catches up.
    return dueUs + (arrivals === 'random' ? exponential(rng(), everyUs) : everyUs);
  }

  /** An insert counts for readers once all before it are there too, nearly: those in flight are the newest few. */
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

/** Record numbers are hashed, so that successive inserts go to all Regions. */
export function ycsbKey(record: number): string {
  return `user${hashOf(record).decimal()}`;
}

function move(op: SingleSpec): Move {
  return { type: 'op', op };
}
