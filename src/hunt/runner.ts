import type { HuntJobResult, HuntJob, TrialResult, HuntJobExecutor, StopFlag } from './job.ts';

/** The number of trials that are planned at once. It must not depend on the number of workers, or the hunt's result would. */
export const TRIALS_PER_ROUND = 16;

/** Runs a hunt's jobs and passes the answers on in the order of the jobs, so that nothing depends on which worker was faster. */
export class HuntJobRunner {
  /** Why a job's cluster could not be built; null if all could. */
  problem: string | null = null;
  private abandoned = false;

  constructor(
    private readonly runJobs: HuntJobExecutor,
    private readonly stop: StopFlag,
  ) {}

  /** True once no more jobs are run: the hunt was stopped, answers went missing, or a cluster could not be built. */
  get halted(): boolean {
    return this.stop.aborted || this.abandoned || this.problem !== null;
  }

  /** Runs the jobs, and calls `onPlayed` with each result in order. If `onPlayed` returns false, the remaining jobs are dropped. */
  async each(
    jobs: readonly HuntJob[],
    onPlayed: (played: TrialResult, index: number) => boolean,
  ): Promise<void> {
    if (this.halted || jobs.length === 0) return;
    const pendingResults = new Map<number, HuntJobResult>();
    let nextResultIndex = 0;
    let wantsMoreResults = true;
    await this.runJobs(jobs, (answer, index) => {
      pendingResults.set(index, answer);
      for (
        let next = pendingResults.get(nextResultIndex);
        next !== undefined && wantsMoreResults;
        next = pendingResults.get(nextResultIndex)
      ) {
        if (next.ok) wantsMoreResults = onPlayed(next.value, nextResultIndex++);
        else this.problem = next.error;
        wantsMoreResults &&= !this.halted;
      }
      return wantsMoreResults && !this.halted;
    });
    if (wantsMoreResults && nextResultIndex < jobs.length) this.abandoned = true;
    wantsMoreResults = false;
  }
}
