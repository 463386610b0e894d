/** The indexes of the callers that wait for a timestamp: those not yet sent to PD, and those in the call in flight. */
export class TsQueue {
  private wanted: number[] = [];
  private underWay: number[] = [];

  get waits(): boolean {
    return this.wanted.length > 0;
  }

  /** True if this caller waits for a timestamp. Without an argument, true if any caller does. */
  has(caller?: number): boolean {
    return [...this.wanted, ...this.underWay].some((each) => each === (caller ?? each));
  }

  push(caller: number): void {
    this.wanted.push(caller);
  }

  /** Moves all waiting callers into one call, and returns their number. */
  send(): number {
    this.underWay = this.wanted;
    this.wanted = [];
    return this.underWay.length;
  }

  /** Ends the call in flight, and returns its callers in request order. */
  answered(): readonly number[] {
    const { underWay } = this;
    this.underWay = [];
    return underWay;
  }

  /** Returns the callers of a failed or abandoned call to the front of the queue. */
  failed(): void {
    this.wanted = [...this.underWay, ...this.wanted];
    this.underWay = [];
  }

  /** Removes and returns the overdue callers, except those in the call in flight. */
  takeOverdue(isOverdue: (caller: number) => boolean): readonly number[] {
    const overdue = this.wanted.filter(isOverdue);
    if (overdue.length > 0) this.wanted = this.wanted.filter((caller) => !overdue.includes(caller));
    return overdue;
  }

  clone(): TsQueue {
    const copy = new TsQueue();
    copy.wanted = this.wanted.slice();
    copy.underWay = this.underWay.slice();
    return copy;
  }
}
