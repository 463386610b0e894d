import type { Page } from 'playwright-core';
import { must } from '../base/assert.ts';
import type { Action } from '../model/command.ts';
import type { Condition } from '../model/condition.ts';
import type { EntityRef } from '../model/inspection.ts';
import type { ShowOptions } from '../model/page-api.ts';
import type { RangeTable } from '../model/range.ts';
import { formatTimeToMs } from '../model/time.ts';
import type { CurveKind } from '../model/trade-off.ts';
import type { TriesComparison } from '../model/tries.ts';
import { formatAction } from '../scenario/actions/index.ts';
import { parseAction, parseActionObject } from '../scenario/actions/parse-action.ts';
import { libraryList } from '../scenario/library/index.ts';
import { paramOf, routeOf } from '../scenario/link/route.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import { linkNameOfChartPoint } from '../scenario/trade-off/plan.ts';
import { checkArguments, STEP_ARGUMENTS } from './arguments.ts';
import type { StepName } from './arguments.ts';
import type { Controls } from './controls.ts';
import { DemoError, parseMicroseconds, requirePositive, unwrapOrThrow } from './errors.ts';
import type { LaunchedPage } from './launch.ts';
import { Presenter } from './presenter.ts';
import type { ActionOptions, PresenterOptions } from './presenter.ts';
import { startRecording } from './recorder.ts';
import type { VideoOptions } from './recorder.ts';
import type { RemoteApi } from './remote.ts';
import { tradeOffLink } from './trade-off-link.ts';

export interface Appearance extends Omit<ShowOptions, 'caption'> {
  /** The size of the page, in CSS pixels. */
  readonly size?: { readonly width: number; readonly height: number };
}

/** Drives one page from a demo script. The run is paused between two steps, so a script gives the same run on a fast machine and a slow one. */
export class Demo {
  readonly page: Page;
  /** The page's API, for calls that need no pointer: `await demo.raftide.report()`. */
  readonly raftide: RemoteApi;
  private readonly controls: Controls;
  private readonly presenter: Presenter;

  /** Use `openDemo` to create a demo. */
  constructor(
    private readonly launched: LaunchedPage,
    private readonly manner: PresenterOptions,
  ) {
    this.page = launched.page;
    this.presenter = new Presenter(this.page, manner);
    this.raftide = this.presenter.raftide;
    this.controls = this.presenter.controls;
    for (const name of Object.keys(STEP_ARGUMENTS) as StepName[]) {
      const stepMethod = Reflect.get(this, name) as (...args: unknown[]) => Promise<unknown>;
      Reflect.set(this, name, async (...given: unknown[]) => {
        checkArguments(name, given);
        return stepMethod.apply(this, given);
      });
    }
  }

  /* ---- what is shown ----------------------------------------------------------------------------------- */

  /** Opens a story by its id, a link or a document, at the story's own speed. */
  async open(run: string | object): Promise<void> {
    const loadResult = await this.raftide.load(run);
    if (!loadResult.ok && typeof run === 'string' && /^[\w -]*$/.test(run)) {
      const ids = libraryList().map(({ id }) => id);
      throw new DemoError(
        `open: there is no built-in scenario "${run}"${didYouMean(run, ids) || ' (raftide list lists them)'}`,
      );
    }
    unwrapOrThrow('open', loadResult);
    const route = typeof run === 'string' ? routeOf(run) : null;
    if (
      route?.kind === 'design' &&
      ['t', 'look', 'break'].every((name) => paramOf(route.params, name) === undefined)
    )
      await this.raftide.show({ look: 'lesson' });
    await this.controls.settle();
  }

  async show({ size, ...wanted }: Appearance = {}): Promise<void> {
    if (size !== undefined) {
      if (this.presenter.recording !== null) throw new DemoError('size: it cannot change during a recording');
      const [width, height] = [
        requirePositive('size.width', size.width),
        requirePositive('size.height', size.height),
      ];
      await this.page.setViewportSize({ width: Math.ceil(width), height: Math.ceil(height) });
    }
    const showResult = await this.raftide.show(wanted);
    if (!showResult.ok) throw new DemoError(showResult.error);
    await this.controls.timelineDrawn();
  }

  /** Shows your text in place of the page's narration, until the next action or `null`, and leaves time to read it. */
  async caption(words: string | null): Promise<void> {
    const showResult = await this.raftide.show({ caption: words });
    if (!showResult.ok) throw new DemoError(showResult.error);
    if (words !== null) await this.presenter.read(words);
  }

  /** Returns the narration sentence that the page shows. */
  sentence(): Promise<string> {
    return this.presenter.sentence();
  }

