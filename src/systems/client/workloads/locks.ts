import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { keyOf } from '../keys.ts';
import type { Ending } from '../operation.ts';
import type { CasResult, CasSpec } from '../operations/cas.ts';
import type { SingleResult, SingleSpec } from '../operations/single.ts';
import { DONE, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/**
 * The locks workload, in which threads compete for locks that are stored as keys. A compare-and-swap from free to the thread's name
 * acquires a lock, and one back to free releases it. All writers use atomic mode, so a lock has one holder at a time (tikv#13573).
 */
export interface LocksSpec extends WorkloadBase {
  readonly kind: 'locks';
  readonly locks: number;
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each operation. */
  readonly thinkUs: number;
}

const FREE = 'free';

/** What a client thread knows about the lock that it competes for. */
interface LockView {
  readonly lock: number;
  /** The value that the thread wrote to acquire the lock, or '' if it does not hold it. */
  readonly held: string;
  /** The value that the thread expects the lock's key to have while the lock is free. It is null if the key was never written. */
  readonly free: string | null;
  /**
   * After a swap with an unknown outcome, the value that the lock has if the thread holds it; otherwise ''. The thread reads the lock to
   * find out.
   */
  readonly unconfirmedValue: string;
}

export class LocksWorkload extends Workload {
  readonly total = 0;
  private readonly spec: LocksSpec;
  /** By thread, what it knows about its lock. A thread has no entry until one of its operations has an outcome. */
  private views = new Map<number, LockView>();

  constructor(spec: LocksSpec, place: WorkloadContext) {
    super(spec, place);
    this.spec = spec;
  }

  get says(): WorkloadStatement {
    const { threads, locks } = this.spec;
    return ['workload.locks', threads, locks];
  }

  next(thread: number, opsStarted: number, nowUs: number): ThreadStep {
    if (this.isOver(this.spec.endAtUs, nowUs)) return DONE;
    const { lock, held, free, unconfirmedValue } = this.viewOf(thread);
    const key = keyOf(this.context.firstThread, lock);
    if (unconfirmedValue !== '') {
      const read: SingleSpec = { op: 'get', key, value: null };
      return { type: 'op', op: read };
    }
    const swap: CasSpec =
      held === ''
        ? { op: 'cas', key, expected: free, value: `thread ${thread}, ${this.context.run}.${opsStarted}` }
        : { op: 'cas', key, expected: held, value: FREE };
    return { type: 'op', op: swap };
  }

  override onEnded(thread: number, op: CasSpec, how: Ending, result: object | null): void {
    const view = this.viewOf(thread);
    if (how === 'unknown') {
      this.views.set(thread, { ...view, unconfirmedValue: op.value === FREE ? view.held : op.value });
      return;
    }
    if (how !== 'acked' || result === null) return;
    if (view.unconfirmedValue !== '') {
      const { value } = result as SingleResult;
      const isOwnValue = value === view.unconfirmedValue;
      this.views.set(thread, {
        ...view,
        unconfirmedValue: '',
        held: isOwnValue ? view.unconfirmedValue : '',
        free: freeOf(value),
      });
      return;
    }
    const { swapped, previous } = result as CasResult;
    if (!swapped) this.views.set(thread, { ...view, held: '', free: freeOf(previous) });
    else if (op.value === FREE) this.views.set(thread, { ...view, held: '', free: FREE });
    else this.views.set(thread, { ...view, held: op.value });
  }

  override clone(): Workload {
    const copy = super.clone() as LocksWorkload;
    copy.views = new Map(this.views);
    return copy;
  }

  /** True if the thread holds or may hold its lock, which it must release before a lower load factor stops it. */
  protected override mustContinue(thread: number): boolean {
    const { held, unconfirmedValue } = this.viewOf(thread);
    return held !== '' || unconfirmedValue !== '';
  }

  protected fresh(place: WorkloadContext): Workload {
    return new LocksWorkload(this.spec, place);
  }

  private viewOf(thread: number): LockView {
    return (
      this.views.get(thread) ?? { lock: thread % this.spec.locks, held: '', free: null, unconfirmedValue: '' }
    );
  }
}

/** Returns the value to expect of a free lock: null if the key was never written, and otherwise `FREE`. */
function freeOf(seen: string | null): string | null {
  return seen === null ? null : FREE;
}
