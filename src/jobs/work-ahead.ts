import { JobQueue } from './job-queue.ts';
import type { Loan } from './worker-pool.ts';

export interface WorkAheadOptions<W, Job, R> {
  readonly lend: (owner: AbortSignal) => W;
  /** The number of workers; may be 0. */
  readonly size: number;
  /** The workers go back to their pool when this is aborted. */
  readonly signal: AbortSignal;
  /** Called once for each worker, before any job is known. */
  readonly warmUp: (worker: W) => Promise<unknown>;
  readonly call: (worker: W, job: Job) => Promise<R>;
}

/**
 * Speeds up a sequential computation by doing the jobs that it expects to need on other workers. The computation works through its list from
 * the front, and the workers take jobs from the back. It never waits for them, so a worker that is slow or has crashed only costs time.
 */
export class WorkAhead<W extends Loan, Job extends { readonly key: string }, R> {
  private expected: readonly Job[] = [];
  private readonly started = new Set<string>();
  private results = new Map<string, R>();
  private change = Promise.withResolvers<void>();

  constructor(private readonly options: WorkAheadOptions<W, Job, R>) {
    const { lend, size, signal } = options;
    const queue = new JobQueue(lend, size, signal);
    // If a job fails, its worker stops. The computation meets the same error itself if it turns out to need that job.
    for (let i = 0; i < size; i++) this.work(queue).catch(() => undefined);
  }

  /** Replaces the jobs that the computation expects to need, in the order in which it will need them. */
  expect(jobs: readonly Job[]): void {
    this.expected = jobs;
    this.change.resolve();
    this.change = Promise.withResolvers();
  }

  /** Returns the results that have arrived since the last call, by the keys of their jobs. */
  takeResults(): ReadonlyMap<string, R> {
    const { results } = this;
    this.results = new Map();
    return results;
  }

  private async work(queue: JobQueue<W>): Promise<void> {
    const { warmUp, call, signal } = this.options;
    await queue.run([null], warmUp, () => true);
    while (!signal.aborted) {
      const job = this.expected.findLast(({ key }) => !this.started.has(key));
      if (job === undefined) {
        await this.change.promise;
        continue;
      }
      this.started.add(job.key);
      await queue.run([job], call, (result) => {
        this.results.set(job.key, result);
        return true;
      });
    }
  }
}
