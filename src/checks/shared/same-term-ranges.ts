import { SHARED_EMPTY_LIST } from '../../base/lists.ts';

/** Consecutive log entries from `start` to `end` inclusive, all of the same `term`. */
export interface SameTermRange {
  readonly start: number;
  readonly end: number;
  readonly term: number;
}

/**
 * The terms of a raft log as runs: a log has thousands of entries and a handful of terms. By log matching, an
 * entry is named by its index and term, so this is all a check needs to know whose log holds what.
 *
 *     older: 6 … 39 of term 5, 40 of term 6      start 41, last 90, term 8      before 6: unknown
 */
export class SameTermRanges {
  /** The index of the log's last entry; 0 if no entry is known. */
  last = 0;
  /**
   * The first index of the log's last range of entries with the same term. That range is stored separately because nearly every query is
   * about it.
   */
  private start = 0;
  private term = 0;
  private older: readonly SameTermRange[] = SHARED_EMPTY_LIST;

  /** The first log index whose term is known; 0 if none is. */
  get first(): number {
    return this.older[0]?.start ?? this.start;
  }

  /** Returns the term of the entry at `index`; 0 if it is not known or there is no entry. */
  termAt(index: number): number {
    if (index > this.last) return 0;
    return index >= this.start ? this.term : (this.older.findLast(({ start }) => start <= index)?.term ?? 0);
  }

  /** Appends entries with these terms at index `from`, replacing any entries from there on. */
  append(from: number, terms: readonly number[]): void {
    this.truncate(from - 1);
    for (let i = 0; i < terms.length; i++) this.extend(from + i, terms[i] as number);
  }

  /** Drops all log entries after `index`. */
  truncate(index: number): void {
    if (index < this.last) this.become(this.between(0, index));
  }

  /** Restarts the log from a snapshot whose last entry has `index` and `term`. */
  reset(index: number, term: number): void {
    this.become([{ start: index, end: index, term }]);
  }

  /** Forgets the terms of the entries before `index`. */
  compactTo(index: number): void {
    this.become(this.between(index <= this.last ? index : this.start, this.last));
  }

  /**
   * Returns the first index in `[from, to]` that is not an entry of `term`, or 0 if there is none. Entries of unknown term count as
   * matching.
   */
  firstOther(from: number, to: number, term: number): number {
    for (const run of this.between(from, to)) if (run.term !== term) return run.start;
    return this.last > 0 && to > this.last ? Math.max(from, this.last + 1) : 0;
  }

  /** Returns the ranges of log entries with one term that overlap `[from, to]`, clipped to it, in order. */
  between(from: number, to: number): readonly SameTermRange[] {
    const { start, last, term } = this;
    if (last === 0 || from > Math.min(to, last)) return SHARED_EMPTY_LIST;
    if (from >= start) return [{ start: from, end: Math.min(to, last), term }];
    return [...this.older, { start, end: last, term }]
      .map((run) => ({ start: Math.max(from, run.start), end: Math.min(to, run.end), term: run.term }))
      .filter((run) => run.start <= run.end);
  }

  clone(): SameTermRanges {
    return Object.assign(new SameTermRanges(), this);
  }

  private extend(index: number, term: number): void {
    // If the new entry's index leaves a gap in the log, forget all earlier entries: their terms now count as unknown.
    if (this.last === 0 || index !== this.last + 1) this.reset(index, term);
    else if (term === this.term) this.last = index;
    else this.become([...this.between(0, this.last), { start: index, end: index, term }]);
  }

  protected become(runs: readonly SameTermRange[]): void {
    const newestRange = runs.at(-1);
    this.start = newestRange?.start ?? 0;
    this.last = newestRange?.end ?? 0;
    this.term = newestRange?.term ?? 0;
    this.older = runs.length > 1 ? runs.slice(0, -1) : SHARED_EMPTY_LIST;
  }
}
