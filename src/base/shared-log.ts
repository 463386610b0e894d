import { isDeepEqual } from './deep-equal.ts';
import { SharedAcrossCopies } from './shared-across-copies.ts';

/** The backing list of a `SharedLog`, shared by all its clones. */
class Appended<T> extends SharedAcrossCopies {
  constructor(readonly entries: T[]) {
    super();
  }
}

/**
 * An append-only log that is free to clone: all clones share one list, each up to its own length.
 *
 *     entries       0   1   2   3   4   5   6   7
 *     a keyframe  ──────────┤ length 3
 *     the run     ──────────────────────────────┤ length 8
 *
 * A shorter clone that appends the same entry again (a replay) only advances its length. One that appends a different entry gets its own
 * list.
 */
export class SharedLog<T> {
  private constructor(
    private appended: Appended<T>,
    private count: number,
  ) {}

  static empty<T>(): SharedLog<T> {
    return new SharedLog<T>(new Appended([]), 0);
  }

  get length(): number {
    return this.count;
  }

  at(place: number): T | undefined {
    return place < this.count ? this.appended.entries[place] : undefined;
  }

  slice(from: number, to = this.count): readonly T[] {
    return this.appended.entries.slice(from, Math.min(to, this.count));
  }

  /** Appends an entry, which must never be changed afterwards. */
  push(entry: T): void {
    const { entries } = this.appended;
    if (this.count < entries.length && !isDeepEqual(entries[this.count], entry))
      this.appended = new Appended(entries.slice(0, this.count));
    if (this.count === this.appended.entries.length) this.appended.entries.push(entry);
    this.count++;
  }

  clone(): SharedLog<T> {
    return new SharedLog(this.appended, this.count);
  }
}
