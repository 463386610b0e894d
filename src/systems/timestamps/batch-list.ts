import type { Ts } from '../../model/ts.ts';
import type { NoTimestampReason } from '../../model/words/servers.ts';
import { ruleOn, type RuleSet } from '../../model/config.ts';

/** A batch of consecutive timestamps with the same physical time. Those from `next` to `end − 1` are unused. */
interface Batch {
  next: number;
  readonly end: number;
}

/**
 * The cached batches of one store in ascending order. Popping always takes the smallest unused timestamp, so what a
 * store issues never goes down while the list only grows at its end.
 *
 * ```
 *        pop ─▶ [ next ─ end )  [ ───── )  [ ───── ) ◀─ push (refused when it starts before the last end)
 *               oldest                        newest     longer than capacity: the OLDEST is dropped
 * ```
 */
export class BatchList {
  private batches: Batch[] = [];
  private unused = 0;
  /** A flush has yet to discard the batches that start below this timestamp. Used only with the rule R-CLEAR-INSERT-ATOMIC off. */
  private clearBelow = 0;
  private readonly capacity: number;
  private readonly rules: RuleSet;

  constructor(capacity: number, rules: RuleSet) {
    this.capacity = capacity;
    this.rules = rules;
  }

  /** Unused timestamps in all batches. */
  get remain(): number {
    return this.unused;
  }

  get length(): number {
    return this.batches.length;
  }

  /** Returns the timestamp that `pop` would return, without using it. */
  peek(): Ts | null {
    const first = this.batches[0];
    return first === undefined ? null : (first.next as Ts);
  }

  /** Removes and returns the smallest unused timestamp, or returns null if none is left. */
  pop(): Ts | null {
    const first = this.batches[0];
    if (first === undefined) return null;
    const ts = first.next++;
    this.unused--;
    if (first.next === first.end) this.batches.shift();
    return ts as Ts;
  }

  /**
   * Adds the `count` consecutive timestamps that end at `last`. With `needFlush`, all older batches are discarded in the same step
   * (R-CLEAR-INSERT-ATOMIC). Returns an error if the batch starts before the newest one ends, which means that PD's timestamps fell back.
   */
  push(last: Ts, count: number, needFlush: boolean): NoTimestampReason | null {
    const next = last - count + 1;
    const newestBatch = this.batches.at(-1);
    if (newestBatch !== undefined && next < newestBatch.end) {
      if (needFlush) this.clear();
      return ['tso.fell-back'];
    }
    if (needFlush) {
      if (ruleOn(this.rules, 'R-CLEAR-INSERT-ATOMIC')) this.clear();
      else this.clearBelow = next;
    }
    this.batches.push({ next, end: last + 1 });
    this.unused += count;
    while (this.batches.length > this.capacity) this.dropOldest();
    return null;
  }

  clear(): void {
    this.batches.length = 0;
    this.unused = 0;
    this.clearBelow = 0;
  }

  /**
   * Discards the batches from before the last flush. Needed only with the rule R-CLEAR-INSERT-ATOMIC off, when `push` leaves them in place.
   */
  finishClear(): void {
    while (this.batches.length > 0 && (this.batches[0] as Batch).next < this.clearBelow) this.dropOldest();
    this.clearBelow = 0;
  }

  clone(): BatchList {
    const copy = new BatchList(this.capacity, this.rules);
    copy.batches = this.batches.map((batch) => ({ next: batch.next, end: batch.end }));
    copy.unused = this.unused;
    copy.clearBelow = this.clearBelow;
    return copy;
  }

  private dropOldest(): void {
    const oldestBatch = this.batches.shift();
    if (oldestBatch !== undefined) this.unused -= oldestBatch.end - oldestBatch.next;
  }
}
