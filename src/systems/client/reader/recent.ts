import type { ReadRow } from '../../../model/read-rows.ts';

/**
 * The number of finished reads that are kept for display. The page draws fewer at once, and the chart of reads samples at most this many in
 * a tenth of a second.
 */
const ENDED_KEPT = 12;

/** The reads in progress and the most recently finished ones, for display. Nothing in the run depends on them. */
export class RecentReads {
  /** The finished reads, oldest first. The array is replaced, never mutated. */
  ended: readonly ReadRow[] = [];
  /** The reads in progress, oldest first, by the index of their client thread. */
  private inProgress = new Map<number, ReadRow>();

  get oldestOpen(): ReadRow | null {
    return this.inProgress.values().next().value ?? null;
  }

  begin(thread: number, at: number, key: string, isOfPast: boolean): void {
    this.inProgress.set(thread, {
      at,
      stampedAt: null,
      until: null,
      key,
      region: 0,
      store: 0,
      refusedBy: 0,
      isOfPast,
      way: null,
      bytes: 0,
      ageUs: 0,
      trouble: null,
    });
  }

  /** Updates the read that `thread` has in progress. Does nothing if that thread runs no read of the workload. */
  update(thread: number, change: Partial<ReadRow>): void {
    const read = this.inProgress.get(thread);
    if (read !== undefined) this.inProgress.set(thread, { ...read, ...change });
  }

  end(thread: number, ending: Pick<ReadRow, 'until' | 'ageUs' | 'trouble'>): void {
    const read = this.inProgress.get(thread);
    this.inProgress.delete(thread);
    if (read !== undefined) this.ended = [...this.ended.slice(1 - ENDED_KEPT), { ...read, ...ending }];
  }

  clone(): RecentReads {
    const copy = new RecentReads();
    copy.ended = this.ended;
    copy.inProgress = new Map(this.inProgress);
    return copy;
  }
}
