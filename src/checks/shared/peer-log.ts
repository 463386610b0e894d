import type { RegionId, StoreId } from '../../model/ids.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { PeerColumn, RegionStateTable } from './region-state-table.ts';
import { SameTermRanges } from './same-term-ranges.ts';

/**
 * One peer's Raft log in memory, as reconstructed from the trace. Appends reach the disk in order, so a crash leaves a prefix of this log,
 * or of an earlier one whose end an append has replaced in memory only.
 */
export class PeerLog extends SameTermRanges {
  /** The log's last index before the newest append. */
  formerLast = 0;
  /** The last index that is known to be on disk. Later entries are still being written. */
  private saved = 0;
  /**
   * The Raft log as it was before an append at index `from` overwrote its tail. Kept until that append is on disk, since a crash would
   * bring it back.
   */
  private replaced: { readonly log: PeerLog; readonly from: number } | null = null;

  appended(from: number, terms: readonly number[]): void {
    this.formerLast = this.last;
    if (from !== this.last + 1) {
      this.replaced = { log: this.clone(), from };
      this.saved = Math.min(this.saved, from - 1);
    }
    this.append(from, terms);
  }

  persisted(index: number, term: number): void {
    const { replaced } = this;
    if (replaced === null || (index >= replaced.from && this.termAt(index) === term)) {
      this.saved = index;
      this.replaced = null;
    } else {
      replaced.log.persisted(index, term);
      this.saved = Math.min(replaced.log.saved, replaced.from - 1);
    }
  }

  /**
   * Restarts the log at a snapshot. Writes reach the disk in order, so entries that are still being written follow the snapshot, and are
   * kept.
   */
  snapshotApplied(index: number, term: number): void {
    const { replaced } = this;
    const unsavedRanges = this.between(Math.max(index, this.saved) + 1, this.last);
    this.reset(index, term);
    this.saved = index;
    for (const run of unsavedRanges)
      for (let position = run.start; position <= run.end; position++) this.appended(position, [run.term]);
    replaced?.log.snapshotApplied(index, term);
    this.replaced = replaced ?? this.replaced;
  }

  /** Cuts the log back to what survived a crash. A write may have become durable without a trace record; `last` shows which ones did. */
  recovered(last: number): void {
    this.become(this.oldestReaching(last).between(0, last));
    this.saved = this.last;
    this.replaced = null;
  }

  compacted(index: number): void {
    this.compactTo(index);
    this.replaced?.log.compacted(index);
  }

  override clone(): PeerLog {
    const copy = Object.assign(new PeerLog(), this);
    copy.replaced = this.replaced && { log: this.replaced.log.clone(), from: this.replaced.from };
    return copy;
  }

  /**
   * Returns the oldest version of this peer's log that still reaches `index`: this log, or an earlier one that it replaced. Returns this
   * log if none does.
   */
  private oldestReaching(index: number): PeerLog {
    const olderLog = this.replaced?.log.oldestReaching(index);
    return olderLog !== undefined && olderLog.last >= index ? olderLog : this;
  }
}

/** The logs of all peers of a trace. */
export class PeerLogs {
  static readonly kinds = [
    'raft.appended',
    'raft.persisted',
    'raft.snapshot-applied',
    'raft.recovered',
    'raft.log-compacted',
    'region.destroyed',
  ] as const;

  private readonly logs: PeerColumn<PeerLog>;
  private newest = -1;

  constructor(rows: RegionStateTable) {
    this.logs = rows.byPeer('logs', (log) => log.clone());
  }

  /** Returns the Raft log of the Region's peer on this store; an empty log if nothing is known of the peer. */
  of(region: RegionId, store: StoreId): PeerLog {
    return this.logs.get(region, store) ?? this.logs.set(region, store, new PeerLog());
  }

  /** Call with each trace record before examining it. Several checks may pass the same record: the work is done once. */
  observe({ n, event }: TraceRecord): void {
    if (n === this.newest) return;
    this.newest = n;
    switch (event.kind) {
      case 'raft.appended':
        this.of(event.region, event.store).appended(event.from, event.terms);
        return;
      case 'raft.persisted':
        this.of(event.region, event.store).persisted(event.index, event.term);
        return;
      case 'raft.snapshot-applied':
        this.of(event.region, event.store).snapshotApplied(event.index, event.term);
        return;
      case 'raft.recovered':
        this.of(event.region, event.store).recovered(event.last);
        return;
      case 'raft.log-compacted':
        this.of(event.region, event.store).compacted(event.index);
        return;
      case 'region.destroyed':
        this.logs.delete(event.region, event.store);
        return;
    }
  }

  clone(rows: RegionStateTable): PeerLogs {
    const copy = new PeerLogs(rows);
    copy.newest = this.newest;
    return copy;
  }
}
