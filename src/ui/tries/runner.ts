import { createStore } from 'zustand';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail } from '../../base/result.ts';
import type { SearchCounts, SearchScope, TriesProgress, TriesReport } from '../../model/tries.ts';
import { formatTimedCommand } from '../../scenario/actions/index.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import type { Page } from '../state/page.ts';

/** The worker's time budget per call: short enough that the progress moves and Cancel is noticed. */
const BUDGET_MS = 150;

export interface PlayedTries extends TriesProgress {
  /** The request for a comparison of remedies that `report` answers. */
  readonly request: TriesRequest | null;
  readonly isCancelled: boolean;
  readonly error: string | null;
}

const NOTHING_PLAYED: PlayedTries = { request: null, done: 0, report: null, isCancelled: false, error: null };
const runners = new WeakMap<Page, TriesRunner>();

/**
 * Simulates the page's remedies on a spare engine. That engine is kept for as long as the comparison exists, since it caches the run at the
 * moment where the remedies diverge, and each remedy's result.
 */
export class TriesRunner {
  readonly store = createStore(() => NOTHING_PLAYED);
  private lent: { readonly engine: SpareEngine; readonly owner: AbortController } | null = null;
  /** Set from a request for remedies until they have been added, so that the request outlasts Cancel. */
  search: SearchScope | undefined;
  /** The counts of the last search for remedies. They still hold once the remedies that it found have been saved in the comparison. */
  private searched: { readonly fork: unknown; readonly counts: SearchCounts } | null = null;
  private readonly looks = new Map<string, number>();
  private current: { readonly request: TriesRequest; ended?: Promise<void> } | null = null;

  static of(page: Page): TriesRunner {
    const runner = runners.get(page) ?? new TriesRunner(page);
    runners.set(page, runner);
    return runner;
  }

  private constructor(private readonly page: Page) {
    page.store.subscribe(({ history }) => {
      if (history?.tries !== undefined || this.lent === null) return;
      [this.search, this.searched] = [undefined, null];
      this.giveBack();
      this.store.setState(NOTHING_PLAYED);
    });
  }

  /** Resolves with the report once the request has been played; with null if it has failed, or was cancelled or replaced. */
  async play(tries: TriesRequest): Promise<TriesReport | null> {
    const request = { ...tries, search: this.search };
    if (!isDeepEqual(this.current?.request, request)) {
      this.current = { request };
      this.current.ended = this.work(this.current);
    }
    const job = this.current;
    await job?.ended;
    return job === this.current ? this.store.getState().report : null;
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
    this.current = null;
    this.store.setState({ isCancelled: true });
  }

  private async work(job: { readonly request: TriesRequest }): Promise<void> {
    const owner = new AbortController();
    this.lent ??= { engine: this.page.startSpareEngine(owner.signal), owner };
    const { engine } = this.lent;
    const { request } = job;
    this.store.setState({ done: 0, isCancelled: false, error: null });
    while (this.store.getState().done < 1) {
      const reply = await engine.tries(request, BUDGET_MS).catch((error: Error) => fail(error.message));
      if (this.current !== job) return;
      if (!reply.ok) {
        this.giveBack();
        return this.store.setState({ ...NOTHING_PLAYED, error: reply.error });
      }
      const { done, report } = reply.value;
      this.store.setState({ request, done, report: report && this.withCounts(report, request) });
    }
  }

  private withCounts(report: TriesReport, { scenario, at, toggled }: TriesRequest): TriesReport {
    const fork = [scenario, at, toggled];
    if (report.search !== null) this.searched = { fork, counts: report.search };
    return this.searched && isDeepEqual(this.searched.fork, fork)
      ? { ...report, search: this.searched.counts }
      : report;
  }

  private giveBack(): void {
    this.lent?.owner.abort();
    this.lent = null;
    this.current = null;
  }
}
