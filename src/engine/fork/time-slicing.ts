/** A computation that runs in slices. Between two slices it yields its rough progress, from 0 to 1. */
export type TimeSlicedTask<Result> = Generator<number, Result, void>;

/** Runs `work` as part of a larger computation, with its progress scaled to the range from `from` to `to`. */
export function* withProgressRange<Result>(
  [from, to]: readonly [number, number],
  work: TimeSlicedTask<Result>,
): TimeSlicedTask<Result> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    yield from + (to - from) * next.value;
  }
}

/**
 * Returns the index of an element that passes and is either the last or followed by one that fails; −1 if the search finds none. This is a
 * galloping search from the end, where the answer usually is.
 */
export function* gallopToLastPassing<T>(
  all: readonly T[],
  passes: (each: T) => TimeSlicedTask<boolean>,
): TimeSlicedTask<number> {
  let [passing, failing] = [-1, all.length];
  for (let stride = 1; failing - passing > 1; stride *= 4) {
    const index = passing < 0 ? Math.max(0, failing - stride) : (passing + failing) >> 1;
    if (yield* passes(all[index] as T)) passing = index;
    else failing = index;
  }
  return passing;
}
