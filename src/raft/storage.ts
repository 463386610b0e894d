import { assert } from '../base/assert.ts';
import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import { RecordList } from '../base/record-list.ts';
import { entrySize } from './entry.ts';
import { failInvariant } from './invariant.ts';
import {
  EMPTY_CONF_STATE,
  NONE,
  type ConfState,
  type Entry,
  type HardState,
  type Payload,
  type PeerId,
  type Snapshot,
} from './types.ts';

/** The result of `termAt` for an index that was compacted. */
export const COMPACTED = -1;
/** The result of `termAt` for an index that was never written. */
export const UNAVAILABLE = -2;

const EMPTY_SNAPSHOT: Snapshot = Object.freeze({
  index: 0,
  term: 0,
  confState: EMPTY_CONF_STATE,
  data: null,
});

/**
 * A peer's durable state, kept in memory: the hard state, the log after its compacted prefix, and the newest snapshot. The application
 * (raftstore or script harness) writes it, and the core only reads it.
 *
 *     compacted …                firstIndex … lastIndex
 *     ────────────┬────────────┬─────────────────────────
 *                 └ compactedIndex: the entry is gone, but its term is kept
 */
export class MemoryStorage {
  private term = 0;
  private vote: PeerId = NONE;
  private commit = 0;
  private snap: Snapshot = EMPTY_SNAPSHOT;
  private members: ConfState = EMPTY_CONF_STATE;
  /** True if a new snapshot is created for each send, so that it is as recent as possible. The simulated TiKV stores work this way. */
  snapshotsOnDemand = false;
  private snapFresh = false;
  private snapWanted = false;
  private compactedIndex = 0;
  private compactedTerm = 0;
  /** The entries that are not compacted. The first has index `compactedIndex + 1`. */
  private entries = new RecordList<Entry>();
  /** The last entry's index. It is cached with its term, because every append and commit needs both, and reading the entry is slow. */
  private last = 0;
  private lastTerm = 0;
  /** Entries below this index are cold: reading them takes an asynchronous fetch (raft-rs async log fetch). 0 means none. */
  private coldBelow = 0;

  /** Returns the first index that is not compacted. */
  firstIndex(): number {
    return this.compactedIndex + 1;
  }

  /** Returns the last index, or the compacted index if the log is empty. */
  lastIndex(): number {
    return this.last;
  }

  /** Returns the membership as of the applied index, which a restarted peer starts from. */
  confState(): ConfState {
    return this.members;
  }

  /** Persists the membership. Call this when an applied entry has changed it. */
  setConfState(confState: ConfState): void {
    this.members = confState;
  }

  /**
   * Returns a snapshot to send to another peer, or null if none is available now. With {@link snapshotsOnDemand}, each snapshot is returned
   * only once, and only if its index is at least `atLeast`. A null result then asks the application for a new one
   * ({@link takeSnapshotWanted}).
   */
  snapshot(atLeast: number): Snapshot | null {
    if (!this.snapshotsOnDemand) return this.snap;
    if (this.snapFresh && this.snap.index >= atLeast) {
      this.snapFresh = false;
      return this.snap;
    }
    this.snapWanted = true;
    return null;
  }

  /** True if the application should call {@link createSnapshot} as soon as it can. The call clears the request. */
  takeSnapshotWanted(): boolean {
    const wasWanted = this.snapWanted;
    this.snapWanted = false;
    return wasWanted;
  }

  /** Returns the newest stored snapshot, even if it is too old to send. */
  newestSnapshot(): Snapshot {
    return this.snap;
  }

  /** Makes term, vote and commit durable. */
  setHardState({ term, vote, commit }: HardState): void {
    this.term = term;
    this.vote = vote;
    this.commit = commit;
  }

