import type { Result } from '../../base/result.ts';
import { fail } from '../../base/result.ts';
import type { ClickMode } from '../../model/click.ts';
import type { Action } from '../../model/command.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { StepKind } from '../../model/page-api.ts';
import type { SimTime } from '../../model/time.ts';
import { openEndOf } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { LinkOrigin, Viewpoint } from '../../scenario/link/viewpoint.ts';
import { NO_ORIGIN } from '../../scenario/link/viewpoint.ts';
import type { Changed, EngineCalls, Moved, Refused } from '../../worker/protocol.ts';
import { messageOf, processOf, refTo, regionOf, txnOf } from '../base/refs.ts';
import { playOn, rateAt, SLOW_MOTION_RATE } from '../narration/pace.ts';
import { say, tell } from '../strings/index.ts';
import { kindsToKeep } from '../subjects/for-story.ts';
import type { Telling } from './authoring.ts';
import { continuesIn } from './continuation.ts';
import { PAGE_HOST } from './page-host.ts';
import type { Host } from './page-host.ts';
import { focusOf, Picture } from './picture.ts';
import { EVERYTHING, Questions } from './questions.ts';
import { RATE_MAX, stepRate } from './rates.ts';
import type { DiagramState, LogFilter, UiState, UiStore } from './store.ts';
import { StoryTracker } from './story-tracker.ts';
import { Turns } from './turns.ts';
import { stepped } from './versions.ts';
import type { Branch, Commands, Step } from './versions.ts';
import type { WriteRow } from '../../model/journal.ts';
import { LIVES_FILTER } from '../../model/txn-lives.ts';

/** Worker time per animation frame: leaves room for painting at 60 Hz. */
const BUDGET_MS = 10;
/** When the engine cannot keep the wished speed, simulated time matters more than smoothness. */
const BUDGET_BEHIND_MS = 30;
/** Worker time per portion of a long seek. */
const BUDGET_TRAVEL_MS = 100;
/** A link's first portion is long, so that the worker does not wait while the page mounts its panes. */
const BUDGET_OPENING_MS = 600;
/** A frame of a video waits for the engine. */
const BUDGET_RECORDING_MS = 60_000;

/** A page that was hidden must not leap when it comes back. */
const LONGEST_FRAME_MS = 100;
const IDLE_WAIT_MS = 1_000;
const TOAST_MS = 6_000;
/** A problem takes longer to read, and is no longer true in the next story. */
const PROBLEM_MS = 15_000;
const TOASTS_MAX = 4;
/** When one of these changes, the page shows something that the engine has not been asked for yet. */
const ASKED_BY = [
  'tool',
  'isFocused',
  'logFilter',
  'showsWholeRun',
  'showsPlainStage',
  'pinnedLog',
] as const satisfies readonly (keyof UiState)[];

/**
 * Drives the engine for the page. One animation-frame loop while playing, at most one `advance` in flight; a paused
 * page requests no frames.
 *
 *     paused ──play──▶ playing ──(pause │ end │ violation │ any seek, step or act keeps playing)──▶ paused
 */
export class Controller {
  /** While it is set, playing pauses where its condition becomes true, and notes by what. */
  watch: { readonly condition: RunCondition; met: string | null } | null = null;

  private frameRequest: number | null = null;
  private lastTick = 0;
  private advancing = false;
  private wantedSeek: SimTime | null = null;
  private nextToast = 1;
  private session = 0;
  /** The last advance spent its budget before it came where it should. */
  private behind = false;
  /** The run is to play once it is built, is back at its beginning, or has taken an action. A pause cancels that. */
  private playOnceThere = false;
  /** Counts wishes to be somewhere: whoever is on a longer way ends it when there is a newer one. */
  private journey = 0;
  /** The journey of the newest seek. */
  private newestSeek = 0;
  private travelling: Promise<void> = Promise.resolve();

  private readonly questions: Questions;
  private readonly story: StoryTracker;
  private readonly picture: Picture;
  /** Operations other than advance; the loop waits for them. */
  private readonly turns: Turns;

  constructor(
    private readonly engine: EngineCalls,
    readonly store: UiStore,
    private readonly host: Host = PAGE_HOST,
    private readonly crashed: (error: unknown) => void = () => undefined,
  ) {
    this.questions = new Questions(engine, store, () => host.now(), crashed);
    this.story = new StoryTracker(engine, store, () => host.now(), crashed);
    this.picture = new Picture(store, host);
    const over = (): void => {
      this.lastTick = host.now();
      this.picture.forgetRate();
    };
    this.turns = new Turns(crashed, over, (working) => store.setState({ working }));
    store.subscribe((state, before) => {
      if (ASKED_BY.some((field) => state[field] !== before[field])) this.refresh();
    });
  }

