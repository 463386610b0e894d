import type { WriteReplicationProgress } from '../../model/experiment.ts';
import type { RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import type { Run } from '../run/run.ts';
import { RunBranch } from './branch.ts';
import { firstChangefeedOf, WriteStepTracker } from './write-steps.ts';

/** A write is followed for at most this many election timeouts. One that the checkpoint has not passed by then is not a typical example. */
const FOLLOWED_ELECTIONS = 4;

/** Runs a copy ahead, and follows the first put that is requested after `from` and reaches a Region. */
export class NextWriteLookahead {
  private readonly branch: RunBranch;
  private readonly puts = new Map<number, string>();
  private request = 0;

  private steps: WriteStepTracker | null = null;

  constructor(
    run: Run,
    journal: WriteAndLagJournal,
    private readonly from: SimTime,
    private readonly region: RegionId,
  ) {
    this.branch = new RunBranch(run, journal, from, (record) => this.note(record));
  }

  /** Handles at most `itemsMax` items. Returns true once the write is checkpointed, or has been followed for long enough. */
  advance(itemsMax: number): boolean {
    return (
      (this.steps?.found.checkpointedAt ?? null) !== null ||
      this.branch.advance(
        this.from + FOLLOWED_ELECTIONS * this.branch.run.watch.thresholds.electionUs,
        itemsMax,
      )
    );
  }

  /** The write that was followed, with its steps; null if no put reached the Region. */
  get followed(): WriteReplicationProgress | null {
    const writes = this.branch.journal.writes.between(this.from, Infinity);
    const write = writes.find(({ request }) => request === this.request);
    return write === undefined || this.steps === null ? null : { write, ...this.steps.found };
  }

  private note(record: TraceRecord): void {
    if (this.steps === null) this.choose(record);
    else this.steps.note(record);
  }

  /** Waits for the first put that gets its timestamp in the Region. */
  private choose({ at, event }: TraceRecord): void {
    if (at <= this.from) return;
    if (event.kind === 'client.invoked' && event.op === 'put') this.puts.set(event.request, event.key);
    if (event.kind !== 'raw.stamped' || event.region !== this.region) return;
    const key = this.puts.get(event.request);
    if (key === undefined) return;
    this.request = event.request;
    this.steps = new WriteStepTracker(event, at, key, firstChangefeedOf(this.branch.run));
  }
}