  /* ---- actions: each method returns the sentence that the page then shows ------------------------------ */

  /** Splits a Region. Without `region`, this method, `merge` and `moveLeader` use the Region that the button names. */
  split({ region, ...options }: ActionOptions & { readonly region?: number } = {}): Promise<string> {
    return this.presenter.clickVerb(
      'split',
      'split',
      refs('region', region),
      { do: 'splitRegion', region },
      options,
    );
  }

  /** Merges a Region into `target`, by default into its right neighbour. The last Region merges into its left one. */
  merge({
    region,
    target,
    ...options
  }: ActionOptions & { readonly region?: number; readonly target?: number } = {}): Promise<string> {
    const expectedAction = { do: 'mergeRegion', region, target };
    return this.presenter.clickVerb('merge', 'merge', refs('region', region), expectedAction, options);
  }

  moveLeader({
    region,
    store,
    ...options
  }: ActionOptions & { readonly region?: number; readonly store?: number } = {}): Promise<string> {
    const targetRefs =
      region === undefined || store === undefined
        ? [...refs('region', region), ...refs('store', store)]
        : [`peer:${region}@${store}`];
    return this.presenter.clickVerb(
      'moveLeader',
      'move',
      targetRefs,
      { do: 'transferLeader', region, store },
      options,
    );
  }

  /** Kills a TiCDC capture, named like `capture-a`. */
  killCapture({ capture, ...options }: ActionOptions & { readonly capture?: string } = {}): Promise<string> {
    return this.presenter.clickVerb(
      'killCapture',
      'kill',
      refs('capture', capture),
      { do: 'kill', process: capture },
      options,
    );
  }

  /**
   * Clicks any action button by its id, such as `slow-view` or `roll-back`, after selecting `ref`. For an action with a lasting effect, a
   * second click undoes it.
   */
  verb(id: string, options?: ActionOptions): Promise<string>;
  verb(id: string, ref: EntityRef | undefined, options?: ActionOptions): Promise<string>;
  async verb(
    id: string,
    second: EntityRef | ActionOptions = {},
    options: ActionOptions = {},
  ): Promise<string> {
    const stepLabel = `verb ${id}`;
    if (typeof second === 'string') return this.presenter.clickVerb(stepLabel, id, [second], null, options);
    return this.presenter.clickVerb(stepLabel, id, [], null, { ...second, ...options });
  }

  /** Pauses the run, and returns the Raft messages that the page draws. Each `ref` can be given to `select` and `choose`. */
  async messages(): Promise<{ readonly ref: EntityRef; readonly name: string }[]> {
    await this.raftide.pause();
    await this.controls.showEverything();
    await this.controls.settle();
    return this.controls.messages();
  }

  /** Opens an entity's context menu, and clicks the first action whose label matches `words`. */
  async choose(ref: EntityRef, words: string | RegExp, options: ActionOptions = {}): Promise<string> {
    await this.presenter.prepare(options);
    const offeredActions = (await this.controls.menu('choose', ref)).filter(({ action }) => action !== null);
    const offer = offeredActions.find((each) => contains(each.words, words));
    if (offer !== undefined) return this.presenter.take('choose', offer, options);
    await this.controls.closeMenu();
    const offeredLabels = offeredActions.map((each) => each.words).join('; ') || 'no action';
    throw new DemoError(`choose: ${ref} does not offer ${quoted(words)}; it offers: ${offeredLabels}`);
  }

  /** Types any action into the palette: `'kill process=store-1'`, or the same as an object. */
  async do(action: string | Action, options: ActionOptions = {}): Promise<string> {
    const parsed = unwrapOrThrow(
      'do',
      typeof action === 'string' ? parseAction(action) : parseActionObject(action),
    );
    await this.raftide.pause();
    await this.controls.showEverything();
    // `continueRun` is not listed among the page's commands, and has no outcome to wait for.
    if (parsed.do === 'continueRun') {
      unwrapOrThrow('do', await this.raftide.do(parsed));
      return this.sentence();
    }
    return this.presenter.act('do', () => this.controls.typeIntoPalette(formatAction(parsed)), options);
  }

  /** Clicks an entity in the drawing of the cluster, such as `region:3` or `store:1`. */
  async select(ref: EntityRef): Promise<void> {
    await this.controls.showEverything();
    await this.controls.select('select', ref);
  }

