export interface JobWorker<Job, Answer> {
  run(job: Job): Promise<Answer>;
  close(): void;
}

const WORKERS_MAX = 4;

/** Returns how many workers to start: one fewer than the cores, to leave one to the page, but at least one and at most `WORKERS_MAX`. */
export function workerCountForCores(cores: number): number {
  return Math.max(1, Math.min(WORKERS_MAX, cores - 1));
}

/** Runs jobs on workers. A paused pool has no workers: the jobs that they were doing start again when it resumes. */
export class WorkerPool<Job, Answer> {
  private workers: JobWorker<Job, Answer>[] = [];
  private idle: JobWorker<Job, Answer>[] = [];
  private state: 'running' | 'paused' | 'closed' = 'running';
  private waiting: (() => void)[] = [];

  constructor(
    private readonly startWorker: () => JobWorker<Job, Answer>,
    private readonly size: number,
  ) {}

  /** Runs the jobs, and calls `onAnswer` with each answer. If `onAnswer` returns false, the remaining jobs are dropped. */
  readonly runJobs = (
    jobs: readonly Job[],
    onAnswer: (answer: Answer, index: number) => boolean,
  ): Promise<void> =>
    new Promise((resolve, reject) => {
      let next = 0;
      let isActive = true;
      const runWorkerLoop = async () => {
        for (let job = jobs[next]; job !== undefined && isActive; job = jobs[next]) {
          const index = next++;
          const answer = await this.run(job, () => isActive);
          if (answer !== null && isActive && onAnswer(answer, index)) continue;
          // Resolve at once, so that the caller's next jobs need not wait for jobs still running on other workers.
          isActive = false;
          resolve();
        }
      };
      Promise.all(Array.from({ length: this.size }, runWorkerLoop)).then(() => resolve(), reject);
    });

  pause(): void {
    if (this.state === 'running') this.become('paused');
  }

  resume(): void {
    if (this.state === 'paused') this.become('running');
  }

  close(): void {
    this.become('closed');
  }

  private become(state: WorkerPool<Job, Answer>['state']): void {
    this.state = state;
    for (const worker of this.workers) worker.close();
    this.workers = [];
    this.idle = [];
    this.wake();
  }

  private wake(): void {
    for (const each of this.waiting.splice(0)) each();
  }

  /** Runs one job on the next free worker. Resolves to null if the pool is closed, or the job is no longer wanted. */
  private async run(job: Job, isWanted: () => boolean): Promise<Answer | null> {
    while (this.state !== 'closed' && isWanted()) {
      const worker = this.take();
      if (worker === null) {
        await new Promise<void>((resolve) => void this.waiting.push(resolve));
        continue;
      }
      try {
        const answer = await worker.run(job);
        if (this.workers.includes(worker)) this.idle.push(worker);
        this.wake();
        return answer;
      } catch (error) {
        // Unless the pool closed it, the worker has crashed.
        if (this.workers.includes(worker)) throw error;
      }
    }
    return null;
  }

  private take(): JobWorker<Job, Answer> | null {
    if (this.state !== 'running') return null;
    const idle = this.idle.pop();
    if (idle !== undefined || this.workers.length === this.size) return idle ?? null;
    const worker = this.startWorker();
    this.workers.push(worker);
    return worker;
  }
}
