import type { Ts } from '../../model/ts.ts';
import type { NoTimestampReason } from '../../model/words/servers.ts';
import { ruleOn, type RuleSet } from '../../model/config.ts';

/** Consecutive timestamps of one physical tick: `next … end − 1` are unused. */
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
  /** Old batches below this start still wait to be cleared; only used when clear and insert are not atomic. */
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

  /** What `pop` would return, null when used up. */
  peek(): Ts | null {
    const first = this.batches[0];
    return first === undefined ? null : (first.next as Ts);
  }

  /** The smallest unused timestamp, or null when used up. */
  pop(): Ts | null {
    const first = this.batches[0];
    if (first === undefined) return null;
    const ts = first.next++;
    this.unused--;
    if (first.next === first.end) this.batches.shift();
    return ts as Ts;
  }

  /**
   * Takes in the `count` consecutive timestamps ending at `last`. With `needFlush` everything cached before
   * is discarded in the same step (R-CLEAR-INSERT-ATOMIC). Refused when it begins before the end of the
   * newest cached batch: PD went back.
   */
  push(last: Ts, count: number, needFlush: boolean): NoTimestampReason | null {
    const next = last - count + 1;
    const newest = this.batches.at(-1);
    if (newest !== undefined && next < newest.end) {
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

  /** The second half of a flush whose clear was not done together with its insert. */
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
    const oldest = this.batches.shift();
    if (oldest !== undefined) this.unused -= oldest.end - oldest.next;
  }
}
