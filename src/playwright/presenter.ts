import type { Page } from 'playwright-core';
import type { Condition } from '../model/condition.ts';
import type { EntityRef } from '../model/inspection.ts';
import { formatTimeToMs } from '../model/time.ts';
import { type Clock, REAL_TIME_CLOCK } from './clock.ts';
import { Controls } from './controls.ts';
import type { ActionControl } from './controls.ts';
import { DemoError, unwrapOrThrow } from './errors.ts';
import { Pointer } from './pointer.ts';
import type { Recording } from './recorder.ts';
import { remoteApi } from './remote.ts';
import type { RemoteApi } from './remote.ts';

/** How long the audience gets to read a sentence: a base time, plus a time per character. */
const READING_TIME_MS = { first: 800, perLetter: 35 };
const TIMEOUT_LOOK_MS = 100;

export interface ActionOptions {
  /** By default, the run plays on until the page has measured the action's impact. With `false`, it pauses at the action. */
  readonly wait?: boolean;
  /**
   * Whether the story's later commands stay after this action. By default they stay, except after a click while the tool panel is closed.
   * With `true`, that panel is opened before a click.
   */
  readonly keepScript?: boolean;
}

/** The options of `openDemo` that apply to every step. */
export interface PresenterOptions {
  readonly pace: number;
  readonly timeoutMs: number;
  readonly wait: boolean;
}

/** Carries out actions and plays the run at an audience's pace. The steps of `Demo` are built on it. */
export class Presenter {
  readonly raftide: RemoteApi;
  readonly controls: Controls;
  recording: Recording | null = null;

  constructor(
    page: Page,
    private readonly manner: PresenterOptions,
  ) {
    const { pace, timeoutMs } = manner;
    this.raftide = remoteApi(page);
    const pointer = new Pointer(page, () => this.clock, pace, timeoutMs);
    this.controls = new Controls(page, this.raftide, pointer, timeoutMs);
  }

  get clock(): Clock {
    return this.recording?.camera ?? REAL_TIME_CLOCK;
  }

  /** Pauses the run, and shows the controls that an action needs. */
  async prepare({ keepScript }: ActionOptions): Promise<void> {
    await this.raftide.pause();
    await this.controls.showEverything();
    if (keepScript === true) await this.raftide.show({ look: 'instruments' });
  }

  /**
   * Clicks an action's button, or its item in the More menu. If that would not perform the `wanted` action, uses the context menu of the
   * first entity in `things` instead.
   */
  async clickVerb(
    step: string,
    id: string,
    things: readonly EntityRef[],
    wanted: Readonly<Record<string, unknown>> | null,
    options: ActionOptions,
  ): Promise<string> {
    const isWanted = ({ action }: ActionControl) =>
      action !== null &&
      Object.entries(wanted ?? {}).every(
        ([name, value]) => value === undefined || Reflect.get(action, name) === value,
      );
    await this.prepare(options);
    await this.controls.closeMenu();
    await this.controls.settle();
    const visibleVerbIds = await this.controls.verbIds();
    if (visibleVerbIds.length > 0) {
      for (const ref of things) await this.controls.selectTarget(step, ref);
      await this.controls.settle();
      const button = await this.controls.verb(step, id);
      // A button that has no `action` either rewinds the run first, or is disabled.
      const hasMenu = wanted !== null && things.length > 0;
      if (
        button !== null &&
        (isWanted(button) || (button.action === null && (button.disabledReason === '' || !hasMenu)))
      )
        return this.take(step, button, options);
      // The button would act on another target, or is disabled although the engine may allow the action. Fall back to the context menu,
      // which asks the engine.
      await this.controls.closeMenu();
    }
    if (wanted === null)
      throw new DemoError(
        `${step}: this view has ${visibleVerbIds.length === 0 ? 'no action buttons' : `the action buttons ${visibleVerbIds.join(', ')}`}`,
      );
    const [ref] = things;
    if (ref === undefined)
      throw new DemoError(`${step}: this view has no button for it, so name the Region or capture`);
    const offeredActions = (await this.controls.menu(step, ref)).filter(isWanted);
    const offer = offeredActions.find(({ disabledReason }) => disabledReason === '') ?? offeredActions[0];
    if (offer !== undefined) return this.take(step, offer, options);
    await this.controls.closeMenu();
    throw new DemoError(`${step}: ${ref} does not offer it now`);
  }

  async take(
    step: string,
    { element, disabledReason }: ActionControl,
    options: ActionOptions,
  ): Promise<string> {
    if (disabledReason === '') return this.act(step, () => this.controls.click(step, element), options);
    await this.controls.closeMenu();
    throw new DemoError(`${step}: refused: ${disabledReason}`);
  }

  /** Performs a `gesture` that gives the run a command, and returns the page's sentence about it. */
  async act(
    step: string,
    gesture: () => Promise<void>,
    { wait = this.manner.wait, keepScript }: ActionOptions,
  ): Promise<string> {
    await this.offCamera(async () => {
      const at = await this.controls.command(step, gesture);
      // Pause and rewind to the action: while the tool panel is closed, a click also starts playback, which may have reached the story's
      // next command by now.
      await this.raftide.pause();
      await this.raftide.seek(at);
      if (keepScript === false) await this.dropCommandsAfter(step, at);
      await this.raftide.show({ caption: null });
    });
    if (!wait) return this.sentence();
    const sentence = await this.playUntil(step, 'outcome');
    await this.read(sentence);
    return sentence;
  }

  /** Runs `work` without recording: a run that plays meanwhile adds no frames to the video. */
  async offCamera(work: () => Promise<void>): Promise<void> {
    const camera = this.recording?.camera ?? { isStandingBy: false };
    camera.isStandingBy = true;
    try {
      await work();
    } finally {
      camera.isStandingBy = false;
    }
  }

  async playUntil(step: string, goal: Condition | number): Promise<string> {
    const { clock } = this;
    const { timeoutMs } = this.manner;
    const deadlineMs = clock.now() + timeoutMs;
    let hasTimedOut = false;
    // After the timeout, keep calling `pause`, because it has no effect until the run has begun to play.
    const timer = setInterval(() => {
      hasTimedOut = clock.now() >= deadlineMs;
      if (hasTimedOut) this.raftide.pause().catch(() => undefined);
    }, TIMEOUT_LOOK_MS);
    const playResult = await this.raftide.playUntil(goal).finally(() => clearInterval(timer));
    if (hasTimedOut && !playResult.ok) {
      const at = formatTimeToMs((await this.raftide.moment()).at);
      throw new DemoError(`${step}: not within the timeout of ${timeoutMs / 1_000} s; the run is at ${at}`);
    }
    return unwrapOrThrow(step, playResult).met;
  }

  async sentence(): Promise<string> {
    await this.controls.settle();
    return this.raftide.sentence();
  }

  async readSentence(): Promise<string> {
    const sentence = await this.sentence();
    await this.read(sentence);
    return sentence;
  }

  /** Leaves the audience time to read `words`. */
  async read(words: string): Promise<void> {
    await this.controls.settle();
    await this.clock.wait(
      (READING_TIME_MS.first + READING_TIME_MS.perLetter * words.length) * this.manner.pace,
    );
  }

  private async dropCommandsAfter(step: string, seconds: number): Promise<void> {
    const laterIndexes = (await this.raftide.commands()).flatMap(({ at }, index) =>
      at > seconds ? [index] : [],
    );
    for (const index of laterIndexes.reverse()) unwrapOrThrow(step, await this.raftide.edit(index, null));
  }
}
