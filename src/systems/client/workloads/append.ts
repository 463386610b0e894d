import type { Rng } from '../../../base/rng.ts';
import { APPEND_LIST_TABLE_ID, recordKey } from '../../../model/record-key.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import type { TxnSpec } from '../operations/txn-program.ts';
import { DONE, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/** Jepsen's list-append test: each transaction reads some lists and appends to some. All such workloads share their lists. */
export interface AppendSpec extends WorkloadBase {
  readonly kind: 'append';
  readonly lists: number;
  readonly steps: number;
  readonly appendPercent: number;
  readonly rotateAfter: number;
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
  readonly lockTtlMs: number;
  readonly asyncCommit: boolean;
  readonly onePc: boolean;
}

/**
 * The distance between the row ids of lists. After every `rotateAfter` transactions, each list is replaced by a new one at the next row id.
 * The distance is large, so that a Region boundary between two lists also separates their replacements.
 */
const SPACING = 1_000_000;

export class AppendWorkload extends Workload {
  readonly total = 0;
  private readonly spec: AppendSpec;

  constructor(spec: AppendSpec, place: WorkloadContext) {
    super(spec, place);
    this.spec = spec;
  }

  get says(): WorkloadStatement {
    return ['workload.append', this.threads, this.spec.lists];
  }

  next(_thread: number, _made: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { spec } = this;
    if (this.isOver(spec.endAtUs, nowUs)) return DONE;
    const random = rng();
    const rotations = Math.floor(this.issued / spec.rotateAfter);
    const steps = Array.from({ length: 1 + random.below(spec.steps) }, () => ({
      key: recordKey(APPEND_LIST_TABLE_ID, random.below(spec.lists) * SPACING + rotations),
      appends: random.below(100) < spec.appendPercent,
    }));
    const appends = steps.filter((step) => step.appends).length;
    const op: TxnSpec = {
      op: 'txn',
      purpose: ['append.steps', steps.length - appends, appends],
      // An append reads its list too.
      reads: [...new Set(steps.map(({ key }) => key))],
      program: { type: 'append', steps },
      lockTtlMs: spec.lockTtlMs,
      asyncCommit: spec.asyncCommit,
      onePc: spec.onePc,
      keepAlive: false,
    };
    return { type: 'op', op };
  }

  protected fresh(place: WorkloadContext): Workload {
    return new AppendWorkload(this.spec, place);
  }
}
