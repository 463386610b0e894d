/** Starts the calls of a script in the order in which they were made, even if the script awaits none of them. */
export class ApiCallQueue {
  private last: Promise<unknown>;

  /** `settled` resolves when the page has carried out the requests that it has so far. */
  constructor(
    ready: Promise<unknown>,
    private readonly settled: () => Promise<void>,
  ) {
    this.last = ready;
  }

  /**
   * Queues a call. Later calls wait until this one ends or calls `release`. They start at its next `await`, so a long call releases them
   * just before it makes its request, and a pause can then interrupt it.
   */
  next<T>(call: (release: () => void) => Promise<T> | T): Promise<T> {
    const previousCall = this.last;
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    this.last = released;
    return previousCall.then(() => call(release)).finally(release);
  }

  /** Like `next`, but also waits until a pending seek or load has finished. For calls that depend on the run and its playhead. */
  onArrival<T>(call: (release: () => void) => Promise<T> | T): Promise<T> {
    return this.next((release) => this.settled().then(() => call(release)));
  }
}
