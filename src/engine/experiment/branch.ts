import type { Figures } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Journal } from '../journal/journal.ts';
import { Meter } from '../outcome/meter.ts';
import type { Run } from '../run/run.ts';

/** A copy of a run that goes its own way. Nobody judges it; only its journal and its figures are kept. */
export class Branch {
  readonly journal: Journal;
  private readonly meter: Meter;
  private readonly samples: [Figures, ...Figures[]];

  /** `journal` is the one of the run that was copied. */
  constructor(
    readonly run: Run,
    journal: Journal,
    onRecord: (record: TraceRecord) => void = () => undefined,
  ) {
    this.journal = journal.branch(run);
    this.meter = new Meter(run);
    this.samples = [this.meter.baseline()];
    run.onWrite = (event) => {
      this.journal.writes.noteWrite(event);
      this.meter.note(event);
    };
    run.listener = (record) => {
      this.journal.note(record);
      this.meter.observe(record);
      onRecord(record);
    };
  }

  /** Runs at most `itemsMax` items towards `until`; true once it is there, or has ended. */
  advance(until: SimTime, itemsMax: number): boolean {
    return this.run.advance(until, itemsMax) < itemsMax;
  }

  sample(): void {
    this.samples.push(this.meter.sample());
  }

  /** As last sampled by a moment. */
  figuresAt(at: SimTime): Figures {
    return this.samples.findLast((figures) => figures.at <= at) ?? this.samples[0];
  }
}
