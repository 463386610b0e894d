import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { assert } from '../../../base/assert.ts';
import { keyOf, valueOf, VALUES_PER_RUN } from '../keys.ts';
import type { SingleSpec } from '../operations/single.ts';
import { DONE, BARRIER, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/**
 * The counter workload. For each of its keys, a thread puts v, at once puts v+1, and reads the key back. That gives two writes close
 * together in a known order. With `pauseBetweenUs` there are two phases instead: the threads put v to every key, wait for each other and
 * pause, and then put v+1 and read every key.
 */
export interface CounterSpec extends WorkloadBase {
  readonly kind: 'counter';
  readonly keys: number;
  /** Mean pause of a thread after each operation; 0: none. */
  readonly thinkUs: number;
  readonly pauseBetweenUs: number;
  readonly readBack: boolean;
  readonly valueBytes: number;
}

/** The counter workload never gives up an operation, so that every key ends at v+1. */
export class CounterWorkload extends Workload {
  private readonly spec: CounterSpec;

  constructor(spec: CounterSpec, place: WorkloadContext) {
    super(spec, place);
    assert(spec.keys >= 1, `workload ${spec.id} needs keys`);
    this.spec = spec;
  }

  override get barrierPauseUs(): number {
    return this.spec.pauseBetweenUs;
  }

  get total(): number {
    return this.threads * planned(this.spec);
  }

  get says(): WorkloadStatement {
    const { threads, keys, readBack } = this.spec;
    return ['workload.counter', threads, keys, readBack ? 1 : 0];
  }

  next(thread: number, opsStarted: number): ThreadStep {
    const { spec } = this;
    if (thread >= this.threads) return this.nextExtraPut(thread, opsStarted);
    if (opsStarted >= planned(spec)) return this.continued ? this.nextExtraPut(thread, opsStarted) : DONE;
    const hasPhases = spec.pauseBetweenUs > 0;
    if (hasPhases && opsStarted === spec.keys && !this.released) return BARRIER;
    const perKey = (hasPhases ? 1 : 2) + (spec.readBack ? 1 : 0);
    const first = hasPhases && opsStarted < spec.keys;
    const opIndex = hasPhases ? opsStarted - spec.keys : opsStarted;
    const key = keyOf(this.context.firstThread + thread, first ? opsStarted : Math.floor(opIndex / perKey));
    const step = (opIndex % perKey) + (hasPhases ? 1 : 0);
    if (!first && step === 2) return move({ op: 'get', key, value: null });
    const value = valueOf(key, this.context.run * 2 + (first || step === 0 ? 1 : 2), spec.valueBytes);
    return move({ op: 'put', key, value });
  }

  override get retriesForever(): boolean {
    return true;
  }

  /**
   * Returns the next put of a thread that the load factor added, or that continues after its planned operations. Such a thread writes
   * increasing values to its keys in turn.
   */
  private nextExtraPut(thread: number, opsStarted: number): ThreadStep {
    const { spec, context } = this;
    const { own, copy } = this.originOf(thread);
    const key = keyOf(context.firstThread + own, copy * spec.keys + (opsStarted % spec.keys));
    return move({
      op: 'put',
      key,
      value: valueOf(key, (context.run + 1) * VALUES_PER_RUN + opsStarted, spec.valueBytes),
    });
  }

  protected fresh(place: WorkloadContext): Workload {
    return new CounterWorkload(this.spec, place);
  }
}

function move(op: SingleSpec): ThreadStep {
  return { type: 'op', op };
}

function planned(spec: CounterSpec): number {
  return spec.keys * (spec.readBack ? 3 : 2);
}
