import { createStore } from 'zustand/vanilla';
import { must } from '../../base/assert.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { WriteAndLagWindow } from '../../model/journal.ts';
import type { Effect, Outcome } from '../../model/outcome.ts';
import type { ReaderReport } from '../../model/reads.ts';
import type { Report } from '../../model/report.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { TimerPreset } from '../../model/timers.ts';
import { applyEdit, type ScenarioEdit } from '../../scenario/builder/edits.ts';
import { editableCopy } from '../../scenario/builder/presets.ts';
import { sideEffectsOfEdit } from '../../scenario/builder/side-effects.ts';
import { authorshipAfter, NO_CLICKS } from '../../scenario/document/authorship.ts';
import { WHOLE_DOCUMENT } from '../../scenario/document/differences.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { scaleTimeToTimers, withTimers } from '../../scenario/document/with-timers.ts';
import { describeSideEffects } from '../narration/side-effects.ts';
import { significantRunDifferences } from '../state/run-differences.ts';
import type { ComparedRun } from '../state/run-differences.ts';
import type { Page } from '../state/page.ts';
import type { Edit, Version } from '../state/history.ts';
import { BUILDER_MOMENT_US, setBuilderMoment } from '../state/navigate.ts';
import { builderMomentOf } from '../state/screen.ts';
import { crashOf } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { withStoryDiagramKept } from '../../scenario/library/subject-of.ts';
import { describeNewlyRefused } from './refused-commands.ts';

/** How long after a command most of its effects are visible in the cluster's state, when the election timeout is 1 s. */
const AFTERMATH_US = 2 * US_PER_S;

/** A run that is being computed is drawn at most this often, and less often if drawing it is slow. */
const PARTIAL_EVERY_MS = 400;

/** A run of the edited scenario, with the data that the builder draws. */
export interface FinishedRun extends ComparedRun {
  readonly outcome: Outcome;
  readonly journal: WriteAndLagWindow;
  readonly readers: readonly ReaderReport[];
  /** Null while the run is being computed. */
  readonly links: Report['traffic']['byLink'] | null;
  /** The simulated time up to which the run was asked to go. The run may have ended earlier. */
  readonly moment: SimTime;
}

export interface BuilderState {
  /** `drawn` is the newest finished run. `former` is the run before the last edit, or null if that ran to a different moment. */
  readonly drawn: FinishedRun | null;
  readonly former: FinishedRun | null;
  /** A long run as far as it has been computed; null once it is finished. */
  readonly partial: FinishedRun | null;
  /** The effects of the last edit that exceed random variation; null if there is no earlier run to compare with. */
  readonly effects: readonly Effect[] | 'pending' | null;
  readonly isRunning: boolean;
}

/** Turns the builder's controls into edits of the user's document, and collects the figures of its run after each change. */
export class BuilderSession {
  readonly store = createStore<BuilderState>(() => ({
    drawn: null,
    former: null,
    partial: null,
    effects: null,
    isRunning: false,
  }));
  /** The newest collection of a run's figures. An older one is dropped when it ends. */
  private running: Promise<void> | null = null;
  /** Aborting this controller ends the computation of the last edit's effects. */
  private comparing = new AbortController();
  /** The wall-clock time before which an unfinished preview is not drawn again. */
  private nextPartialMs = 0;
  /** The running search for commands that an edit has made impossible, with the documents before and after that edit. */
  private search: {
    readonly before: ScenarioDoc;
    readonly after: ScenarioDoc;
    readonly stop: AbortController;
  } | null = null;

  constructor(
    private readonly page: Pick<Page, 'store' | 'controller' | 'engine' | 'startSpareEngine' | 'crashed'>,
  ) {}

  /** Runs the document, and again whenever it or the moment changes. Returns a function that stops the session. */
  start(): () => void {
    this.page.controller.pause();
    this.run();
    const unsubscribe = this.page.store.subscribe(({ history, screen, pendingSeek }, before) => {
      const hasChanged = history !== before.history || screen !== before.screen;
      if (screen.kind !== 'builder') this.comparing.abort();
      if (screen.kind === 'builder' && history !== null && hasChanged) this.run();
      else if (pendingSeek !== before.pendingSeek) this.showPartial().catch(this.page.crashed);
    });
    return () => {
      this.running = null;
      this.search?.stop.abort();
      this.comparing.abort();
      unsubscribe();
    };
  }

