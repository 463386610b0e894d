import { isDeepEqual } from '../../base/deep-equal.ts';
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
import { authorshipAgainst, type Authorship } from '../../scenario/document/authorship.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import { documentDifferences, WHOLE_DOCUMENT } from '../../scenario/document/differences.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { EditReply, EngineCalls, RefusalReason } from '../../worker/protocol.ts';
import { copyText } from '../base/clipboard.ts';
import { messageOfRef, processOfRef, refTo, regionOfRef, txnOfRef } from '../base/refs.ts';
import { describeSideEffects } from '../narration/side-effects.ts';
import { say, tell } from '../strings/index.ts';
import { traceKindsToKeep } from '../subjects/for-story.ts';
import { keepsCommandsAhead } from './continuation.ts';
import { requestToRebuild, stateOfUnbuiltRun, stateForEditedTexts } from './opening.ts';
import type { OpenRunRequest } from './opening.ts';
import { fetchOriginalScenario } from './original.ts';
import { logFocusAfterSelection } from './frame-publisher.ts';
import { isPlayheadAtEnd, isPlaybackAdvancing, PAUSED } from './playback.ts';
import { BASE_TRACE_FILTER } from './pane-queries.ts';
import { PLAYBACK_RATE_MAX, stepPlaybackRate } from './rates.ts';
import { BUDGET_SEEK_CHUNK_MS, Run } from './run.ts';
import type { RunServices } from './run.ts';
import { crashOf, isRunReady } from './store.ts';
import type { DiagramState, LogFilter, UiState, UiStore } from './store.ts';
import { isComputingTradeOff } from './trade-off.ts';
import { RequestQueue } from './request-queue.ts';
import type { QueuedRequest } from './request-queue.ts';
import { newlyHiddenCaptionCount } from './hidden-captions.ts';
import { builtInScriptPaths, historyOf, redone, sharesTimeline, undone, withEdit } from './history.ts';
import type { Edit, History, Version } from './history.ts';
import type { Toast } from './run-state.ts';
import { awaitsBrokenRuleRuns } from './broken-rule-runs.ts';

/** The time budget of the first chunk when a run is opened. It is long, so that the worker is not idle while the page mounts its panes. */
const BUDGET_OPENING_MS = 600;
const IDLE_WAIT_MS = 1_000;
/** How long a toast is shown. Some take longer to read, or ask for a decision. */
const TOAST_MS = { info: 6_000, 'side-effect': 10_000, problem: 15_000 };
const TOASTS_MAX = 4;

/** What an edit, an undo or a redo does to the user's work. */
interface Change extends Pick<Edit, 'names' | 'moment' | 'hiddenCaptions'> {
  readonly history: History;
}

interface LoadOptions extends Omit<OpenRunRequest, 'scenario'>, Partial<Authorship>, Pick<History, 'tries'> {
  readonly play?: boolean;
  readonly history?: History | undefined;
}

type Planned<T> = Result<T, RefusalReason> | Promise<Result<T, RefusalReason>>;

/**
 * Changes the user's work (`history.ts`), and keeps the open run in step with it through a queue (`request-queue.ts`). Play and pause are not
 * queued: they set `playing` at once, so the newest one wins across any seek or rebuild.
 */
export class Controller {
  readonly store: UiStore;
  /** The open run, replaced whenever a run is opened or rebuilt. A task of several steps keeps using the run that it began with. */
  run: Run;
  /** Resolves when every change that was requested so far is in the history. The engine may still be computing it. */
  recorded: Promise<unknown> = Promise.resolve();

  private readonly engine: EngineCalls;
  private readonly turns: RequestQueue;
  private nextToast = 1;
  private playRequests = 0;

  constructor(private readonly services: RunServices) {
    this.store = services.store;
    this.engine = services.engine;
    this.turns = new RequestQueue(services.crashed, (working) => {
      if (working !== this.store.getState().working) this.store.setState({ working });
    });
    this.run = new Run(services, this.turns);
  }

  /* ---- opening ---------------------------------------------------------------------------------------- */