  /** The last hard state that was set. */
  get hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.commit };
  }

  /** Returns the term of the entry at `index`, or {@link COMPACTED} or {@link UNAVAILABLE}. */
  termAt(index: number): number {
    const offset = index - this.compactedIndex;
    if (offset <= 0) return offset === 0 ? this.compactedTerm : COMPACTED;
    if (index === this.last) return this.lastTerm;
    const entry = this.entries.at(offset - 1);
    return entry === undefined ? UNAVAILABLE : entry.term;
  }

  /** Returns the entry at `index`, or null if it was compacted or never written. */
  entryAt(index: number): Entry | null {
    return index <= this.compactedIndex ? null : (this.entries.at(index - this.compactedIndex - 1) ?? null);
  }

  /** Returns the entries `[low, high)`, up to `maxSize` encoded bytes but at least one. The range must be inside the log. */
  slice(low: number, high: number, maxSize: number): Entry[] {
    if (low <= this.compactedIndex) failInvariant(`entries from ${low} are compacted`);
    if (high > this.lastIndex() + 1) failInvariant(`entries up to ${high} are beyond ${this.lastIndex()}`);
    const from = low - this.compactedIndex - 1;
    const to = from + high - low;
    return this.entries.slice(
      from,
      maxSize === Infinity ? to : sizeLimitedEnd(this.entries, from, to, maxSize),
    );
  }

  /** Appends, overwriting whatever was at the same or higher indexes. Entries at or below the compacted index are skipped. */
  append(entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    if (first.index > this.lastIndex() + 1) {
      failInvariant(`append at ${first.index} leaves a gap after ${this.lastIndex()}`);
    }
    let skipCount = 0;
    if (first.index <= this.compactedIndex) {
      skipCount = this.compactedIndex + 1 - first.index;
      if (skipCount >= entries.length) return;
    }
    this.entries.cut(first.index + skipCount - this.compactedIndex - 1);
    for (let i = skipCount; i < entries.length; i++) this.entries.push(entries[i] as Entry);
    this.last = this.compactedIndex + this.entries.length;
    this.lastTerm = (entries.at(-1) as Entry).term;
  }

  /** Discards the entries up to and including `index`, but keeps the term at `index`. Does nothing if they are already compacted. */
  compact(index: number): void {
    if (index <= this.compactedIndex) return;
    assert(index <= this.lastIndex(), `compact ${index} is beyond ${this.lastIndex()}`);
    const term = this.termAt(index);
    this.entries.drop(index - this.compactedIndex);
    this.compactedTerm = term;
    this.compactedIndex = index;
  }

  /**
   * Replaces the log and membership with a leader's snapshot. Returns false, and changes nothing, unless it is newer than the stored one.
   */
  applySnapshot(snapshot: Snapshot): boolean {
    if (this.snap.index >= snapshot.index) return false;
    this.snap = snapshot;
    this.members = snapshot.confState;
    this.beginAfter(snapshot.index, snapshot.term);
    return true;
  }

  /** Empties the log: everything up to `index`, an entry of `term`, counts as compacted. */
  beginAfter(index: number, term: number): void {
    this.compactedIndex = index;
    this.compactedTerm = term;
    this.entries.clear();
    this.last = index;
  }

  /**
   * Records a snapshot of the state machine as of `index`, to be sent to peers that lag too far. `term` is the term of the entry at
   * `index`. The caller must pass it if the state machine may be ahead of the log.
   */
  createSnapshot(
    index: number,
    confState: ConfState,
    data: Payload | null,
    term = this.termAt(index),
  ): Snapshot {
    assert(index >= this.snap.index, `snapshot ${index} is older than ${this.snap.index}`);
    assert(term >= 0, `snapshot ${index} is outside of the log`);
    this.snap = Object.freeze({ index, term, confState, data });
    this.snapFresh = true;
    return this.snap;
  }

  /** Frees the data of the newest snapshot, once no peer needs it. */
  releaseSnapshot(): void {
    this.snapFresh = false;
    if (this.snap.data !== null) this.snap = Object.freeze({ ...this.snap, data: null });
  }

  /** Marks entries below `index` as cold: reading them for a follower takes an asynchronous fetch. */
  setColdBelow(index: number): void {
    this.coldBelow = index;
  }

  /** True if reading the entries from `index` on needs an asynchronous fetch. */
  isCold(index: number): boolean {
    return index < this.coldBelow;
  }

  /** Returns a copy that shares the entries. */
  clone(): MemoryStorage {
    const copy = new MemoryStorage();
    copy.setHardState(this.hardState);
    copy.snap = this.snap;
    copy.members = this.members;
    copy.snapshotsOnDemand = this.snapshotsOnDemand;
    copy.snapFresh = this.snapFresh;
    copy.snapWanted = this.snapWanted;
    copy.compactedIndex = this.compactedIndex;
    copy.compactedTerm = this.compactedTerm;
    copy.entries = this.entries.clone();
    copy.last = this.last;
    copy.lastTerm = this.lastTerm;
    copy.coldBelow = this.coldBelow;
    return copy;
  }
}

/** Returns the end of the longest prefix of `entries[from..to)` within `maxSize` encoded bytes; at least one entry. */
function sizeLimitedEnd(
  entries: { at(place: number): Entry | undefined },
  from: number,
  to: number,
  maxSize: number,
): number {
  let size = 0;
  for (let i = from; i < to; i++) {
    size += entrySize(entries.at(i) as Entry);
    if (size > maxSize && i > from) return i;
  }
  return to;
}

/** Returns the longest prefix of `entries` within `maxSize` encoded bytes, but at least one entry. Does not copy if all fit. */
export function limitSize(entries: readonly Entry[], maxSize: number): readonly Entry[] {
  if (maxSize === Infinity || entries.length <= 1) return entries.length === 0 ? SHARED_EMPTY_LIST : entries;
  const end = sizeLimitedEnd(entries, 0, entries.length, maxSize);
  return end === entries.length ? entries : entries.slice(0, end);
}
