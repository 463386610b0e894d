import type { Loan } from './worker-pool.ts';

/**
 * Runs lists of independent jobs on up to `size` workers, which it borrows from a pool as it needs them. It keeps them from list to list,
 * and gives them back when `signal` is aborted.
 */
export class JobQueue<W extends Loan> {
  private readonly borrowed = new Set<W>();
  private readonly busy = new Set<W>();
  private isPaused = false;
  /** Resolves when a waiting job may be able to start, or has to give up. */
  private change = Promise.withResolvers<void>();

  constructor(
    private readonly lend: (owner: AbortSignal) => W,
    private readonly size: number,
    private readonly signal: AbortSignal,
  ) {
    signal.addEventListener('abort', () => this.wake());
  }

  /**
   * Runs `jobs`, and calls `onResult` as each one finishes. Resolves early if `onResult` returns false or the queue's signal is aborted, and
   * rejects if a job does. Jobs that are still running then are dropped: their workers take jobs of the next list when they are free.
   */
  run<Job, R>(
    jobs: Iterable<Job>,
    call: (worker: W, job: Job) => Promise<R>,
    onResult: (result: R, index: number) => boolean,
  ): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const remaining = jobs[Symbol.iterator]();
    let count = 0;
    let isWanted = true;
    const runInTurn = async () => {
      while (isWanted) {
        const next = remaining.next();
        if (next.done === true) return;
        const index = count++;
        const ran = await this.runOne(
          (worker) => call(worker, next.value),
          () => isWanted,
        );
        if (ran !== null && isWanted && !this.signal.aborted && onResult(ran.result, index)) continue;
        isWanted = false;
        resolve();
      }
    };
    Promise.all(Array.from({ length: this.size }, runInTurn)).then(
      () => resolve(),
      (error: unknown) => {
        isWanted = false;
        reject(error);
      },
    );
    return promise;
  }

  /**
   * Like `run`, but yields the results in the order of the jobs, and throws a job's error in its turn. So what the caller sees does not
   * depend on the number of workers, or on which was faster.
   */
  async *inOrder<Job, R>(jobs: Iterable<Job>, call: (worker: W, job: Job) => Promise<R>): AsyncGenerator<R> {
    const arrived = new Map<number, PromiseSettledResult<R>>();
    const list = { isWanted: true, isOver: false };
    const running = this.run(
      jobs,
      (worker, job) => Promise.allSettled([call(worker, job)]),
      ([outcome], index) => {
        arrived.set(index, outcome);
        this.wake();
        return list.isWanted;
      },
    );
    void Promise.allSettled([running]).then(() => {
      list.isOver = true;
      this.wake();
    });
    try {
      for (let index = 0; ; index++) {
        while (!arrived.has(index) && !list.isOver) await this.change.promise;
        const outcome = arrived.get(index);
        if (outcome === undefined || this.signal.aborted) return await running;
        arrived.delete(index);
        if (outcome.status === 'rejected') throw outcome.reason;
        yield outcome.value;
      }
    } finally {
      list.isWanted = false;
    }
  }

  /** Gives all workers back. The jobs that they were running start again after `resume`. */
  pause(): void {
    this.isPaused = true;
    for (const worker of this.borrowed) this.giveBack(worker);
  }

  resume(): void {
    this.isPaused = false;
    this.wake();
  }

  /** Runs one job on the next free worker. Resolves to null if the job is no longer wanted. */
  private async runOne<R>(call: (worker: W) => Promise<R>, isWanted: () => boolean) {
    while (!this.signal.aborted && isWanted()) {
      const worker = this.take();
      if (worker === undefined) {
        await this.change.promise;
        continue;
      }
      this.busy.add(worker);
      try {
        const result = await call(worker);
        if (!worker.signal.aborted) return { result };
      } catch (error) {
        // A worker that was given back in mid-job has not crashed.
        if (!worker.signal.aborted) throw error;
      } finally {
        this.busy.delete(worker);
        this.wake();
      }
    }
    return null;
  }

  private take(): W | undefined {
    if (this.isPaused) return undefined;
    for (const worker of this.borrowed) {
      if (this.busy.has(worker)) continue;
      if (worker.status !== 'failed') return worker;
      this.giveBack(worker);
    }
    if (this.borrowed.size >= this.size) return undefined;
    const worker = this.lend(this.signal);
    this.borrowed.add(worker);
    return worker;
  }

  private giveBack(worker: W): void {
    this.borrowed.delete(worker);
    worker.close();
  }

  private wake(): void {
    this.change.resolve();
    this.change = Promise.withResolvers();
  }
}
