import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { Action } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';
import type { UserActionOptions } from '../../model/user-action-options.ts';
import { authorshipAgainst, type Authorship } from '../../scenario/document/authorship.ts';
import type { OriginalScenario } from '../../scenario/document/commands.ts';
import { documentDifferences, WHOLE_DOCUMENT } from '../../scenario/document/differences.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { EditReply, EngineCalls, RefusalReason } from '../../worker/protocol.ts';
import { describeSideEffects } from '../narration/side-effects.ts';
import { say } from '../strings/index.ts';
import { traceKindsToKeep } from '../subjects/for-story.ts';
import { keepsCommandsAhead } from './continuation.ts';
import { newlyHiddenCaptionCount } from './hidden-captions.ts';
import { builtInScriptPaths, historyOf, withEdit, type Edit, type History, type Version } from './history.ts';
import type { IntentQueue } from './intent-queue.ts';
import type { Intent } from './intent.ts';
import { requestToRebuild, stateForEditedTexts, stateOfUnbuiltRun, type OpenRunRequest } from './opening.ts';
import { fetchOriginalScenario } from './original.ts';
import { Run, type RunServices } from './run.ts';
import { crashOf, type UiStore } from './store.ts';
import { showToast } from './toasts.ts';

/** The time budget of the first chunk when a run is opened. It is long, so that the worker is not idle while the page mounts its panes. */
const BUDGET_OPENING_MS = 600;

/** What an edit, an undo or a redo does to the user's work. */
export interface Change extends Pick<Edit, 'names' | 'moment' | 'hiddenCaptions'> {
  readonly history: History;
}

/** A change that is in the history, but not yet in the engine. */
interface RecordedChange extends Change {
  readonly before: History;
}

export interface LoadOptions
  extends Omit<OpenRunRequest, 'scenario'>, Partial<Authorship>, Pick<History, 'tries'> {
  readonly history?: History | undefined;
}

export type Planned<T> = Result<T, RefusalReason> | Promise<Result<T, RefusalReason>>;

/**
 * Changes the user's work (`history.ts`), and keeps the open run in step with it. Its requests must not overlap, so only the `Controller`
 * makes them, from its queue.
 */
export class RunEditor {
  run: Run;
  /** How often the user has left a run. Rebuilding the open run for an edit does not count. */
  closedRuns = 0;
  private readonly store: UiStore;
  private readonly engine: EngineCalls;

  constructor(
    private readonly services: RunServices,
    private readonly queue: IntentQueue,
  ) {
    this.store = services.store;
    this.engine = services.engine;
    this.run = new Run(services, queue);
  }

  close(): void {
    this.closedRuns++;
    this.run.close();
    this.store.setState({ history: null, toasts: [] });
  }

  /** Builds a scenario's run. The history is stored before the engine is asked, so that a crash names this run. */
  async load(
    intent: Intent,
    scenario: ScenarioDoc,
    { history, tries, ...view }: LoadOptions,
    signal: AbortSignal | undefined,
  ): Promise<Result<unknown>> {
    const continued = isDeepEqual(history?.present.document, scenario) ? history : undefined;
    const original = await fetchOriginalScenario(scenario, continued?.present ?? view);
    if (signal?.aborted === true) return ok(true);
    const { clicks, captioned = [] } = view;
    const authorship = clicks ? { clicks, captioned } : authorshipAgainst(original, scenario.commands);
    this.store.setState({
      history: continued ?? { ...historyOf({ document: scenario, ...authorship }), tries },
    });
    return this.build(intent, { ...view, scenario }, original);
  }

  /** Applies an action at the playhead. The engine goes first, since only it knows the resulting commands. */
  async act(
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
    this.storeChange(history, { ...edit, history: withEdit(history, edit, this.run.moment) });
    this.showCommands(actionResult.value);
    return ok(true);
  }