  /** Ends the open run's work and puts its document away, so that nothing is edited, linked or saved until the next `load`. */
  close(): void {
    this.stop();
    this.run.close();
    this.store.setState({ history: null, toasts: [] });
  }

  /**
   * Opens another run at its beginning, or at `at`. It gets a history of its own, unless it continues `history`. The history is stored before
   * the engine is asked, so a crash names this run. Nothing is loaded if `signal` has been aborted by then.
   */
  load(
    scenario: ScenarioDoc,
    { play, history, tries, ...view }: LoadOptions,
    signal?: AbortSignal,
  ): Promise<Result<unknown>> {
    const opening = { ...view, scenario };
    this.close();
    this.store.setState((state) => stateOfUnbuiltRun(state, opening));
    const loadPromise = this.replace(async (request) => {
      const continued = isDeepEqual(history?.present.document, scenario) ? history : undefined;
      const original = await fetchOriginalScenario(scenario, continued?.present ?? view);
      if (signal?.aborted === true) return ok(true);
      const { clicks, captioned = [] } = view;
      const authorship = clicks ? { clicks, captioned } : authorshipAgainst(original, scenario.commands);
      this.store.setState({
        history: continued ?? { ...historyOf({ document: scenario, ...authorship }), tries },
      });
      return this.build(request, opening, original);
    });
    this.recorded = this.turns.settled();
    return play === true ? this.playAfter(loadPromise) : loadPromise;
  }

  /** Queues a request that ends at a moment of its own, and so interrupts the seek before it. If it fails, that seek is finished instead. */
  private async replace<T, E>(request: (queued: QueuedRequest) => Promise<Result<T, E>>) {
    const orFinishSeek = async (queued: QueuedRequest) => {
      const result = await request(queued);
      if (!result.ok && crashOf(this.store.getState()) === null)
        await this.run.travel(queued, this.run.moment);
      return result;
    };
    return orStopped(await this.turns.take(orFinishSeek, { overtakes: true }));
  }

  private async build(
    request: QueuedRequest,
    opening: OpenRunRequest,
    original: OriginalScenario,
  ): Promise<Result<unknown>> {
    const { scenario, at, origin } = opening;
    this.run.close();
    this.store.setState((state) => ({ ...stateOfUnbuiltRun(state, opening), original }));
    const run = new Run(this.services, this.turns, this.run.nextSpare);
    this.run = run;
    const to = run.moment;
    const fingerprint = origin?.linkFingerprint ?? null;
    const loadResult = await this.engine.load(scenario, fingerprint, traceKindsToKeep(scenario), at ?? 0);
    if (!loadResult.ok) {
      run.close();
      return loadResult;
    }
    // The worker gets a head start while the page mounts its panes. The seek below reports a crash.
    if (request.overtakenBy === null) this.engine.advance(to, BUDGET_OPENING_MS).catch(() => undefined);
    run.store.setState({ untilUs: loadResult.value.untilUs });
    await run.travel(request, to);
    return loadResult;
  }

  /* ---- playing ---------------------------------------------------------------------------------------- */

  play(rate?: number): void {
    this.playRequests++;
    if (rate !== undefined) this.setRate(rate);
    const { playing, inspection } = this.store.getState();
    // A queued request may still open a run, or move the playhead away from the end.
    const canPlay = this.turns.length > 0 || (isRunReady(this.store.getState()) && !this.atEnd());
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
    const seekPromise = this.seek(at);
    this.play();
    return seekPromise;
  }

