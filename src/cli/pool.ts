import type { HuntJobResult, HuntJob, HuntJobExecutor } from '../hunt/index.ts';

/** A worker thread that runs one job of a hunt at a time. */
export interface HuntThread {
  run(job: HuntJob): Promise<HuntJobResult>;
  close(): Promise<unknown>;
}

/**
 * A pool of threads that are reused for a whole hunt, because a hunt hands out many short lists of jobs and a new thread is slow for its
 * first seconds.
 */
export class HuntThreadPool {
  private readonly threads: HuntThread[] = [];
  private readonly idle: HuntThread[] = [];
  private wake = (): void => undefined;
  private failure: Error | null = null;

  constructor(
    private readonly start: () => HuntThread,
    private readonly size: number,
    private readonly stop?: AbortSignal,
  ) {
    stop?.addEventListener('abort', () => this.wake());
  }

  /**
   * Runs a list of jobs on the pool. Does not wait for jobs that are no longer wanted: their threads take jobs of the next list when they
   * are free.
   */
  readonly runJobs: HuntJobExecutor = async (jobs, onAnswer) => {
    const arrivedResults: (readonly [HuntJobResult, number])[] = [];
    for (let dispatchedCount = 0, heard = 0; heard < jobs.length && this.stop?.aborted !== true;) {
      if (this.failure !== null) throw this.failure;
      const answer = arrivedResults.shift();
      const job = jobs[dispatchedCount];
      if (answer !== undefined) {
        heard++;
        if (!onAnswer(...answer)) return;
      } else if (job !== undefined && (this.idle.length > 0 || this.threads.length < this.size)) {
        const index = dispatchedCount++;
        void this.give(job, (each) => arrivedResults.push([each, index]));
      } else {
        await new Promise<void>((resolve) => {
          this.wake = resolve;
        });
      }
    }
  };

  async close(): Promise<void> {
    await Promise.all(this.threads.map((thread) => thread.close()));
  }

  private async give(job: HuntJob, onAnswer: (answer: HuntJobResult) => void): Promise<void> {
    const thread = this.idle.pop() ?? this.start();
    if (!this.threads.includes(thread)) this.threads.push(thread);
    try {
      onAnswer(await thread.run(job));
      this.idle.push(thread);
    } catch (error) {
      this.failure = error instanceof Error ? error : new Error(String(error));
    }
    this.wake();
  }
}
