import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { TraceWindow } from '../api.ts';
import { eventHasText, isInScope } from './trace-store.ts';
import type { TraceSearch } from './trace-store.ts';

/** How many records are kept, about 10 MB. Once there are a quarter more, the oldest are dropped. */
const KEPT_MAX = 40_000;

/**
 * Keeps the trace records of some kinds up to the run's newest moment, so that a query for them needs no replay. Only the largest runs lose
 * the oldest.
 */
export class RecordsByKind {
  private readonly kinds: ReadonlySet<TraceKind>;
  private records: TraceRecord[] = [];
  private oldestKept = 0;

  constructor(kinds: readonly TraceKind[]) {
    this.kinds = new Set(kinds);
  }

  push(record: TraceRecord): void {
    if (!this.kinds.has(record.event.kind)) return;
    this.records.push(record);
    if (this.records.length < KEPT_MAX * 1.25) return;
    this.records = this.records.slice(-KEPT_MAX);
    this.oldestKept = this.records[0]?.n ?? 0;
  }

  /** Discards the trace records from index `length` on. */
  truncate(length: number): void {
    while ((this.records.at(-1)?.n ?? -1) >= length) this.records.pop();
  }

  /**
   * Returns the trace records that match `filter`. Null if the filter asks for kinds that this store does not keep, or reaches back to
   * records that were dropped.
   */
  window(filter: TraceSearch, endOrdinal: number): TraceWindow | null {
    const kinds = new Set(filter.kinds);
    if (filter.kinds === null || !filter.kinds.every((kind) => this.kinds.has(kind))) return null;
    const { since } = filter;
    if (since !== undefined && this.oldestKept > 0 && (this.records[0]?.at ?? since) >= since) return null;
    const text = filter.text.trim().toLowerCase();
    const matchingRecords = this.records.filter(
      (record) =>
        record.n < endOrdinal &&
        record.at <= filter.before &&
        record.at >= (since ?? 0) &&
        kinds.has(record.event.kind) &&
        isInScope(record, filter) &&
        (text === '' || eventHasText(record.event, text, filter.describe)),
    );
    return {
      records: filter.limit > 0 ? matchingRecords.slice(-filter.limit) : [],
      matched: matchingRecords.length,
      oldestKept: since === undefined ? this.oldestKept : 0,
    };
  }
}
