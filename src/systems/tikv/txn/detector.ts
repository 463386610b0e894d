import type { Ts } from '../../../model/ts.ts';
import type { Deadlock, WaitFor } from './msg.ts';

/** A wait that the detector remembers until `untilUs`. Immutable. */
interface Edge {
  readonly holderTs: Ts;
  readonly key: string;
  readonly untilUs: number;
}

/** The cluster's wait-for graph, kept by the leader of the first Region (tikv: src/server/lock_manager/deadlock.rs). */
export class Detector {
  /** The waits of each transaction, by its start ts, the oldest first. The lists are replaced, never changed in place. */
  private waitForGraph = new Map<Ts, readonly Edge[]>();

  /** Returns the deadlock that this wait would cause. If there is none, records the wait until `untilUs`. */
  detect({ waiterTs, holderTs, key }: WaitFor, nowUs: number, untilUs: number): Deadlock | null {
    for (const each of this.waitForGraph.keys()) this.keep(each, (edge) => edge.untilUs > nowUs);
    const path = this.pathOf(holderTs, waiterTs, new Set());
    if (path !== null) return { ...path, cycle: [waiterTs, ...path.cycle] };
    const edges = this.waitForGraph.get(waiterTs) ?? [];
    const index = edges.findIndex((each) => each.holderTs === holderTs && each.key === key);
    const edge = { holderTs, key, untilUs };
    this.waitForGraph.set(waiterTs, index < 0 ? [...edges, edge] : edges.with(index, edge));
    return null;
  }

  cleanUp({ waiterTs, holderTs, key }: WaitFor): void {
    this.keep(waiterTs, (edge) => edge.holderTs !== holderTs || edge.key !== key);
  }

  clone(): Detector {
    const copy = new Detector();
    copy.waitForGraph = new Map(this.waitForGraph);
    return copy;
  }

  private keep(waiterTs: Ts, isKept: (edge: Edge) => boolean): void {
    const edges = this.waitForGraph.get(waiterTs)?.filter(isKept) ?? [];
    if (edges.length === 0) this.waitForGraph.delete(waiterTs);
    else this.waitForGraph.set(waiterTs, edges);
  }

  /** Returns a chain of waiters that starts at `from` and whose last member waits for `to`, with the key of that last wait, or null. */
  private pathOf(from: Ts, to: Ts, seen: Set<Ts>): Deadlock | null {
    if (seen.has(from)) return null;
    seen.add(from);
    for (const { holderTs, key } of this.waitForGraph.get(from) ?? []) {
      const rest = holderTs === to ? { cycle: [], deadlockKey: key } : this.pathOf(holderTs, to, seen);
      if (rest !== null) return { ...rest, cycle: [from, ...rest.cycle] };
    }
    return null;
  }
}
