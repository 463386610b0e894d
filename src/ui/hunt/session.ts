import { createStore } from 'zustand/vanilla';
import { messageOf } from '../../base/result.ts';
import {
  addCoverage,
  DEFAULT_EVENT_BUDGET,
  DEFAULT_HUNT_PLAN,
  hunt,
  EMPTY_COVERAGE,
  initialHuntState,
} from '../../hunt/index.ts';
import type { HuntPlan, HuntState, ShrunkRun, HuntJobExecutor } from '../../hunt/index.ts';
import { RELEASE_NAME } from '../../model/release.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import type { Page } from '../state/page.ts';
import type { HuntRequest } from '../state/screen.ts';
import { tabStorage } from '../storage/storage.ts';
import { tell, namesOf } from '../strings/index.ts';
import { replayForFailurePicture } from './failure-picture.ts';
import type { FailurePicture } from './failure-picture.ts';

/**
 * The budget of a search for failures in random scenarios, about 1,500 trials. With no rule off a failure is rare: some planted bugs take
 * hundreds of trials.
 */
const DRAWN_BUDGET = 10 * DEFAULT_EVENT_BUDGET;

export type TrialsSoFar = Pick<HuntState, 'dots' | 'tried'>;

const NO_TRIALS: TrialsSoFar = { dots: [], tried: EMPTY_COVERAGE };

/** The settings of a search for failures that the user may change. */
export type HuntSearchOptions = Pick<HuntPlan, 'goal' | 'seed'>;

export interface HuntSessionState {
  readonly plan: HuntPlan;
  readonly state: HuntState;
  /** The trial runs from before the user pressed "Hunt on" to continue the search. */
  readonly earlier: TrialsSoFar;
  /** The illustration of the failure; null until shrinking is over and the illustration has been computed. */
  readonly picture: FailurePicture | null;
  readonly error: string | null;
}

/** Returns all trial runs of the search, from both before and after the user pressed "Hunt on" to continue it. */
export function allTrials({ earlier, state }: HuntSessionState): TrialsSoFar {
  return { dots: [...earlier.dots, ...state.dots], tried: addCoverage(earlier.tried, state.tried) };
}

/** True if failures are searched for in randomly generated scenarios: the plan has no scenario of its own, and no rule off. */
export function usesRandomScenarios({ scenario, off }: HuntPlan): boolean {
  return scenario === null && off.length === 0;
}

function planOf(request: HuntRequest): HuntPlan {
  const plan = { ...DEFAULT_HUNT_PLAN, futures: true, harm: true };
  if ('rule' in request) return { ...plan, off: [request.rule] };
  if ('drawn' in request) return { ...plan, budget: DRAWN_BUDGET };
  const { scenario, brokenRule } = request;
  // Add the broken rule explicitly, since a scenario does not list a rule that is off by default.
  const { off } = scenario.rules;
  return { ...plan, scenario, off: brokenRule === undefined ? off : [...new Set([brokenRule, ...off])] };
}

/**
 * Returns the shrunk failing run, or null until shrinking is over. A failure is already reported in the `hunting` phase, but its long run
 * is not worth drawing.
 */
function shrunkOf({ phase, shrunk }: HuntState): ShrunkRun | null {
  return phase === 'hunting' || phase === 'shrinking' ? null : shrunk;
}

/** How many searches are kept after their screen is left. */
const SESSIONS_MAX = 8;
/** The storage key of the search that was started or ended last, which a reload brings back. */
const STORAGE_KEY = 'raftide.hunt';

/** The sessions by `keyOf` their request, the one that was used last at the end. */
const sessions = new Map<string, HuntSession>();

/** Equal requests get the same key, whether they come from a click or from an address. */
function keyOf(request: HuntRequest): string {
  const { scenario, ...plan } = planOf(request);
  return JSON.stringify([RELEASE_NAME, plan, scenario && omitDefaults(scenario)]);
}

/**
 * Returns the session of a requested search for failures, creating it once. A session outlives its screen, so the user can watch one of its
 * runs and come back.
 */