  /** Puts a change into the history. This needs no engine, so it may overlap the replay of the previous change. */
  async record(plan: (history: History) => Planned<Change>): Promise<Result<RecordedChange, RefusalReason>> {
    const before = this.store.getState().history;
    if (before === null) return fail(say.errors.notReady);
    const change = await plan(before);
    if (this.store.getState().history !== before) return fail(say.errors.notReady);
    if (!change.ok) return change;
    this.storeChange(before, change.value);
    return ok({ ...change.value, before });
  }

  /** Replays a recorded change in the engine. If the engine refuses it, the change is taken out of the history again. */
  async replay(
    intent: Intent,
    { history, before, moment }: RecordedChange,
  ): Promise<Result<true, RefusalReason>> {
    const now = this.run.moment;
    const showResult = await this.show(intent, history.present, moment?.(now) ?? now);
    if (showResult.ok) return ok(true);
    // If the engine crashed, keep the edit in the history, so that the restarted worker builds the edited run.
    if (crashOf(this.store.getState()) !== null) return showResult;
    if (this.store.getState().history === history) {
      this.storeChange(history, { history: before, names: [WHOLE_DOCUMENT] });
      await this.show(intent, before.present, now);
    }
    return this.refuse(showResult.error);
  }

  /** Remembers the inspector's data, so that it can highlight what the next step changes. */
  keepInspection(): void {
    this.store.setState(({ inspection }) => ({ inspectionBefore: inspection }));
  }

  private async build(
    intent: Intent,
    opening: OpenRunRequest,
    original: OriginalScenario,
  ): Promise<Result<unknown>> {
    const { scenario, at, origin } = opening;
    this.run.close();
    this.store.setState((state) => ({ ...stateOfUnbuiltRun(state, opening), original }));
    const run = new Run(this.services, this.queue, this.run.nextSpare);
    this.run = run;
    const to = run.moment;
    const fingerprint = origin?.linkFingerprint ?? null;
    const loadResult = await this.engine.load(scenario, fingerprint, traceKindsToKeep(scenario), at ?? 0);
    if (!loadResult.ok) {
      run.close();
      return loadResult;
    }
    // The worker gets a head start while the page mounts its panes. The seek below reports a crash.
    if (!intent.isOvertaken) this.engine.advance(to, BUDGET_OPENING_MS).catch(() => undefined);
    run.store.setState({ untilUs: loadResult.value.untilUs });
    await run.travel(intent, to);
    return loadResult;
  }

  /** Stores a change, and tells the user what it changed without naming it. */
  private storeChange(before: History, { history, names, hiddenCaptions }: Change): void {
    if (history === before) return;
    // Dismiss the toasts that the change may have made false: an earlier refusal, and the offer to undo the change before.
    const toasts = this.store.getState().toasts.filter(({ tone }) => tone === 'info');
    this.store.setState({ history, toasts });
    const sideEffects = documentDifferences(before.present.document, history.present.document, names);
    const hidden = names.includes(WHOLE_DOCUMENT)
      ? 0
      : (hiddenCaptions ?? newlyHiddenCaptionCount(before.present, history.present, this.store.getState()));
    if (sideEffects.length + hidden > 0)
      showToast(this.store, 'side-effect', describeSideEffects(sideEffects, before.present, hidden));
  }

  /** Brings the engine to a version at the time `at`. Other commands or captions keep what was computed before them; anything else needs a new run. */
  private async show(intent: Intent, version: Version, at: SimTime): Promise<Result<unknown, RefusalReason>> {
    const { document } = version;
    const { title, shows, beats, commands } = document;
    const original = await fetchOriginalScenario(document, version);
    const { store } = this.run;
    const state = store.getState();
    if (state.history === null) return ok(true);
    if (!isDeepEqual({ ...state.scenario, title, shows, beats, commands }, document))
      return this.build(intent, requestToRebuild(state, document, at), original);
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
    await this.run.travel(intent, at);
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
    showToast(this.store, 'problem', reason);
    return fail(reason);
  }
}
