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
    const waiting = new Map<number, HuntJobResult>();
    let heard = 0;
    let wanted = true;
    await this.runJobs(jobs, (answer, index) => {
      waiting.set(index, answer);
      for (let next = waiting.get(heard); next !== undefined && wanted; next = waiting.get(heard)) {
        if (next.ok) wanted = onPlayed(next.value, heard++);
        else this.problem = next.error;
        wanted &&= !this.halted;
      }
      return wanted && !this.halted;
    });
    if (wanted && heard < jobs.length) this.abandoned = true;
    wanted = false;
  }
}
