import { lastIndexWhere } from '../../base/bisect.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';

export interface Step<T> {
  readonly at: SimTime;
  readonly value: T;
}

/** Values in order of time: either a state, which lasts until the next one, or separate events. */
export class StepLog<T> {
  private steps: Step<T>[] = [];

  get length(): number {
    return this.steps.length;
  }

  get last(): T | undefined {
    return this.steps.at(-1)?.value;
  }

  add(at: SimTime, value: T): void {
    this.steps.push({ at, value });
  }

  /** Records a state if it has changed. Only the last state of each microsecond is kept. */
  set(at: SimTime, value: T): void {
    if (this.steps.at(-1)?.at === at) this.steps.pop();
    if (!isDeepEqual(this.last, value)) this.add(at, value);
  }

  /** Returns the state at `at`, or the oldest known state if `at` is before it. */
  valueAt(at: SimTime): T | undefined {
    return this.steps[Math.max(0, this.indexAt(at))]?.value;
  }

  /** Returns the events from `from` to `to`, both included. */
  between({ from, to }: TimeRange): Step<T>[] {
    return this.steps.slice(this.indexAt(from - 1) + 1, this.indexAt(to) + 1);
  }

  /** Returns the states that overlap a range, each with its whole period. The last state ends at `until`. */
  periods({ from, to }: TimeRange, until: SimTime): (TimeRange & T)[] {
    const first = Math.max(0, this.indexAt(from));
    if (from > until) return [];
    return this.steps
      .slice(first, this.indexAt(to) + 1)
      .map(({ at, value }, i) => ({ ...value, from: at, to: this.steps[first + i + 1]?.at ?? until }));
  }

  /** Discards everything after `at`. */
  truncate(at: SimTime): void {
    this.steps.length = this.indexAt(at) + 1;
  }

  dropOlderHalf(): void {
    this.steps = this.steps.slice(this.steps.length >> 1);
  }

  private indexAt(at: SimTime): number {
    return lastIndexWhere(this.steps, (step) => step.at <= at);
  }
}

/**
 * Limits the total length of some logs to about `max`, by dropping the older half of those that are longer than average. A track with
 * thousands of retries therefore cannot displace the only election of another.
 */
export function limitLogs(logs: readonly StepLog<unknown>[], max: number): void {
  const total = logs.reduce((sum, { length }) => sum + length, 0);
  if (total <= max) return;
  for (const log of logs) if (log.length * logs.length >= total) log.dropOlderHalf();
}
