import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { UserActionOptions } from '../../model/user-action-options.ts';
import type { Action } from '../../model/command.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { WriteRow } from '../../model/journal.ts';
import type { StepKind } from '../../model/page-api.ts';
import type { SimTime } from '../../model/time.ts';
import { TXN_TIMELINE_FILTER } from '../../model/txn-timeline-reader.ts';
import { interactiveEndTime } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { nonDefaultDisplayChoices } from '../../scenario/link/display-choices.ts';
import type { LinkOrigin } from '../../scenario/link/viewpoint.ts';
import { UNKNOWN_LINK_ORIGIN } from '../../scenario/link/viewpoint.ts';
import type { EditReply, EngineCalls, LoadReply, RefusalReason } from '../../worker/protocol.ts';
import { messageOfRef, processOfRef, refTo, regionOfRef, txnOfRef } from '../base/refs.ts';
import { say, tell } from '../strings/index.ts';
import { traceKindsToKeep } from '../subjects/for-story.ts';
import { runExtensionModeOf, hasAuthoredCommandsAhead } from './continuation.ts';
import { stateWithOpenedRun, stateForEditedTexts } from './opening.ts';
import type { OpenRunRequest, RunInitialViewState } from './opening.ts';
import { fetchOriginalScenario } from './original.ts';
import { logFocusAfterSelection } from './frame-publisher.ts';
import { isPlayheadAtEnd, isPlaybackAdvancing, PAUSED } from './playback.ts';
import { BASE_TRACE_FILTER } from './pane-queries.ts';
import { PLAYBACK_RATE_MAX, stepPlaybackRate } from './rates.ts';
import { BUDGET_SEEK_CHUNK_MS, Run } from './run.ts';
import type { RunServices } from './run.ts';
import type { DiagramState, LogFilter, UiState, UiStore } from './store.ts';
import { isComputingTradeOff } from './trade-off.ts';
import { RequestQueue } from './request-queue.ts';
import type { QueuedRequest } from './request-queue.ts';
import { historyAfterEdit } from './edit-history.ts';
import type { Commands, EditKind } from './edit-history.ts';
import { awaitsBrokenRuleRuns } from './broken-rule-runs.ts';

/** The time budget of the first chunk when a run is opened. It is long, so that the worker is not idle while the page mounts its panes. */
const BUDGET_OPENING_MS = 600;
const IDLE_WAIT_MS = 1_000;
const TOAST_MS = 6_000;
/** How long a toast about a problem is shown. It takes longer to read than other toasts. */
const PROBLEM_MS = 15_000;
const TOASTS_MAX = 4;

/**
 * Passes the page's requests to the open run, through a queue (`request-queue.ts`). Play and pause are not queued: they set `playing` at once, so
 * the newest one wins across any seek or rebuild.
 */
export class Controller {
  readonly store: UiStore;
  /** The open run, replaced whenever a run is opened or rebuilt. A task of several steps keeps using the run that it began with. */
  run: Run;
  /** The newest edit of the run's title or captions. Code that shares the run, or reopens its lesson, waits for this promise. */
  retelling: Promise<unknown> = Promise.resolve();

  private readonly engine: EngineCalls;
  private readonly turns: RequestQueue;
  private nextToast = 1;

  constructor(private readonly parts: RunServices) {
    this.store = parts.store;
    this.engine = parts.engine;
    this.turns = new RequestQueue(parts.crashed, (working) => {
      if (working !== this.store.getState().working) this.store.setState({ working });
    });
    this.run = new Run(parts, this.turns);
  }

  /* ---- opening ---------------------------------------------------------------------------------------- */

  /** Opens another run at its beginning, or at `at`. */
  load(
    scenario: ScenarioDoc,
    viewpoint: RunInitialViewState & { play?: boolean },
    origin: LinkOrigin = UNKNOWN_LINK_ORIGIN,
  ): Promise<Result<LoadReply>> {
    this.stop();
    const loaded = this.replace(async () => ok({ ...viewpoint, scenario, origin }));
    return viewpoint.play === true ? this.playAfter(loaded) : loaded;
  }

