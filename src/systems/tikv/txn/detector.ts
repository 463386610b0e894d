import type { Ts } from '../../../model/ts.ts';
import type { WaitFor } from './msg.ts';

/** Who waits for whom in the whole cluster, as the leader of the first Region knows it (tikv: src/server/lock_manager/deadlock.rs). */
export class Detector {
  /** By waiter: its holders, and when each wait expires unless it is reported again. The inner maps are replaced, never changed. */
  private waits = new Map<Ts, ReadonlyMap<Ts, number>>();

  /** The cycle that this wait would close, from its waiter on. Without one, the wait is noted until `untilUs`. */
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

  /** The waiters from `from` on, of which the last waits for `to`. */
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
