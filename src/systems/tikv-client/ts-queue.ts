import type { Ts } from '../../model/ts.ts';

/** A wait for one timestamp. Immutable. */
export interface TsWait {
  /** The index of the client operation. */
  readonly caller: number;
  /** The transaction's start ts, if the timestamp is for its heartbeat. The client operation does not block on such a timestamp. */
  readonly heartbeatOf?: Ts;
}

/** The waits for a timestamp: those still queued, and those in the TSO request in flight. */
export class TsQueue {
  private queued: TsWait[] = [];
  private inFlight: TsWait[] = [];

  get waits(): boolean {
    return this.queued.length > 0;
  }

  /** True if this caller waits for a timestamp. Without an argument, true if any caller does. */
  has(caller?: number): boolean {
    return [...this.queued, ...this.inFlight].some(
      (each) => each.heartbeatOf === undefined && each.caller === (caller ?? each.caller),
    );
  }

  push(wait: TsWait): void {
    this.queued.push(wait);
  }

  /** Moves all queued operations into one TSO request, and returns how many there are. */
  send(): number {
    this.inFlight = this.queued;
    this.queued = [];
    return this.inFlight.length;
  }

  /** Ends the call in flight, and returns its waits in request order. */
  answered(): readonly TsWait[] {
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
    const overdue = this.queued.filter((each) => each.heartbeatOf === undefined && isOverdue(each.caller));
    if (overdue.length > 0) this.queued = this.queued.filter((each) => !overdue.includes(each));
    return overdue.map(({ caller }) => caller);
  }

  clone(): TsQueue {
    const copy = new TsQueue();
    copy.queued = this.queued.slice();
    copy.inFlight = this.inFlight.slice();
    return copy;
  }
}
