import { must } from '../../base/assert.ts';
import type { Ts } from '../../model/ts.ts';
import { ONE_OFF, ClientThread } from './client-thread.ts';

/** The logical threads of a client: those of its workloads, and a reusable pool for operations outside any workload. */
export class ThreadPool {
  private threads: ClientThread[] = [];
  /** The indexes of the pooled threads that are free to run an operation outside any workload. */
  private free: number[] = [];

  get(index: number): ClientThread {
    return must(this.threads[index], 'thread');
  }

  /** Returns the threads of a workload, in order. */
  ofWorkload(owner: number): readonly ClientThread[] {
    return this.threads.filter((thread) => thread.owner === owner);
  }

  /** Returns the threads whose operation waits for the cluster, and not for the user's next statement. */
  busy(): readonly ClientThread[] {
    return this.threads.filter((thread) => thread.busy && !thread.isIdle);
  }

  /** Returns the threads with an open transaction, including those that wait for the user's next statement. */
  transactions(): readonly ClientThread[] {
    return this.threads.filter((thread) => thread.busy && thread.spec.op === 'txn');
  }

  /** Returns the thread that runs the transaction with this start ts, or cleans up after it. */
  ofTransaction(startTs: Ts): ClientThread | undefined {
    return this.threads.find(
      ({ busy, isBackground, work }) =>
        (busy || isBackground) && work !== null && 'startTs' in work && work.startTs === startTs,
    );
  }

  addThreads(owner: number, count: number): void {
    for (let number = 0; number < count; number++) {
      this.threads.push(new ClientThread(this.threads.length, owner, number));
    }
  }

  /** Returns a workload's threads, after extending them to at least `count`. New threads count as done until they are resumed. */
  extendedTo(owner: number, count: number): readonly ClientThread[] {
    for (let number = this.ofWorkload(owner).length; number < count; number++)
      this.threads.push(
        Object.assign(new ClientThread(this.threads.length, owner, number), { isDone: true }),
      );
    return this.ofWorkload(owner);
  }

  takeOneOff(): ClientThread {
    const index = this.free.pop();
    if (index !== undefined) return this.get(index);
    const thread = new ClientThread(this.threads.length, ONE_OFF, 0);
    this.threads.push(thread);
    return thread;
  }

  release(thread: ClientThread): void {
    this.free.push(thread.index);
  }

  clone(): ThreadPool {
    const copy = new ThreadPool();
    copy.threads = this.threads.map((thread) => thread.clone());
    copy.free = this.free.slice();
    return copy;
  }
}
