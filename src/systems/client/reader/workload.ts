import type { Rng } from '../../../base/rng.ts';
import type { StoreId } from '../../../model/ids.ts';
import type { Labels } from '../../../model/placement/labels.ts';
import type { ReadPolicy } from '../../../model/reads.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import type { TxnSpec } from '../operations/txn-program.ts';
import { DONE, Workload } from '../workload.ts';
import type { Move, WorkloadBase, WorkloadPlace } from '../workload.ts';
import { accountKey } from '../workloads/bank.ts';

/** A `reads` workload, with its part of the bank filled in. */
export interface ReadsSpec extends WorkloadBase, ReadPolicy {
  readonly kind: 'reads';
  /** What `closest-replicas` matches. */
  readonly labels: Labels;
  readonly firstAccount: number;
  readonly accounts: number;
  /** Accounts that are read at one timestamp; 0: all. */
  readonly keys: number;
  /** 0: never. */
  readonly endAtUs: number;
  readonly thinkUs: number;
}

/** A transaction that only reads. */
export interface ReadSpec extends TxnSpec {
  /** The replica whose own answer is wanted; 0: the reader chooses. */
  readonly pinned: StoreId;
  /** As it was when the read began. */
  readonly policy: ReadPolicy;
}

export class ReadsWorkload extends Workload {
  readonly total = 0;

  constructor(
    private spec: ReadsSpec,
    place: WorkloadPlace,
  ) {
    super(spec, place);
  }

  get policy(): ReadPolicy {
    return this.spec;
  }

  /** The moment that it is to read lies before the run, and it has not ended. */
  isTooEarly(nowUs: number): boolean {
    const { stalenessUs, bounded, endAtUs } = this.spec;
    return !bounded && nowUs < stalenessUs && !this.isOver(endAtUs, nowUs);
  }

  change(policy: Partial<ReadPolicy>): void {
    this.spec = { ...this.spec, ...policy };
  }

  override get spread(): boolean {
    return this.spec.stalenessUs > 0;
  }

  get says(): WorkloadStatement {
    const { threads, keys, accounts } = this.spec;
    return ['workload.reads', threads, keys || accounts, accounts];
  }

  /** Reads neighbouring accounts from a random one on, around the end of its part. */
  next(_thread: number, _made: number, nowUs: number, rng: () => Rng): Move {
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
      ...{ op: 'txn', purpose: ['bank.read', reads.length], reads, program: { type: 'read' } },
      ...{
        lockTtlMs: 0,
        asyncCommit: false,
        keepAlive: false,
        pinned,
        policy: this.spec,
        isOfPast: this.spec.stalenessUs > 0,
      },
    };
  }

  override nextDueUs(dueUs: number, nowUs: number, rng: () => Rng): number {
    // Its reader holds the timer back for as long as that lasts.
    if (this.isTooEarly(nowUs)) return nowUs + 1;
    return super.nextDueUs(dueUs, nowUs, rng);
  }

  protected fresh(place: WorkloadPlace): Workload {
    return new ReadsWorkload(this.spec, place);
  }
}
