import { lastIndexWhere } from '../../base/bisect.ts';
import type { LagStats } from '../../model/figure-table.ts';
import { lagAt } from '../../model/journal.ts';
import type { Checkpoint, LagCurve, LagPoint } from '../../model/journal.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';

/** The timestamp that a checkpoint, a view or a recovery point has reached, and its age. `ts` is TS_ZERO before its first step. */
export type TsWithAge = Pick<Checkpoint, 'ts' | 'ageUs'>;

interface Step {
  readonly at: SimTime;
  /** The checkpoint's timestamp and age after this advance; null if the changefeed or view ceased to exist. */
  readonly checkpoint: Checkpoint | null;
}

/** The number of steps in a changefeed's start-up: its creation, its start ts, and the first resolved ts. */
const START_STEPS = 3;

/** The most samples taken of a time range; a longer range is sampled less often. */
const SAMPLES_MAX = 4_096;
/** A checkpoint no later than this still counts as the start ts: the first checkpoints stay there, or at a barrier just above it. */
const START_TS_TOLERANCE_US = 100 * US_PER_MS;

/**
 * Logs every advance of a checkpoint, a view or a recovery point. Between advances the age grows with time, so it can be computed for any
 * moment.
 */
export class CheckpointAgeLog {
  constructor(
    private steps: Step[] = [],
    /** When the start-up of the changefeed or view was first seen to be late or held up by a failure; Infinity if never. */
    private delayedAt: SimTime = Infinity,
  ) {}

  /** Logs a checkpoint's timestamp and age at `at`, unless the age has merely grown with time. A jump of PD's clock is logged too. */
  note(at: SimTime, reached: TsWithAge | null): void {
    const { steps } = this;
    const last = steps.at(-1)?.checkpoint ?? null;
    if (reached === null) {
      if (last !== null) steps.push({ at, checkpoint: null });
      return;
    }
    const { ts, ageUs } = reached;
    if (ts === last?.ts && Math.abs(ageUs - lagAt(last, at)) < US_PER_MS) return;
    steps.push({ at, checkpoint: { at, ts, ageUs } });
  }

  /** When the checkpoint first had a timestamp; Infinity if it has had none. */
  get startedAt(): SimTime {
    return (
      this.steps.find(({ checkpoint }) => checkpoint !== null && checkpoint.ts !== TS_ZERO)?.at ?? Infinity
    );
  }

  /**
   * True if the checkpoint has not yet begun to advance regularly by `until` (or by its own end): it has made only its start-up advances,
   * and has stood still for most of its life. A stall after regular advances does not count.
   */
  isInFirstPeriod(until: SimTime): boolean {
    const steps = this.steps.slice(0, this.indexAt(until) + 1);
    const end = steps.at(-1)?.checkpoint === null ? (steps.pop()?.at ?? until) : until;
    const [first, last] = [steps[0], steps.at(-1)];
    if (first === undefined || last === undefined || steps.length > START_STEPS) return false;
    return end - last.at > last.at - first.at;
  }

  /** True if the checkpoint has existed since the run began, is still at its start ts, and has not been delayed so far. */
  get isStartingOnTime(): boolean {
    return this.delayedAt === Infinity && this.steps[0]?.at === 0 && !this.steps.some(hasLeftStart);
  }

  noteDelayedStart(at: SimTime): void {
    this.delayedAt = at;
  }

  /**
   * Returns the lag log without the initial wait for the first checkpoint, which every run has. The wait is kept if the start was delayed,
   * or if a second checkpoint has not come by `to`.
   */
  withoutUsualStart(to: SimTime): CheckpointAgeLog {
    const { steps } = this;
    if (this.delayedAt !== Infinity || steps[0]?.at !== 0) return this;
    const first = steps.findIndex(hasLeftStart);
    const next = steps[first + 1];
    return first >= 0 && next?.checkpoint && next.at <= to ? new CheckpointAgeLog(steps.slice(first)) : this;
  }

  /** The age at `at`, in µs; null before the changefeed or view exists, and after its end. */
  ageAt(at: SimTime): number | null {
    const checkpoint = this.steps[this.indexAt(at)]?.checkpoint ?? null;
    return checkpoint && lagAt(checkpoint, at);
  }

  worst(from: SimTime, to: SimTime): number | null {
    if (from > to) return null;
    return maxIgnoringNulls([this.ageAt(to), ...this.peaks(from, to)]);
  }

