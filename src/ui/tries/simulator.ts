import { fail, messageOf, type Result } from '../../base/result.ts';
import { untilDone } from '../../jobs/until-done.ts';
import type { SearchScope, TriesProgress, TriesReport } from '../../model/tries.ts';
import type { TriesRequest } from '../../scenario/document/tries.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import type { Page } from '../state/page.ts';

/** The worker's time budget per call: short enough that the progress moves and Cancel is noticed. */
const BUDGET_MS = 150;

/**
 * Simulates mitigations on a spare engine. The engine outlasts a cancelled job, since it caches the run at the branch point and each
 * mitigation's result.
 */
export class TriesSimulator {
  private engine: SpareEngine | null = null;

  constructor(
    private readonly page: Pick<Page, 'startSpareEngine'>,
    private readonly onProgress: (request: TriesRequest, progress: TriesProgress) => void,
  ) {}

  /** Ranks the request's mitigations. Fails if the run cannot be built, the worker crashes, or `signal` is aborted. */
  async play(request: TriesRequest, signal: AbortSignal): Promise<Result<TriesReport>> {
    this.engine ??= this.page.startSpareEngine(new AbortController().signal);
    const { engine } = this;
    const report = await untilDone(
      () => engine.tries(request, BUDGET_MS),
      signal,
      (progress) => this.onProgress(request, progress),
    ).catch((error: unknown) => fail(messageOf(error)));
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
