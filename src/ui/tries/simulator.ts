import { fail, messageOf, type Result } from '../../base/result.ts';
import { untilDone } from '../../jobs/until-done.ts';
import { WorkAhead } from '../../jobs/work-ahead.ts';
import type { SearchScope, TriesProgress, TriesReport, TryRun } from '../../model/tries.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import type { Page } from '../state/page.ts';

/** The worker's time budget per call: short enough that the progress moves and Cancel is noticed. */
const BUDGET_MS = 150;
/** The most workers for one search. Each holds its own copy of the run, and a search rarely has enough runs at once for more. */
const SEARCH_WORKERS_MAX = 8;

/**
 * Simulates mitigations on a spare engine. The engine outlasts a cancelled job, since it caches the run at the branch point and each
 * mitigation's result. During a search, further engines simulate candidates on the other cores.
 */
export class TriesSimulator {
  private engine: SpareEngine | null = null;

  constructor(
    private readonly page: Pick<Page, 'startSpareEngine' | 'cores'>,
    private readonly onProgress: (request: TriesRequest, progress: TriesProgress) => void,
  ) {}

  /** Ranks the request's mitigations. Fails if the run cannot be built, the worker crashes, or `signal` is aborted. */
  async play(request: TriesRequest, signal: AbortSignal): Promise<Result<TriesReport>> {
    this.engine ??= this.page.startSpareEngine(new AbortController().signal);
    const { engine } = this;
    const end = new AbortController();
    const ahead = new WorkAhead({
      lend: (owner) => this.page.startSpareEngine(owner),
      size: request.search === undefined ? 0 : Math.min(SEARCH_WORKERS_MAX, this.page.cores()) - 1,
      signal: AbortSignal.any([signal, end.signal]),
      warmUp: (assistant) => assistant.assistTries(request),
      call: (assistant, run: TryRun) => assistant.assistTries(request, run),
    });
    const report = await untilDone(
      () => engine.tries(request, BUDGET_MS, ahead.takeResults()),
      signal,
      ({ upcoming, ...progress }) => {
        ahead.expect(upcoming);
        this.onProgress(request, progress);
      },
    ).catch((error: unknown) => fail(messageOf(error)));
    end.abort();
    if (!report.ok && !signal.aborted) this.close();
    return report;
  }

  /** Like `play`, but also searches for further mitigations. The report lists the best ones, and counts the rest. */
  search(request: TriesRequest, scope: SearchScope, signal: AbortSignal): Promise<Result<TriesReport>> {
    return this.play({ ...request, search: scope }, signal);
  }

  /** Gives the engine back, with what it has cached. */
  close(): void {
    this.engine?.close();
    this.engine = null;
  }
}
