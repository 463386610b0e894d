import { assert } from '../base/assert.ts';
import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../base/lists.ts';
import type { Entry, LogSink, Snapshot } from './types.ts';

/**
 * The tail of the log that storage has not confirmed as durable: an optional snapshot, then entries from `offset` on. Part of it may be in
 * progress, that is, being written.
 *
 *     storage …        offset          offsetInProgress       offset + entries.length
 *     ─────────────────┼── being written ──┼── not handed out yet ──┤
 *
 * Everything before `offset` is confirmed, so the log ends at `offset - 1` if there are no entries.
 */
export class Unstable {
  snapshot: Snapshot | null = null;
  entries: readonly Entry[] = SHARED_EMPTY_LIST;
  offset: number;
  snapshotInProgress = false;
  offsetInProgress: number;
  readonly sink: LogSink | null;

  constructor(offset: number, sink: LogSink | null) {
    this.offset = offset;
    this.offsetInProgress = offset;
    this.sink = sink;
  }

  /** Returns the log's first index if there is an unstable snapshot, or else 0. */
  maybeFirstIndex(): number {
    return this.snapshot === null ? 0 : this.snapshot.index + 1;
  }

  /** Last index of the whole log. */
  get lastIndex(): number {
    return this.offset + this.entries.length - 1;
  }

  /** Returns the term at `index`, or -1 if the index is outside the unstable tail. */
  maybeTerm(index: number): number {
    if (index < this.offset) {
      return this.snapshot !== null && this.snapshot.index === index ? this.snapshot.term : -1;
    }
    const entry = this.entries[index - this.offset];
    return entry === undefined ? -1 : entry.term;
  }

  /** True if some entries have not been passed to storage yet. */
  hasNext(): boolean {
    return this.offset + this.entries.length > this.offsetInProgress;
  }

  /** Returns the entries to pass to storage next. */
  nextEntries(): readonly Entry[] {
    return sliceOrSharedEmpty(this.entries, this.offsetInProgress - this.offset);
  }

  /** Returns the snapshot to pass to storage next, or null. */
  nextSnapshot(): Snapshot | null {
    return this.snapshotInProgress ? null : this.snapshot;
  }

  /** Marks all entries and the snapshot as being written. */
  acceptInProgress(): void {
    if (this.entries.length > 0) this.offsetInProgress = this.offset + this.entries.length;
    if (this.snapshot !== null) this.snapshotInProgress = true;
  }

  /** Drops the entries up to (`index`, `term`), which storage has persisted. A stale confirmation of overwritten entries is ignored. */
  stableTo(index: number, term: number): void {
    const localTerm = this.maybeTerm(index);
    if (localTerm < 0) {
      this.sink?.('info', `entry at index ${index} missing from unstable log; ignoring`);
      return;
    }
    if (index < this.offset) {
      this.sink?.('info', `entry at index ${index} matched unstable snapshot; ignoring`);
      return;
    }
    if (localTerm !== term) {
      this.sink?.(
        'info',
        `entry at (index,term)=(${index},${term}) mismatched with entry at (${index},${localTerm}) in unstable log; ignoring`,
      );
      return;
    }
    this.entries = sliceOrSharedEmpty(this.entries, index + 1 - this.offset);
    this.offset = index + 1;
    if (this.offsetInProgress < this.offset) this.offsetInProgress = this.offset;
  }

  /** Drops the snapshot at `index`, which storage has persisted. */
  stableSnapTo(index: number): void {
    if (this.snapshot === null || this.snapshot.index !== index) return;
    this.snapshot = null;
    this.snapshotInProgress = false;
  }

  /** Replaces the unstable tail with a leader's snapshot. */
  restore(snapshot: Snapshot): void {
    this.offset = snapshot.index + 1;
    this.offsetInProgress = this.offset;
    this.entries = SHARED_EMPTY_LIST;
    this.snapshot = snapshot;
    this.snapshotInProgress = false;
  }

  /** Appends one entry at the end. The leader uses this for proposals. */
  push(entry: Entry): void {
    this.entries = appendedTo(this.entries, entry);
  }

  /** Appends `entries`, dropping whatever was at or after the index of the first. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const from = (entries[0] as Entry).index;
    if (from === this.offset && this.entries.length === 0) {
      this.entries = sliceOrSharedEmpty(entries);
    } else if (from === this.offset + this.entries.length) {
      for (let i = 0; i < entries.length; i++) this.push(entries[i] as Entry);
    } else if (from <= this.offset) {
      this.sink?.('info', `replace the unstable entries from index ${from}`);
      this.entries = entries.slice();
      this.offset = from;
      this.offsetInProgress = from;
    } else {
      this.sink?.('info', `truncate the unstable entries before index ${from}`);
      assert(from < this.offset + this.entries.length, `append at ${from} leaves a gap`);
      this.entries = this.entries.slice(0, from - this.offset).concat(entries);
      if (this.offsetInProgress > from) this.offsetInProgress = from;
    }
  }

  /** Copies the state of `from` into this object. The entries themselves are shared. */
  copyFrom(from: this): this {
    this.snapshot = from.snapshot;
    this.entries = sliceOrSharedEmpty(from.entries);
    this.offset = from.offset;
    this.snapshotInProgress = from.snapshotInProgress;
    this.offsetInProgress = from.offsetInProgress;
    return this;
  }
}