  /** The median of the checkpoint's ages just before each of its advances in the time range. */
  medianPeak(from: SimTime, to: SimTime): number | null {
    const peaks = this.peaks(from, to).sort((a, b) => a - b);
    return peaks[Math.floor(peaks.length / 2)] ?? null;
  }

  /**
   * Returns the lag curve in a range, plus the last point before `from` so that the line enters a chart from the side. Null if the log has
   * no step by `to`.
   */
  curve(from: SimTime, to: SimTime): Omit<LagCurve, 'changefeed'> | null {
    const { steps } = this;
    const end = this.indexAt(to);
    if (end < 0) return null;
    const points: LagPoint[] = [];
    for (let i = end; i >= 0 && (points.at(-1)?.at ?? Infinity) >= from; i--) {
      const { at, checkpoint } = steps[i] as Step;
      const previousCheckpoint = steps[i - 1]?.checkpoint ?? checkpoint;
      if (previousCheckpoint !== null) points.push({ at, us: lagAt(previousCheckpoint, at) });
    }
    return { points: points.reverse(), checkpoint: steps[end]?.checkpoint ?? null };
  }

  /** Returns the checkpoint's age just before each of its advances after `from`, and at `to`. `ageAt` gives the same ages for these moments. */
  peaksAndPresent(from: SimTime, to: SimTime): LagPoint[] {
    const timesBeforeSteps =
      this.curve(from, to)?.points.flatMap(({ at }) => (at > from ? at - 1 : [])) ?? [];
    return [...timesBeforeSteps, to].flatMap((at) => {
      const ageUs = this.ageAt(at);
      return ageUs === null ? [] : { at, us: ageUs };
    });
  }

  /** Returns the advances in a range, after the last one before it. */
  stepsBetween(from: SimTime, to: SimTime): readonly Step[] {
    return this.steps.slice(Math.max(0, this.indexAt(from)), this.indexAt(to) + 1);
  }

  /** Returns a copy of the log with the steps up to `at`. */
  upTo(at: SimTime): CheckpointAgeLog {
    return new CheckpointAgeLog(
      this.steps.slice(0, this.indexAt(at) + 1),
      this.delayedAt <= at ? this.delayedAt : Infinity,
    );
  }

  private peaks(from: SimTime, to: SimTime): number[] {
    return this.curve(from, to)?.points.flatMap(({ at, us }) => (at > from ? us : [])) ?? [];
  }

  private indexAt(at: SimTime): number {
    return lastIndexWhere(this.steps, (step) => step.at <= at);
  }
}

/** Returns the current, worst and median lag over a time range, taking the largest lag among `logs` at each moment. */
export function lagStatsOf(logs: readonly CheckpointAgeLog[], from: SimTime, to: SimTime): LagStats {
  const sortedLags = worstLagSamples(logs, from, to)
    .map(({ us }) => us)
    .sort((a, b) => a - b);
  return {
    presentUs: maxIgnoringNulls(logs.map((log) => log.ageAt(to))),
    worstUs: maxIgnoringNulls(logs.map((log) => log.worst(from, to))),
    medianUs: sortedLags[Math.floor(sortedLags.length / 2)] ?? null,
  };
}

/** Samples the worst lag among all `logs`: at the run's sampling interval, or at longer intervals over a long range. */
export function worstLagSamples(logs: readonly CheckpointAgeLog[], from: SimTime, to: SimTime): LagPoint[] {
  const intervalUs = Math.max(SAMPLE_INTERVAL_US, Math.ceil((to - from) / SAMPLES_MAX));
  const samples: LagPoint[] = [];
  for (let at = (Math.floor(from / intervalUs) + 1) * intervalUs; at <= to; at += intervalUs) {
    const worstAgeUs = maxIgnoringNulls(logs.map((log) => log.ageAt(at)));
    if (worstAgeUs !== null) samples.push({ at, us: worstAgeUs });
  }
  return samples;
}

export function maxIgnoringNulls(values: readonly (number | null)[]): number | null {
  return values.reduce((most, each) => (each === null ? most : Math.max(each, most ?? each)), null);
}

function hasLeftStart({ at, checkpoint }: Step): boolean {
  return checkpoint !== null && at - checkpoint.ageUs > START_TS_TOLERANCE_US;
}