  /**
   * Selects a time range of the chart, such as `'3.8s'` to `'5.5s'`, and returns its table as numbers. With `zoom` the range fills the
   * chart and the Timeline.
   */
  async selectRange(
    from: string,
    to: string,
    { zoom = false }: { readonly zoom?: boolean } = {},
  ): Promise<RangeTable> {
    const range = {
      from: parseMicroseconds('selectRange', from) / 1e6,
      to: parseMicroseconds('selectRange', to) / 1e6,
      zoom,
    };
    await this.raftide.pause();
    const table = unwrapOrThrow('selectRange', await this.raftide.selectRange(range));
    await this.controls.rangeDrawn();
    return must(table, 'the table of a range');
  }

  /**
   * Plays remedies side by side from the time `at`, each written as for `raftide tries --try`, and returns their ranking. Without any, it
   * searches for remedies.
   */
  async tries(
    at: string,
    tries: readonly string[] = [],
    { until }: { readonly until?: string } = {},
  ): Promise<TriesComparison> {
    return unwrapOrThrow('tries', await this.raftide.tries({ at, tries, until: until ?? null }));
  }

  /**
   * Opens the diagram of the messages that the last action caused, and returns its arrows, such as `'PD → Store 1: split'`. Null if there
   * is no such diagram.
   */
  async flow(): Promise<string[] | null> {
    await this.raftide.pause();
    await this.controls.showEverything();
    return this.controls.openFlow();
  }

  /* ---- lessons: each method returns the sentence that the page then shows ------------------------------ */

  /** Presses a lesson's Next button, and waits until the lesson pauses again, which may be at the start of the next lesson. */
  async next(): Promise<string> {
    await this.caption(null);
    await this.controls.pressLessonButton('next');
    return this.presenter.readSentence();
  }

  /**
   * Presses "Why did it break?", or "Now break it" in a story about a protocol rule. Returns the explanation's headline once its list of
   * events is shown.
   */
  async why(): Promise<string> {
    await this.raftide.pause();
    await this.caption(null);
    await this.controls.askWhy();
    return this.sentence();
  }

  /**
   * In a lesson's interactive exercise ("Your turn"), presses the button whose label matches `words`, or "Start again", and pauses the run.
   * `play` and `waitFor` then stay in the lesson.
   */
  async press(words: string | RegExp): Promise<string> {
    const stepLabel = `press ${quoted(words)}`;
    await this.raftide.pause();
    await this.caption(null);
    const exerciseButtons = await this.controls.exerciseButtons(stepLabel);
    const matchingButton = exerciseButtons.find((each) => contains(each.words, words));
    if (matchingButton === undefined)
      throw new DemoError(
        `${stepLabel}: the switches are: ${exerciseButtons.map((each) => each.words).join('; ')}`,
      );
    if (await matchingButton.element.isDisabled()) throw new DemoError(`${stepLabel}: it is disabled now`);
    await this.presenter.offCamera(async () => {
      try {
        // Pressing the button starts playback, so freeze the page's clock to keep the run from advancing.
        await this.raftide.stepClock(0);
        await this.controls.pressSwitch(stepLabel, matchingButton.element);
      } finally {
        if (this.presenter.recording === null) await this.raftide.stepClock(null);
      }
    });
    return this.sentence();
  }

  /** True if the lesson is at its last pause and no later lesson follows in its series. */
  async isAtLastStop(): Promise<boolean> {
    // The page may still be looking for the event of the next caption.
    await this.page
      .locator('[data-lesson]:not([data-last-stop])')
      .waitFor({ timeout: this.manner.timeoutMs, state: 'detached' });
    return (await this.page.locator('[data-last-stop=false]').count()) === 0;
  }

  /** Presses a lesson's Back button, and waits until the lesson has returned to its previous pause. */
  async back(): Promise<string> {
    await this.caption(null);
    await this.controls.pressLessonButton('back');
    return this.presenter.readSentence();
  }

  /* ---- trade-offs: each method returns the sentence that the page then shows --------------------------- */

  /**
   * Shows the chart of runs that vary one setting (the trade-off), and waits for all its points. The setting is the story's own, or is
   * given by the flags of `raftide vary`.
   */
  async vary(flags = ''): Promise<string> {
    await this.raftide.pause();
    await this.open(await tradeOffLink(unwrapOrThrow('vary', await this.raftide.link()), flags));
    await this.controls.points('vary');
    return this.presenter.readSentence();
  }

  /** Clicks a point of the trade-off chart, such as `'5ms'`, which opens that point's run. */
  async point(value: string | number, line: CurveKind = 'own'): Promise<string> {
    await this.caption(null);
    await this.controls.clickPoint(linkNameOfChartPoint({ line, value: String(value) }));
    return this.presenter.readSentence();
  }

  /* ---- time -------------------------------------------------------------------------------------------- */