  /** Builds a run and stands at its beginning, or at `at`; then plays it if asked to, unless paused meanwhile. */
  async load(
    scenario: ScenarioDoc,
    viewpoint: Pick<Viewpoint, 'at' | 'selection' | 'clicks'> & { play?: boolean },
    origin: LinkOrigin = NO_ORIGIN,
  ): Promise<Result<true>> {
    this.pause();
    this.playOnceThere = viewpoint.play ?? false;
    const session = ++this.session;
    this.questions.begin();
    this.store.setState({ opening: { scenario, to: Math.min(viewpoint.at ?? 0, openEndOf(scenario)) } });
    const loaded = await this.turns.take(() =>
      this.engine.load(scenario, origin.print, kindsToKeep(scenario), viewpoint.at ?? 0),
    );
    if (loaded === null || !loaded.ok) {
      if (session === this.session) this.store.setState({ opening: null });
      return loaded ?? fail(say.errors.engineStopped);
    }
    // The visitor may have chosen the start meanwhile.
    const to = this.store.getState().opening?.to ?? 0;
    if (viewpoint.at !== null && session === this.session) {
      // Set before the run is shown, so that no pane asks about a moment that is only passed.
      this.store.setState({ journey: { from: 0, to, at: 0 } });
      // The worker gets a head start while the page mounts its panes. The seek below reports a crash.
      this.engine.advance(to, BUDGET_OPENING_MS).catch(() => undefined);
    }
    const begun = this.picture.begin(scenario, loaded.value, viewpoint, origin);
    // The run that was asked for meanwhile takes this one's place.
    if (session !== this.session) return { ok: true, value: true };
    if (viewpoint.at === null) await this.move(() => this.engine.advance(0, BUDGET_MS), null);
    else await this.seek(to);
    if (session === this.session) this.playIfWished();
    await begun;
    return { ok: true, value: true };
  }

  /* ---- time ------------------------------------------------------------------------------------------- */

  play(rate?: number): void {
    const { phase, frame, cursor, untilUs, waiting, opening } = this.store.getState();
    if (rate !== undefined) this.setRate(rate);
    if (opening !== null) {
      this.playOnceThere = true;
      return;
    }
    // Playing at the wished speed takes the place of playing up to something.
    if (waiting !== null) this.journey++;
    if (phase !== 'ready' || frame === null || this.frameRequest !== null) return;
    const atEnd = cursor >= untilUs || (frame.run !== 'running' && cursor >= this.store.getState().newest);
    if (atEnd) return;
    this.store.setState({
      playing: true,
      achievedRate: null,
      inspectionBefore: this.store.getState().inspection,
    });
    this.lastTick = this.host.now();
    this.picture.forgetRate();
    this.frameRequest = this.host.requestFrame(this.onFrame);
  }

  pause(): void {
    this.playOnceThere = false;
    this.journey++;
    if (this.frameRequest !== null) this.host.cancelFrame(this.frameRequest);
    this.frameRequest = null;
    if (!this.store.getState().playing) return;
    this.store.setState({ playing: false, achievedRate: null });
    this.picture.show(true);
    this.refresh();
  }

  toggle(): void {
    const { playing, waiting } = this.store.getState();
    if (playing || waiting !== null || this.playOnceThere) this.pause();
    else if (this.atEnd()) void this.playAgain();
    else this.play();
  }

  atEnd(): boolean {
    const { frame, cursor, untilUs, newest } = this.store.getState();
    return frame !== null && (cursor >= untilUs || (frame.run !== 'running' && cursor >= newest));
  }

  setRate(rate: number): void {
    this.picture.forgetRate();
    this.store.setState({ rate: Math.min(RATE_MAX, Math.max(0.001, rate)), achievedRate: null });
  }

  faster(): void {
    this.setRate(stepRate(this.store.getState().rate, 1));
  }

  slower(): void {
    this.setRate(stepRate(this.store.getState().rate, -1));
  }

  /** Goes anywhere in the run. While one seek is under way only the newest wish is kept. */
  async seek(at: SimTime): Promise<void> {
    const target = Math.round(Math.min(Math.max(0, at), this.store.getState().untilUs));
    const waiting = this.wantedSeek !== null;
    this.wantedSeek = target;
    this.newestSeek = ++this.journey;
    this.store.setState({ inspectionBefore: null });
    if (!waiting) this.travelling = this.travel(target);
    let awaited;
    // A newer seek ends this one halfway, and whoever waits wants a moment that is shown.
    while (awaited !== this.travelling) {
      awaited = this.travelling;
      await awaited;
    }
  }

