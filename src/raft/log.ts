import { SHARED_EMPTY_LIST, sliceOrSharedEmpty } from '../base/lists.ts';
import { entriesSize } from './entry.ts';
import { failInvariant } from './invariant.ts';
import { COMPACTED, limitSize, UNAVAILABLE, type MemoryStorage } from './storage.ts';
import type { Entry, LogSink, Snapshot } from './types.ts';
import { Unstable } from './unstable.ts';

/** One peer's log: the entries in storage, the unstable tail, and three indexes with the invariant `applied <= applying <= committed`. */
export class RaftLog {
  readonly storage: MemoryStorage;
  /** The entries and the snapshot that storage has not yet confirmed as durable. */
  readonly unstable: Unstable;
  private readonly sink: LogSink | null;
  /** Highest index known to be on a quorum. */
  committed: number;
  /** The highest index that was passed to the application to apply. */
  applying: number;
  /** Highest index confirmed as applied. */
  applied: number;
  /** The limit on encoded bytes that are being applied at once. */
  private readonly maxApplyingSize: number;
  /** The number of committed entries that may be applied before they are durable locally (raft-rs). */
  maxUnpersisted: number;
  /** The encoded bytes that are being applied now. */
  private applyingSize = 0;
  /**
   * True if `maxApplyingSize` is reached, or cut the last batch of committed entries short. No more committed entries are returned until
   * some are confirmed as applied.
   */
  private applyingPaused = false;

  constructor(storage: MemoryStorage, maxApplyingSize: number, maxUnpersisted: number, sink: LogSink | null) {
    this.unstable = new Unstable(storage.lastIndex() + 1, sink);
    this.sink = sink;
    this.storage = storage;
    this.maxUnpersisted = maxUnpersisted;
    this.maxApplyingSize = maxApplyingSize;
    const compactedIndex = storage.firstIndex() - 1;
    this.committed = compactedIndex;
    this.applying = compactedIndex;
    this.applied = compactedIndex;
  }

  /** Index of the last entry. */
  get lastIndex(): number {
    return this.unstable.lastIndex;
  }

  /** First index that is not compacted away. */
  get firstIndex(): number {
    const first = this.unstable.maybeFirstIndex();
    return first > 0 ? first : this.storage.firstIndex();
  }

  /** Returns the term of the last entry. */
  lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  /** Returns the term at `index`, or {@link COMPACTED} or {@link UNAVAILABLE} (both negative) if it is outside the log. */
  termAt(index: number): number {
    const term = this.unstable.maybeTerm(index);
    if (term >= 0) return term;
    if (index + 1 < this.firstIndex) return COMPACTED;
    if (index > this.lastIndex) return UNAVAILABLE;
    return this.storage.termAt(index);
  }

  /** Returns the entry at `index`, or null if it was compacted or never written. */
  entryAt(index: number): Entry | null {
    const { offset, entries } = this.unstable;
    if (index >= offset) return entries[index - offset] ?? null;
    return this.unstable.snapshot === null ? this.storage.entryAt(index) : null;
  }

  /** Returns the term at `index`, or 0 if it is outside the log. */
  termOrZero(index: number): number {
    const term = this.termAt(index);
    return term < 0 ? 0 : term;
  }

  /** True if the entry at `index` is known and has `term`. */
  matchTerm(index: number, term: number): boolean {
    return this.termAt(index) === term;
  }

  /** True if a log that ends with (`index`, `term`) is at least as up to date as this one (paper §5.4.1). */
  isUpToDate(index: number, term: number): boolean {
    const last = this.lastTerm();
    return term > last || (term === last && index >= this.lastIndex);
  }

  /** Returns the index of the first of `entries` that is missing from this log or has another term there, or 0 if all match. */
  findConflict(entries: readonly Entry[]): number {
    for (let i = 0; i < entries.length; i++) {
      const { index, term } = entries[i] as Entry;
      const localTerm = this.termAt(index);
      if (localTerm === term) continue;
      if (localTerm >= 0) {
        this.sink?.(
          'info',
          `found conflict at index ${index} [existing term: ${localTerm}, conflicting term: ${term}]`,
        );
      }
      return index;
    }
    return 0;
  }

  /**
   * Returns the last entry at or below `index` whose term is at most `term`. No later entry up to `index` can match a log that has `term`
   * at `index`. A returned term of 0 means that the search reached an index outside the log, whose term is unknown.
   */
  findConflictByTerm(index: number, term: number): { readonly index: number; readonly term: number } {
    for (let position = index; position > 0; position--) {
      const localTerm = this.termAt(position);
      if (localTerm < 0) return { index: position, term: 0 };
      if (localTerm <= term) return { index: position, term: localTerm };
    }
    return { index: 0, term: 0 };
  }

  /** Appends entries, and panics if they would overwrite a committed entry. */
  append(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const prevIndex = (entries[0] as Entry).index - 1;
    if (prevIndex < this.committed)
      failInvariant(`append after ${prevIndex} would overwrite committed entries up to ${this.committed}`);
    this.unstable.truncateAndAppend(entries);
  }

  /**
   * Handles a leader's append on a follower. Returns false if the log lacks the preceding entry. Otherwise it appends the new entries,
   * overwriting any that conflict, and advances the commit index towards the leader's.
   */
  maybeAppend(prevIndex: number, prevTerm: number, entries: readonly Entry[], leaderCommit: number): boolean {
    if (!this.matchTerm(prevIndex, prevTerm)) return false;
    const lastNew = prevIndex + entries.length;
    if (entries.length > 0) {
      const conflict = this.findConflict(entries);
      if (conflict > 0) {
        if (conflict <= this.committed)
          failInvariant(`entry ${conflict} conflicts with committed ${this.committed}`);
        const skipCount = conflict - prevIndex - 1;
        this.append(skipCount === 0 ? entries : entries.slice(skipCount));
      }
    }
    this.commitTo(Math.min(leaderCommit, lastNew));
    return true;
  }