  /** Rebuilds the open run as `plan` says. The selection and all view choices are kept. */
  reopen(
    plan: (state: UiState, at: SimTime) => Promise<Result<Omit<OpenRunRequest, 'selection'>>>,
  ): Promise<Result<LoadReply>> {
    return this.replace(async (before, at) => {
      const planned = await plan(before, at);
      const state = this.store.getState();
      return planned.ok
        ? ok({ ...planned.value, ...nonDefaultDisplayChoices(state), selection: state.selection })
        : planned;
    });
  }

  /** Replaces the run with the one that `plan` derives from the current state and time. If that fails, the old run stays. */
  private async replace(
    plan: (state: UiState, at: SimTime) => Promise<Result<OpenRunRequest>>,
  ): Promise<Result<LoadReply>> {
    const request = async (turn: QueuedRequest) => {
      const { run } = this;
      const planned = await plan(this.store.getState(), run.moment);
      const opened = planned.ok ? await this.open(turn, planned.value) : planned;
      // This failed request may have interrupted a seek, so finish that seek.
      if (!opened.ok && this.store.getState().phase === 'ready') await run.travel(turn, run.moment);
      return opened;
    };
    return orStopped(await this.turns.take(request, { overtakes: true }));
  }

  private async open(turn: QueuedRequest, opening: OpenRunRequest): Promise<Result<LoadReply>> {
    const { scenario, at, clicks, origin = UNKNOWN_LINK_ORIGIN } = opening;
    const to = Math.min(at ?? 0, interactiveEndTime(scenario));
    this.store.setState({ opening: { scenario, to } });
    const loaded = await this.engine.load(scenario, origin.print, traceKindsToKeep(scenario), at ?? 0);
    if (!loaded.ok) {
      this.store.setState({ opening: null });
      return loaded;
    }
    // The worker gets a head start while the page mounts its panes. The seek below reports a crash.
    if (turn.overtakenBy === null) this.engine.advance(to, BUDGET_OPENING_MS).catch(() => undefined);
    this.run.close();
    this.store.setState((state) => stateWithOpenedRun(state, opening, loaded.value));
    const run = new Run(this.parts, this.turns, this.run.nextSpare);
    this.run = run;
    run.store.setState({ pendingSeek: { from: 0, to, at: 0 } });
    await Promise.all([
      run.travel(turn, to),
      fetchOriginalScenario(scenario, clicks).then((original) => run.store.setState({ original })),
    ]);
    return loaded;
  }

  /* ---- playing ---------------------------------------------------------------------------------------- */

  play(rate?: number): void {
    if (rate !== undefined) this.setRate(rate);
    const { phase, playing, inspection } = this.store.getState();
    // A queued request may still open a run, or move the playhead away from the end.
    const canPlay = this.turns.length > 0 || (phase === 'ready' && !this.atEnd());
    if (canPlay && !playing) this.store.setState({ playing: true, inspectionBefore: inspection });
  }

  /** Pauses playback. Also stops a seek where it is, unless a later request depends on the seek's target. */
  pause(): void {
    this.turns.stopLastTravel();
    this.store.setState(PAUSED);
  }

  /** Pauses, and ends every seek where it is. */
  stop(): void {
    this.turns.stopAll();
    this.store.setState(PAUSED);
  }

  toggle(): void {
    const { playing, waiting } = this.store.getState();
    if (playing || waiting !== null) this.pause();
    else if (this.atEnd() && this.turns.length === 0) void this.playFrom(0);
    else this.play();
  }

  playFrom(at: SimTime): Promise<void> {
    const sought = this.seek(at);
    this.play();
    return sought;
  }

