import { fail, ok, type Result } from '../../base/result.ts';
import type { UserActionOptions } from '../../model/user-action-options.ts';
import type { Action } from '../../model/command.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { WriteRow } from '../../model/journal.ts';
import type { StepKind } from '../../model/page-api.ts';
import type { SimTime } from '../../model/time.ts';
import { TXN_TIMELINE_FILTER } from '../../model/txn-timeline-reader.ts';
import { WHOLE_DOCUMENT } from '../../scenario/document/differences.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { EngineCalls, RefusalReason } from '../../worker/protocol.ts';
import { copyText } from '../base/clipboard.ts';
import { messageOfRef, processOfRef, refTo, regionOfRef, txnOfRef } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { stateOfUnbuiltRun } from './opening.ts';
import { logFocusAfterSelection } from './frame-publisher.ts';
import { isPlayheadAtEnd, isPlaybackAdvancing, PAUSED } from './playback.ts';
import { BASE_TRACE_FILTER } from './pane-queries.ts';
import { PLAYBACK_RATE_MAX, stepPlaybackRate } from './rates.ts';
import { BUDGET_SEEK_CHUNK_MS, type Run, type RunServices } from './run.ts';
import { RunEditor, type Change, type LoadOptions, type Planned } from './run-editor.ts';
import { crashOf, isRunReady } from './store.ts';
import type { DiagramState, LogFilter, UiState, UiStore } from './store.ts';
import { dismissToast, showToast } from './toasts.ts';
import { isComputingTradeOff } from './trade-off.ts';
import { IntentQueue } from './intent-queue.ts';
import type { Intent, IntentOptions } from './intent.ts';
import { momentAfterMove, redone, undone, withEdit } from './history.ts';
import type { Edit, History, Version } from './history.ts';
import type { Toast } from './run-state.ts';
import { awaitsBrokenRuleRuns } from './broken-rule-runs.ts';

const IDLE_WAIT_MS = 1_000;

interface RequestOptions extends IntentOptions {
  /** True if the request is the last step of its gesture. A request outside a gesture is its own last step. */
  readonly isLast?: boolean;
  /** Resolves to true if later edits and links need not wait for the request. */
  readonly isRecorded?: Promise<boolean> | undefined;
}

/**
 * Takes what the user intends, and carries it out in the order of the clicks (`intent-queue.ts`). Each seek, action or edit is an intent of
 * its own. A gesture that needs several of them uses {@link intend}.
 */
export class Controller {
  readonly store: UiStore;
  private readonly engine: EngineCalls;

  private constructor(
    private readonly services: RunServices,
    private readonly queue: IntentQueue,
    private readonly editor: RunEditor,
    /** The gesture to which this controller was given; null for the page's own controller. */
    private readonly intent: Intent | null,
  ) {
    this.store = services.store;
    this.engine = services.engine;
  }

  static create(services: RunServices): Controller {
    const { store, crashed } = services;
    const queue = new IntentQueue({
      crashed,
      setWorking(working) {
        if (working !== store.getState().working) store.setState({ working });
      },
      isPlaying: () => store.getState().playing,
      setPlaying(playing) {
        const state = store.getState();
        if (!playing) store.setState(PAUSED);
        else if (!state.playing) store.setState({ playing, inspectionBefore: state.inspection });
      },
    });
    return new Controller(services, queue, new RunEditor(services, queue), null);
  }

  /** The open run, replaced whenever a run is opened or rebuilt. */
  get run(): Run {
    return this.editor.run;
  }

  /* ---- ordering --------------------------------------------------------------------------------------- */

