import type { CdcRow, CdcTxnRow } from '../tikv/msg.ts';

/**
 * Matches each prewrite event, which has the value, with its commit event, which has the commit ts (TiCDC, kvclient's matcher). During the
 * incremental scan, a commit or rollback may arrive before its prewrite, and is kept until the scan ends.
 *
 *     PREWRITE ──▶ held ──COMMIT──▶ row          COMMIT, ROLLBACK before PREWRITE ──▶ early ──INITIALIZED──▶ matched
 *                   └──ROLLBACK──▶ dropped
 */
export class Matcher {
  /** The prewrites that wait for their commit or rollback, by start ts and key. */
  private pendingPrewrites = new Map<string, CdcTxnRow>();
  private earlyRows: CdcTxnRow[] = [];

  /**
   * True for a commit that arrives after the scan without a matching prewrite. Continuing would lose the row
   * (tiflow: cdc/kv/shared_region_worker.go).
   */
  isUnmatched({ phase, startTs, key }: CdcTxnRow, initialized: boolean): boolean {
    return initialized && phase === 'commit' && !this.pendingPrewrites.has(`${startTs} ${key}`);
  }

  /** The number of prewrites that wait for their commit or rollback. */
  get size(): number {
    return this.pendingPrewrites.size;
  }

  /** Returns the waiting prewrite with the lowest start ts, or null. It takes O(locks) time. */
  oldest(): CdcTxnRow | null {
    let oldestRow: CdcTxnRow | null = null;
    for (const lock of this.pendingPrewrites.values()) {
      if (oldestRow === null || lock.startTs < oldestRow.startTs) oldestRow = lock;
    }
    return oldestRow;
  }

  /** Handles one transaction event. Returns the committed row if the event completes one, or else null. */
  take(row: CdcTxnRow, initialized: boolean): CdcRow | null {
    const name = `${row.startTs} ${row.key}`;
    switch (row.phase) {
      case 'committed':
        return complete(row, row);
      case 'prewrite':
        this.pendingPrewrites.set(name, row);
        return null;
      case 'rollback':
        if (!this.pendingPrewrites.delete(name) && !initialized) this.earlyRows.push(row);
        return null;
      case 'commit': {
        const lock = this.pendingPrewrites.get(name);
        if (lock === undefined) {
          if (!initialized) this.earlyRows.push(row);
          return null;
        }
        this.pendingPrewrites.delete(name);
        return complete(row, lock);
      }
    }
  }

  /**
   * Matches the commits and rollbacks that arrived before their prewrites, once the incremental scan has ended. Returns the committed rows.
   * An event that still has no prewrite was already covered by the scan.
   */
  takeEarly(): CdcRow[] {
    const earlyRows = this.earlyRows;
    this.earlyRows = [];
    const rows: CdcRow[] = [];
    for (const each of earlyRows) {
      const row = this.take(each, true);
      if (row !== null) rows.push(row);
    }
    return rows;
  }

  clone(): Matcher {
    const copy = new Matcher();
    copy.pendingPrewrites = new Map(this.pendingPrewrites);
    copy.earlyRows = this.earlyRows.slice();
    return copy;
  }
}

function complete(end: CdcTxnRow, lock: CdcTxnRow): CdcRow {
  const { key, op, value, oldValue } = lock;
  return {
    key,
    value: op === 'delete' ? null : value,
    ts: end.commitTs,
    startTs: end.startTs,
    oldValue,
  };
}
