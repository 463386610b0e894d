import { once } from 'node:events';
import process from 'node:process';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { must } from '../base/assert.ts';
import type { TaskResult, Task } from './tasks.ts';
import { doTask } from './tasks.ts';
import type { TaskThread } from './threads.ts';

/** The `workerData` that identifies Raftide's own worker threads, as opposed to a thread in which somebody else runs this program. */
const WORKER_MARKER = 'raftide job';

type Reply = { readonly answer: TaskResult<Task> } | { readonly error: string };

/** A thread inherits Node's flags, but not source maps that the program has switched on. */
function startWorker(program: URL): Worker {
  return new Worker(program, {
    workerData: WORKER_MARKER,
    ...(process.sourceMapsEnabled && { execArgv: ['--enable-source-maps'] }),
  });
}

/** Runs one task on a new worker thread, which is then terminated. */
export async function inFreshThread<T extends Task>(program: URL, task: T): Promise<TaskResult<T>> {
  const worker = startWorker(program);
  try {
    return await ask(worker, task);
  } finally {
    await worker.terminate();
  }
}

/** Starts a worker thread, which loads `program` again, for a pool. */
export function startThread(program: URL): TaskThread {
  const worker = startWorker(program);
  const ended = new AbortController();
  let isBusy = false;
  let hasCrashed = false;
  worker.on('error', () => {
    hasCrashed = true;
  });
  return {
    get status() {
      if (hasCrashed || ended.signal.aborted) return 'failed';
      return isBusy ? 'busy' : 'idle';
    },
    async run(task) {
      isBusy = true;
      try {
        return await ask(worker, task, ended.signal);
      } finally {
        isBusy = false;
      }
    },
    close() {
      ended.abort();
      void worker.terminate();
    },
  };
}

async function ask<T extends Task>(worker: Worker, task: T, signal?: AbortSignal): Promise<TaskResult<T>> {
  worker.postMessage(task);
  const [reply] = (await once(worker, 'message', { signal })) as [Reply];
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
