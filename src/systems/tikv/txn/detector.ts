import type { Ts } from '../../../model/ts.ts';
import type { WaitFor } from './msg.ts';

/** The cluster's wait-for graph, kept by the leader of the first Region (tikv: src/server/lock_manager/deadlock.rs). */
export class Detector {
  /**
   * By waiting transaction, the transactions whose locks it waits for, each with the wait's expiry time. Transactions are identified by
   * their start ts. The inner maps are replaced, never changed in place.
   */
  private waitForGraph = new Map<Ts, ReadonlyMap<Ts, number>>();

  /** Returns the cycle that this wait would close, starting at its waiter. If there is none, records the wait until `untilUs`. */
  detect({ waiterTs, holderTs }: WaitFor, nowUs: number, untilUs: number): readonly Ts[] | null {
    this.expire(nowUs);
    const path = this.pathOf(holderTs, waiterTs, new Set());
    if (path !== null) return [waiterTs, ...path];
    this.waitForGraph.set(waiterTs, new Map(this.waitForGraph.get(waiterTs)).set(holderTs, untilUs));
    return null;
  }

  cleanUp({ waiterTs, holderTs }: WaitFor): void {
    const remainingEdges = [...(this.waitForGraph.get(waiterTs) ?? [])].filter(
      ([holder]) => holder !== holderTs,
    );
    if (remainingEdges.length === 0) this.waitForGraph.delete(waiterTs);
    else this.waitForGraph.set(waiterTs, new Map(remainingEdges));
  }

  clone(): Detector {
    const copy = new Detector();
    copy.waitForGraph = new Map(this.waitForGraph);
    return copy;
  }

  private expire(nowUs: number): void {
    for (const [waiterTs, holders] of this.waitForGraph)
      for (const [holderTs, untilUs] of holders) if (untilUs <= nowUs) this.cleanUp({ waiterTs, holderTs });
  }

  /** Returns a chain of waiters that starts at `from` and whose last member waits for `to`, or null. */
  private pathOf(from: Ts, to: Ts, seen: Set<Ts>): readonly Ts[] | null {
    if (seen.has(from)) return null;
    seen.add(from);
    for (const holder of this.waitForGraph.get(from)?.keys() ?? []) {
      const restOfPath = holder === to ? [] : this.pathOf(holder, to, seen);
      if (restOfPath !== null) return [from, ...restOfPath];
    }
    return null;
  }
}
