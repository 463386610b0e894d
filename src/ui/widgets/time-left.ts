/** The fraction `share` of a computation that was done at the wall-clock time `ms`. */
export interface ProgressSample {
  readonly ms: number;
  readonly share: number;
}

/** A computation's speed is measured over about this much recent time, since the cost of simulating changes during a run. */
const RECENT_MS = 8_000;
/** No time left is estimated until the speed has been measured for this long. A long estimate needs more, since a large run starts slowly. */
const MEASURED_MIN_MS = 700;
const LONG_WAIT = { fromS: 60, measuredMinMs: 3_000 };

/** Adds a sample, and drops those that are too old. A share that falls means that another computation has begun. */
export function withSample(samples: readonly ProgressSample[], next: ProgressSample): ProgressSample[] {
  if (next.share < (samples.at(-1)?.share ?? 0)) return [next];
  const lastOld = samples.findLastIndex(({ ms }) => ms <= next.ms - RECENT_MS);
  return [...samples.slice(Math.max(0, lastOld)), next];
}

/** Estimates the whole seconds that a computation still takes; null until it has a pace. */
export function secondsLeft(samples: readonly ProgressSample[]): number | null {
  const [first, last] = [samples[0], samples.at(-1)];
  if (!first || !last || last.share <= first.share) return null;
  const measuredMs = last.ms - first.ms;
  const left = Math.ceil(((1 - last.share) * measuredMs) / (last.share - first.share) / 1_000);
  return measuredMs < (left < LONG_WAIT.fromS ? MEASURED_MIN_MS : LONG_WAIT.measuredMinMs) ? null : left;
}
