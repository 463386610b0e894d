import type { Ts } from '../../../model/ts.ts';
import type { WaitFor } from './msg.ts';

/** The cluster's wait-for graph, kept by the leader of the first Region (tikv: src/server/lock_manager/deadlock.rs). */
export class Detector {
  /**
   * By waiter, the lock holders that it waits for, each with the wait's expiry time. The inner maps are replaced, never changed in place.
   */
  private waits = new Map<Ts, ReadonlyMap<Ts, number>>();

  /** Returns the cycle that this wait would close, starting at its waiter. If there is none, records the wait until `untilUs`. */
  detect({ waiterTs, holderTs }: WaitFor, nowUs: number, untilUs: number): readonly Ts[] | null {
    this.expire(nowUs);
    const path = this.pathOf(holderTs, waiterTs, new Set());
    if (path !== null) return [waiterTs, ...path];
    this.waits.set(waiterTs, new Map(this.waits.get(waiterTs)).set(holderTs, untilUs));
    return null;
  }

  cleanUp({ waiterTs, holderTs }: WaitFor): void {
    const left = [...(this.waits.get(waiterTs) ?? [])].filter(([holder]) => holder !== holderTs);
    if (left.length === 0) this.waits.delete(waiterTs);
    else this.waits.set(waiterTs, new Map(left));
  }

  clone(): Detector {
    const copy = new Detector();
    copy.waits = new Map(this.waits);
    return copy;
  }

  private expire(nowUs: number): void {
    for (const [waiterTs, holders] of this.waits)
      for (const [holderTs, untilUs] of holders) if (untilUs <= nowUs) this.cleanUp({ waiterTs, holderTs });
  }

  /** Returns a chain of waiters that starts at `from` and whose last member waits for `to`, or null. */
  private pathOf(from: Ts, to: Ts, seen: Set<Ts>): readonly Ts[] | null {
    if (seen.has(from)) return null;
    seen.add(from);
    for (const holder of this.waits.get(from)?.keys() ?? []) {
      const rest = holder === to ? [] : this.pathOf(holder, to, seen);
      if (rest !== null) return [from, ...rest];
    }
    return null;
  }
}
