import { must } from '../../../../base/assert.ts';
import type { Ts } from '../../../../model/ts.ts';
import type { MountedRow } from '../../ddl/mounter.ts';

/** Rows of one transaction, or of a piece of a large one. */
export interface RowTxn {
  readonly ts: Ts;
  readonly startTs: Ts;
  readonly rows: readonly MountedRow[];
}

interface Holder {
  readonly lane: number;
  /** The number of unfinished transactions on the database connection `lane` that write the key. */
  readonly txns: number;
}

/**
 * Assigns transactions to parallel connections (lanes), so that transactions with a common key keep their order (tiflow: pkg/causality/):
 *
 *     a b ──▶ lane 0        free of conflicts: the next lane
 *     b c ──▶ lane 0        in conflict with one lane: behind the others there
 *     d   ──▶ lane 1
 *     a d ──▶ waits         in conflict with two: until one of them is done
 */
export class Dispatch {
  private waiting: readonly RowTxn[] = [];
  private holders = new Map<string, Holder>();
  private next = 0;

  constructor(private readonly lanes: number) {}

  get queued(): readonly RowTxn[] {
    return this.waiting;
  }

  add(txns: readonly RowTxn[]): void {
    this.waiting = [...this.waiting, ...txns];
  }

  /**
   * Removes and returns the transactions that can run now, among the first `lookAhead` that wait. They are in order, each with the
   * connection (lane) to run on.
   */
  take(lookAhead: number): readonly { readonly txn: RowTxn; readonly lane: number }[] {
    const assignments: { readonly txn: RowTxn; readonly lane: number }[] = [];
    if (this.waiting.length === 0) return assignments;
    const blockedKeys = new Set<string>();
    const stillWaiting: RowTxn[] = [];
    for (const txn of this.waiting.slice(0, lookAhead)) {
      const lane = this.laneFor(txn, blockedKeys);
      if (lane === null) {
        for (const { key } of txn.rows) blockedKeys.add(key);
        stillWaiting.push(txn);
        continue;
      }
      for (const { key } of txn.rows)
        this.holders.set(key, { lane, txns: (this.holders.get(key)?.txns ?? 0) + 1 });
      assignments.push({ txn, lane });
    }
    if (assignments.length > 0) this.waiting = [...stillWaiting, ...this.waiting.slice(lookAhead)];
    return assignments;
  }

  done({ rows }: RowTxn): void {
    for (const { key } of rows) {
      const { lane, txns } = must(this.holders.get(key), 'lane that holds the key');
      if (txns === 1) this.holders.delete(key);
      else this.holders.set(key, { lane, txns: txns - 1 });
    }
  }

  clone(): Dispatch {
    const copy = new Dispatch(this.lanes);
    copy.waiting = this.waiting;
    copy.holders = new Map(this.holders);
    copy.next = this.next;
    return copy;
  }

  private laneFor({ rows }: RowTxn, blocked: ReadonlySet<string>): number | null {
    let onlyLane: number | null = null;
    for (const { key } of rows) {
      if (blocked.has(key)) return null;
      const lane = this.holders.get(key)?.lane;
      if (lane === undefined) continue;
      if (onlyLane !== null && onlyLane !== lane) return null;
      onlyLane = lane;
    }
    if (onlyLane !== null) return onlyLane;
    this.next = (this.next + 1) % this.lanes;
    return this.next;
  }
}
