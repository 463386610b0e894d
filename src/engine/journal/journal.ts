import { hasWriteFailed, latencyOf } from '../../model/journal.ts';
import type { ReplicatedRow, WriteAndLagWindow, WriteRow } from '../../model/journal.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { WriteEvent } from '../outcome/service.ts';
import type { Run, RunObserver } from '../run/run.ts';
import { WriteLog } from './write-log.ts';
import type { RunPosition } from './write-log.ts';
import type { ReadHistory } from '../reads/history.ts';
import { RunMeter } from '../figures/meter.ts';
import { computeFigures } from '../../model/figure-table.ts';
import type { LagSampleRef, LagWaterfall, WriteId } from '../../model/waterfall.ts';
import type { Disruption } from '../../model/disruption.ts';
import type { CheckpointAgeLog } from '../figures/age-log.ts';
import { lagBreakdownRows } from '../waterfall/lag.ts';
import { WaitCauseLog } from './cause-log.ts';
import type { WaitCauseTrack } from './cause-log.ts';
import { outagesOf, lagSpikesOf, withEndsOfCauses } from './disruptions.ts';
import { slowestWritesCurve } from './slowest.ts';

/** With more writes than this, the chart gets only a sample of them. More dots would merge into a band anyway. */
const WRITES_SHOWN = 500;
const WAITERS_SHOWN = 150;
/** The chart's line of the slowest writes has a point every `everyUs`, and in a zoomed chart at least `points` points. */
const SLOWEST_SAMPLING = { everyUs: 250_000, points: 4 };
/** How many of the newest rows copied to a target are kept: from this many to twice as many. The page draws each only briefly. */
const COPIES_KEPT = 4_000;
const COPIES_SHOWN = 12;

type Numbered<T> = T & { readonly n: TraceRecord['n'] };

/**
 * Records what clients and changefeeds experienced, write by write and checkpoint by checkpoint. The trace cannot serve for this: it keeps
 * only its newest records, which a busy run fills in a tenth of a second.
 */
export class WriteAndLagJournal implements RunObserver {
  readonly causes = new WaitCauseLog();
  private copies: Numbered<ReplicatedRow>[] = [];
  private splits: Numbered<{ readonly at: SimTime; readonly key: string }>[] = [];

  constructor(
    readonly waitsUs: number,
    /** The journal only reads the meter, which must observe the run itself. */
    readonly meter: RunMeter,
    /** The history of reads; null in a run without read clients, and in a copy of the run that continues independently. */
    readonly reads: ReadHistory | null = null,
    readonly writes = new WriteLog(),
  ) {}

  onWrite(event: WriteEvent): void {
    this.writes.noteWrite(event);
  }

  onRecord(record: TraceRecord): void {
    const { n, at, by, event } = record;
    this.writes.note(record);
    if (event.kind === 'region.split-proposed') this.splits.push({ n, at, key: event.splitKey });
    if (event.kind !== 'sink.wrote') return;
    this.copies.push({ n, at, process: by, key: event.key });
    if (this.copies.length > 2 * COPIES_KEPT) this.copies = this.copies.slice(-COPIES_KEPT);
  }

  /** Records the reads and the causes of waits; call after each of the run's samples. It is not called for a copy of the run. */
  sample(run: Run): void {
    this.reads?.sample(run);
    this.causes.sample(run, this.meter);
  }

  /** Discards everything beyond the run's current position. */
  truncate(run: Run): void {
    const length = run.world.traceLength;
    this.writes.truncate(placeOf(run));
    this.meter.truncate(run);
    this.reads?.truncate(run.sampledAt);
    this.causes.truncate(run.sampledAt);
    this.copies = this.copies.filter(({ n }) => n < length);
    this.splits = this.splits.filter(({ n }) => n < length);
  }

  /** Returns a journal for a copy of the run at an earlier position, with the writes that were under way then. */
  branch(run: Run): WriteAndLagJournal {
    return new WriteAndLagJournal(
      this.waitsUs,
      new RunMeter(run, this.meter),
      null,
      this.writes.branch(placeOf(run)),
    );
  }

  /**
   * Returns the write whose latency is the metric `slowestWriteMs`. It also searches the meter's slow writes, because the write log drops
   * old ones.
   */
  slowestWrite(from: SimTime, to: SimTime): WriteId | null {
    const counts = (write: WriteRow) =>
      (write.until !== null && !hasWriteFailed(write)) || latencyOf(write, to) > this.waitsUs;
    const slowWrites = this.meter.writes
      .waitsBetween(from, to)
      .map((wait) => ({ request: wait.request, at: wait.from, until: wait.to }));
    const [slowest] = [
      ...this.writes.between(from, to).filter(counts),
      ...slowWrites.filter((write) => latencyOf(write, to) > this.waitsUs),
    ].sort((a, b) => latencyOf(b, to) - latencyOf(a, to));
    return slowest === undefined ? null : { request: slowest.request, at: slowest.at };
  }