  /**
   * Queues a gesture of several steps as one intent. Call this during the click, before any `await`.
   *
   * `work` begins when the earlier intents are over, and later ones wait for it. It must use the controller that it is given, whose
   * requests are steps of the gesture: a request to the page's controller would wait for the gesture that awaits it. Once the gesture is
   * over, its controller queues requests like the page's.
   *
   * Resolves to null if `work` crashed, or was dropped because the run that it was meant for has been closed.
   */
  intend<T>(work: (turn: Controller) => Promise<T> | T, options: IntentOptions = {}): Promise<T | null> {
    const { turn, queue, services, editor } = this;
    if (turn !== null) {
      if (options.playing !== undefined) queue.prefer(turn, options.playing);
      return turn.steps.then(() => work(this));
    }
    const { closedRuns } = editor;
    return this.enqueue(options, async (intent) => {
      const isRunGone = editor.closedRuns !== closedRuns || this.store.getState().history === null;
      if (isRunGone && options.isScripted !== true) return null;
      return work(new Controller(services, queue, editor, intent));
    }).result;
  }

  /** True if the user has stopped this gesture, or has asked for another time meanwhile. */
  get isInterrupted(): boolean {
    return this.turn?.isInterrupted === true;
  }

  /** Resolves when every change that was requested so far is in the history. The engine may still be computing it. */
  get recorded(): Promise<unknown> {
    return this.turn?.steps ?? this.queue.recorded;
  }

  /** Resolves when the requests made so far are over. */
  settled(): Promise<unknown> {
    return this.turn?.steps ?? this.queue.settled;
  }

