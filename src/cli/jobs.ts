import { once } from 'node:events';
import process from 'node:process';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { must } from '../base/assert.ts';
import type { HuntThread } from './pool.ts';
import type { TaskResult, Task } from './tasks.ts';
import { doTask } from './tasks.ts';

/** The `workerData` that identifies Raftide's own worker threads, as opposed to a thread in which somebody else runs this program. */
const WORKER_MARKER = 'raftide job';

type Reply = { readonly answer: TaskResult<Task> } | { readonly error: string };

/**
 * Runs tasks on up to `jobs` threads, each of which loads `program` again. A task is taken from `tasks` only when a thread is free.
 * `onAnswer` is called in the order of the tasks, so the output does not depend on which thread was faster. If it returns false, or `stop`
 * is aborted, the work ends and running tasks are dropped.
 */
export async function runTasks<T extends Task>(
  program: URL,
  tasks: Iterable<T>,
  jobs: number,
  onAnswer: (answer: TaskResult<T>) => boolean | Promise<boolean>,
  stop?: AbortSignal,
): Promise<void> {
  const isSequential = jobs <= 1 || (Array.isArray(tasks) && tasks.length <= 1);
  // With `stop`, always use a worker: a busy main thread would notice the signal only after its task, which can take minutes.
  if (isSequential && stop === undefined) {
    for (const task of tasks) {
      if (!(await onAnswer(doTask<T>(task)))) return;
      // Yield to the event loop, so that pending output is written.
      await new Promise((resolve) => setImmediate(resolve));
    }
    return;
  }
  const remainingTasks = tasks[Symbol.iterator]();
  const replies = new Map<number, Reply>();
  const workers: Worker[] = [];
  let dispatchedCount = 0;
  let wake = (): void => undefined;
  const start = (first: T) => {
    const worker = startThread(program);
    let runningCount = 0;
    const dispatch = (task: T) => {
      runningCount = dispatchedCount++;
      worker.postMessage(task);
    };
    worker.on('error', (error: Error) => {
      replies.set(runningCount, replies.get(runningCount) ?? { error: error.stack ?? error.message });
      wake();
    });
    worker.on('message', (reply: Reply) => {
      replies.set(runningCount, reply);
      const next = remainingTasks.next();
      if (next.done !== true) dispatch(next.value);
      wake();
    });
    dispatch(first);
    workers.push(worker);
  };
  stop?.addEventListener('abort', () => wake());
  try {
    while (workers.length < jobs) {
      const next = remainingTasks.next();
      if (next.done === true) break;
      start(next.value);
    }
    for (let replyCount = 0; ;) {
      if (replyCount === dispatchedCount || stop?.aborted === true) return;
      const reply = replies.get(replyCount);
      if (reply === undefined) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
        continue;
      }
      replies.delete(replyCount++);
      if ('error' in reply) throw new Error(reply.error);
      if (!(await onAnswer(reply.answer as TaskResult<T>))) return;
    }
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

/** A thread inherits Node's flags, but not source maps that the program has switched on. */
function startThread(program: URL): Worker {
  return new Worker(program, {
    workerData: WORKER_MARKER,
    ...(process.sourceMapsEnabled && { execArgv: ['--enable-source-maps'] }),
  });
}

/** Runs one task on a new worker thread, which is then terminated. */
export async function inFreshThread<T extends Task>(program: URL, task: T): Promise<TaskResult<T>> {
  const worker = startThread(program);
  try {
    return await ask(worker, task);
  } finally {
    await worker.terminate();
  }
}

/** Starts a worker thread for the pool of a hunt. */
export function startHuntThread(program: URL): HuntThread {
  const worker = startThread(program);
  return { run: (job) => ask(worker, { kind: 'hunt', job }), close: () => worker.terminate() };
}

async function ask<T extends Task>(worker: Worker, task: T): Promise<TaskResult<T>> {
  worker.postMessage(task);
  const [reply] = (await once(worker, 'message')) as [Reply];
  if ('error' in reply) throw new Error(reply.error);
  return reply.answer as TaskResult<T>;
}

/** In a worker thread that this module started, starts handling tasks and returns true. Returns false in any other thread. */
export function serveTasksIfWorker(): boolean {
  if (isMainThread || workerData !== WORKER_MARKER) return false;
  const port = must(parentPort, 'the port of a worker thread');
  port.on('message', (task: Task) => {
    let reply: Reply;
    try {
      reply = { answer: doTask(task) };
    } catch (error) {
      reply = { error: error instanceof Error ? (error.stack ?? error.message) : String(error) };
    }
    port.postMessage(reply);
  });
  return true;
}
