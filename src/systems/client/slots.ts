import { must } from '../../base/assert.ts';
import type { Ts } from '../../model/ts.ts';
import { ONE_OFF, Slot } from './slot.ts';

/** All threads of a client, and the slots of its one-off operations, which are used again. */
export class Slots {
  private slots: Slot[] = [];
  /** One-off slots without an operation. */
  private free: number[] = [];

  get(index: number): Slot {
    return must(this.slots[index], 'slot');
  }

  /** The threads of a workload, in their order. */
  ofWorkload(owner: number): readonly Slot[] {
    return this.slots.filter((slot) => slot.owner === owner);
  }

  /** Those that wait for the cluster. */
  busy(): readonly Slot[] {
    return this.slots.filter((slot) => slot.busy && !slot.isIdle);
  }

  /** Those with a transaction, also an idle one. */
  transactions(): readonly Slot[] {
    return this.slots.filter((slot) => slot.busy && slot.spec.op === 'txn');
  }

  /** The slot that runs a transaction, or tidies up after it. */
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

  /** Returns at least `threads` threads of a workload. Those that it lacked are done, until they are resumed. */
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

  giveBack(slot: Slot): void {
    this.free.push(slot.index);
  }

  clone(): Slots {
    const copy = new Slots();
    copy.slots = this.slots.map((slot) => slot.clone());
    copy.free = this.free.slice();
    return copy;
  }
}
