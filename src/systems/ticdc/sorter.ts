import { TimedHeap } from '../../base/heap.ts';
import { SHARED_EMPTY_LIST } from '../../base/lists.ts';
import { ruleOn, type RuleSet } from '../../model/config.ts';
import { TS_ZERO, type Ts } from '../../model/ts.ts';
import type { CdcRow } from '../tikv/msg.ts';
import { rowBytes } from './row-bytes.ts';

export const R_SORT = 'R-SORT';
export const R_SORT_GATE = 'R-SORT-GATE';
export const R_STABLE_TIE = 'R-STABLE-TIE';

/**
 * Orders the rows of one span by (ts, arrival) and lets out those at or below the gate, which is the puller's
 * resolved ts. O(log n) per row.
 *
 *   rows ──> heap by (ts, arrival) ──gate──> rows ≤ gate in order, then the gate itself as a marker
 */
export class Sorter {
  private heap = new TimedHeap<CdcRow>(64);
  private arrivals = 0;
  private kept = 0;
  private gate = TS_ZERO;
  /** Only without R-SORT-GATE: rows that have left, and are still above the gate. The page marks them. */
  early: readonly CdcRow[] = SHARED_EMPTY_LIST;

  get depth(): number {
    return this.heap.size;
  }

  /** Of the rows in it. */
  get bytes(): number {
    return this.kept;
  }

  /** Rows up to here may leave; {@link TS_ZERO} before the first resolved ts. */
  get gateTs(): Ts {
    return this.gate;
  }

  /** In no order. */
  get rows(): CdcRow[] {
    const rows: CdcRow[] = [];
    this.heap.forEach((row) => rows.push(row));
    return rows;
  }

  push(row: CdcRow, rules: RuleSet): void {
    const arrival = ++this.arrivals;
    this.kept += rowBytes(row);
    // Unsorted: arrival order, as it was when TiKV-CDC had no sorter (migration#147).
    const key = ruleOn(rules, R_SORT) ? row.ts : arrival;
    // Unstable: a heap without the sequence number hands equal keys out in any order (migration#194).
    const tie = ruleOn(rules, R_STABLE_TIE) ? arrival : -arrival;
    this.heap.push(key, tie, row);
  }

  /** The puller's resolved ts; a smaller one changes nothing. */
  raiseGate(ts: Ts): void {
    if (ts > this.gate) this.gate = ts;
    if (this.early.length > 0) this.early = this.early.filter((row) => row.ts > this.gate);
  }

  /** The next row that may leave, null when there is none. */
  peek(rules: RuleSet): CdcRow | null {
    const row = this.heap.peek();
    if (row === null) return null;
    // Without the gate the whole buffer leaves, also rows that older ones may still follow (migration#154).
    return row.ts > this.gate && ruleOn(rules, R_SORT_GATE) ? null : row;
  }

  /** Takes it. */
  next(rules: RuleSet): CdcRow | null {
    const row = this.peek(rules);
    if (row === null) return null;
    this.kept -= rowBytes(row);
    if (row.ts > this.gate) this.early = [...this.early, row];
    return this.heap.pop();
  }

  clone(): Sorter {
    const copy = new Sorter();
    copy.heap = this.heap.clone();
    copy.arrivals = this.arrivals;
    copy.kept = this.kept;
    copy.gate = this.gate;
    copy.early = this.early;
    return copy;
  }
}