  /** Advances the commit index to `index`. The commit index never decreases. */
  commitTo(index: number): void {
    if (index <= this.committed) return;
    if (index > this.lastIndex) {
      failInvariant(`commit ${index} is beyond the last index ${this.lastIndex}: log corrupt or lost?`);
    }
    this.committed = index;
  }

  /** Returns the entries from `low` on, up to `maxSize` encoded bytes but at least one. Returns null if `low` is compacted. */
  entriesFrom(low: number, maxSize: number): readonly Entry[] | null {
    const last = this.lastIndex;
    if (low > last) return SHARED_EMPTY_LIST;
    if (low < this.firstIndex) return null;
    return this.slice(low, last + 1, maxSize);
  }

  /** Returns the entries `[low, high)`, up to `maxSize` encoded bytes but at least one. The range must be inside the log. */
  slice(low: number, high: number, maxSize: number): readonly Entry[] {
    if (low >= high) return SHARED_EMPTY_LIST;
    if (low < this.firstIndex) failInvariant(`entries from ${low} are compacted`);
    if (high > this.lastIndex + 1) failInvariant(`entries before ${high} do not exist`);
    const { offset, entries } = this.unstable;
    if (low >= offset) return limitSize(sliceOrSharedEmpty(entries, low - offset, high - offset), maxSize);
    const stableEnd = Math.min(high, offset);
    const stableEntries = this.storage.slice(low, stableEnd, maxSize);
    if (high <= offset || stableEntries.length < stableEnd - low) return stableEntries;
    const bytesLeft = maxSize === Infinity ? Infinity : maxSize - entriesSize(stableEntries);
    if (bytesLeft <= 0) return stableEntries;
    return limitSize(stableEntries.concat(entries.slice(0, high - offset)), maxSize);
  }

  /** True if a snapshot waits to be written or is being written. */
  hasPendingSnapshot(): boolean {
    return this.unstable.snapshot !== null;
  }

  private maxAppliable(allowUnstable: boolean): number {
    if (allowUnstable) return this.committed;
    return Math.min(this.committed, this.unstable.offset - 1 + this.maxUnpersisted);
  }

  /** True if there are committed entries that may be applied now. */
  hasNextCommitted(allowUnstable: boolean): boolean {
    if (this.applyingPaused || this.unstable.snapshot !== null) return false;
    return this.applying < this.maxAppliable(allowUnstable);
  }

  /**
   * Returns the committed entries to apply next, within the size limit. Without `allowUnstable`, it returns only durable entries and up to
   * `maxApplyUnpersisted` more.
   */
  nextCommitted(allowUnstable: boolean): readonly Entry[] {
    if (!this.hasNextCommitted(allowUnstable)) return SHARED_EMPTY_LIST;
    const remainingApplySize = this.maxApplyingSize - this.applyingSize;
    if (remainingApplySize <= 0) failInvariant('applying is not paused although the budget is used up');
    return this.slice(this.applying + 1, this.maxAppliable(allowUnstable) + 1, remainingApplySize);
  }

  /** Records that the entries up to `index`, of `size` encoded bytes, were passed to the application. */
  acceptApplying(index: number, size: number, allowUnstable: boolean): void {
    if (index > this.committed) failInvariant(`applying ${index} beyond committed ${this.committed}`);
    this.applying = index;
    this.applyingSize += size;
    this.applyingPaused =
      this.applyingSize >= this.maxApplyingSize || index < this.maxAppliable(allowUnstable);
  }

  /** Records that the entries up to `index`, of `size` encoded bytes, were applied. */
  appliedTo(index: number, size: number): void {
    if (index > this.committed || index < this.applied) {
      failInvariant(`applied ${index} outside of [${this.applied}, ${this.committed}]`);
    }
    this.applied = index;
    if (this.applying < index) this.applying = index;
    this.applyingSize = this.applyingSize > size ? this.applyingSize - size : 0;
    this.applyingPaused = this.applyingSize >= this.maxApplyingSize;
  }

  /** Replaces the log with a leader's snapshot. */
  restore(snapshot: Snapshot): void {
    this.sink?.(
      'info',
      `log [${this.describe()}] starts to restore snapshot [index: ${snapshot.index}, term: ${snapshot.term}]`,
    );
    this.committed = snapshot.index;
    this.unstable.restore(snapshot);
  }

  /** Copies the state of `from` into this log, which keeps its own storage. */
  copyFrom(from: this): this {
    this.committed = from.committed;
    this.applying = from.applying;
    this.applied = from.applied;
    this.maxUnpersisted = from.maxUnpersisted;
    this.applyingSize = from.applyingSize;
    this.applyingPaused = from.applyingPaused;
    this.unstable.copyFrom(from.unstable);
    return this;
  }

  private describe(): string {
    const { offset, offsetInProgress, entries } = this.unstable;
    return (
      `committed=${this.committed}, applied=${this.applied}, applying=${this.applying}, ` +
      `unstable.offset=${offset}, unstable.offsetInProgress=${offsetInProgress}, len(unstable.Entries)=${entries.length}`
    );
  }
}
