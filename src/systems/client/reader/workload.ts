import type { Rng } from '../../../base/rng.ts';
import type { StoreId } from '../../../model/ids.ts';
import type { Labels } from '../../../model/placement/labels.ts';
import type { ReadPolicy } from '../../../model/reads.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import type { TxnSpec } from '../operations/txn-program.ts';
import { DONE, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';
import { accountKey } from '../workloads/bank.ts';

/** The spec of a `reads` workload, including the range of bank accounts that it reads. */
export interface ReadsSpec extends WorkloadBase, ReadPolicy {
  readonly kind: 'reads';
  /** The labels that `closest-replicas` matches against those of the stores. */
  readonly labels: Labels;
  readonly firstAccount: number;
  readonly accounts: number;
  /** The number of accounts that are read at one timestamp, or 0 for all. */
  readonly keys: number;
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
}

/** A read-only transaction. */
export interface ReadSpec extends TxnSpec {
  /** The store whose replica must serve the read, or 0 to let the client choose. */
  readonly pinned: StoreId;
  /** The read policy at the time when the read began. */
  readonly policy: ReadPolicy;
}

export class ReadsWorkload extends Workload {
  readonly total = 0;

  constructor(
    private spec: ReadsSpec,
    place: WorkloadContext,
  ) {
    super(spec, place);
  }

  get policy(): ReadPolicy {
    return this.spec;
  }

  /** True if a stale read must wait, because its timestamp would be from before the run began. False once the workload has ended. */
  isTooEarly(nowUs: number): boolean {
    const { stalenessUs, bounded, endAtUs } = this.spec;
    return !bounded && nowUs < stalenessUs && !this.isOver(endAtUs, nowUs);
  }

  change(policy: Partial<ReadPolicy>): void {
    this.spec = { ...this.spec, ...policy };
  }

  override get staggersStart(): boolean {
    return this.spec.stalenessUs > 0;
  }

  get says(): WorkloadStatement {
    const { threads, keys, accounts } = this.spec;
    return ['workload.reads', threads, keys || accounts, accounts];
  }

  /** Returns a read of consecutive accounts. It starts at a random one, and wraps around at the end of the workload's range. */
  next(_thread: number, _made: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { firstAccount, accounts, keys, endAtUs } = this.spec;
    if (this.isOver(endAtUs, nowUs)) return DONE;
    const from = keys === 0 ? 0 : rng().below(accounts);
    const reads = Array.from({ length: keys || accounts }, (_, i) =>
      accountKey(firstAccount + ((from + i) % accounts)),
    );
    return { type: 'op', op: this.readOf(reads, 0) };
  }

  readOf(reads: readonly string[], pinned: StoreId): ReadSpec {
    return {
      op: 'txn',
      purpose: ['bank.read', reads.length],
      reads,
      program: { type: 'read' },
      lockTtlMs: 0,
      asyncCommit: false,
      keepAlive: false,
      pinned,
      policy: this.spec,
      isOfPast: this.spec.stalenessUs > 0,
    };
  }

  override nextDueUs(thread: number, dueUs: number, nowUs: number, rng: () => Rng): number {
    // A stale read's ts would precede the run's start. Return an immediate due time, which `ReaderActor` postpones until reads can begin.
    if (this.isTooEarly(nowUs)) return nowUs + 1;
    return super.nextDueUs(thread, dueUs, nowUs, rng);
  }

  protected fresh(place: WorkloadContext): Workload {
    return new ReadsWorkload(this.spec, place);
  }
}
