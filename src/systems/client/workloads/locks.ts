import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import { keyOf } from '../keys.ts';
import type { Ending } from '../operation.ts';
import type { CasResult, CasSpec } from '../operations/cas.ts';
import type { SingleResult } from '../operations/single.ts';
import { DONE, Workload } from '../workload.ts';
import type { Move, WorkloadBase, WorkloadPlace } from '../workload.ts';

/**
 * Threads compete for locks that are keys: compare-and-swap from free to one's own name takes a lock, back to free
 * gives it up. All writers use atomic mode, so a lock has one holder at a time (tikv#13573).
 */
export interface LocksSpec extends WorkloadBase {
  readonly kind: 'locks';
  readonly locks: number;
  /** 0: never. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each operation. */
  readonly thinkUs: number;
}

export const FREE = 'free';

/** What a thread believes of the lock it works on. */
interface LockView {
  readonly lock: number;
  /** Its own name while it holds the lock, else ''. */
  readonly held: string;
  /** What a free lock looks like: nothing before the first holder. */
  readonly free: string | null;
  /** It does not know how its last swap ended, and reads. */
  readonly unsure: string;
}

export class LocksWorkload extends Workload {
  readonly total = 0;
  private readonly spec: LocksSpec;
  /** By thread; absent until the thread has had an answer. */
  private views = new Map<number, LockView>();

  constructor(spec: LocksSpec, place: WorkloadPlace) {
    super(spec, place);
    this.spec = spec;
  }

  get says(): WorkloadStatement {
    const { threads, locks } = this.spec;
    return ['workload.locks', threads, locks];
  }

  next(thread: number, made: number, nowUs: number): Move {
    if (this.isOver(this.spec.endAtUs, nowUs)) return DONE;
    const { lock, held, free, unsure } = this.viewOf(thread);
    const key = keyOf(this.place.firstThread, lock);
    if (unsure !== '') return { type: 'op', op: { op: 'get', ...{ key, value: null } } };
    const swap: CasSpec =
      held === ''
        ? { op: 'cas', key, expected: free, value: `thread ${thread}, ${this.place.run}.${made}` }
        : { op: 'cas', key, expected: held, value: FREE };
    return { type: 'op', op: swap };
  }

  override onEnded(thread: number, op: CasSpec, how: Ending, result: object | null): void {
    const view = this.viewOf(thread);
    if (how === 'unknown') {
      this.views.set(thread, { ...view, unsure: op.value === FREE ? view.held : op.value });
      return;
    }
    if (how !== 'acked' || result === null) return;
    if (view.unsure !== '') {
      const { value } = result as SingleResult;
      const mine = value === view.unsure;
      this.views.set(thread, {
        ...view,
        unsure: '',
        held: mine ? view.unsure : '',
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

  /** A thread gives its lock up before it leaves. */
  protected override mustGoOn(thread: number): boolean {
    const { held, unsure } = this.viewOf(thread);
    return held !== '' || unsure !== '';
  }

  protected fresh(place: WorkloadPlace): Workload {
    return new LocksWorkload(this.spec, place);
  }

  private viewOf(thread: number): LockView {
    return this.views.get(thread) ?? { lock: thread % this.spec.locks, held: '', free: null, unsure: '' };
  }
}

/** Nothing was written yet, or somebody has given it up since. */
function freeOf(seen: string | null): string | null {
  return seen === null ? null : FREE;
}
