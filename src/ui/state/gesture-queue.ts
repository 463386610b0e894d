import type { Controller } from './controller.ts';

/**
 * Carries out a control's clicks or key presses one after another, for gestures that take several requests and so cannot be a single entry
 * of the controller's queue. A gesture is meant for the run that is open when it is made, and is dropped if that run closes first.
 */
export class GestureQueue {
  private last = Promise.resolve();

  constructor(private readonly controller: Pick<Controller, 'run'>) {}

  /** Resolves when the gesture has been carried out or dropped. */
  add(gesture: () => Promise<void>): Promise<void> {
    const { signal } = this.controller.run.store;
    this.last = this.last.then(() => (signal.aborted ? undefined : gesture()));
    return this.last;
  }
}
