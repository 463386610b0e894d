import { must } from '../../base/assert.ts';
import type { Ts } from '../../model/ts.ts';
import { ONE_OFF, Slot } from './slot.ts';

/** The logical threads (slots) of a client: those of its workloads, and a reusable pool for operations outside any workload. */
export class Slots {
  private slots: Slot[] = [];
  /** The indexes of the pooled threads that are free to run an operation outside any workload. */
  private free: number[] = [];

  get(index: number): Slot {
    return must(this.slots[index], 'slot');
  }

  /** Returns the threads of a workload, in order. */
  ofWorkload(owner: number): readonly Slot[] {
    return this.slots.filter((slot) => slot.owner === owner);
  }

  /** Returns the threads whose operation waits for the cluster, and not for the user's next statement. */
  busy(): readonly Slot[] {
    return this.slots.filter((slot) => slot.busy && !slot.isIdle);
  }

  /** Returns the threads with an open transaction, including those that wait for the user's next statement. */
  transactions(): readonly Slot[] {
    return this.slots.filter((slot) => slot.busy && slot.spec.op === 'txn');
  }

  /** Returns the thread that runs the transaction with this start ts, or cleans up after it. */
  ofTransaction(startTs: Ts): Slot | undefined {
    return this.slots.find(
      ({ busy, isBackground, work }) =>
        (busy || isBackground) && work !== null && 'startTs' in work && work.startTs === startTs,
    );
  }

  addThreads(owner: number, threads: number): void {
    for (let thread = 0; thread < threads; thread++) {
      this.slots.push(new Slot(this.slots.length, owner, thread));
    }
  }

  /** Returns a workload's threads, after extending them to at least `threads`. New threads count as done until they are resumed. */
  extendedTo(owner: number, threads: number): readonly Slot[] {
    for (let thread = this.ofWorkload(owner).length; thread < threads; thread++)
      this.slots.push(Object.assign(new Slot(this.slots.length, owner, thread), { isDone: true }));
    return this.ofWorkload(owner);
  }

  takeOneOff(): Slot {
    const index = this.free.pop();
    if (index !== undefined) return this.get(index);
    const slot = new Slot(this.slots.length, ONE_OFF, 0);
    this.slots.push(slot);
    return slot;
  }

  release(slot: Slot): void {
    this.free.push(slot.index);
  }

  clone(): Slots {
    const copy = new Slots();
    copy.slots = this.slots.map((slot) => slot.clone());
    copy.free = this.free.slice();
    return copy;
  }
}
