/** How an intent relates to playback and to its neighbors in the queue. */
export interface IntentOptions {
  /** Whether the run should play afterward. This takes effect at the click, so that Space can already reverse it. */
  readonly playing?: boolean | undefined;
  /**
   * Set if the intent seeks, so that the seek before it need not finish. An `absolute` intent has its own target. A `relative` one starts
   * from the previous target, so it can overtake only a seek whose target is final.
   */
  readonly overtakes?: 'absolute' | 'relative';
  /** True if the intent's purpose is to move the playhead, so that Pause or an absolute seek may cancel it. */
  readonly isSeek?: boolean;
  /** True for a script's call, which waits for Run until instead of ending it, and also runs while no scenario is open. */
  readonly isScripted?: boolean;
}

/**
 * One entry of the `IntentQueue`: a click, a key press or a script's call, with all of the steps that it takes. Long steps check it between
 * chunks of work, to learn whether to go on.
 */
export class Intent {
  next: Intent | null = null;
  /** True if a pause may stop the intent. An edit or an opening becomes a seek once only its replay is left. */
  isSeek: boolean;
  isStopped = false;
  /** True once the step has begun after which the intent does nothing more. */
  isInLastStep = false;
  isOver = false;
  /** Whether this intent wants the run to play; undefined if it has no preference. */
  playing: boolean | undefined;
  /** True if the user has pressed Play or Pause since this intent was queued. It may then no longer change playback. */
  isOverruled = false;

  /** Resolves when neither this intent nor an earlier one can still change the document or the playhead's target. */
  readonly recorded: Promise<unknown>;
  readonly markRecorded: () => void;
  /** Resolves when the intent is over and, if it was overtaken, the playhead has arrived at the later target. */
  arrival: Promise<unknown> = Promise.resolve();
  /** Resolves when the steps that were added so far are over. */
  steps: Promise<unknown> = Promise.resolve();
  pendingSteps = 0;

  constructor(
    readonly options: IntentOptions,
    earlierRecorded: Promise<unknown>,
  ) {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.isSeek = options.isSeek === true;
    this.recorded = earlierRecorded.then(() => promise);
    this.markRecorded = resolve;
  }

  /** True if the next intent moves the playhead anyway, so the seek in progress need not reach its target. */
  get isOvertaken(): boolean {
    const overtakes = this.next?.options.overtakes;
    return overtakes !== undefined && (this.isInLastStep || (overtakes === 'absolute' && this.isSeek));
  }

  /** True if a gesture of several seeks should give up. */
  get isInterrupted(): boolean {
    return this.isStopped || this.isOvertaken;
  }

  /** True if a later intent should not be kept waiting by a search that may never end. */
  get hasImpatientSuccessor(): boolean {
    for (let later = this.next; later !== null; later = later.next)
      if (later.options.isScripted !== true) return true;
    return this.next?.options.overtakes !== undefined;
  }

  /** Runs `step` after this intent's earlier steps. `step` must not reject. */
  addStep<T>(step: () => Promise<T>): Promise<T> {
    this.pendingSteps++;
    const result = this.steps.then(step).finally(() => this.pendingSteps--);
    this.steps = result;
    return result;
  }
}