  /** Applies an edit and says what else it has changed, or shows a toast with the reason if the edit is refused. */
  edit(edit: ScenarioEdit, gesture?: object): void {
    const strings = say.builder;
    const { controller, store } = this.page;
    let before: Version | undefined;
    this.change((scenario) => {
      const next = applyEdit(editableCopy(scenario, strings.ownTitle), edit);
      if (!next.ok) return fail('line' in next.error ? next.error.line : strings.why[next.error.refusal]);
      before = store.getState().history?.present;
      // The controller compares fields. The builder knows what its controls stand for, so it reports the side effects itself.
      return ok({ document: withStoryDiagramKept(scenario, next.value), gesture, names: [WHOLE_DOCUMENT] });
    });
    controller.recorded.then(() => before && this.reportSideEffects(edit, before)).catch(this.page.crashed);
  }

  private async reportSideEffects(edit: ScenarioEdit, version: Version): Promise<void> {
    const { controller, store } = this.page;
    const present = () => must(store.getState().history, 'an open run').present.document;
    const after = present();
    const differences = sideEffectsOfEdit(edit, version.document, after);
    if (differences.length > 0) controller.toast('side-effect', describeSideEffects(differences, version));
    // If the previous edit's search for impossible commands is still running, restart it so that it covers both edits.
    const before = this.search?.after === version.document ? this.search.before : version.document;
    this.search?.stop.abort();
    this.search = null;
    if (before.commands.length === 0) return;
    const stop = new AbortController();
    this.search = { before, after, stop };
    try {
      const notice = await describeNewlyRefused(this.page.startSpareEngine(stop.signal), before, after);
      if (notice !== null && present() === after) controller.toast('side-effect', notice);
    } catch (error) {
      if (!stop.signal.aborted) throw error;
    } finally {
      stop.abort();
      if (this.search?.stop === stop) this.search = null;
    }
  }

  /** Replaces the whole scenario and runs it to `moment`, or to its end if that is earlier. Undo restores the previous scenario. */
  startFrom(document: ScenarioDoc, moment = BUILDER_MOMENT_US): void {
    this.change(() => ok({ document, authorship: NO_CLICKS, names: [WHOLE_DOCUMENT], to: moment }));
  }

  /** Converts the scenario to production or fast timers, and runs it to the corresponding moment. */
  switchTimers(timers: TimerPreset): void {
    this.change((scenario) => {
      const to = scaleTimeToTimers(
        scenario,
        timers,
        builderMomentOf(this.page.store.getState().screen, scenario),
      );
      return ok({ document: withTimers(scenario, timers), names: [WHOLE_DOCUMENT], to });
    });
  }

  /** Runs the scenario to `moment`, and extends the scenario if `moment` is beyond its end. */
  runTo(moment: SimTime): void {
    const { store } = this.page;
    if (moment > (store.getState().history?.present.document.untilUs ?? 0))
      this.edit({ do: 'length', us: moment });
    setBuilderMoment(store, moment);
  }

  /** Ends the preview at the next whole second after what has been computed. Later edits run to that moment too. */
  stopHere(): void {
    const { pendingSeek, cursor } = this.page.store.getState();
    const at = pendingSeek?.at ?? cursor;
    this.runTo((Math.floor(at / US_PER_S) + 1) * US_PER_S);
  }

  /**
   * Brings the run to `at`, where a menu of actions is to open. If the preview is still being computed, that is put off, and the run goes
   * only a little past the last command before `at`, so that the menu opens at once.
   */
  async visit(at: SimTime): Promise<void> {
    const { controller, store } = this.page;
    await controller.recorded;
    const isPutOff = this.store.getState().isRunning;
    this.running = null;
    const { commands } = must(store.getState().history, 'an open run').present.document;
    const lastAt = commands.findLast((command) => command.at <= at)?.at ?? 0;
    await controller.preview(isPutOff ? Math.min(at, lastAt + AFTERMATH_US) : at);
  }

  /** Ends a {@link visit}: the run returns to the preview's end, unless an edit has begun another preview. */
  endVisit(moment: SimTime): void {
    if (this.running !== null) return;
    if (this.store.getState().isRunning) this.run();
    else void this.page.controller.preview(moment);
  }

  /** Resolves when the engine has finished running the document that the builder shows. */
  async settled(): Promise<void> {
    await this.page.controller.recorded;
    while (this.running !== null) await this.running;
  }

