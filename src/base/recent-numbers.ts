const HISTORY_LENGTH = 12;
/**
 * The largest difference from a recently written number that still gets a short code. Related counters, such as a log's indexes, are often
 * one or two apart.
 */
const NEAR_DELTA_MAX = 2;
const NEAR_DELTA_COUNT = 2 * NEAR_DELTA_MAX + 1;
/** The number of short codes for numbers that are close to a recent one. */
export const NEAR_NUMBER_CODE_COUNT = HISTORY_LENGTH * NEAR_DELTA_COUNT;
const NOT_NEAR = -1;

/**
 * The last few large numbers written while serialising a state, so that similar numbers can be coded relative to them. Many counters
 * advance together, such as a log's last, committed, applied and persisted index. All but the first then keep the same bytes from state to
 * state.
 */
export class RecentNumbers {
  private readonly numbers: number[] = Array.from({ length: HISTORY_LENGTH }, () => NaN);
  private next = 0;

  clear(): void {
    this.numbers.fill(NaN);
    this.next = 0;
  }

  add(value: number): void {
    this.numbers[this.next] = value;
    this.next = (this.next + 1) % HISTORY_LENGTH;
  }

  /** Returns the short code of a number that is close to a recent one, or −1. */
  nameOf(value: number): number {
    for (let age = 0; age < HISTORY_LENGTH; age++) {
      const delta = value - this.at(age);
      if (delta >= -NEAR_DELTA_MAX && delta <= NEAR_DELTA_MAX)
        return age * NEAR_DELTA_COUNT + delta + NEAR_DELTA_MAX;
    }
    return NOT_NEAR;
  }

  /** Decodes a short code from `nameOf` to the number that it represents. */
  named(name: number): number {
    const delta = (name % NEAR_DELTA_COUNT) - NEAR_DELTA_MAX;
    return this.at(Math.floor(name / NEAR_DELTA_COUNT)) + delta;
  }

  private at(age: number): number {
    return this.numbers[(this.next + HISTORY_LENGTH - 1 - age) % HISTORY_LENGTH] as number;
  }
}
