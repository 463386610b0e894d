/** The client operations (callers) that wait for a timestamp, by index: those still queued, and those in the TSO request in flight. */
export class TsQueue {
  private queued: number[] = [];
  private inFlight: number[] = [];

  get waits(): boolean {
    return this.queued.length > 0;
  }

  /** True if this caller waits for a timestamp. Without an argument, true if any caller does. */
  has(caller?: number): boolean {
    return [...this.queued, ...this.inFlight].some((each) => each === (caller ?? each));
  }

  push(caller: number): void {
    this.queued.push(caller);
  }

  /** Moves all queued operations into one TSO request, and returns how many there are. */
  send(): number {
    this.inFlight = this.queued;
    this.queued = [];
    return this.inFlight.length;
  }

  /** Ends the call in flight, and returns its callers in request order. */
  answered(): readonly number[] {
    const { inFlight } = this;
    this.inFlight = [];
    return inFlight;
  }

  /** Returns the callers of a failed or abandoned call to the front of the queue. */
  failed(): void {
    this.queued = [...this.inFlight, ...this.queued];
    this.inFlight = [];
  }

  /** Removes and returns the overdue callers, except those in the call in flight. */
  takeOverdue(isOverdue: (caller: number) => boolean): readonly number[] {
    const overdue = this.queued.filter(isOverdue);
    if (overdue.length > 0) this.queued = this.queued.filter((caller) => !overdue.includes(caller));
    return overdue;
  }

  clone(): TsQueue {
    const copy = new TsQueue();
    copy.queued = this.queued.slice();
    copy.inFlight = this.inFlight.slice();
    return copy;
  }
}
