/** What the pool needs of a worker. Its other methods are the calls that borrowers make, and must return promises. */
export interface PoolWorker {
  /** `busy` while a call is under way, and `failed` after a crash or `close`. */
  readonly status: 'idle' | 'busy' | 'failed';
  /** Ends the worker, and rejects the calls under way. */
  close(): void;
}

/** A borrowed worker. `close` gives it back, and rejects later calls so that they cannot reach the next borrower's work. */
export interface Loan extends PoolWorker {
  /** Aborted when the loan ends. */
  readonly signal: AbortSignal;
}

export interface WorkerPoolOptions<W> {
  readonly start: () => W;
  /** The most workers that are kept between loans. */
  readonly restingMax: number;
  /** Frees what a borrower has left in a worker that is kept. */
  readonly reset?: (worker: W) => Promise<unknown>;
}

/** Lends workers, and keeps returned ones warm, because a new worker must load and compile the engine again. */
export class WorkerPool<W extends PoolWorker> {
  private resting: W[] = [];

  constructor(private readonly options: WorkerPoolOptions<W>) {}

  /** Lends a worker until its `close` is called or `owner` is aborted. */
  readonly lend = (owner: AbortSignal): W & Loan => {
    const worker = this.take();
    const loan = new AbortController();
    const { signal } = loan;
    const close = () => {
      if (signal.aborted) return;
      loan.abort();
      this.takeBack(worker);
    };
    if (owner.aborted) close();
    else owner.addEventListener('abort', close, { signal });
    const get = (_: unknown, name: string | symbol): unknown => {
      if (name === 'signal') return signal;
      if (name === 'close') return close;
      const member: unknown = Reflect.get(worker, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]): unknown =>
        signal.aborted ? Promise.reject(signal.reason as Error) : Reflect.apply(member, worker, args);
    };
    return new Proxy({}, { get }) as W & Loan;
  };

  private take(): W {
    // The browser may have ended a worker while it was resting.
    this.resting = this.resting.filter(({ status }) => status !== 'failed');
    return this.resting.pop() ?? this.options.start();
  }

  /** Keeps a returned worker, unless it has failed, the pool is full, or it is busy with a call that may take minutes. */
  private takeBack(worker: W): void {
    if (worker.status !== 'idle' || this.resting.length >= this.options.restingMax) return worker.close();
    this.options.reset?.(worker).catch(() => worker.close());
    this.resting.push(worker);
  }
}
