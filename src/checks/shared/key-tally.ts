import { haveSameItems } from '../../base/memo.ts';
import { firstKeysSorted } from '../../model/verdict.ts';
import { CopyOnWriteList } from './copy-on-write.ts';
import type { KeyIdTable } from './key-table.ts';

/**
 * Groups keys by a status, and on each update re-examines only the keys that changed since the last one. An update therefore costs time by
 * what has changed, not by all that was ever written. It is a cache, so a clone of its owner starts with an empty one.
 */
export class KeyStatusTally<Status> {
  private readonly statuses = new CopyOnWriteList<Status | null>();
  private readonly groups = new Map<
    Status,
    { readonly keys: Set<number>; named: readonly string[] | null }
  >();
  private readonly touched = new Set<number>();
  /** The cache key (`inputs`) passed to the last `update`; null before the first update. */
  private inputs: readonly unknown[] | null = null;

  constructor(private readonly table: KeyIdTable) {}

  /** Marks a key whose status may have changed, for the next `update`. */
  touch(key: number): void {
    if (this.inputs !== null) this.touched.add(key);
  }

  /** Marks every key that currently has a status as changed, so that the next `update` recomputes its status. */
  touchCounted(): void {
    for (const { keys } of this.groups.values()) for (const key of keys) this.touched.add(key);
  }

  /**
   * Recomputes the status of the touched keys, or of all keys if one of `inputs` has changed. `inputs` must list everything that can change
   * a status without a `touch`. `statusOf` returns null for a key that does not count.
   */
  update(inputs: readonly unknown[], statusOf: (key: number) => Status | null): this {
    if (this.inputs !== null && haveSameItems(this.inputs, inputs))
      for (const key of this.touched) this.set(key, statusOf(key));
    else for (let key = 0; key < this.table.size; key++) this.set(key, statusOf(key));
    this.inputs = inputs;
    this.touched.clear();
    return this;
  }

  count(status: Status): number {
    return this.groups.get(status)?.keys.size ?? 0;
  }

  /** Each status that some key has, with the number of its keys. */
  counts(): [Status, number][] {
    return [...this.groups].map(([status, { keys }]) => [status, keys.size]);
  }

  keysWith(status: Status): Iterable<number> {
    return this.groups.get(status)?.keys ?? [];
  }

  /** Returns the first few keys with this status, in sorted order, for a warning to list as examples. */
  named(status: Status): readonly string[] {
    const group = this.groups.get(status);
    if (group === undefined) return [];
    group.named ??= firstKeysSorted([...group.keys].map((key) => this.table.keyOf(key)));
    return group.named;
  }

  private set(key: number, status: Status | null): void {
    const previousStatus = this.statuses.get(key) ?? null;
    if (status === previousStatus) return;
    this.statuses.set(key, status);
    if (previousStatus !== null) {
      const keys = this.changing(previousStatus);
      keys.delete(key);
      if (keys.size === 0) this.groups.delete(previousStatus);
    }
    if (status !== null) this.changing(status).add(key);
  }

  private changing(status: Status): Set<number> {
    const group = this.groups.get(status) ?? { keys: new Set(), named: null };
    this.groups.set(status, group);
    group.named = null;
    return group.keys;
  }
}
