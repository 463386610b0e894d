import { EMPTY, pushed, sliced } from '../base/lists.ts';
import type { TraceRecord } from '../model/trace.ts';
import type { ByPeer, RegionRows } from './region-rows.ts';
import { TermRuns } from './term-runs.ts';

interface Append {
  readonly from: number;
  readonly terms: readonly number[];
}

/**
 * What one peer's log holds, in memory and on disk, as far as the trace tells. Appends reach the disk in order;
 * a crash leaves the durable part, in which entries that had been replaced in memory come back.
 */
export class PeerLog {
  memory = new TermRuns();
  private durable = new TermRuns();
  /** Appends not yet known to be durable, oldest first. */
  private writing: readonly Append[] = EMPTY;
  /** Where the log ended before the newest append. */
  formerLast = 0;

  appended(from: number, terms: readonly number[]): void {
    this.formerLast = this.memory.last;
    this.memory.append(from, terms);
    this.writing = pushed(this.writing, { from, terms });
  }

  persisted(index: number, term: number): void {
    let upTo = -1;
    for (let i = this.writing.length - 1; i >= 0; i--) {
      const write = this.writing[i] as Append;
      if (write.terms[index - write.from] === term) {
        upTo = i;
        break;
      }
    }
    for (let i = 0; i <= upTo; i++) {
      const write = this.writing[i] as Append;
      this.durable.append(write.from, write.terms);
    }
    this.writing = sliced(this.writing, upTo + 1);
  }

  /** Writes reach the disk in order: what is still being written came behind the snapshot. */
  snapshotApplied(index: number, term: number): void {
    this.memory.reset(index, term);
    this.durable.reset(index, term);
    this.writing = this.writing.filter(({ from }) => from > index);
    for (const { from, terms } of this.writing) this.memory.append(from, terms);
  }

  /** A write may have become durable without anybody hearing of it; `last` tells which ones did. */
  recovered(last: number): void {
    for (const write of this.writing) {
      if (this.durable.last >= last) break;
      this.durable.append(write.from, write.terms);
    }
    this.durable.truncate(last);
    this.memory = this.durable.clone();
    this.writing = EMPTY;
  }

  compacted(index: number): void {
    this.memory.compactTo(index);
    this.durable.compactTo(index);
  }

  clone(): PeerLog {
    const copy = new PeerLog();
    copy.memory = this.memory.clone();
    copy.durable = this.durable.clone();
    copy.writing = sliced(this.writing);
    copy.formerLast = this.formerLast;
    return copy;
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

  private readonly logs: ByPeer<PeerLog>;
  private newest = -1;

  constructor(rows: RegionRows) {
    this.logs = rows.byPeer('logs', (log) => log.clone());
  }

  /** The log of this peer; a fresh one when nothing is known of it. */
  of(region: number, store: number): PeerLog {
    return this.logs.get(region, store) ?? this.logs.set(region, store, new PeerLog());
  }

  /** Call with each record before looking at it. Several may: the work is done once. */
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

  clone(rows: RegionRows): PeerLogs {
    const copy = new PeerLogs(rows);
    copy.newest = this.newest;
    return copy;
  }
}
