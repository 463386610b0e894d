import type { Figures, ReaderFigures } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Journal } from '../journal/journal.ts';
import type { Run } from '../run/run.ts';
import { ReadsMeter } from '../reads/index.ts';
import { hasReaders } from '../../scenario/workloads/traits.ts';

/** A copy of a run that goes its own way. Nobody judges it; only its journal and its figures are kept. */
export class Branch {
  readonly journal: Journal;
  private readonly reads: ReadsMeter | null;
  /** Readers are measured only at samples. */
  private readonly readers: { readonly at: SimTime; readonly figures: readonly ReaderFigures[] }[] = [];

  /** `journal` is the one of the run that was copied, and figures count from `from`. */
  constructor(
    readonly run: Run,
    journal: Journal,
    private readonly from: SimTime,
    onRecord: (record: TraceRecord) => void,
  ) {
    this.journal = journal.branch(run);
    this.journal.follow(run);
    this.reads = hasReaders(run.scenario) ? new ReadsMeter(run) : null;
    this.sample();
    run.listener = (record) => {
      this.journal.note(record);
      onRecord(record);
    };
  }

  /** Runs at most `itemsMax` items towards `until`; true once it is there, or has ended. */
  advance(until: SimTime, itemsMax: number): boolean {
    return this.run.advance(until, itemsMax) < itemsMax;
  }

  sample(): void {
    this.journal.meter.sample(this.run);
    if (this.reads !== null) this.readers.push({ at: this.run.world.now, figures: this.reads.sample() });
  }

  /** Up to a moment that it has passed. */
  figuresAt(at: SimTime): Figures {
    const { run, from } = this;
    const readers = this.readers.findLast((sample) => sample.at <= at)?.figures;
    return {
      ...this.journal.meter.figures(run, from, Math.min(at, run.world.now)),
      ...(readers && { readers }),
    };
  }
}
