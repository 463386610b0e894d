import { finished, untilDone, type Slice } from '../../jobs/until-done.ts';
import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { AdvanceReply, SpareEngine } from '../../worker/protocol.ts';
import { BaselineTracker } from './baseline.ts';
import type { PageEnvironment } from './page-environment.ts';
import type { Page } from './page.ts';
import { leaveLessonIfMoved } from './lesson.ts';
import { FramePublisher } from './frame-publisher.ts';
import { Playback } from './playback.ts';
import { PaneQueries } from './pane-queries.ts';
import { storeScopedToSignal } from './run-store.ts';
import type { RunStore } from './run-store.ts';
import type { UiState } from './store.ts';
import { StoryTracker } from './story-tracker.ts';
import type { IntentQueue } from './intent-queue.ts';
import type { Intent } from './intent.ts';
import type { CaptionTimes } from '../../model/experiment.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { DISPLAY_CHOICE_KEYS } from '../../scenario/link/display-choices.ts';
import { traceKindsToKeep } from '../subjects/for-story.ts';

/** The worker's time budget for the first chunk of a seek, which is all that most seeks need. */
const BUDGET_SEEK_MS = 30;
/** The worker's time budget for each chunk of a seek after the first. */
export const BUDGET_SEEK_CHUNK_MS = 100;
/** The worker's time budget for a chunk of precomputing the next run, which is the longest that a request of the open run waits. */
const BUDGET_PREPARE_MS = 15;

/** The state fields whose change means that the panes' data must be fetched from the engine again. */
const QUERY_INPUTS = [
  'screen',
  'lesson',
  'tool',
  'isFocused',
  'logFilter',
  ...DISPLAY_CHOICE_KEYS,
] as const satisfies readonly (keyof UiState)[];

/** The page's services that each of its runs uses. */
export interface RunServices extends Pick<Page, 'store' | 'engine' | 'startSpareEngine' | 'crashed'> {
  readonly host: PageEnvironment;
}

/** Owns everything that works for the open run: its playback, its queries and its baseline's worker. `close` ends them together. */
export class Run {
  readonly store: RunStore;
  readonly publisher: FramePublisher;
  readonly playback: Playback;
  /** The spare engine with the next run's precomputed baseline. The next run takes the engine over, and closes it. */
  nextSpare: SpareEngine | null = null;
  /** The newest frame that a long seek has computed on its way, at `pendingSeek.at`. It is not shown yet. */
  passing: Frame | null = null;
  private readonly lifetime = new AbortController();
  private readonly questions: PaneQueries;
  private readonly story: StoryTracker;
  /** The target time of a seek that has not finished; else null. */
  private destination: SimTime | null = null;
  /** Counts the calls of `prepare`. The worker keeps only one prepared run, so only the newest call goes on. */
  private preparations = 0;

  constructor(
    private readonly services: RunServices,
    queue: IntentQueue,
    spare: SpareEngine | null = null,
  ) {
    const { engine, host, crashed } = services;
    const store = storeScopedToSignal(this.lifetime.signal, services.store);
    const publisher = new FramePublisher(store, host);
    const paneQueries = new PaneQueries(engine, store, () => host.now(), crashed);
    const story = new StoryTracker(engine, store, () => host.now(), crashed);
    const baseline = new BaselineTracker({ ...services, store }, spare);
    this.store = store;
    this.publisher = publisher;
    this.questions = paneQueries;
    this.story = story;
    this.playback = new Playback({ ...services, store, queue, publisher, questions: paneQueries, story });
    store.subscribe((state, before) => {
      const hasPaused = before.playing && !state.playing;
      if (hasPaused) publisher.show(true);
      if (hasPaused || QUERY_INPUTS.some((field) => state[field] !== before[field])) this.refresh();
      baseline.follow();
      leaveLessonIfMoved(store, before);
    });
  }

  close(): void {
    this.lifetime.abort();
  }

  /** The playhead's time, or the target of the last seek if that was interrupted. */
  get moment(): SimTime {
    const { pendingSeek, cursor } = this.store.getState();
    return this.destination ?? pendingSeek?.to ?? Math.floor(cursor);
  }

