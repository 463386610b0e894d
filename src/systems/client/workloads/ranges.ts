import { AssertionError } from '../../../base/assert.ts';
import type { Rng } from '../../../base/rng.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { valueOf, VALUES_PER_RUN } from '../keys.ts';
import type { SingleSpec } from '../operations/single.ts';
import { DONE, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/** The ranges workload. Operations arrive at random, and choose a key range by its weights. Each thread has one key in each range. */
export interface RangesSpec extends WorkloadBase {
  readonly kind: 'ranges';
  readonly ranges: readonly { readonly from: string; readonly puts: number; readonly gets: number }[];
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
  readonly valueBytes: number;
}

export class RangesWorkload extends Workload {
  readonly total = 0;
  private readonly spec: RangesSpec;
  private readonly weight: number;

  constructor(spec: RangesSpec, place: WorkloadContext) {
    super(spec, place);
    this.spec = spec;
    this.weight = spec.ranges.reduce((sum, { puts, gets }) => sum + puts + gets, 0);
  }

  get says(): WorkloadStatement {
    return ['workload.ranges', this.spec.threads, this.spec.ranges.length];
  }

  next(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { spec, context } = this;
    if (this.isOver(spec.endAtUs, nowUs)) return DONE;
    let draw = rng().below(this.weight);
    for (const { from, puts, gets } of spec.ranges) {
      if (draw < puts + gets) {
        // `!` is the first visible character, so the key sorts before any longer boundary that begins with `from`.
        const { own, copy } = this.originOf(thread);
        const key = `${from}!${context.firstThread + own}${copy === 0 ? '' : `.${copy}`}`;
        const value =
          draw < gets ? null : valueOf(key, context.run * VALUES_PER_RUN + opsStarted + 1, spec.valueBytes);
        const op: SingleSpec = { op: value === null ? 'get' : 'put', key, value };
        return { type: 'op', op };
      }
      draw -= puts + gets;
    }
    throw new AssertionError(`workload ${spec.id} needs a weight`);
  }

  protected override get hasArrivals(): boolean {
    return true;
  }

  override get staggersStart(): boolean {
    return true;
  }

  protected fresh(place: WorkloadContext): Workload {
    return new RangesWorkload(this.spec, place);
  }
}