  /** Plays once a queued request is carried out. If the request is refused and no other follows, a paused run stays paused. */
  async playAfter<R extends { readonly ok: boolean }>(request: Promise<R>): Promise<R> {
    const { playing } = this.store.getState();
    this.play();
    const done = await request;
    if (!done.ok && !playing && this.turns.length === 0) this.pause();
    return done;
  }

  atEnd(): boolean {
    return isPlayheadAtEnd(this.store.getState());
  }

  setRate(rate: number): void {
    const apply = () => {
      this.run.publisher.forgetRate();
      this.store.setState({ rate: Math.min(PLAYBACK_RATE_MAX, Math.max(0.001, rate)), achievedRate: null });
    };
    apply();
    // Set the rate again after the queued requests: a run that is still being opened would overwrite it.
    if (this.turns.length > 0) void this.turns.settled().then(apply);
  }

  faster(): void {
    this.setRate(stepPlaybackRate(this.store.getState().rate, 1));
  }

  slower(): void {
    this.setRate(stepPlaybackRate(this.store.getState().rate, -1));
  }

  /* ---- seeking ---------------------------------------------------------------------------------------- */

  seek(at: SimTime): Promise<void> {
    return this.seekTo(() => at);
  }

  seekBy(us: number): Promise<void> {
    return this.seekTo(() => this.run.moment + us);
  }

  private async seekTo(target: () => SimTime): Promise<void> {
    this.store.setState({ inspectionBefore: null });
    await this.turns.take((turn) => this.run.travel(turn, target()), { overtakes: true, isTravelling: true });
  }

  /** Advances by one event, message or tick, or to the next event that concerns the selection. */
  async step(what: StepKind): Promise<void> {
    if (what === 'selection') {
      await this.stepSelection();
      return;
    }
    await this.takeStep(async () => {
      this.run.publisher.take(await this.engine.step(what), null);
      this.run.arrive();
    });
  }

  private async stepSelection(): Promise<void> {
    const { selection, frame } = this.store.getState();
    const region = regionOfRef(selection);
    const process = processOfRef(selection, frame);
    const found =
      region === null && process === null
        ? fail(say.timeline.selectFirst)
        : await this.runUntil({ on: 'thing', region, process });
    if (!found.ok) this.toast('info', found.error);
  }

  /** Seeks back to the last trace record before the playhead. */
  async stepBack(): Promise<void> {
    await this.seekFound(async (engine) => {
      const before = (this.store.getState().frame?.at ?? 0) - 1;
      return before < 0
        ? null
        : ((await engine.trace({ ...BASE_TRACE_FILTER, before })).records.at(-1)?.at ?? 0);
    });
  }

  /** Seeks to the time that `find` returns. `find` may move the engine's cursor while it searches, which the page does not show. */
  async seekFound(find: (engine: EngineCalls) => Promise<SimTime | null>): Promise<boolean> {
    const found = await this.takeStep(async (turn) => {
      const at = await find(this.engine);
      await this.run.travel(turn, at ?? this.run.moment);
      return at;
    });
    return found !== null;
  }

  /**
   * Runs as fast as the engine can until `condition` is true, and returns what met it. The condition may never be met, so any other request
   * ends the search.
   */
  async runUntil(condition: RunCondition): Promise<Result<string>> {
    const met = this.takeStep(async (turn): Promise<Result<string>> => {
      this.store.setState({ waiting: condition });
      try {
        do {
          const moved = await this.engine.runUntil(condition, BUDGET_SEEK_CHUNK_MS);
          this.run.pass(moved);
          if (moved.met !== null) return ok(moved.met);
          // Ask the engine whether the run is over: even at its last moment, events may still be due.
          if (moved.frame.run !== 'running') return fail(say.until.never);
        } while (!turn.isStopped && this.turns.length === 1 && !this.store.getState().playing);
        return fail(say.until.stopped);
      } finally {
        this.run.arrive();
      }
    });
    return orStopped(await met);
  }

