import { createStore } from 'zustand';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { SearchScope, TriesProgress, TriesReport } from '../../model/tries.ts';
import { formatTimedCommand } from '../../scenario/actions/index.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import type { Page } from '../state/page.ts';
import { addFoundTries } from '../state/tries.ts';
import { TriesSimulator } from './simulator.ts';

export interface PlayedTries extends TriesProgress {
  /** The request for a comparison of remedies that `report` answers. */
  readonly request: TriesRequest | null;
  readonly isCancelled: boolean;
  readonly error: string | null;
}

const NOTHING_PLAYED: PlayedTries = { request: null, done: 0, report: null, isCancelled: false, error: null };
const runners = new WeakMap<Page, TriesRunner>();

interface Job {
  readonly request: TriesRequest;
  /** The scope of the search for further mitigations; undefined if the job only ranks the request's. */
  readonly scope: SearchScope | undefined;
  readonly stop: AbortController;
  readonly report: Promise<TriesReport | null>;
}

/** Runs one job at a time for the page's comparison of mitigations, and holds its progress and result for the What if? tab. */
export class TriesRunner {
  readonly store = createStore(() => NOTHING_PLAYED);
  private readonly simulator: TriesSimulator;
  private readonly looks = new Map<string, number>();
  /** The newest job. A search stays here until its mitigations are saved, so that it can continue after Cancel or an edit. */
  private job: Job | null = null;

  static of(page: Page): TriesRunner {
    const runner = runners.get(page) ?? new TriesRunner(page);
    runners.set(page, runner);
    return runner;
  }

  private constructor(private readonly page: Page) {
    this.simulator = new TriesSimulator(page, (request, progress) =>
      this.store.setState({ request, ...progress }),
    );
    page.store.subscribe(({ history }, before) => {
      if (history?.tries !== undefined || before.history?.tries === undefined) return;
      this.job?.stop.abort();
      this.job = null;
      this.simulator.close();
      this.store.setState(NOTHING_PLAYED);
    });
  }

  /**
   * Ranks the request's mitigations. With a `scope`, or if a search is unfinished, it also searches for more and saves the best. Resolves to
   * null if the job has failed, or was cancelled or replaced.
   */
  play(request: TriesRequest, scope = this.job?.scope): Promise<TriesReport | null> {
    const { job } = this;
    if (job?.stop.signal.aborted === false && job.scope === scope && isDeepEqual(job.request, request))
      return job.report;
    job?.stop.abort();
    const stop = new AbortController();
    const { promise: report, resolve } = Promise.withResolvers<TriesReport | null>();
    this.job = { request, scope, stop, report };
    resolve(this.work(this.job));
    return report;
  }

  /** Returns the index of each remedy's line style: the one that the remedy has had so far, or else the lowest that is free. */
  looksOf(tries: TriesRequest['tries']): number[] {
    const keys = tries.map((commands) =>
      commands.map((action) => formatTimedCommand({ at: action.at, action })).join(),
    );
    for (const key of this.looks.keys()) if (!keys.includes(key)) this.looks.delete(key);
    return keys.map((key) => {
      const taken = new Set(this.looks.values());
      const look = this.looks.get(key) ?? keys.findIndex((_, i) => !taken.has(i));
      this.looks.set(key, look);
      return look;
    });
  }

  cancel(): void {
    this.job?.stop.abort();
    this.store.setState({ isCancelled: true });
  }

  private async work({ request, scope, stop }: Job): Promise<TriesReport | null> {
    const { signal } = stop;
    this.store.setState({ done: 0, isCancelled: false, error: null });
    const report = await (scope === undefined
      ? this.simulator.play(request, signal)
      : this.simulator.search(request, scope, signal));
    if (signal.aborted) return null;
    if (!report.ok) {
      stop.abort();
      this.store.setState({ ...NOTHING_PLAYED, error: report.error });
      return null;
    }
    this.store.setState({ request, done: 1, report: report.value });
    if (scope !== undefined) {
      this.job = null;
      await addFoundTries(this.page.controller, request, report.value);
    }
    return report.value;
  }
}
