import { lastAtOrBelow } from '../../base/bisect.ts';
import type { Age } from '../../model/figure-table.ts';
import { lagAt } from '../../model/journal.ts';
import type { Checkpoint, LagCurve, LagPoint } from '../../model/journal.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { SAMPLE_US } from '../run/rates.ts';

/** The timestamp that a checkpoint, a view or a recovery point has reached, and its age. `ts` is TS_ZERO before its first step. */
export type Reached = Pick<Checkpoint, 'ts' | 'ageUs'>;

interface Step {
  readonly at: SimTime;
  /** Null for the end. */
  readonly checkpoint: Checkpoint | null;
}

/** The steps of starting up: its creation, its start ts, and the first resolved ts. */
const START_STEPS = 3;

/** A longer stretch is sampled less often. */
const SAMPLES_MAX = 4_096;
/** The first checkpoints stay at the start ts, or at a barrier just above it: at most so far into the run. */
export const START_TS_US = 100 * US_PER_MS;

/** Every step of a checkpoint, a view or a recovery point. Between steps its age grows with the time, so it is known at any moment. */
export class AgeLog {
  constructor(
    private steps: Step[] = [],
    /** When its start was first seen to be late, or held up by a failure. */
    private delayedAt: SimTime = Infinity,
  ) {}

  /** Nothing is noted where the age has only grown. A jump of PD's clock is a step too. */
  note(at: SimTime, reached: Reached | null): void {
    const { steps } = this;
    const last = steps.at(-1)?.checkpoint ?? null;
    if (reached === null) {
      if (last !== null) steps.push({ at, checkpoint: null });
      return;
    }
    const { ts, ageUs } = reached;
    if (ts === last?.ts && Math.abs(ageUs - lagAt(last, at)) < US_PER_MS) return;
    // The shorter of the last two gaps, because a stall says nothing about the usual period.
    const periodUs =
      last === null || last.ts === TS_ZERO || last.ts === ts
        ? 0
        : Math.min(at - last.at, last.at - (steps.at(-2)?.at ?? -Infinity));
    steps.push({ at, checkpoint: { at, ts, ageUs, periodUs } });
  }

  /** When it took its first step; Infinity if it has not. */
  get startedAt(): SimTime {
    return (
      this.steps.find(({ checkpoint }) => checkpoint !== null && checkpoint.ts !== TS_ZERO)?.at ?? Infinity
    );
  }

  /**
   * Whether it has only started up by `until` or its own end, and has then waited for most of its life. One that stalls after
   * regular steps has completed a period.
   */
  isInFirstPeriod(until: SimTime): boolean {
    const steps = this.steps.slice(0, this.indexAt(until) + 1);
    const end = steps.at(-1)?.checkpoint === null ? (steps.pop()?.at ?? until) : until;
    const [first, last] = [steps[0], steps.at(-1)];
    if (first === undefined || last === undefined || steps.length > START_STEPS) return false;
    return end - last.at > last.at - first.at;
  }

  /** It has existed since the run began, is still at its start ts, and nothing has delayed it so far. */
  get isStartingOnTime(): boolean {
    return this.delayedAt === Infinity && this.steps[0]?.at === 0 && !this.steps.some(hasLeftStart);
  }

  noteDelayedStart(at: SimTime): void {
    this.delayedAt = at;
  }

  /** Without the wait with which every run begins. The wait stays if it was delayed, or if no whole period has followed it by `to`. */
  withoutUsualStart(to: SimTime): AgeLog {
    const { steps } = this;
    if (this.delayedAt !== Infinity || steps[0]?.at !== 0) return this;
    const first = steps.findIndex(hasLeftStart);
    const next = steps[first + 1];
    return first >= 0 && next?.checkpoint && next.at <= to ? new AgeLog(steps.slice(first)) : this;
  }

  /** Null before it exists, and after its end. */
  ageAt(at: SimTime): number | null {
    const checkpoint = this.steps[this.indexAt(at)]?.checkpoint ?? null;
    return checkpoint && lagAt(checkpoint, at);
  }

  worst(from: SimTime, to: SimTime): number | null {
    if (from > to) return null;
    return greatest([this.ageAt(to), ...this.peaks(from, to)]);
  }

  /** The median of its ages just before each step. */
  medianPeak(from: SimTime, to: SimTime): number | null {
    const peaks = this.peaks(from, to).sort((a, b) => a - b);
    return peaks[Math.floor(peaks.length / 2)] ?? null;
  }

  /** It also has the last point before `from`, so that it enters a chart from the side. Null if it did not exist yet. */
  curve(from: SimTime, to: SimTime): Omit<LagCurve, 'changefeed'> | null {
    const { steps } = this;
    const end = this.indexAt(to);
    if (end < 0) return null;
    const points: LagPoint[] = [];
    for (let i = end; i >= 0 && (points.at(-1)?.at ?? Infinity) >= from; i--) {
      const { at, checkpoint } = steps[i] as Step;
      const aged = steps[i - 1]?.checkpoint ?? checkpoint;
      if (aged !== null) points.push({ at, us: lagAt(aged, at) });
    }
    return { points: points.reverse(), checkpoint: steps[end]?.checkpoint ?? null };
  }

  /** Its age just before each step after `from`, and at `to`. `ageAt` gives the same ages for these moments. */
  peaksAndPresent(from: SimTime, to: SimTime): LagPoint[] {
    const steps = this.curve(from, to)?.points.flatMap(({ at }) => (at > from ? at - 1 : [])) ?? [];
    return [...steps, to].flatMap((at) => {
      const us = this.ageAt(at);
      return us === null ? [] : { at, us };
    });
  }

  /** A log of its own with the steps up to a moment. */
  upTo(at: SimTime): AgeLog {
    return new AgeLog(
      this.steps.slice(0, this.indexAt(at) + 1),
      this.delayedAt <= at ? this.delayedAt : Infinity,
    );
  }

  private peaks(from: SimTime, to: SimTime): number[] {
    return this.curve(from, to)?.points.flatMap(({ at, us }) => (at > from ? us : [])) ?? [];
  }

  private indexAt(at: SimTime): number {
    return lastAtOrBelow(this.steps, (step) => step.at <= at);
  }
}

/** Of whichever is oldest at each moment. */
export function ageOf(logs: readonly AgeLog[], from: SimTime, to: SimTime): Age {
  const sorted = samplesOf(logs, from, to)
    .map(({ us }) => us)
    .sort((a, b) => a - b);
  return {
    presentUs: greatest(logs.map((log) => log.ageAt(to))),
    worstUs: greatest(logs.map((log) => log.worst(from, to))),
    medianUs: sorted[Math.floor(sorted.length / 2)] ?? null,
  };
}

/** The greatest age among the logs at each of the run's sampling times. */
export function samplesOf(logs: readonly AgeLog[], from: SimTime, to: SimTime): LagPoint[] {
  const everyUs = Math.max(SAMPLE_US, Math.ceil((to - from) / SAMPLES_MAX));
  const samples: LagPoint[] = [];
  for (let at = (Math.floor(from / everyUs) + 1) * everyUs; at <= to; at += everyUs) {
    const us = greatest(logs.map((log) => log.ageAt(at)));
    if (us !== null) samples.push({ at, us });
  }
  return samples;
}

export function greatest(values: readonly (number | null)[]): number | null {
  return values.reduce((most, each) => (each === null ? most : Math.max(each, most ?? each)), null);
}

function hasLeftStart({ at, checkpoint }: Step): boolean {
  return checkpoint !== null && at - checkpoint.ageUs > START_TS_US;
}
