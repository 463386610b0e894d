import { assert } from '../../../../base/assert.ts';
import type { TicdcConfig } from '../../../../model/config.ts';
import { TS_ZERO, type Ts } from '../../../../model/ts.ts';
import type { CdcRow } from '../../../tikv/msg.ts';
import { rowBytes } from '../../row-bytes.ts';

/** A resolved ts in a worker's queue. `position` is the number of rows that the worker had received before it. */
interface Marker {
  readonly position: number;
  readonly ts: Ts;
}

/**
 * One serial writer of a sink: a queue of rows with resolved markers between them. One batch is under way at a time, so
 * the rows of a key are written in queue order.
 *
 *   rows[…]  ──cut──> batch (one op type) ──acked──> markers before it are flushed
 */
export class SinkWorker {
  private rows: CdcRow[] = [];
  private head = 0;
  /** The number of rows taken into batches so far. */
  private batchedRowCount = 0;
  /** Rows up to this position are sent without waiting for a full batch. */
  private dueTo = 0;
  private markers: Marker[] = [];
  private markersHead = 0;
  private batchLeft = 0;
  private flushed = TS_ZERO;

  /** The ts up to which all of this worker's rows are written. */
  get flushedTs(): Ts {
    return this.flushed;
  }

  get queued(): number {
    return this.rows.length - this.head;
  }

  /** The number of unacknowledged rows in the current batch. */
  get inFlight(): number {
    return this.batchLeft;
  }

  enqueue(row: CdcRow): void {
    this.rows.push(row);
  }

  /** Records that no more rows at or below `ts` will follow. */
  mark(ts: Ts): void {
    if (this.queued === 0 && this.batchLeft === 0) {
      this.flushed = ts;
      return;
    }
    const position = this.batchedRowCount + this.queued;
    if (this.markers[this.markers.length - 1]?.position === position) this.markers.pop();
    this.markers.push({ position, ts });
  }

  /** Marks all queued rows as due, so that they are sent even in a partial batch. Called on each tick. */
  becomeDue(): void {
    this.dueTo = this.batchedRowCount + this.queued;
  }

  /**
   * Takes the next batch: consecutive rows of one op type, within the limits. A key may be in it more than once, and its last row wins
   * (docs/protocols/raw-writes.md#one-timestamp-per-batch). Returns null while a batch is in flight, or if a partial batch may still wait.
   * Without `keepOpOrder` (R-OP-ORDER off) the puts among the next `sinkBatchEntries` rows are written before the deletes (migration#185).
   */
  takeBatch(config: TicdcConfig, keepOpOrder: boolean): readonly CdcRow[] | null {
    if (this.batchLeft > 0 || this.queued === 0) return null;
    if (!keepOpOrder) this.putsFirst(config.sinkBatchEntries);
    const { rows, head } = this;
    const end = Math.min(rows.length, head + config.sinkBatchEntries);
    const isDeleteBatch = rows[head]?.value === null;
    let bytes = 0;
    let index = head;
    let isBatchFull = end - head === config.sinkBatchEntries;
    for (; index < end; index++) {
      const row = rows[index] as CdcRow;
      bytes += rowBytes(row);
      const exceedsByteLimit = bytes > config.sinkBatchBytes && index > head;
      if ((row.value === null) !== isDeleteBatch || exceedsByteLimit) {
        isBatchFull = true;
        break;
      }
    }
    if (!isBatchFull && this.batchedRowCount >= this.dueTo) return null;
    const batch = rows.slice(head, index);
    this.head = index;
    this.batchedRowCount += batch.length;
    this.batchLeft = batch.length;
    this.compact();
    return batch;
  }

  /** Records that `count` rows of the batch were acknowledged. Returns true if that completed the batch. */
  acked(count: number): boolean {
    this.batchLeft -= count;
    assert(this.batchLeft >= 0, 'more rows acknowledged than written');
    if (this.batchLeft > 0) return false;
    for (; this.markersHead < this.markers.length; this.markersHead++) {
      const marker = this.markers[this.markersHead] as Marker;
      if (marker.position > this.batchedRowCount) break;
      this.flushed = marker.ts;
    }
    if (this.markersHead * 2 > this.markers.length) {
      this.markers = this.markers.slice(this.markersHead);
      this.markersHead = 0;
    }
    return true;
  }

  clone(): SinkWorker {
    const copy = new SinkWorker();
    copy.rows = this.rows.slice(this.head);
    copy.batchedRowCount = this.batchedRowCount;
    copy.dueTo = this.dueTo;
    copy.markers = this.markers.slice(this.markersHead);
    copy.batchLeft = this.batchLeft;
    copy.flushed = this.flushed;
    return copy;
  }

  private putsFirst(window: number): void {
    const end = Math.min(this.rows.length, this.head + window);
    const batchRows = this.rows.slice(this.head, end);
    const orderedRows = [
      ...batchRows.filter((row) => row.value !== null),
      ...batchRows.filter((row) => row.value === null),
    ];
    for (let i = 0; i < orderedRows.length; i++) this.rows[this.head + i] = orderedRows[i] as CdcRow;
  }

  /** Drops the rows already taken once they are half of the array, so that each row costs O(1). */
  private compact(): void {
    if (this.head * 2 < this.rows.length) return;
    this.rows = this.rows.slice(this.head);
    this.head = 0;
  }
}