  /** Queues a single step. The run is paused, and the inspector then shows what the step has changed. */
  private takeStep<T>(step: (turn: QueuedRequest) => Promise<T>): Promise<T | null> {
    this.store.setState(PAUSED);
    const request = (turn: QueuedRequest) => {
      this.keepInspection();
      return step(turn);
    };
    return this.turns.take(request, { isTravelling: true });
  }

  private keepInspection(): void {
    this.store.setState(({ inspection }) => ({ inspectionBefore: inspection }));
  }

  /* ---- acting ----------------------------------------------------------------------------------------- */

  /**
   * Carries out an action at the playhead. A refused action shows a toast and changes nothing. `click` is given for an action of the
   * user's.
   */
  async act(action: Action, click?: UserActionOptions): Promise<Result<true, RefusalReason>> {
    return orStopped(
      await this.turns.take(async () =>
        this.apply('edit', await this.engine.act(action, click && this.protecting(click))),
      ),
    );
  }

  /** Parses and carries out an action that the user has typed, such as `splitRegion region=3`. */
  async actText(text: string): Promise<Result<true, RefusalReason>> {
    const request = async () => {
      const action = (await import('../../scenario/actions/parse-action.ts')).parseAction(text);
      const click: UserActionOptions = {
        keeps: 'script',
        continues: runExtensionModeOf(this.store.getState()),
      };
      return this.apply(
        'edit',
        action.ok ? await this.engine.act(action.value, this.protecting(click)) : action,
      );
    };
    return orStopped(await this.turns.take(request));
  }

  private protecting(click: UserActionOptions): UserActionOptions {
    return hasAuthoredCommandsAhead(this.store.getState()) ? { ...click, keeps: 'everything' } : click;
  }

  /** Replaces the run's commands by those that `edit` returns when the request leaves the queue, and returns to the same moment. */
  async rewrite(
    step: EditKind,
    edit: (state: UiState) => Result<Commands>,
  ): Promise<Result<true, RefusalReason>> {
    const request = async (turn: QueuedRequest): Promise<Result<true, RefusalReason>> => {
      const { moment } = this.run;
      const edited = edit(this.store.getState());
      if (!edited.ok) return edited;
      const done = this.apply(step, await this.engine.rewrite(edited.value));
      if (this.run.moment < moment && !this.atEnd()) await this.run.travel(turn, moment);
      return done;
    };
    return orStopped(await this.turns.take(request));
  }

  /** Replaces the run's title and captions by those of the scenario that `edit` returns when the request leaves the queue. */
  async retell(edit: () => Promise<Result<ScenarioDoc>>): Promise<Result<unknown>> {
    const retelling = this.turns.take(async (turn) => {
      const edited = await edit();
      if (!edited.ok) return edited;
      const { value: scenario } = edited;
      const original = await fetchOriginalScenario(scenario);
      await this.engine.retell(scenario, traceKindsToKeep(scenario));
      this.store.setState((state) => stateForEditedTexts(state, scenario, original));
      await this.run.travel(turn, this.run.moment);
      return edited;
    });
    this.retelling = retelling;
    return orStopped(await retelling);
  }

  private apply(step: EditKind, changed: Result<EditReply, RefusalReason>): Result<true, RefusalReason> {
    if (!changed.ok) {
      this.toast('problem', changed.error);
      return changed;
    }
    const { commands, untilUs } = changed.value;
    const { commands: former, newest, versions, toasts } = this.store.getState();
    this.keepInspection();
    // After an action, the Messages tool opens on that action's messages rather than on all.
    if (this.store.getState().tool !== 'messages') this.store.setState({ showsAllMessages: false });
    // Dismiss the toasts about problems: an earlier refusal may no longer be true.
    this.store.setState({ untilUs, toasts: toasts.filter(({ tone }) => tone !== 'problem') });
    this.run.publisher.take(changed.value, null);
    this.store.setState({
      commands,
      versions: historyAfterEdit(versions, step, { commands: former, newest }, commands),
    });
    this.run.arrive();
    return ok(true);
  }

  /* ---- looking ---------------------------------------------------------------------------------------- */