  /** Resolves when nothing is being asked of the engine. A large run that is playing is never idle, so during playback the wait is bounded. */
  async idle(): Promise<void> {
    const { host } = this.services;
    const patientUntil = host.now() + IDLE_WAIT_MS;
    for (;;) {
      while (this.hasPendingRequests) await this.settled();
      const state = this.store.getState();
      // A trade-off queues edits of its own, so a gesture that waited for it would wait for itself.
      const isBusy =
        this.run.isBusy || awaitsBrokenRuleRuns(state) || (this.turn === null && isComputingTradeOff(state));
      if (!isBusy || (isPlaybackAdvancing(state) && host.now() > patientUntil)) return;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }

  /** The gesture whose steps this controller's requests are; null if they are queued. */
  private get turn(): Intent | null {
    return this.intent?.isOver === false ? this.intent : null;
  }

  private get hasPendingRequests(): boolean {
    return this.turn === null ? !this.queue.isEmpty : this.turn.pendingSteps > 0;
  }

  private enqueue<T>(options: IntentOptions, work: (intent: Intent) => Promise<T>) {
    return this.queue.add(options, async (intent) => {
      const result = await work(intent);
      await intent.steps;
      // If the intent overtook a seek and then failed, that seek has to be finished after all.
      if (this.run.isSeeking && crashOf(this.store.getState()) === null) {
        intent.isInLastStep = true;
        await this.run.travel(intent, this.run.moment);
      }
      return result;
    });
  }

  /** Makes one request to the run: as the next step of this controller's gesture, or else as an intent of its own. Null if it crashed. */
  private request<T>(step: (intent: Intent) => Promise<T>, options: RequestOptions = {}): Promise<T | null> {
    const { turn, queue } = this;
    const finish = queue.countRequest();
    const carryOut = (intent: Intent) => {
      intent.isInLastStep = turn === null || options.isLast === true;
      return step(intent).finally(finish);
    };
    if (turn !== null) {
      if (options.playing !== undefined) queue.prefer(turn, options.playing);
      return queue.addStep(turn, () => carryOut(turn));
    }
    const { intent, result } = this.enqueue(options, carryOut);
    void options.isRecorded?.then((isRecorded) => isRecorded && intent.markRecorded());
    return result;
  }

  /* ---- opening ---------------------------------------------------------------------------------------- */

  /** Ends the open run's work and puts its document away, so that nothing is edited, linked or saved until the next `load`. */
  close(): void {
    this.stop();
    this.editor.close();
  }

  /**
   * Opens another run at its beginning, or at `at`. It gets a history of its own, unless it continues `history`. Nothing is loaded if
   * `signal` is aborted before the load's turn.
   */
  async load(
    scenario: ScenarioDoc,
    { play, ...options }: LoadOptions & { readonly play?: boolean },
    signal?: AbortSignal,
  ): Promise<Result<unknown>> {
    this.close();
    this.store.setState((state) => stateOfUnbuiltRun(state, { ...options, scenario }));
    const load = async (intent: Intent) => {
      const result = await this.editor.load(intent, scenario, options, signal);
      if (!result.ok) this.queue.prefer(intent, undefined);
      return result;
    };
    const playing = play === true || undefined;
    return orStopped(await this.request(load, { overtakes: 'absolute', isLast: true, playing }));
  }

  /* ---- playing ---------------------------------------------------------------------------------------- */

  play(rate?: number): void {
    if (rate !== undefined) this.setRate(rate);
    // A pending request may still open a run, or move the playhead away from the end.
    if (this.hasPendingRequests || (isRunReady(this.store.getState()) && !this.atEnd()))
      this.setPlaying(true);
  }

  /** Pauses playback, even if a queued click would resume it. Also stops a seek where it is, unless a later intent depends on its target. */
  pause(): void {
    if (this.turn === null) this.queue.stopLastSeek();
    this.setPlaying(false);
  }

  /** Pauses, and ends every seek where it is. */
  stop(): void {
    if (this.turn === null) this.queue.stopAll();
    this.setPlaying(false);
  }

  /** A gesture's steps can come long after its click, so they yield to any Play or Pause since then. */
  private setPlaying(playing: boolean): void {
    if (this.turn === null) this.queue.overrule(playing);
    else this.queue.prefer(this.turn, playing);
  }

  toggle(): void {
    const { playing, waiting } = this.store.getState();
    if (playing || waiting !== null) this.pause();
    else if (this.atEnd() && !this.hasPendingRequests) void this.playFrom(0);
    else this.play();
  }

  playFrom(at: SimTime): Promise<void> {
    return this.seekTo(() => at, { overtakes: 'absolute', playing: true });
  }

  /** Queues a gesture, and plays once it is carried out. If it is refused, a paused run stays paused. */
  async playAfter<T, E>(work: (turn: Controller) => Promise<Result<T, E>>): Promise<Result<T, E | string>> {
    const workOrStay = async (turn: Controller) => {
      const result = await work(turn);
      if (!result.ok && turn.turn !== null) this.queue.prefer(turn.turn, undefined);
      return result;
    };
    return orStopped(await this.intend(workOrStay, { playing: true }));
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
    // Set the rate again after the pending requests: a run that is still being opened would overwrite it.
    if (this.hasPendingRequests) void this.settled().then(apply);
  }

  faster(): void {
    this.setRate(stepPlaybackRate(this.store.getState().rate, 1));
  }

  slower(): void {
    this.setRate(stepPlaybackRate(this.store.getState().rate, -1));
  }

  /* ---- seeking ---------------------------------------------------------------------------------------- */

  seek(at: SimTime): Promise<void> {
    return this.seekTo(() => at, { overtakes: 'absolute' });
  }

  /** Pauses, and shows the moment `at`. */
  pauseAt(at: SimTime): void {
    void this.seekTo(() => at, { overtakes: 'absolute', playing: false });
  }

  seekBy(us: number): Promise<void> {
    return this.seekTo(() => this.run.moment + us, { overtakes: 'relative' });
  }

  /** Seeks as the last step of a gesture. If the seek is long, later edits overtake it, and links do not wait for it. */
  finishAt(at: SimTime): Promise<void> {
    return this.seekTo(() => at, { overtakes: 'absolute', isLast: true });
  }

  /** Seeks for a preview that follows each edit. Later edits are recorded without waiting for it, so they must not depend on the playhead. */
  preview(at: SimTime): Promise<void> {
    return this.seekTo(() => at, { overtakes: 'absolute', isRecorded: Promise.resolve(true) });
  }

  private async seekTo(target: () => SimTime, options: RequestOptions): Promise<void> {
    this.store.setState({ inspectionBefore: null });
    await this.request((intent) => this.run.travel(intent, target()), { ...options, isSeek: true });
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
    const foundAt = await this.takeStep(async (intent) => {
      const at = await find(this.engine);
      await this.run.travel(intent, at ?? this.run.moment);
      return at;
    });
    return foundAt !== null;
  }

  /**
   * Runs as fast as the engine can until `condition` is true, and returns what met it. The condition may never be met, so anything else
   * that the user does ends the search.
   */
  async runUntil(condition: RunCondition): Promise<Result<string>> {
    const pendingResult = this.takeStep(async (intent): Promise<Result<string>> => {
      this.store.setState({ waiting: condition });
      if (intent.isInLastStep || intent.options.isScripted === true) intent.markRecorded();
      try {
        do {
          const runReply = await this.engine.runUntil(condition, BUDGET_SEEK_CHUNK_MS);
          this.run.pass(runReply);
          if (runReply.met !== null) return ok(runReply.met);
          // Ask the engine whether the run is over: even at its last moment, events may still be due.
          if (runReply.frame.run !== 'running') return fail(say.until.never);
        } while (!intent.isStopped && !intent.hasImpatientSuccessor && !this.store.getState().playing);
        return fail(say.until.stopped);
      } finally {
        this.run.arrive();
      }
    });
    return orStopped(await pendingResult);
  }

  /** Queues a single step. The run is paused, and the inspector then shows what the step has changed. */
  private takeStep<T>(step: (intent: Intent) => Promise<T>): Promise<T | null> {
    const request = (intent: Intent) => {
      this.editor.keepInspection();
      return step(intent);
    };
    return this.request(request, { isSeek: true, playing: false });
  }

  /* ---- changing the document -------------------------------------------------------------------------- */

  /**
   * Carries out an action at the playhead. A refused action shows a toast and changes nothing. By default, as for a call of the page's API,
   * a run that has ended is not continued.
   */
  async act(
    action: Action,
    click: UserActionOptions = { keeps: 'script', continues: 'never' },
    gesture?: object,
  ): Promise<Result<true, RefusalReason>> {
    return orStopped(await this.request(() => this.editor.act(action, click, gesture)));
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
      const moment = momentAfterMove(before.present, history.present);
      return ok({ history, names: [WHOLE_DOCUMENT], ...(moment && { moment }) });
    });
  }

  /** Records a change as soon as the earlier intents are recorded, so that controls and the address respond while the engine is busy. */
  private async change(plan: (history: History) => Planned<Change>): Promise<Result<true, RefusalReason>> {
    const record = () => this.editor.record(plan);
    const early = this.turn === null ? this.recorded.then(record) : undefined;
    const replay = async (intent: Intent) => {
      const change = await (early ?? record());
      return change.ok ? this.editor.replay(intent, change.value) : change;
    };
    // A link needs the playhead's target too. If that is not in the state yet, the link has to wait for the replay, which reports any crash.
    const isRecorded = early?.then(
      (change) => change.ok && change.value.moment === undefined && this.run.isTargetInState,
      () => false,
    );
    return orStopped(await this.request(replay, { overtakes: 'relative', isRecorded }));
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
    await this.intend(async (turn) => {
      if (write.until !== null) await turn.seek(write.until);
      await turn.selectTxnOf(write);
    });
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
    showToast(this.store, tone, text, leadsTo);
  }

  /** Copies `text` to the clipboard, and shows the toast `copied` if that worked. */
  async copy(text: string, copied: string): Promise<void> {
    if (await copyText(text)) this.toast('info', copied);
    else this.toast('problem', say.sharing.clipboard);
  }

  dismiss(id: number): void {
    dismissToast(this.store, id);
  }
}

function orStopped<T, E>(result: Result<T, E> | null): Result<T, E | string> {
  return result ?? fail(say.errors.engineStopped);
}
