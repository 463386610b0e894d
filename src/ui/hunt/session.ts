import { createStore } from 'zustand/vanilla';
import { DEFAULT_PLAN, hunt, startOf } from '../../hunt/index.ts';
import type { Dot, HuntPlan, HuntState, Shrunk, HuntAnswer, HuntJob } from '../../hunt/index.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { Page } from '../state/page.ts';
import type { HuntRequest } from '../state/screen.ts';
import { tell } from '../strings/index.ts';
import { drawDamage } from './damage.ts';
import type { DrawnDamage } from './damage.ts';
import { Pool, workersFor } from '../state/pool.ts';

export interface Session {
  readonly plan: HuntPlan;
  readonly state: HuntState;
  /** The trials from before "Hunt on". */
  readonly earlier: readonly Dot[];
  /** Null until shrinking is over. */
  readonly damage: DrawnDamage | null;
  readonly error: string | null;
}

const sessions = new WeakMap<HuntRequest, HuntSession>();

/** A hunt outlives its screen, so that one can watch a run of it and come back. */
export function sessionFor(page: Page, request: HuntRequest): HuntSession {
  const session = sessions.get(request) ?? new HuntSession(page, request);
  sessions.set(request, session);
  return session;
}

/** One hunt of the page. It works only between `resume` and `pause`. */
export class HuntSession {
  readonly store;
  private pool: Pool<HuntJob, HuntAnswer> | null = null;

  constructor(
    private readonly page: Pick<Page, 'startSpareEngine' | 'startJobWorker'>,
    request: HuntRequest,
  ) {
    const scenario = 'scenario' in request ? request.scenario : null;
    const off = 'rule' in request ? [request.rule] : request.scenario.rules.off;
    const plan = { ...DEFAULT_PLAN, scenario, off, futures: true, harm: true };
    this.store = createStore<Session>(() => ({
      plan,
      state: startOf(plan),
      earlier: [],
      damage: null,
      error: null,
    }));
  }

  resume(): void {
    if (this.pool === null) void this.run(this.store.getState().plan, []);
    else this.pool.resume();
  }

  pause(): void {
    this.pool?.pause();
  }

  stop(): void {
    this.pool?.close();
  }

  huntOn(): void {
    const { plan, state, earlier } = this.store.getState();
    void this.run({ ...plan, from: state.next }, [...earlier, ...state.dots]);
  }

  setGoal(goal: RunCondition): void {
    void this.run({ ...this.store.getState().plan, goal, from: 0 }, []);
  }

  private async run(plan: HuntPlan, earlier: readonly Dot[]): Promise<void> {
    this.pool?.close();
    const pool = new Pool(() => {
      const worker = this.page.startJobWorker();
      return { run: (job: HuntJob) => worker.huntJob(job), close: () => worker.close() };
    }, workersFor(navigator.hardwareConcurrency));
    this.pool = pool;
    const update = (change: Partial<Session>) => {
      if (this.pool === pool) this.store.setState(change);
    };
    const fail = (error: unknown) => {
      pool.close();
      update({ error: error instanceof Error ? error.message : String(error) });
    };
    let drawn: Shrunk | null = null;
    const onState = (state: HuntState) => {
      update({ state });
      // The find is reported while the phase is still `hunting`. Its long run could be drawn last, and replace the shrunk one.
      const isShrunk = state.phase !== 'hunting' && state.phase !== 'shrinking';
      if (!isShrunk || state.shrunk === drawn || this.pool !== pool) return;
      drawn = state.shrunk;
      if (drawn !== null)
        drawDamage(this.page.startSpareEngine, drawn, plan.goal).then((damage) => update({ damage }), fail);
    };
    update({ plan, earlier, state: startOf(plan), damage: null, error: null });
    try {
      const ended = await hunt(plan, pool.runJobs, onState);
      if (!ended.ok) fail(tell(ended.error));
    } catch (error) {
      fail(error);
    } finally {
      pool.close();
    }
  }
}
