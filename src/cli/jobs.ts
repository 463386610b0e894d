import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { must } from '../base/assert.ts';
import type { Thread } from './pool.ts';
import type { AnswerOf, Task } from './tasks.ts';
import { doTask } from './tasks.ts';

/** What makes a thread one of ours, and not one that somebody else runs this program in. */
const MARK = 'raftide job';

type Reply = { readonly answer: AnswerOf<Task> } | { readonly error: string };

/**
 * Does tasks on up to `jobs` threads, each the program at `program` again. A task is taken from `tasks` only when a thread is
 * free. `onAnswer` hears of each in the order of the tasks, so that what is printed does not depend on who was faster. False
 * from it ends the work, and so does `stop`; tasks under way are then dropped.
 */
export async function runTasks<T extends Task>(
  program: URL,
  tasks: Iterable<T>,
  jobs: number,
  onAnswer: (answer: AnswerOf<T>) => boolean | Promise<boolean>,
  stop?: AbortSignal,
): Promise<void> {
  const alone = jobs <= 1 || (Array.isArray(tasks) && tasks.length <= 1);
  // A busy thread would notice `stop` only after its task, which can take minutes.
  if (alone && stop === undefined) {
    for (const task of tasks) {
      if (!(await onAnswer(doTask<T>(task)))) return;
      // Writers get their turn.
      await new Promise((resolve) => setImmediate(resolve));
    }
    return;
  }
  const waiting = tasks[Symbol.iterator]();
  const replies = new Map<number, Reply>();
  const workers: Worker[] = [];
  let given = 0;
  let wake = (): void => undefined;
  const start = (first: T) => {
    const worker = new Worker(program, { workerData: MARK });
    let doing = 0;
    const give = (task: T) => {
      doing = given++;
      worker.postMessage(task);
    };
    worker.on('error', (error) => {
      replies.set(doing, replies.get(doing) ?? { error: error.stack ?? error.message });
      wake();
    });
    worker.on('message', (reply: Reply) => {
      replies.set(doing, reply);
      const next = waiting.next();
      if (next.done !== true) give(next.value);
      wake();
    });
    give(first);
    workers.push(worker);
  };
  stop?.addEventListener('abort', () => wake());
  try {
    while (workers.length < jobs) {
      const next = waiting.next();
      if (next.done === true) break;
      start(next.value);
    }
    for (let heard = 0; ;) {
      if (heard === given || stop?.aborted === true) return;
      const reply = replies.get(heard);
      if (reply === undefined) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
        continue;
      }
      replies.delete(heard++);
      if ('error' in reply) throw new Error(reply.error);
      if (!(await onAnswer(reply.answer as AnswerOf<T>))) return;
    }
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

/** Does one task on a thread that has done nothing else. */
export async function inFreshThread<T extends Task>(program: URL, task: T): Promise<AnswerOf<T>> {
  const worker = new Worker(program, { workerData: MARK });
  try {
    return await ask(worker, task);
  } finally {
    await worker.terminate();
  }
}

/** A thread for the pool of a hunt. */
export function startThread(program: URL): Thread {
  const worker = new Worker(program, { workerData: MARK });
  return { run: (job) => ask(worker, { kind: 'hunt', job }), close: () => worker.terminate() };
}

async function ask<T extends Task>(worker: Worker, task: T): Promise<AnswerOf<T>> {
  worker.postMessage(task);
  const [reply] = (await once(worker, 'message')) as [Reply];
  if ('error' in reply) throw new Error(reply.error);
  return reply.answer as AnswerOf<T>;
}

/** In a thread of {@link runTasks}: does what it is handed. False anywhere else. */
export function serveTasks(): boolean {
  if (isMainThread || workerData !== MARK) return false;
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