export function huntSessionFor(page: HuntServices, request: HuntRequest): HuntSession {
  const key = keyOf(request);
  const session = sessions.get(key) ?? new HuntSession(page, request);
  sessions.delete(key);
  sessions.set(key, session);
  for (const [old, each] of [...sessions].slice(0, -SESSIONS_MAX)) {
    each.stop();
    sessions.delete(old);
  }
  return session;
}

type HuntServices = Pick<Page, 'startSpareEngine' | 'startJobQueue'>;
type SavedHunt = Pick<HuntSessionState, 'plan' | 'state' | 'earlier'> & { readonly key: string };

/**
 * Runs one search for a failing run (a hunt) in the page's workers, and holds its state. `resume` starts or continues the search, and
 * `pause` suspends it.
 */
export class HuntSession {
  readonly store;
  /** The newest search, with the queue of its runs. */
  private job: { readonly queue: ReturnType<Page['startJobQueue']>; readonly stop: AbortController } | null =
    null;
  /** Aborting this controller ends the worker that computes the failure's illustration. */
  private drawing = new AbortController();

  constructor(
    private readonly page: HuntServices,
    private readonly request: HuntRequest,
  ) {
    const savedHunt = JSON.parse(tabStorage.get(STORAGE_KEY) ?? 'null') as SavedHunt | null;
    const plan = planOf(request);
    this.store = createStore<HuntSessionState>(() => ({
      ...(savedHunt?.key === keyOf(request)
        ? savedHunt
        : { plan, state: initialHuntState(plan), earlier: NO_TRIALS }),
      picture: null,
      error: null,
    }));
  }

  resume(): void {
    const { plan, state, earlier } = this.store.getState();
    if (this.job !== null) this.job.queue.resume();
    else if (state.phase !== 'done') void this.run(plan, earlier);
    if (this.store.getState().picture === null) void this.draw();
  }

  pause(): void {
    this.job?.queue.pause();
    this.drawing.abort();
  }

  stop(): void {
    this.job?.stop.abort();
  }

  huntOn(): void {
    const session = this.store.getState();
    void this.run({ ...session.plan, from: session.state.next }, allTrials(session));
  }

  startOver(change: Partial<HuntSearchOptions>): void {
    void this.run({ ...this.store.getState().plan, ...change, from: 0 }, NO_TRIALS);
  }

  private async draw(): Promise<void> {
    const { plan, state } = this.store.getState();
    const shrunkRun = shrunkOf(state);
    if (shrunkRun === null) return;
    this.drawing.abort();
    this.drawing = new AbortController();
    const { signal } = this.drawing;
    try {
      const picture = await replayForFailurePicture(
        () => this.page.startSpareEngine(signal),
        shrunkRun,
        plan.goal,
      );
      this.store.setState({ picture });
    } catch (error) {
      if (!signal.aborted) this.fail(error);
    }
  }

  private save(): void {
    const { plan, state, earlier } = this.store.getState();
    tabStorage.set(STORAGE_KEY, JSON.stringify({ key: keyOf(this.request), plan, state, earlier }));
  }

  private fail(error: unknown): void {
    this.stop();
    this.store.setState({ error: messageOf(error) });
  }

  private async run(plan: HuntPlan, earlier: TrialsSoFar): Promise<void> {
    this.drawing.abort();
    this.stop();
    const stop = new AbortController();
    const queue = this.page.startJobQueue(stop.signal);
    const job = { queue, stop };
    this.job = job;
    const runJobs: HuntJobExecutor = (jobs, onAnswer) =>
      queue.run(jobs, (engine, each) => engine.huntJob(each), onAnswer);
    const onState = (state: HuntState) => {
      if (this.job !== job) return;
      const hasNewShrunkRun = shrunkOf(state) !== shrunkOf(this.store.getState().state);
      this.store.setState({ state });
      if (state.phase === 'done') this.save();
      if (hasNewShrunkRun) void this.draw();
    };
    this.store.setState({ plan, earlier, state: initialHuntState(plan), picture: null, error: null });
    this.save();
    try {
      const huntResult = await hunt(plan, runJobs, onState);
      if (!huntResult.ok) throw new Error(tell(huntResult.error, namesOf(null)));
    } catch (error) {
      if (this.job === job) this.fail(error);
    } finally {
      stop.abort();
    }
  }
}
