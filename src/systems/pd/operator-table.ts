import type { RegionId } from '../../model/ids.ts';
import type { Operator } from './operators.ts';

/** The running operators, at most one per Region. */
export class OperatorTable {
  private running = new Map<number, Operator>();
  private byRegion = new Map<RegionId, number>();

  get size(): number {
    return this.running.size;
  }

  get(id: number): Operator | null {
    return this.running.get(id) ?? null;
  }

  /** Returns the operator that occupies the Region, including as a merge's target, or null. */
  of(region: RegionId): Operator | null {
    const id = this.byRegion.get(region);
    return id === undefined ? null : this.get(id);
  }

  /** Returns all operators, in order of creation. */
  all(): readonly Operator[] {
    return [...this.running.values()];
  }

  add(operator: Operator): void {
    this.running.set(operator.id, operator);
    for (const region of occupied(operator)) this.byRegion.set(region, operator.id);
  }

  /** Replaces an operator with its version for the next step. */
  replace(operator: Operator): void {
    this.running.set(operator.id, operator);
  }

  remove(operator: Operator): void {
    this.running.delete(operator.id);
    for (const region of occupied(operator)) this.byRegion.delete(region);
  }

  clone(): OperatorTable {
    const copy = new OperatorTable();
    copy.running = new Map(this.running);
    copy.byRegion = new Map(this.byRegion);
    return copy;
  }
}

export function occupied({ origin, step, then }: Operator): readonly RegionId[] {
  const merge = [step, ...then].find((each) => each.type === 'merge');
  return merge === undefined ? [origin.id] : [origin.id, merge.target.id];
}
