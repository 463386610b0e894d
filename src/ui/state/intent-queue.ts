import { Intent, type IntentOptions } from './intent.ts';

/** After this long, the page says that the engine is at work. */
const BUSY_NOTICE_DELAY_MS = 400;

interface QueueHost {
  crashed(error: unknown): void;
  /** Called with true when the engine has been busy with requests for a while, and with false when it has none left. */
  setWorking(isWorking: boolean): void;
  isPlaying(): boolean;
  setPlaying(isPlaying: boolean): void;
}

/**
 * Carries out what the user intends, in the order of the clicks. Each intent ends before the next begins, so quick clicks have the same
 * result as slow ones.
 *
 * Playback does not wait its turn. It follows the latest intent that has a preference, and Play and Pause overrule all queued intents.
 */
export class IntentQueue {
  private readonly intents: Intent[] = [];
  private lastRecorded: Promise<unknown> = Promise.resolve();
  private lastEnd: Promise<unknown> = Promise.resolve();
  /** Whether the run plays if no queued intent has a preference. */
  private playsByDefault = false;
  private requests = 0;
  private busyNotice: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly host: QueueHost) {}

  get isEmpty(): boolean {
    return this.intents.length === 0;
  }

  /** True while a seek, an action or an edit is waiting or in progress. An intent that only reads makes no such request. */
  get hasRequests(): boolean {
    return this.requests > 0;
  }

  /** Resolves when the intents queued so far are in the history, before any later intent is. The engine may still be computing them. */
  get recorded(): Promise<unknown> {
    return this.lastRecorded;
  }

  /** Resolves when the intents queued so far are over, before any later intent begins. */
  get settled(): Promise<unknown> {
    return this.lastEnd;
  }

  /** Queues `work`. Its `result` is null if it crashed, and comes only once the playhead has arrived somewhere. */
  add<T>(options: IntentOptions, work: (intent: Intent) => Promise<T>) {
    const intent = new Intent(options, this.lastRecorded);
    const previous = this.intents.at(-1);
    if (previous !== undefined) previous.next = intent;
    this.intents.push(intent);
    const end = this.lastEnd.then(() => this.carryOut(intent, work));
    this.lastEnd = end;
    this.lastRecorded = intent.recorded;
    intent.arrival = end.then(() => (intent.isOvertaken ? intent.next?.arrival : undefined));
    if (options.playing !== undefined) this.prefer(intent, options.playing);
    return { intent, result: intent.arrival.then(() => end) };
  }

  /** Runs a further step of the intent whose turn it is. Resolves to null if the step crashed. */
  addStep<T>(intent: Intent, step: () => Promise<T>): Promise<T | null> {
    return intent.addStep(() => this.orCrash(step));
  }

  /** Counts a request to the engine from now until the returned function is called. */
  countRequest(): () => void {
    if (this.requests++ === 0)
      this.busyNotice = setTimeout(() => this.host.setWorking(true), BUSY_NOTICE_DELAY_MS);
    return () => {
      if (--this.requests > 0) return;
      clearTimeout(this.busyNotice);
      this.host.setWorking(false);
    };
  }

  /** Sets whether an intent wants the run to play, or with undefined withdraws its preference. */
  prefer(intent: Intent, playing: boolean | undefined): void {
    if (intent.isOverruled) return;
    const latest = () => this.intents.findLast((each) => each.playing !== undefined);
    const former = latest();
    if (former === undefined) this.playsByDefault = this.host.isPlaying();
    intent.playing = playing;
    if (former === intent || latest() === intent)
      this.host.setPlaying(latest()?.playing ?? this.playsByDefault);
  }

  /** Plays or pauses now, whatever the queued intents prefer. */
  overrule(playing: boolean): void {
    for (const intent of this.intents) {
      intent.playing = undefined;
      intent.isOverruled = true;
    }
    this.host.setPlaying(playing);
  }

  /** Stops the last intent if it is a seek. Any other seek has a successor, which may depend on where it ends. */
  stopLastSeek(): void {
    const last = this.intents.at(-1);
    if (last?.isSeek === true) last.isStopped = true;
  }

  stopAll(): void {
    for (const intent of this.intents) intent.isStopped = true;
  }

  private async carryOut<T>(intent: Intent, work: (intent: Intent) => Promise<T>): Promise<T | null> {
    const result = await this.orCrash(() => work(intent));
    while (intent.pendingSteps > 0) await intent.steps;
    intent.isOver = true;
    this.playsByDefault = intent.playing ?? this.playsByDefault;
    this.intents.shift();
    intent.markRecorded();
    // Whoever waits for this intent to be recorded, such as Copy link, must read the state before the next intent changes it.
    await intent.recorded;
    return result;
  }

  private async orCrash<T>(work: () => Promise<T>): Promise<T | null> {
    try {
      return await work();
    } catch (error) {
      this.host.crashed(error);
      return null;
    }
  }
}