  /** Plays once a queued request is carried out. If the request is refused and no other follows, a paused run stays paused. */
  async playAfter<R extends { readonly ok: boolean }>(request: Promise<R>): Promise<R> {
    const { playing } = this.store.getState();
    this.play();
    const { playRequests } = this;
    const result = await request;
    if (!result.ok && !playing && this.turns.length === 0 && playRequests === this.playRequests) this.pause();
    return result;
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

  /** Pauses, and shows the moment `at`. */
  pauseAt(at: SimTime): void {
    this.pause();
    void this.seek(at);
  }

  seekBy(us: number): Promise<void> {
    return this.seekTo(() => this.run.moment + us);
  }

  private async seekTo(target: () => SimTime): Promise<void> {
    this.store.setState({ inspectionBefore: null });
    await this.turns.take((request) => this.run.travel(request, target()), {
      overtakes: true,
      isTravelling: true,
    });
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
    const stepResult =
      region === null && process === null
        ? fail(say.timeline.selectFirst)
        : await this.runUntil({ on: 'thing', region, process });
    if (!stepResult.ok) this.toast('info', stepResult.error);
  }

  /** Seeks back to the last trace record before the playhead. */
  async stepBack(): Promise<void> {
    await this.seekFound(async (engine) => {
      const justBeforeNow = (this.store.getState().frame?.at ?? 0) - 1;
      return justBeforeNow < 0
        ? null
        : ((await engine.trace({ ...BASE_TRACE_FILTER, before: justBeforeNow })).records.at(-1)?.at ?? 0);
    });
  }

  /** Seeks to the time that `find` returns. `find` may move the engine's cursor while it searches, which the page does not show. */
  async seekFound(find: (engine: EngineCalls) => Promise<SimTime | null>): Promise<boolean> {
    const foundAt = await this.takeStep(async (request) => {
      const at = await find(this.engine);
      await this.run.travel(request, at ?? this.run.moment);
      return at;
    });
    return foundAt !== null;
  }

  /**
   * Runs as fast as the engine can until `condition` is true, and returns what met it. The condition may never be met, so any other request
   * ends the search.
   */
  async runUntil(condition: RunCondition): Promise<Result<string>> {
    const pendingResult = this.takeStep(async (request): Promise<Result<string>> => {
      this.store.setState({ waiting: condition });
      try {
        do {
          const runReply = await this.engine.runUntil(condition, BUDGET_SEEK_CHUNK_MS);
          this.run.pass(runReply);
          if (runReply.met !== null) return ok(runReply.met);
          // Ask the engine whether the run is over: even at its last moment, events may still be due.
          if (runReply.frame.run !== 'running') return fail(say.until.never);
        } while (!request.isStopped && this.turns.length === 1 && !this.store.getState().playing);
        return fail(say.until.stopped);
      } finally {
        this.run.arrive();
      }
    });
    return orStopped(await pendingResult);
  }

  /** Queues a single step. The run is paused, and the inspector then shows what the step has changed. */
  private takeStep<T>(step: (request: QueuedRequest) => Promise<T>): Promise<T | null> {
    this.store.setState(PAUSED);
    const request = (queued: QueuedRequest) => {
      this.keepInspection();
      return step(queued);
    };
    return this.turns.take(request, { isTravelling: true });
  }

  private keepInspection(): void {
    this.store.setState(({ inspection }) => ({ inspectionBefore: inspection }));
  }

  /* ---- changing the document -------------------------------------------------------------------------- */

  /**
   * Carries out an action at the playhead. The engine applies it first, since only it knows the resulting commands, and the document is
   * then updated. A refused action shows a toast and changes nothing. By default, as for a call of the page's API, a run that has ended is
   * not continued.
   */
  async act(
    action: Action,
    click: UserActionOptions = { keeps: 'script', continues: 'never' },
    gesture?: object,
  ): Promise<Result<true, RefusalReason>> {
    return orStopped(await this.queueActions(() => this.carryOut(action, click, gesture)));
  }

  /**
   * Carries out the actions that `plan` returns, all at one moment. `plan` is called once the earlier requests are over, so it sees their
   * effects, and later requests wait for it.
   */
  async actOnPlan(
    plan: (engine: EngineCalls) => Promise<readonly Action[]>,
    click: UserActionOptions,
    gesture: object,
  ): Promise<void> {
    await this.queueActions(async () => {
      for (const action of await plan(this.engine)) await this.carryOut(action, click, gesture);
    });
  }

  /** Queues a request that adds commands to the document. Later edits and links wait for it, since only then is it in the history. */
  private queueActions<T>(request: () => Promise<T>): Promise<T | null> {
    const resultPromise = this.turns.take(request);
    this.recorded = this.turns.settled();
    return resultPromise;
  }

  private async carryOut(
    action: Action,
    click: UserActionOptions,
    gesture: object | undefined,
  ): Promise<Result<true, RefusalReason>> {
    const { history, lesson } = this.store.getState();
    if (history === null) return fail(say.errors.notReady);
    const keeps = keepsCommandsAhead(this.store.getState()) ? 'everything' : click.keeps;
    const actionResult = await this.engine.act(action, { ...click, keeps, clicks: history.present.clicks });
    if (this.store.getState().history !== history) return fail(say.errors.notReady);
    if (!actionResult.ok) return this.refuse(actionResult.error);
    // Pressing a switch in a lesson's exercise drops the later commands on purpose, so the page need not report that.
    const isRewriteIntended = gesture !== undefined && gesture === lesson?.press;
    const document = { ...history.present.document, commands: actionResult.value.commands };
    const ended =
      keeps === 'nothing' ? builtInScriptPaths(history.present, this.store.getState().original) : [];
    const edit = { document, names: isRewriteIntended ? ['commands'] : ended, gesture };
    this.record(history, { ...edit, history: withEdit(history, edit, this.run.moment) });
    this.showCommands(actionResult.value);
    return ok(true);
  }

  /** Changes the document as `plan` says, which is called once all earlier changes are recorded. If the edit is refused, nothing changes. */
  edit(plan: (present: Version, state: UiState) => Planned<Edit>): Promise<Result<true, RefusalReason>> {
    return this.change(async (history) => {
      const edit = await plan(history.present, this.store.getState());
      if (!edit.ok) return edit;
      return ok({ ...edit.value, history: withEdit(history, edit.value, this.run.moment) });
    });
  }

  undo(): Promise<Result<true, RefusalReason>> {
    return this.moveInHistory(undone, ({ isCut }) => say.timeline[isCut ? 'undoEnds' : 'nothingToUndo']);
  }

  redo(): Promise<Result<true, RefusalReason>> {
    return this.moveInHistory(redone, () => say.timeline.nothingToRedo);
  }

  private moveInHistory(
    move: typeof undone,
    ifNone: (history: History) => string,
  ): Promise<Result<true, RefusalReason>> {
    return this.change((before) => {
      const history = move(before, this.run.moment);
      if (history === null) {
        this.toast('info', ifNone(before));
        return fail(ifNone(before));
      }
      const { document, leftAt } = history.present;
      const keepsMoment = leftAt === undefined || sharesTimeline(document, before.present.document);
      return ok({ history, names: [WHOLE_DOCUMENT], moment: (now) => (keepsMoment ? now : leftAt) });
    });
  }

  /** Records a change without waiting for the engine, so that controls and the address answer at once. The engine follows in its turn. */
  private change(plan: (history: History) => Planned<Change>): Promise<Result<true, RefusalReason>> {
    const recordPromise = this.recorded.then(async () => {
      const previousHistory = this.store.getState().history;
      if (previousHistory === null) return fail(say.errors.notReady);
      const plannedChange = await plan(previousHistory);
      if (this.store.getState().history !== previousHistory) return fail(say.errors.notReady);
      if (plannedChange.ok) this.record(previousHistory, plannedChange.value);
      return plannedChange.ok ? ok({ ...plannedChange.value, before: previousHistory }) : plannedChange;
    });
    // The request below reports a crash of the plan.
    this.recorded = recordPromise.catch(() => undefined);
    return this.replace(async (request): Promise<Result<true, RefusalReason>> => {
      const change = await recordPromise;
      if (!change.ok) return change;
      const { history, before, moment } = change.value;
      const now = this.run.moment;
      const showResult = await this.show(request, history.present, moment?.(now) ?? now);
      if (showResult.ok) return ok(true);
      // If the engine crashed, keep the edit in the history, so that the restarted worker builds the edited run.
      if (crashOf(this.store.getState()) !== null) return showResult;
      if (this.store.getState().history === history) {
        this.record(history, { history: before, names: [WHOLE_DOCUMENT] });
        await this.show(request, before.present, now);
      }
      return this.refuse(showResult.error);
    });
  }

  /** Stores a change, and tells the user what it changed without naming it. */
  private record(before: History, { history, names, hiddenCaptions }: Change): void {
    if (history === before) return;
    // Dismiss the toasts that the change may have made false: an earlier refusal, and the offer to undo the change before.
    const toasts = this.store.getState().toasts.filter(({ tone }) => tone === 'info');
    this.store.setState({ history, toasts });
    const sideEffects = documentDifferences(before.present.document, history.present.document, names);
    const hidden = names.includes(WHOLE_DOCUMENT)
      ? 0
      : (hiddenCaptions ?? newlyHiddenCaptionCount(before.present, history.present, this.store.getState()));
    if (sideEffects.length + hidden > 0)
      this.toast('side-effect', describeSideEffects(sideEffects, before.present, hidden));
  }

  /** Brings the engine to a version at the time `at`. Other commands or captions keep what was computed before them; anything else needs a new run. */
  private async show(
    request: QueuedRequest,
    version: Version,
    at: SimTime,
  ): Promise<Result<unknown, RefusalReason>> {
    const { document } = version;
    const { title, shows, beats, commands } = document;
    const original = await fetchOriginalScenario(document, version);
    const { store } = this.run;
    const state = store.getState();
    if (state.history === null) return ok(true);
    if (!isDeepEqual({ ...state.scenario, title, shows, beats, commands }, document))
      return this.build(request, requestToRebuild(state, document, at), original);
    if (!isDeepEqual(commands, state.commands)) {
      const rewriteResult = await this.engine.rewrite(commands);
      if (!rewriteResult.ok) return rewriteResult;
      this.showCommands(rewriteResult.value, original);
    }
    if (!isDeepEqual({ ...state.scenario, commands }, document)) {
      await this.engine.retell(document, traceKindsToKeep(document));
      store.setState((now) => stateForEditedTexts(now, document));
    }
    // Copy the command list, so that everything derived from it is computed again: the captions now fit other commands.
    if (!isDeepEqual(original, store.getState().original))
      store.setState({ original, commands: [...commands] });
    await this.run.travel(request, at);
    return ok(true);
  }

  private showCommands(changed: EditReply, original = this.store.getState().original): void {
    const { store } = this.run;
    this.keepInspection();
    // After an action, the Messages tool opens on that action's messages rather than on all.
    if (store.getState().tool !== 'messages') store.setState({ showsAllMessages: false });
    store.setState({ untilUs: changed.untilUs });
    this.run.publisher.take(changed, null);
    store.setState({ commands: changed.commands, original });
    this.run.arrive();
  }

  private refuse(reason: RefusalReason): Result<never, RefusalReason> {
    this.toast('problem', reason);
    return fail(reason);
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
    const cutoffAt = until ?? Math.floor(this.store.getState().cursor);
    const { records } = await this.engine.trace({
      ...TXN_TIMELINE_FILTER,
      kinds: ['txn.begun'],
      before: cutoffAt,
      limit: 1_000,
    });
    const beginEvent = records.findLast(
      ({ event }) => event.kind === 'txn.begun' && event.request === request,
    )?.event;
    if (beginEvent?.kind === 'txn.begun')
      this.select(
        refTo.txn({
          name: beginEvent.says[0] === 'bank.named' ? beginEvent.says[1] : null,
          startTs: beginEvent.startTs,
        }),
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

  toast(tone: Toast['tone'], text: RefusalReason, leadsTo?: PublishedDesignId): void {
    const id = this.nextToast++;
    this.store.setState((state) => ({
      toasts: [...state.toasts.slice(1 - TOASTS_MAX), { id, tone, text: tell(text), leadsTo }],
    }));
    setTimeout(() => this.dismiss(id), TOAST_MS[tone]);
  }

  /** Copies `text` to the clipboard, and shows the toast `copied` if that worked. */
  async copy(text: string, copied: string): Promise<void> {
    if (await copyText(text)) this.toast('info', copied);
    else this.toast('problem', say.sharing.clipboard);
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
    const { host } = this.services;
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
