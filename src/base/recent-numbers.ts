const KEPT = 12;
/**
 * The largest difference from a recently written number that still gets a short code. Related counters, such as a log's indexes, are often
 * one or two apart.
 */
const REACH = 2;
const NEIGHBOURS = 2 * REACH + 1;
/** The number of short codes for numbers that are close to a recent one. */
export const NEAR_NUMBER_CODE_COUNT = KEPT * NEIGHBOURS;
const NOT_NEAR = -1;

/**
 * The last few large numbers written while serialising a state, so that similar numbers can be coded relative to them. Many counters
 * advance together, such as a log's last, committed, applied and persisted index. All but the first then keep the same bytes from state to
 * state.
 */
export class RecentNumbers {
  private readonly numbers: number[] = Array.from({ length: KEPT }, () => NaN);
  private next = 0;

  clear(): void {
    this.numbers.fill(NaN);
    this.next = 0;
  }

  add(value: number): void {
    this.numbers[this.next] = value;
    this.next = (this.next + 1) % KEPT;
  }

  /** Returns the short code of a number that is close to a recent one, or −1. */
  nameOf(value: number): number {
    for (let age = 0; age < KEPT; age++) {
      const apart = value - this.at(age);
      if (apart >= -REACH && apart <= REACH) return age * NEIGHBOURS + apart + REACH;
    }
    return NOT_NEAR;
  }

  /** Decodes a short code from `nameOf` to the number that it represents. */
  named(name: number): number {
    const apart = (name % NEIGHBOURS) - REACH;
    return this.at(Math.floor(name / NEIGHBOURS)) + apart;
  }

  private at(age: number): number {
    return this.numbers[(this.next + KEPT - 1 - age) % KEPT] as number;
  }
}