  /** Changes the document, and optionally the preview's end (`to`). A command added here counts as the scenario's, not as the user's. */
  private change(plan: (scenario: ScenarioDoc) => Result<Edit & { readonly to?: SimTime }>): void {
    const { controller, store } = this.page;
    void controller.edit((present) => {
      const edit = plan(present.document);
      if (!edit.ok) {
        controller.toast('info', edit.error);
        return edit;
      }
      if (edit.value.to !== undefined) setBuilderMoment(store, edit.value.to);
      const authorship = authorshipAfter(present, edit.value.document.commands, 'script');
      return ok({ authorship, ...edit.value });
    });
  }

  private run(): void {
    this.comparing.abort();
    const isNewest = () => this.running === runPromise;
    const runPromise: Promise<void> = this.finishedRun(isNewest).then(
      (drawn) => {
        if (isNewest()) this.show(drawn);
      },
      (error: unknown) => {
        this.running = null;
        this.page.crashed(error);
      },
    );
    this.running = runPromise;
    this.nextPartialMs = performance.now() + PARTIAL_EVERY_MS;
    this.store.setState({ isRunning: true });
  }

  /** Brings the run to the builder's moment, and returns its figures; null if there are none, or they are no longer wanted. */
  private async finishedRun(isWanted: () => boolean): Promise<FinishedRun | null> {
    const { controller, engine, store } = this.page;
    const { history, screen } = store.getState();
    const scenario = must(history, 'an open run').present.document;
    const moment = builderMomentOf(screen, scenario);
    await controller.preview(moment);
    const { frame, cursor } = store.getState();
    if (frame === null || !isWanted() || crashOf(store.getState()) !== null) return null;
    // A pause, as when a dialog opens, interrupts any seek. Only `stopHere` ends the preview, so it continues.
    if (frame.run === 'running' && cursor < moment) return this.finishedRun(isWanted);
    const [journal, { reads, traffic }] = await Promise.all([
      engine.journal(0, Math.floor(cursor)),
      engine.report(),
    ]);
    const { checks, outcome } = frame;
    return { scenario, moment, journal, readers: reads ?? [], links: traffic.byLink, checks, outcome };
  }

  private async showPartial(): Promise<void> {
    const { controller, engine, store } = this.page;
    const { running } = this;
    const { run } = controller;
    const { history, pendingSeek, scenario: computed, commands } = store.getState();
    const startMs = performance.now();
    if (running === null || pendingSeek === null || run.passing === null || startMs < this.nextPartialMs)
      return;
    const scenario = history?.present.document;
    // The engine may still be finishing a chunk of the document before the edit.
    if (scenario === undefined || !isDeepEqual({ ...computed, commands }, scenario)) return;
    const { at, checks, outcome } = run.passing;
    this.nextPartialMs = Infinity;
    const journal = await engine.journal(0, at);
    if (this.running !== running) return;
    const { to: moment } = pendingSeek;
    this.store.setState({
      partial: { scenario, moment, journal, readers: [], links: null, checks, outcome },
    });
    // The timer fires once the page has drawn.
    setTimeout(() => {
      const tookMs = performance.now() - startMs;
      this.nextPartialMs = startMs + Math.max(PARTIAL_EVERY_MS, 4 * tookMs);
    });
  }

  private show(drawn: FinishedRun | null): void {
    const now = this.store.getState();
    const previousRun = drawn?.scenario === now.drawn?.scenario ? now.former : now.drawn;
    // Compare only runs of equal length: a shorter run has had less time to go wrong.
    const comparableRun = drawn !== null && previousRun?.moment === drawn.moment ? previousRun : null;
    this.running = null;
    this.store.setState({
      drawn,
      former: comparableRun,
      partial: null,
      effects: comparableRun === null ? null : 'pending',
      isRunning: false,
    });
    this.comparing = new AbortController();
    const { signal } = this.comparing;
    this.compare(signal).catch((error: unknown) => signal.aborted || this.page.crashed(error));
  }

  /** Computes the effects of the last edit in the background. The next edit abandons the computation. */
  private async compare(signal: AbortSignal): Promise<void> {
    const { drawn, former } = this.store.getState();
    if (drawn === null || former === null || this.page.store.getState().screen.kind !== 'builder') return;
    const sideOf = ({ scenario, checks, outcome }: FinishedRun) => ({ scenario, checks, outcome });
    const effects = await significantRunDifferences(
      this.page.engine,
      [sideOf(former), sideOf(drawn)],
      signal,
    );
    this.store.setState({ effects: effects.ok ? effects.value : null });
  }
}