  /** What is not computed yet is computed in portions, so that the page shows how far it is and can change its mind. */
  private async travel(first: SimTime): Promise<void> {
    const { session } = this;
    let target = first;
    let mine = this.newestSeek;
    let moved = await this.turns.take(() => {
      target = this.wantedSeek ?? first;
      this.wantedSeek = null;
      mine = this.newestSeek;
      return this.engine.seek(target, BUDGET_BEHIND_MS);
    });
    const from = moved?.frame.at ?? 0;

    while (moved !== null && mine === this.journey && !isThere(moved, target)) {
      // The next portion is requested first, so that the worker computes while the page draws.
      const next = this.turns.take(() => this.engine.advance(target, BUDGET_TRAVEL_MS));
      this.store.setState({ journey: { from, to: target, at: moved.frame.at } });
      moved = await next;
    }
    // Nobody asked for the moment at which a newer seek or another run has ended this one.
    const isOvertaken = mine !== this.newestSeek || session !== this.session;
    if (moved !== null && isOvertaken && !isThere(moved, target)) return;
    this.store.setState({ journey: null });
    if (moved === null) return;
    this.picture.take(moved, null);
    this.arrive();
  }

  /** Shows how far a longer way has come, as often as eyes can follow. */
  private pass(moved: Moved): void {
    this.picture.take(moved, null);
    this.picture.show(false);
    this.questions.refreshSometimes();
  }

  /** Shows all of what was taken last. */
  private arrive(): void {
    this.picture.show(true);
    const { opening, scenario } = this.store.getState();
    if (opening?.scenario === scenario) this.store.setState({ opening: null });
    this.refresh();
  }

  /** Also ends the wait for the moment of a link. */
  async playAgain(): Promise<void> {
    const { playing, opening } = this.store.getState();
    if (opening !== null) this.store.setState({ opening: { ...opening, to: 0 } });
    this.playOnceThere = !playing;
    await this.seek(0);
    this.playIfWished();
  }

  /** Plays once an action has been carried out, unless the run was paused meanwhile. */
  async playAfter(acted: Promise<Result<true, Refused>>): Promise<void> {
    this.playOnceThere = true;
    if ((await acted).ok) this.playIfWished();
    else this.playOnceThere = false;
  }

  private playIfWished(): void {
    if (!this.playOnceThere) return;
    this.playOnceThere = false;
    this.play();
  }

  seekBy(us: number): Promise<void> {
    return this.seek((this.wantedSeek ?? this.store.getState().cursor) + us);
  }

  /** One event, message or tick, or the next thing that concerns the selection. */
  async step(what: StepKind): Promise<void> {
    if (what === 'selection') {
      await this.stepSelection();
      return;
    }
    this.pause();
    this.store.setState({ inspectionBefore: this.store.getState().inspection });
    await this.move(() => this.engine.step(what), null);
  }

  /** Plays as fast as the engine can until `condition` is true; says by what, or why it did not come to that. */
  async runUntil(condition: RunCondition): Promise<Result<string>> {
    const { inspection } = this.store.getState();
    this.pause();
    const { journey } = this;
    this.store.setState({ waiting: condition, inspectionBefore: inspection });
    try {
      for (;;) {
        const moved = await this.turns.take(() => this.engine.runUntil(condition, BUDGET_TRAVEL_MS));
        if (moved === null) return fail(say.errors.engineStopped);
        this.pass(moved);
        if (moved.met !== null) return { ok: true, value: moved.met };
        // At the last moment something may still be to come: only the engine knows when it is over.
        if (moved.frame.run !== 'running') return fail(say.until.never);
        if (journey !== this.journey) return fail(say.until.stopped);
      }
    } finally {
      this.store.setState({ waiting: null });
      this.arrive();
    }
  }

  /** To the next thing that concerns the selection. */
  async stepSelection(): Promise<Result<string>> {
    const { selection, frame } = this.store.getState();
    const region = regionOf(selection);
    const process = processOf(selection, frame);
    const found =
      region === null && process === null
        ? fail(say.timeline.selectFirst)
        : await this.runUntil({ on: 'thing', region, process });
    if (!found.ok) this.toast('info', found.error);
    return found;
  }

