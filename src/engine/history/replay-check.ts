import { AssertionError } from '../../base/assert.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';

const PAGE_SIZE = 65_536;
/** This many trace records share one byte of the fingerprint. */
const RECORDS_PER_GROUP = 8;

/**
 * Checks on every seek that the run is deterministic. It keeps one byte of the running fingerprint for every few trace records, and
 * compares each replay with these bytes. One byte misses a difference 1 time in 256, but the difference persists in the fingerprint, so the
 * next bytes catch it.
 */
export class ReplayCheck {
  private readonly pages: Uint8Array[] = [];
  private count = 0;

  get length(): number {
    return this.count;
  }

  /**
   * Remembers the fingerprint at a new trace record. For a replayed record, throws if the fingerprint differs from the first pass. Returns
   * true if the record was new.
   */
  note(record: TraceRecord, word: number): boolean {
    const { n } = record;
    const groupIndex = Math.floor(n / RECORDS_PER_GROUP);
    const isLastInGroup = n % RECORDS_PER_GROUP === RECORDS_PER_GROUP - 1;
    const page = this.pages[Math.floor(groupIndex / PAGE_SIZE)] ?? this.addPage();
    if (n < this.count) {
      if (!isLastInGroup || page[groupIndex % PAGE_SIZE] === (word & 0xff)) return false;
      const recordText = `record ${n} or one shortly before it, at ${formatTimeToMs(record.at)} (${record.event.kind}: ${JSON.stringify(record.event).slice(0, 200)})`;
      throw new AssertionError(`replay differs from the recorded run at ${recordText}`);
    }
    if (n !== this.count) throw new AssertionError(`record ${n} follows record ${this.count - 1}`);
    if (isLastInGroup) page[groupIndex % PAGE_SIZE] = word;
    this.count++;
    return true;
  }

  /** Discards the trace records from index `length` on. */
  truncate(length: number): void {
    this.count = Math.min(this.count, length);
  }

  private addPage(): Uint8Array {
    const page = new Uint8Array(PAGE_SIZE);
    this.pages.push(page);
    return page;
  }
}