  select(ref: EntityRef | null): void {
    if (ref === null) this.store.setState({ followedTxn: null });
    if (this.store.getState().selection === ref) return;
    this.store.setState(({ frame, lastRegion, focus, isFocused, followedTxn }) => ({
      selection: ref,
      followedTxn: txnOfRef(ref) ?? followedTxn,
      focus: logFocusAfterSelection(ref, focus),
      isFocused: isFocused || messageOfRef(ref) === null,
      lastRegion: frame?.regions.find(({ id }) => id === regionOfRef(ref)) ?? lastRegion,
      inspection: null,
      inspectionBefore: null,
      waterfall: null,
    }));
    this.refresh();
  }

  /** Queries the engine. Resolves to null if another run has been opened meanwhile. */
  async ask<T>(question: (engine: EngineCalls) => Promise<T>): Promise<T | null> {
    const { run } = this;
    const answer = await question(this.engine);
    return run === this.run ? answer : null;
  }

  /** Selects the transaction behind a write of the journal: its last attempt, if there were several. */
  async selectTxnOf({ request, until }: Pick<WriteRow, 'request' | 'until'>): Promise<void> {
    const before = until ?? Math.floor(this.store.getState().cursor);
    const { records } = await this.engine.trace({
      ...TXN_TIMELINE_FILTER,
      kinds: ['txn.begun'],
      before,
      limit: 1_000,
    });
    const begun = records.findLast(
      ({ event }) => event.kind === 'txn.begun' && event.request === request,
    )?.event;
    if (begun?.kind === 'txn.begun')
      this.select(
        refTo.txn({ name: begun.says[0] === 'bank.named' ? begun.says[1] : null, startTs: begun.startTs }),
      );
  }

  /** Selects a write's transaction, and seeks to the moment at which it ended. */
  async followTxnOf(write: Pick<WriteRow, 'request' | 'until'>): Promise<void> {
    if (write.until !== null) await this.seek(write.until);
    await this.selectTxnOf(write);
  }

  setLogFilter(change: Partial<LogFilter>): void {
    this.store.setState((state) => ({ logFilter: { ...state.logFilter, ...change } }));
  }

  /** Fetches the data of the open panes (series, inspection, log and so on) for the present moment. */
  refresh(): void {
    this.run.refresh();
  }

  setDiagram(change: Partial<DiagramState>): void {
    this.store.setState((state) => ({ diagram: { ...state.diagram, ...change } }));
    this.refresh();
  }

  toast(tone: 'info' | 'problem', text: RefusalReason, leadsTo?: PublishedDesignId): void {
    const id = this.nextToast++;
    this.store.setState((state) => ({
      toasts: [...state.toasts.slice(1 - TOASTS_MAX), { id, tone, text: tell(text), leadsTo }],
    }));
    setTimeout(() => this.dismiss(id), tone === 'info' ? TOAST_MS : PROBLEM_MS);
  }

  dismiss(id: number): void {
    this.store.setState((state) => ({ toasts: state.toasts.filter((toast) => toast.id !== id) }));
  }

  /** Resolves when the requests made so far are over. */
  settled(): Promise<void> {
    return this.turns.settled();
  }

  /** Resolves when nothing is being asked of the engine. A large run that is playing is never idle, so during playback the wait is bounded. */
  async idle(): Promise<void> {
    const { host } = this.parts;
    const patientUntil = host.now() + IDLE_WAIT_MS;
    for (;;) {
      while (this.turns.length > 0) await this.turns.settled();
      const isBusy =
        this.run.isBusy ||
        isComputingTradeOff(this.store.getState()) ||
        awaitsBrokenRuleRuns(this.store.getState());
      if (!isBusy || (isPlaybackAdvancing(this.store.getState()) && host.now() > patientUntil)) return;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
}

function orStopped<T, E>(result: Result<T, E> | null): Result<T, E | string> {
  return result ?? fail(say.errors.engineStopped);
}
