import type { RangeMeasurements } from '../../model/figure-table.ts';
import { isAnswer } from '../../model/request.ts';
import type { SimTime } from '../../model/time.ts';
import type { WriteEvent } from '../outcome/service.ts';
import type { Run } from '../run/run.ts';
import { SketchedTimeSeries } from './observations.ts';

/** A write that took longer than the network distances explain. `n` is the sequence number of the event that ended it. */
interface Wait {
  readonly n: WriteEvent['n'];
  readonly request: number;
  readonly from: SimTime;
  readonly to: SimTime;
  readonly isAnswered: boolean;
}

/** How and when each write ended. */
export class WriteTally {
  /** The latencies of the answered writes that were not slow, at the times when they ended. */
  readonly quick = new SketchedTimeSeries();
  readonly failed = new SketchedTimeSeries();
  private readonly retried = new SketchedTimeSeries();
  private readonly aborted = new SketchedTimeSeries();
  private waits: Wait[] = [];
  private events = 0;

  constructor(private readonly waitsUs: number) {}

  /** Counts a write event. Events that a replay repeats are ignored. */
  note(event: WriteEvent): void {
    const { n, at, request } = event;
    if (n < this.events) return;
    this.events = n + 1;
    if (event.is === 'retried') this.retried.add(at);
    if (event.is === 'restarted') this.aborted.add(at);
    if (event.is !== 'ended') return;
    const { how, tookUs } = event;
    const isAnswered = isAnswer(how);
    if (how === 'aborted') this.aborted.add(at);
    if (!isAnswered) this.failed.add(at);
    if (tookUs > this.waitsUs) this.waits.push({ n, request, from: at - tookUs, to: at, isAnswered });
    else if (isAnswered) this.quick.add(at, tookUs);
  }

  /** Returns the write counts and latencies of a range, and when its first and last write were answered. `run` must be at `to` or later. */
  between(run: Run, from: SimTime, to: SimTime) {
    const quick = this.quick.between(from, to);
    const endedWaits = this.waits.filter((wait) => wait.to >= from && wait.to <= to);
    const answeredWaits = endedWaits.filter(({ isAnswered }) => isAnswered);
    const pendingAgesUs = this.agesAt(to, run);
    const latency = quick.sketch.clone();
    for (const waitUs of [...endedWaits.map((wait) => wait.to - wait.from), ...pendingAgesUs])
      latency.add(waitUs);
    const writes: RangeMeasurements['writes'] = {
      quick: quick.sketch,
      latency,
      answered: quick.sketch.count + answeredWaits.length,
      failed: this.failed.between(from, to).sketch.count,
      waiting: pendingAgesUs.length,
      retried: this.retried.between(from, to).sketch.count,
      abortedAttempts: this.aborted.between(from, to).sketch.count,
    };
    return {
      writes,
      firstAnswerAt: Math.min(quick.from, answeredWaits[0]?.to ?? to),
      lastAnswerAt: Math.max(quick.to, answeredWaits.at(-1)?.to ?? from),
    };
  }

  isExact(from: SimTime, to: SimTime): boolean {
    return [this.quick, this.failed, this.aborted].every((each) => each.isExact(from, to));
  }

  /** Returns the slow writes that ended at or after `from`, and had begun by `to`. */
  waitsBetween(from: SimTime, to: SimTime): readonly Wait[] {
    return this.waits.filter((wait) => wait.to >= from && wait.from <= to);
  }

  /** When the last slow write in the range was answered; null if none was. */
  waitEndedAt(from: SimTime, to: SimTime): SimTime | null {
    return this.waits.findLast((wait) => wait.isAnswered && wait.to >= from && wait.to <= to)?.to ?? null;
  }

  truncate({ world: { now }, watch }: Run): void {
    this.events = watch.service.events;
    for (const each of [this.quick, this.failed, this.retried, this.aborted]) each.truncate(now);
    this.waits = this.waits.filter(({ n }) => n < this.events);
  }

  /** Returns the ages of the slow writes that were waiting at `at`. Each has either ended since, or is still open in the run. */
  private agesAt(at: SimTime, { watch: { service } }: Run): number[] {
    const endedSince = this.waits.filter(({ n, to }) => to > at && n < service.events);
    return [...endedSince.map(({ from }) => at - from), ...service.ages(at)].filter(
      (us) => us > this.waitsUs,
    );
  }
}
