/** Work that is done in portions. Between two it yields a rough share of the whole. */
export type Work<Result> = Generator<number, Result, void>;

/** Work whose share lies within a range of a larger one's. */
export function* within<Result>([from, to]: readonly [number, number], work: Work<Result>): Work<Result> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    yield from + (to - from) * next.value;
  }
}

/** The index of an element that passes while the next does not, or −1. It gallops back from the end, near which the step mostly is. */
export function* lastThat<T>(all: readonly T[], passes: (each: T) => Work<boolean>): Work<number> {
  let [passing, failing] = [-1, all.length];
  for (let stride = 1; failing - passing > 1; stride *= 4) {
    const index = passing < 0 ? Math.max(0, failing - stride) : (passing + failing) >> 1;
    if (yield* passes(all[index] as T)) passing = index;
    else failing = index;
  }
  return passing;
}