  /** Goes to the moment that `find` gives. It may move the engine's cursor while it searches, which the page does not show. */
  async seekFound(find: (engine: EngineCalls) => Promise<SimTime | null>): Promise<boolean> {
    this.pause();
    const { cursor, inspection } = this.store.getState();
    const found = await this.turns.take(() => find(this.engine));
    await this.seek(found ?? cursor);
    this.store.setState({ inspectionBefore: inspection });
    return found !== null;
  }

  /** To the moment of the observation before the cursor. */
  async stepBack(): Promise<void> {
    this.pause();
    const { frame, inspection } = this.store.getState();
    if (frame === null || frame.at <= 0) return;
    const before = inspection;
    await this.move(async () => {
      const window = await this.engine.trace({ ...EVERYTHING, before: frame.at - 1, limit: 1 });
      const last = window.records.at(-1);
      return this.engine.seek(last?.at ?? 0, BUDGET_BEHIND_MS);
    }, null);
    this.store.setState({ inspectionBefore: before });
  }

  /* ---- acting ------------------------------------------------------------------------------------------ */

  /** Carries out an action at the cursor; a refusal is said in one line and changes nothing. With `click`, it is a visitor's. */
  async act(action: Action, click?: ClickMode): Promise<Result<true, Refused>> {
    this.journey++;
    this.store.setState({ inspectionBefore: this.store.getState().inspection });
    return this.change('edit', () => this.engine.act(action, click));
  }

  /** The run with other commands, seen from the same moment. */
  async rewrite(step: Step, commands: Commands): Promise<Result<true, Refused>> {
    const { cursor } = this.store.getState();
    this.journey++;
    const done = await this.change(step, () => this.engine.rewrite(commands));
    const { frame } = this.store.getState();
    if (done.ok && frame !== null && frame.at < Math.floor(cursor) && frame.run === 'running')
      await this.seek(cursor);
    return done;
  }

  /** The same run at the same moment, with another title, other words and other captions; commands stay as they are. */
  async retell(telling: Telling): Promise<Result<true>> {
    const scenario = await this.turns.take(() => this.engine.document());
    if (scenario === null) return fail(say.errors.engineStopped);
    const { retold } = await import('./authoring.ts');
    const next = retold(scenario, telling);
    if (!next.ok) return next;
    const { cursor, selection, versions, rate } = this.store.getState();
    const loaded = await this.load(next.value, { at: Math.round(cursor), selection });
    if (loaded.ok) this.store.setState({ versions, rate });
    return loaded;
  }

  private async change(
    step: Step,
    operation: () => Promise<Result<Changed, Refused>>,
  ): Promise<Result<true, Refused>> {
    let former: Branch = { commands: [], newest: 0 };
    const moved = await this.turns.take(() => {
      const { commands, newest } = this.store.getState();
      former = { commands, newest };
      return operation();
    });
    if (moved === null) return fail(say.errors.engineStopped);
    if (!moved.ok) {
      this.toast('problem', moved.error);
      return moved;
    }
    const { commands, untilUs } = moved.value;
    // An earlier refusal may no longer be true.
    this.store.setState(({ toasts }) => ({
      untilUs,
      toasts: toasts.filter(({ tone }) => tone !== 'problem'),
    }));
    this.picture.take(moved.value, null);
    this.store.setState(({ versions }) => ({
      commands,
      versions: stepped(versions, step, former, commands),
    }));
    this.arrive();
    return { ok: true, value: true };
  }

  /** What a visitor has typed, such as `splitRegion region=3`. */
  async actText(text: string): Promise<Result<true, Refused>> {
    const parser = import('../../scenario/actions/parse-action.ts');
    // In a turn, so that `idle` waits for it. A failure to load must not count as a crash of the engine.
    await this.turns.take(() => parser.catch(() => null));
    const { parseAction } = await parser;
    const action = parseAction(text);
    if (!action.ok) {
      this.toast('problem', action.error);
      return action;
    }
    return this.act(action.value, { keeps: 'script', continues: continuesIn(this.store.getState()) });
  }

  select(ref: EntityRef | null): void {
    if (ref === null) this.store.setState({ followedTxn: null });
    if (this.store.getState().selection === ref) return;
    this.store.setState(({ frame, lastRegion, focus, isFocused, followedTxn }) => ({
      selection: ref,
      followedTxn: txnOf(ref) ?? followedTxn,
      focus: focusOf(ref, focus),
      isFocused: isFocused || messageOf(ref) === null,
      lastRegion: frame?.regions.find(({ id }) => id === regionOf(ref)) ?? lastRegion,
      inspection: null,
      inspectionBefore: null,
    }));
    this.refresh();
  }

