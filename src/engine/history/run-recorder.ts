import type { TraceRecord } from '../../model/trace.ts';
import { slowWriteThresholdUs } from '../../scenario/document/distances.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import type { RunMeter } from '../figures/meter.ts';
import { WriteAndLagJournal } from '../journal/journal.ts';
import type { WriteEvent } from '../outcome/service.ts';
import { ReadHistory } from '../reads/index.ts';
import type { Run, RunObserver } from '../run/run.ts';
import { TrackRecorder } from '../tracks/recorder.ts';

/**
 * Records a run's past for the chart, the Timeline and the incident report. It ignores whatever a replay repeats, so it can stay attached
 * across seeks.
 */
export class RunRecorder implements RunObserver {
  readonly journal: WriteAndLagJournal;
  readonly tracks = new TrackRecorder();
  private traceLength = 0;

  /** `run` must be at its start, and `meter` must observe it too. */
  constructor({ scenario }: Run, meter: RunMeter) {
    const reads = hasReadWorkloads(scenario) ? new ReadHistory(scenario) : null;
    this.journal = new WriteAndLagJournal(slowWriteThresholdUs(scenario), meter, reads);
  }

  onRecord(record: TraceRecord): void {
    if (record.n < this.traceLength) return;
    this.traceLength = record.n + 1;
    this.journal.onRecord(record);
    this.tracks.onRecord(record);
  }

  onWrite(event: WriteEvent): void {
    this.journal.onWrite(event);
  }

  onSample(run: Run): void {
    this.journal.sample(run);
    this.tracks.onSample(run);
  }

  onStep(run: Run): void {
    this.tracks.onStep(run);
  }

  /** Records what has changed since the last sample. Call only when the run goes no further. */
  finish(run: Run): void {
    this.journal.causes.sample(run, this.journal.meter);
    this.tracks.servers.update(run);
  }

  /** Discards everything beyond the run's current position. */
  truncate(run: Run): void {
    this.traceLength = run.world.traceLength;
    this.journal.truncate(run);
    this.tracks.truncate(run);
  }
}
