/**
 * The per-key latches of a whole store (TiKV, storage/txn/latch). Commands on one key run in arrival order, so what a command has read
 * stays valid until it is applied. A command queues for all its keys at once, in key order, so two commands cannot deadlock.
 */
export class Latches {
  /** By encoded key, the queue of commands. The first holds the latch. */
  private readonly queues = new Map<string, number[]>();

  /**
   * Queues a task for its keys, and returns true if it holds all their latches. With `isNext` it is queued directly behind the holder,
   * which only a single-key command may request, or two commands could deadlock.
   */
  acquire(task: number, keys: readonly string[], isNext = false): boolean {
    let ownsAllLatches = true;
    for (const key of keys) {
      const queue = this.queues.get(key);
      if (queue === undefined) {
        this.queues.set(key, [task]);
        continue;
      }
      queue.splice(isNext ? 1 : queue.length, 0, task);
      ownsAllLatches = false;
    }
    return ownsAllLatches;
  }

  /** True if `task` holds the latches of all its keys. */
  owns(task: number, keys: readonly string[]): boolean {
    return keys.every((key) => this.queues.get(key)?.[0] === task);
  }

  /** Releases a task's latches, and returns the tasks that are now first in those queues. */
  release(task: number, keys: readonly string[]): number[] {
    const next: number[] = [];
    for (const key of keys) {
      const queue = this.queues.get(key)?.filter((other) => other !== task) ?? [];
      const first = queue[0];
      if (first === undefined) {
        this.queues.delete(key);
        continue;
      }
      this.queues.set(key, queue);
      if (!next.includes(first)) next.push(first);
    }
    return next;
  }

  has(key: string): boolean {
    return this.queues.has(key);
  }

  get size(): number {
    return this.queues.size;
  }

  clone(): Latches {
    const copy = new Latches();
    for (const [key, queue] of this.queues) copy.queues.set(key, queue.slice());
    return copy;
  }
}
