import { hash32 } from '../../base/hash.ts';
import type { Row } from '../../model/streaming/spec.ts';
import type { Change } from './msg.ts';

/** A multiset of rows, or the difference between two multisets. Changes that cancel each other leave no entry. */
export class Bag {
  private readonly entries = new Map<string, Change>();

  constructor(changes: readonly Change[] = []) {
    for (const change of changes) this.add(change);
  }

  add({ row, weight }: Change): void {
    const key = JSON.stringify(row);
    const sum = (this.entries.get(key)?.weight ?? 0) + weight;
    if (sum === 0) this.entries.delete(key);
    else this.entries.set(key, { row, weight: sum });
  }

  /** The number of distinct rows. */
  get size(): number {
    return this.entries.size;
  }

  get all(): Change[] {
    return [...this.entries.values()];
  }
}

/** The state of an operator: rows indexed by key columns, and their changes since the last checkpoint. */
export class StateTable {
  count = 0;
  dirty = new Bag();
  private readonly byKey = new Map<string, Bag>();

  constructor(private readonly keyColumns: readonly number[]) {}

  add(change: Change): void {
    const key = JSON.stringify(cellsOf(change.row, this.keyColumns));
    const bag = this.byKey.get(key) ?? new Bag();
    bag.add(change);
    if (bag.size === 0) this.byKey.delete(key);
    else this.byKey.set(key, bag);
    this.dirty.add(change);
    this.count += change.weight;
  }

  find(key: Row): readonly Change[] {
    return this.byKey.get(JSON.stringify(key))?.all ?? [];
  }

  /** Returns the number of rows that `find` would return. */
  matches(key: Row): number {
    return this.byKey.get(JSON.stringify(key))?.size ?? 0;
  }

  get all(): Change[] {
    return [...this.byKey.values()].flatMap((bag) => bag.all);
  }

  get digest(): number {
    return this.all.reduce(
      (sum, { row, weight }) => (sum + Math.imul(hash32(JSON.stringify(row)), weight)) >>> 0,
      0,
    );
  }

  takeDirty(): Change[] {
    const { all } = this.dirty;
    this.dirty = new Bag();
    return all;
  }
}

export function cellsOf(row: Row, columns: readonly number[]): Row {
  return columns.map((column) => row[column] ?? null);
}