  /** Selects the transaction that a write of the journal was. Of several attempts, that is the last. */
  async selectTxnOf({ request, until }: WriteRow): Promise<void> {
    const before = until ?? Math.floor(this.store.getState().cursor);
    const { records } = await this.engine.trace({
      ...LIVES_FILTER,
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

  setLogFilter(change: Partial<LogFilter>): void {
    this.store.setState((state) => ({ logFilter: { ...state.logFilter, ...change } }));
  }

  /** Series, inspection, log and what else open panes show, for the present moment. */
  refresh(): void {
    this.story.refresh();
    this.questions.refresh();
  }

  setDiagram(change: Partial<DiagramState>): void {
    this.store.setState((state) => ({ diagram: { ...state.diagram, ...change } }));
    this.refresh();
  }

  toast(tone: 'info' | 'problem', text: Refused): void {
    const id = this.nextToast++;
    this.store.setState((state) => ({
      toasts: [...state.toasts.slice(1 - TOASTS_MAX), { id, tone, text: tell(text) }],
    }));
    setTimeout(() => this.dismiss(id), tone === 'info' ? TOAST_MS : PROBLEM_MS);
  }

  dismiss(id: number): void {
    this.store.setState((state) => ({ toasts: state.toasts.filter((toast) => toast.id !== id) }));
  }

  /** Resolves when nothing is being asked of the engine. A large run that plays never gets there, so then the wait is bounded. */
  async idle(): Promise<void> {
    const patientUntil = this.host.now() + IDLE_WAIT_MS;
    for (;;) {
      const settled = await this.turns.settled();
      const isAsking = this.questions.open || this.story.open || this.store.getState().isComparing;
      if (settled && !this.advancing && !isAsking) return;
      if (settled && this.store.getState().playing && this.host.now() > patientUntil) return;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }

  /* ---- the loop ----------------------------------------------------------------------------------------- */

  private readonly onFrame = (): void => {
    this.frameRequest = this.host.requestFrame(this.onFrame);
    const { frame, cursor, rate, pace, untilUs } = this.store.getState();
    // While the engine works, time adds up: the next answer catches up with it.
    if (frame === null || this.turns.taken || this.advancing) return;
    const now = this.host.now();
    const isHeld = this.host.isHeld?.() === true;
    if (isHeld && now === this.lastTick) return;
    const elapsed = Math.min(isHeld ? Infinity : LONGEST_FRAME_MS, now - this.lastTick);
    this.lastTick = now;
    const target = Math.min(untilUs, playOn(pace, cursor, elapsed * 1_000, rate));
    if (target < frame.validUntil && target < untilUs) {
      this.store.setState({ cursor: target });
      this.picture.show(false);
      this.story.refreshSometimes();
    } else {
      void this.advanceTo(target, isHeld);
    }
  };

  private async advanceTo(target: SimTime, isUnhurried: boolean): Promise<void> {
    const session = this.session;
    this.advancing = true;
    try {
      const { watch } = this;
      const usualMs = this.behind ? BUDGET_BEHIND_MS : BUDGET_MS;
      const budgetMs = isUnhurried ? BUDGET_RECORDING_MS : usualMs;
      const moved: Moved & { readonly met?: string | null } = await (watch === null
        ? this.engine.advance(Math.floor(target), budgetMs)
        : this.engine.runUntil(watch.condition, budgetMs, Math.floor(target)));
      this.behind = moved.frame.at < Math.floor(target);
      // A seek, a step or a new run that came meanwhile has the last word.
      if (session !== this.session || this.turns.taken || !this.store.getState().playing) return;
      const met = moved.met ?? null;
      if (watch !== null) watch.met = met;
      this.picture.take(moved, met === null ? target : null);
      this.picture.measureRate();
      // In slow motion events are rare, and each is what the visitor is waiting for.
      const { pace, rate } = this.store.getState();
      this.picture.show(rateAt(pace, target, rate) < Math.min(rate, SLOW_MOTION_RATE));
      this.story.refreshSometimes();
      this.questions.refreshSometimes();
      if (met !== null || this.atEnd()) this.pause();
    } catch (error) {
      this.crashed(error);
    } finally {
      this.advancing = false;
    }
  }

  private async move(operation: () => Promise<Moved>, target: SimTime | null): Promise<Moved | null> {
    const moved = await this.turns.take(operation);
    if (moved === null) return null;
    this.picture.take(moved, target);
    this.arrive();
    return moved;
  }
}

function isThere({ frame }: Moved, target: SimTime): boolean {
  return frame.at >= Math.floor(target) || frame.run !== 'running';
}
