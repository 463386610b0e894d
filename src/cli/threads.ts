import type { HuntJobExecutor } from '../hunt/index.ts';
import { JobQueue } from '../jobs/job-queue.ts';
import { WorkerPool, type Loan, type PoolWorker } from '../jobs/worker-pool.ts';
import { doTask, type Task, type TaskResult } from './tasks.ts';

/** A worker thread that runs one task at a time. */
export interface TaskThread extends PoolWorker {
  run<T extends Task>(task: T): Promise<TaskResult<T>>;
}

type Threads = JobQueue<TaskThread & Loan>;

/** Gives `work` a queue of up to `count` threads, which end when it does or when `stop` is aborted. */
export async function withThreads<R>(
  start: () => TaskThread,
  count: number,
  stop: AbortSignal | undefined,
  work: (threads: Threads) => Promise<R>,
): Promise<R> {
  // No thread rests in the pool, since it would keep the process alive.
  const { lend } = new WorkerPool({ start, restingMax: 0 });
  const end = new AbortController();
  try {
    return await work(new JobQueue(lend, count, stop ? AbortSignal.any([stop, end.signal]) : end.signal));
  } finally {
    end.abort();
  }
}

export function huntExecutorOn(threads: Threads): HuntJobExecutor {
  return (jobs, onAnswer) => threads.run(jobs, (thread, job) => thread.run({ kind: 'hunt', job }), onAnswer);
}

/** Implements `CliDependencies.runTasks`. */
export async function runTasksInOrder<T extends Task>(
  start: () => TaskThread,
  tasks: Iterable<T>,
  count: number,
  onAnswer: (answer: TaskResult<T>) => boolean | Promise<boolean>,
  stop?: AbortSignal,
): Promise<void> {
  const isSequential = count <= 1 || (Array.isArray(tasks) && tasks.length <= 1);
  // With `stop`, always use a thread: a busy main thread would notice the signal only after its task, which can take minutes.
  if (isSequential && stop === undefined) {
    for (const task of tasks) {
      if (!(await onAnswer(doTask<T>(task)))) return;
      // Yield to the event loop, so that pending output is written.
      await new Promise((resolve) => setImmediate(resolve));
    }
    return;
  }
  await withThreads(start, count, stop, async (threads) => {
    for await (const answer of threads.inOrder(tasks, (thread, task) => thread.run<T>(task)))
      if (!(await onAnswer(answer))) return;
  });
}