  /** True if a seek has been overtaken before it arrived, or is still in progress. */
  get isSeeking(): boolean {
    return this.destination !== null;
  }

  /** False while a seek's target is known only here. The state has it once the seek has arrived, or has turned out to be long. */
  get isTargetInState(): boolean {
    return this.destination === null || this.destination === this.store.getState().pendingSeek?.to;
  }

  get isBusy(): boolean {
    const hasPendingQueries = this.questions.open || this.story.open;
    return hasPendingQueries || this.playback.isAdvancing || this.store.getState().isComparing;
  }

  /** Seeks to `at`. Time that is not computed yet is computed in chunks, so that the page shows progress and the seek can be interrupted. */
  async travel(intent: Intent, at: SimTime): Promise<void> {
    const { engine } = this.services;
    const to = Math.round(Math.min(Math.max(0, at), this.store.getState().untilUs));
    const hasReachedTarget = ({ frame }: AdvanceReply) => frame.at >= to || frame.run !== 'running';
    this.destination = to;
    if (intent.isOvertaken || this.store.signal.aborted) return;
    intent.isSeek ||= intent.isInLastStep;
    let seekReply = await engine.seek(to, BUDGET_SEEK_MS);
    const from = seekReply.frame.at;
    while (!hasReachedTarget(seekReply)) {
      if (intent.isOvertaken) return;
      if (intent.isStopped) break;
      // Request the next chunk first, so that the worker computes while the page draws.
      const next = engine.advance(to, BUDGET_SEEK_CHUNK_MS);
      this.passing = seekReply.frame;
      this.store.setState({ pendingSeek: { from, to, at: seekReply.frame.at } });
      if (intent.isInLastStep) intent.markRecorded();
      seekReply = await next;
    }
    this.publisher.take(seekReply, null);
    this.arrive();
  }

  /** Looks ahead for the times of the captions, up to `until`. Resolves to null if the engine has crashed. */
  findCaptions(until: SimTime, budgetMs: number): Promise<CaptionTimes | null> {
    return this.services.engine.findCaptions(until, budgetMs).catch((error: unknown) => {
      this.services.crashed(error);
      return null;
    });
  }

  /** Computes the run that is likely to be opened next and its baseline, up to `at`, while this one is open and `isWanted`. */
  async prepare(
    scenario: ScenarioDoc,
    at: SimTime,
    isWanted: () => boolean,
    baseline: ScenarioDoc | null = null,
  ): Promise<void> {
    const { engine, crashed } = this.services;
    const preparationId = ++this.preparations;
    const isOpen = () => !this.store.signal.aborted && this.store.getState().frame !== null;
    const { signal } = this.store;
    const isStillWanted = () => preparationId === this.preparations && isOpen() && isWanted();
    const runInChunks = (slice: () => Promise<Slice<null>>) =>
      untilDone(() => (isStillWanted() ? slice() : Promise.resolve(finished(null))), signal);
    if (baseline !== null && isOpen())
      this.nextSpare ??= this.services.startSpareEngine(new AbortController().signal);
    const spare = this.nextSpare;
    await Promise.all([
      runInChunks(() => engine.prepare(scenario, traceKindsToKeep(scenario), at, BUDGET_PREPARE_MS)).catch(
        (error: unknown) => signal.aborted || crashed(error),
      ),
      baseline &&
        spare &&
        runInChunks(() => spare.prepare(baseline, [], at, BUDGET_SEEK_CHUNK_MS)).catch(() => null),
    ]);
  }

  /**
   * Shows an intermediate frame while the engine computes ahead to a target. React and the panes' queries are updated only a few times a
   * second.
   */
  pass(moved: AdvanceReply): void {
    this.publisher.take(moved, null);
    this.publisher.show(false);
    this.questions.refreshSometimes();
  }

  /** Finishes a seek or step: shows the latest frame in all panes, and fetches their data. */
  arrive(): void {
    this.destination = null;
    this.playback.restartClock();
    this.publisher.show(true);
    this.store.setState({ pendingSeek: null, waiting: null });
    this.refresh();
  }

  refresh(): void {
    this.story.refresh();
    this.questions.refresh();
  }
}
