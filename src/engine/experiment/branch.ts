import type { ExperimentFigures, ReadClientFigures } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import type { Run } from '../run/run.ts';
import { ReadsMeter } from '../reads/index.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';

/** A copy of a run that continues independently. No checks run on it; only its journal and its metrics are kept. */
export class RunBranch {
  readonly journal: WriteAndLagJournal;
  private readonly reads: ReadsMeter | null;
  /** The metrics of the read clients at each sample; they are measured only at samples. */
  private readonly readers: { readonly at: SimTime; readonly figures: readonly ReadClientFigures[] }[] = [];

  /** `journal` belongs to the run that was copied. Metrics are counted from the time `from`. */
  constructor(
    readonly run: Run,
    journal: WriteAndLagJournal,
    private readonly from: SimTime,
    onRecord: (record: TraceRecord) => void,
  ) {
    this.journal = journal.branch(run);
    this.reads = hasReadWorkloads(run.scenario) ? new ReadsMeter(run) : null;
    this.sample();
    run.observe(this.journal.meter);
    run.observe(this.journal);
    run.observe({ onRecord });
  }

  /** Handles at most `itemsMax` queue items towards `until`. Returns true once the run has reached that time, or has ended. */
  advance(until: SimTime, itemsMax: number): boolean {
    return this.run.advance(until, itemsMax) < itemsMax;
  }

  sample(): void {
    this.journal.meter.sample(this.run);
    if (this.reads !== null) this.readers.push({ at: this.run.world.now, figures: this.reads.sample() });
  }

  /** Returns the metrics from the start of the branch up to `at`, a time that the branch has passed. */
  figuresAt(at: SimTime): ExperimentFigures {
    const { run, from } = this;
    const readers = this.readers.findLast((sample) => sample.at <= at)?.figures;
    return {
      ...this.journal.meter.figures(run, from, Math.min(at, run.world.now)),
      ...(readers && { readers }),
    };
  }
}