  /** Jumps to a moment of the run, such as `'12.5s'`. */
  async seek(at: string): Promise<void> {
    const targetUs = parseMicroseconds('seek', at);
    const reachedMoment = unwrapOrThrow('seek', await this.raftide.seek(targetUs / 1e6));
    if (reachedMoment.at < targetUs)
      throw new DemoError(`seek: the run ends at ${formatTimeToMs(reachedMoment.at)}, before ${at}`);
    await this.controls.settle();
  }

  /** Plays for a span of simulated time. */
  async play(span: string): Promise<void> {
    const durationUs = parseMicroseconds('play', span);
    await this.presenter.playUntil('play', ((await this.raftide.moment()).at + durationUs) / 1e6);
  }

  /**
   * Plays up to a moment, such as `'4.5s'`, or to the run's end if that comes first. One of the two is always reached, so there is no
   * timeout.
   */
  async playTo(at: string): Promise<void> {
    const targetUs = parseMicroseconds('playTo', at);
    const now = (await this.raftide.moment()).at;
    if (targetUs < now)
      throw new DemoError(`playTo: the run is at ${formatTimeToMs(now)}, after ${at}; seek goes back`);
    const playResult = await this.raftide.playUntil(targetUs / 1e6);
    if (!playResult.ok && (await this.raftide.frame())?.run === 'running')
      unwrapOrThrow('playTo', playResult);
  }

  /** Plays up to an event, such as `'leader region=3'` or `'log split'`, and returns the event's description. */
  waitFor(condition: Condition): Promise<string> {
    return this.presenter.playUntil(`waitFor ${JSON.stringify(condition)}`, condition);
  }

  /** Plays until the page's narration matches `words`, and returns the whole sentence. The run stops shortly after the match. */
  async waitForSentence(words: string | RegExp): Promise<string> {
    await this.caption(null);
    const matchesText = (text: string) =>
      typeof words === 'string' ? text.includes(words) : text.search(words) >= 0;
    const { clock } = this.presenter;
    const deadlineMs = clock.now() + this.manner.timeoutMs;
    let sentence = await this.raftide.sentence();
    if (matchesText(sentence)) return sentence;
    await this.raftide.play();
    let isPlaying = true;
    while (isPlaying && !matchesText(sentence) && clock.now() < deadlineMs) {
      isPlaying = (await this.raftide.moment()).playing;
      sentence = await this.raftide.sentence();
    }
    await this.raftide.pause();
    if (!matchesText(sentence)) sentence = await this.sentence();
    if (matchesText(sentence)) return sentence;
    const reason = isPlaying ? `not within ${this.manner.timeoutMs / 1_000} s` : 'the run has stopped';
    throw new DemoError(`waitForSentence ${quoted(words)}: ${reason}; the page says "${sentence}"`);
  }

  /** Waits without changing the page, for a span of real time, or of video time while recording. The span is scaled by `pace`. */
  async hold(span: string): Promise<void> {
    await this.presenter.clock.wait((parseMicroseconds('hold', span) / 1_000) * this.manner.pace);
  }

  /* ---- pictures and videos ----------------------------------------------------------------------------- */

  /** Writes a screenshot of the page to a `.png` or `.jpg` file. */
  async picture(file: string): Promise<void> {
    if (!/\.(png|jpe?g)$/.test(file))
      throw new DemoError(`picture: expected a file that ends in .png or .jpg, got ${file}`);
    await this.controls.settle();
    await this.page.screenshot({ path: file, timeout: this.manner.timeoutMs });
  }

  /** Starts recording an `.mp4`, `.webm`, `.gif` or `.webp`. `stopRecording` or `close` writes the file, and prints its path. Needs ffmpeg. */
  async record(file: string, options: VideoOptions = {}): Promise<void> {
    if (this.presenter.recording !== null)
      throw new DemoError('record: a recording is running; call stopRecording first');
    await this.controls.settle();
    this.presenter.recording = await startRecording(this.page, file, options);
  }

  async stopRecording(): Promise<void> {
    const { recording } = this.presenter;
    this.presenter.recording = null;
    await recording?.stop();
  }

  /** Writes the video, and ends the browser and the server if the demo started them. */
  async close(): Promise<void> {
    try {
      await this.stopRecording();
    } finally {
      await this.launched.close();
    }
  }
}

const refs = (kind: string, id: number | string | undefined) => (id === undefined ? [] : [`${kind}:${id}`]);

const quoted = (words: string | RegExp) =>
  typeof words === 'string' ? JSON.stringify(words) : String(words);

const contains = (text: string, words: string | RegExp) =>
  typeof words === 'string' ? text.toLowerCase().includes(words.toLowerCase()) : text.search(words) >= 0;
