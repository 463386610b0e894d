import { TimedHeap } from '../../base/heap.ts';
import { SHARED_EMPTY_LIST } from '../../base/lists.ts';
import { ruleOn, type RuleSet } from '../../model/config.ts';
import { TS_ZERO, type Ts } from '../../model/ts.ts';
import type { CdcRow } from '../tikv/msg.ts';
import { rowBytes } from './row-bytes.ts';

const R_SORT = 'R-SORT';
const R_SORT_GATE = 'R-SORT-GATE';
const R_STABLE_TIE = 'R-STABLE-TIE';

/**
 * Orders the rows of one span by (ts, arrival) and releases those at or below the gate, which is the puller's resolved ts. O(log n) per
 * row.
 *
 *   rows ──> heap by (ts, arrival) ──gate──> rows ≤ gate in order, then the gate itself as a marker
 */
export class Sorter {
  private heap = new TimedHeap<CdcRow>(64);
  private arrivals = 0;
  private bufferedBytes = 0;
  private gate = TS_ZERO;
  /**
   * Rows that were released before the resolved ts reached them, which happens only if the rule R-SORT-GATE is off. The page marks them.
   */
  early: readonly CdcRow[] = SHARED_EMPTY_LIST;

  get depth(): number {
    return this.heap.size;
  }

  /** The total size of the rows in the sorter. */
  get bytes(): number {
    return this.bufferedBytes;
  }

  /** The ts up to which rows may be released, or {@link TS_ZERO} before the first resolved ts. */
  get gateTs(): Ts {
    return this.gate;
  }

  /** The rows in the sorter, in no particular order. */
  get rows(): CdcRow[] {
    const rows: CdcRow[] = [];
    this.heap.forEach((row) => rows.push(row));
    return rows;
  }

  push(row: CdcRow, rules: RuleSet): void {
    const arrival = ++this.arrivals;
    this.bufferedBytes += rowBytes(row);
    // With the rule R-SORT off, rows keep their arrival order, as when TiKV-CDC had no sorter (migration#147).
    const key = ruleOn(rules, R_SORT) ? row.ts : arrival;
    // With the rule R-STABLE-TIE off, rows with the same ts are reversed, which models a heap that returns equal keys in any order
    // (migration#194).
    const tieBreaker = ruleOn(rules, R_STABLE_TIE) ? arrival : -arrival;
    this.heap.push(key, tieBreaker, row);
  }

  /** Raises the gate to the puller's resolved ts. A lower value is ignored. */
  raiseGate(ts: Ts): void {
    if (ts > this.gate) this.gate = ts;
    if (this.early.length > 0) this.early = this.early.filter((row) => row.ts > this.gate);
  }

  /** Returns the next row that may be released, without removing it, or null. */
  peek(rules: RuleSet): CdcRow | null {
    const row = this.heap.peek();
    if (row === null) return null;
    // With the rule R-SORT-GATE off, every buffered row is released, even if older rows may still arrive (migration#154).
    return row.ts > this.gate && ruleOn(rules, R_SORT_GATE) ? null : row;
  }

  /** Removes and returns the next row that may be released, or returns null. */
  next(rules: RuleSet): CdcRow | null {
    const row = this.peek(rules);
    if (row === null) return null;
    this.bufferedBytes -= rowBytes(row);
    if (row.ts > this.gate) this.early = [...this.early, row];
    return this.heap.pop();
  }

  clone(): Sorter {
    const copy = new Sorter();
    copy.heap = this.heap.clone();
    copy.arrivals = this.arrivals;
    copy.bufferedBytes = this.bufferedBytes;
    copy.gate = this.gate;
    copy.early = this.early;
    return copy;
  }
}