  /** Returns when the lag was worst for the changefeed or view `only`, or for any if `only` is null. */
  worstLag(from: SimTime, to: SimTime, only: string | null): LagSampleRef | null {
    const logs = [...this.meter.measuredLags(from, to), ...this.meter.views];
    const [worst] = logs
      .flatMap(([id, log]) =>
        id === (only ?? id) ? log.peaksAndPresent(from, to).map((peak) => ({ id, ...peak })) : [],
      )
      .sort((a, b) => b.us - a.us);
    return worst === undefined ? null : { id: worst.id, at: worst.at };
  }

  /** Returns the breakdown of a lag by cause; null if the changefeed or view did not exist at that time. */
  lagWaterfall({ id, at }: LagSampleRef): LagWaterfall | null {
    for (const track of this.causes.tracks) {
      const lagUs = track.id === id ? (this.lagOf(track)?.ageAt(at) ?? null) : null;
      if (lagUs !== null)
        return {
          id,
          at,
          of: track.of === 'view' ? 'view' : 'changefeed',
          us: lagUs,
          rows: lagBreakdownRows(track, at, lagUs),
        };
    }
    return null;
  }

  costs(from: SimTime, to: SimTime): Disruption[] {
    return this.causes.tracks.flatMap((track) => {
      const log = this.lagOf(track);
      const costs = log === undefined ? outagesOf(track, from, to) : lagSpikesOf(track, log, from, to);
      return costs.map((cost) => withEndsOfCauses(cost, track));
    });
  }

  /** Returns the recorded writes, lags and disruptions of a time range. The metrics and disruptions count from `shownFrom`. */
  window(run: Run, from: SimTime, to: SimTime, shownFrom = from): WriteAndLagWindow {
    const { writeP50Ms, failedWrites } = computeFigures(
      this.meter.stretch(run, shownFrom, Math.min(to, run.world.now)),
    );
    const writes = this.writes.between(from, to);
    // The length of the chart's visible range. Only the page passes a `shownFrom` later than `from`; other callers draw no chart.
    const shownUs = shownFrom > from ? to - shownFrom : Infinity;
    const copyCount = this.copies.findLastIndex(({ at }) => at <= to) + 1;
    return {
      to,
      waitsUs: this.waitsUs,
      ...sampleOf(writes, { from: shownFrom, to }, this.waitsUs),
      keptFrom: this.writes.keptFrom,
      figures: { writeP50Ms, failedWrites },
      slowest: slowestWritesCurve(
        writes.filter((write) => !hasWriteFailed(write) || latencyOf(write, to) > this.waitsUs),
        SLOWEST_SAMPLING.everyUs / strideFor(SLOWEST_SAMPLING.points * SLOWEST_SAMPLING.everyUs, shownUs),
      ),
      lags: this.meter.curves(from, to),
      costs: this.costs(shownFrom, to),
      copies: this.copies.slice(Math.max(0, copyCount - COPIES_SHOWN), copyCount),
      splitKeys: this.splits.flatMap(({ at, key }) => (at <= to ? [key] : [])),
      ...(this.reads && { readers: this.reads.between(from, to) }),
    };
  }

  private lagOf({ of, id }: WaitCauseTrack): CheckpointAgeLog | undefined {
    if (of === 'view') return this.meter.views.get(id);
    return of === 'changefeed' ? this.meter.changefeeds.get(id) : undefined;
  }
}

function placeOf({ world, watch }: Run): RunPosition {
  return { records: world.traceLength, writes: watch.service.events };
}

function sampleOf(
  writes: readonly WriteRow[],
  { from: shownFrom, to: now }: TimeRange,
  waitsUs: number,
): Pick<WriteAndLagWindow, 'writes' | 'isSample'> {
  if (writes.length <= WRITES_SHOWN) return { writes, isSample: false };
  const waits = (write: WriteRow): boolean => latencyOf(write, now) > waitsUs;
  const isShown = ({ until }: WriteRow) => (until ?? now) >= shownFrom;
  const everyWaiter = strideFor(writes.filter(waits).length, WAITERS_SHOWN);
  const baseStride = strideFor(writes.length, WRITES_SHOWN);
  // Sample the writes in the chart's visible range more densely: a zoomed chart has room for more of them.
  const everyShown = Math.min(baseStride, strideFor(2 * writes.filter(isShown).length, WRITES_SHOWN));
  const strideOf = (write: WriteRow) => {
    if (waits(write)) return everyWaiter;
    return isShown(write) ? everyShown : baseStride;
  };
  // Sample by a hash of each write's start, not by its index, so that a write stays in the sample while the window slides.
  return {
    writes: writes.filter((write) => hashOf(write) % strideOf(write) === 0),
    isSample: everyWaiter > 1,
  };
}

/**
 * Returns the sampling stride that reduces `count` to at most `wanted`. It is a power of two, so that a sparser sample is a subset of a
 * denser one.
 */
function strideFor(count: number, wanted: number): number {
  let stride = 1;
  while (count / stride > wanted) stride *= 2;
  return stride;
}

function hashOf({ request, at }: WriteRow): number {
  return Math.imul(request + at, 0x9e3779b1) >>> 12;
}
