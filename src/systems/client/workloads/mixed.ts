import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { assert } from '../../../base/assert.ts';
import type { Rng } from '../../../base/rng.ts';
import { keyOf, valueOf, VALUES_PER_RUN } from '../keys.ts';
import type { SingleSpec } from '../operations/single.ts';
import { DONE, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/**
 * The mixed workload. Operations arrive at random at each thread, and an arrival that finds its thread busy waits. The `keys` are divided
 * among the threads, so each key has one writer.
 */
export interface MixedSpec extends WorkloadBase {
  readonly kind: 'mixed';
  readonly keys: number;
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
  readonly readPercent: number;
  readonly deletePercent: number;
  readonly valueBytes: number;
}

export class MixedWorkload extends Workload {
  readonly total = 0;
  private readonly spec: MixedSpec;

  constructor(spec: MixedSpec, place: WorkloadContext) {
    super(spec, place);
    assert(spec.keys >= 1, `workload ${spec.id} needs keys`);
    this.spec = spec;
  }

  get says(): WorkloadStatement {
    const { threads, keys, readPercent, deletePercent } = this.spec;
    const putPercent = 100 - readPercent - deletePercent;
    return ['workload.mixed', threads, keys, putPercent, deletePercent, readPercent];
  }

  next(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { spec, context } = this;
    const { own, copy } = this.originOf(thread);
    const keys = Math.floor((spec.keys - own + spec.threads - 1) / spec.threads);
    if (keys <= 0 || this.isOver(spec.endAtUs, nowUs)) return DONE;
    const random = rng();
    const key = keyOf(context.firstThread + own, copy * keys + random.below(keys));
    const percentRoll = random.below(100);
    if (percentRoll < spec.readPercent) return move({ op: 'get', key, value: null });
    if (percentRoll < spec.readPercent + spec.deletePercent) return move({ op: 'delete', key, value: null });
    const value = valueOf(key, context.run * VALUES_PER_RUN + opsStarted + 1, spec.valueBytes);
    return move({ op: 'put', key, value });
  }

  protected override get hasArrivals(): boolean {
    return true;
  }

  override get staggersStart(): boolean {
    return true;
  }

  protected fresh(place: WorkloadContext): Workload {
    return new MixedWorkload(this.spec, place);
  }
}

function move(op: SingleSpec): ThreadStep {
  return { type: 'op', op };
}
