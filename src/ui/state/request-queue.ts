/** After this long, the page says that the engine is at work. */
const BUSY_NOTICE_DELAY_MS = 400;

/** One request's entry in the queue. A long request checks it between chunks of work, to learn whether to go on. */
export interface QueuedRequest {
  /** True if the request is only moving the playhead, so that a pause may stop it. */
  isTravelling: boolean;
  /** True if the request should stop where it is. */
  isStopped: boolean;
  /** The next request in the queue, if it also moves the playhead. This request then need not reach its own target time. */
  overtakenBy: Promise<unknown> | null;
}

/**
 * The queue of requests to the page's run. Each request ends before the next begins, and reads the state only when it begins. A pause can
 * interrupt only the last request, because any other has a successor that may depend on where it ends.
 */
export class RequestQueue {
  private readonly queue: QueuedRequest[] = [];
  private last: Promise<unknown> = Promise.resolve();
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** `working` is called with true when the queue has been busy for a while, and with false when it is empty again. */
  constructor(
    private readonly crashed: (error: unknown) => void,
    private readonly working: (isWorking: boolean) => void,
  ) {}

  /** How many requests wait or are under way. */
  get length(): number {
    return this.queue.length;
  }

  /** Carries out a request after all earlier ones. Null if it crashed. */
  async take<T>(
    request: (queued: QueuedRequest) => Promise<T>,
    { overtakes = false, isTravelling = false } = {},
  ): Promise<T | null> {
    const queueEntry: QueuedRequest = { isTravelling, isStopped: false, overtakenBy: null };
    const previousEntry = this.queue.at(-1);
    this.queue.push(queueEntry);
    if (previousEntry === undefined) this.timer = setTimeout(() => this.working(true), BUSY_NOTICE_DELAY_MS);
    const resultPromise = this.last.then(() => this.carryOut(request, queueEntry));
    this.last = resultPromise;
    // The caller of an interrupted request also waits for the request that interrupted it, so that the page has arrived somewhere.
    const whenShown = resultPromise.then(() => queueEntry.overtakenBy);
    if (overtakes && previousEntry !== undefined) previousEntry.overtakenBy = whenShown;
    await whenShown;
    return resultPromise;
  }

  stopLastTravel(): void {
    const last = this.queue.at(-1);
    if (last?.isTravelling === true) last.isStopped = true;
  }

  stopAll(): void {
    for (const request of this.queue) request.isStopped = true;
  }

  /** Resolves when the requests made so far are over. */
  async settled(): Promise<void> {
    await this.last;
  }

  private async carryOut<T>(
    request: (queued: QueuedRequest) => Promise<T>,
    entry: QueuedRequest,
  ): Promise<T | null> {
    try {
      return await request(entry);
    } catch (error) {
      this.crashed(error);
      return null;
    } finally {
      this.queue.shift();
      if (this.queue.length === 0) {
        clearTimeout(this.timer);
        this.working(false);
      }
    }
  }
}
