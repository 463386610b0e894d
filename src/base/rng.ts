import { assert } from './assert.ts';

/** The number of 32-bit words in a random stream's state. The last word counts the draws. */
export const RNG_STATE_WORDS = 4;

const REROLL_DRAWS_MAX = 1_024;

/**
 * A small deterministic random stream (sfc32: four 32-bit words, integer arithmetic only, so Node and every browser agree). Streams are
 * forked by name, not by order of creation, so adding a component to the world changes no other component's draws.
 */
export class Rng {
  private constructor(
    private s0: number,
    private s1: number,
    private s2: number,
    private counter: number,
  ) {}

  /** The root stream of a run. `seed` is any safe integer. */
  static fromSeed(seed: number): Rng {
    assert(Number.isSafeInteger(seed), `seed must be a safe integer, got ${seed}`);
    const seedHighWord = Math.floor(seed / 0x100000000);
    return Rng.fromWords(seed | 0, seedHighWord | 0, 0x9e3779b9 | 0);
  }

  private static fromWords(s0: number, s1: number, s2: number): Rng {
    const rng = new Rng(s0, s1, s2, 1);
    for (let i = 0; i < 12; i++) rng.next();
    return rng;
  }

  /** An independent stream for `name`; the parent is not advanced. */
  fork(name: string): Rng {
    let h1 = this.s0 ^ 0x811c9dc5;
    let h2 = this.s1 ^ 0x01000193;
    for (let i = 0; i < name.length; i++) {
      const code = name.charCodeAt(i);
      h1 = Math.imul(h1 ^ code, 0x85ebca6b);
      h1 ^= h1 >>> 13;
      h2 = Math.imul(h2 ^ code, 0xc2b2ae35);
      h2 ^= h2 >>> 16;
    }
    return Rng.fromWords(h1, h2, this.s2 ^ this.counter);
  }

  /** The next 32 random bits as an unsigned integer. */
  next(): number {
    const sum = (((this.s0 + this.s1) | 0) + this.counter) | 0;
    this.counter = (this.counter + 1) | 0;
    this.s0 = this.s1 ^ (this.s1 >>> 9);
    this.s1 = (this.s2 + (this.s2 << 3)) | 0;
    this.s2 = (this.s2 << 21) | (this.s2 >>> 11);
    this.s2 = (this.s2 + sum) | 0;
    return sum >>> 0;
  }

  /** A whole number in `[0, n)`; `n` is 1 … 2^32. Unbiased (rejection). */
  below(n: number): number {
    assert(n >= 1 && n <= 0x100000000 && Number.isInteger(n), `below(${n}) is out of range`);
    const limit = 0x100000000 - (0x100000000 % n);
    let x = this.next();
    while (x >= limit) x = this.next();
    // Without `trunc`, V8 treats the result as a float, and boxes every field that it is stored in.
    return Math.trunc(x % n);
  }

  /** True with probability `numerator / denominator`, in whole numbers. Always draws. */
  chance(numerator: number, denominator: number): boolean {
    return this.below(denominator) < numerator;
  }

  /** A whole number in `[low, high]`. */
  between(low: number, high: number): number {
    assert(low <= high, `between(${low}, ${high})`);
    return low + this.below(high - low + 1);
  }

  /**
   * Skips a number of random draws that depends on `salt`. The stream stays on its sequence, so a saved state can still describe it by a
   * count of draws.
   */
  reroll(salt: number): void {
    for (let drawsLeft = this.fork(`reroll/${salt}`).between(1, REROLL_DRAWS_MAX); drawsLeft > 0; drawsLeft--)
      this.next();
  }

  /** Saves the stream's state as {@link RNG_STATE_WORDS} words, starting at `offset`. */
  save(words: Int32Array, offset: number): void {
    words[offset] = this.s0;
    words[offset + 1] = this.s1;
    words[offset + 2] = this.s2;
    words[offset + 3] = this.counter;
  }

  /** Restores the state that was saved at `offset`, and then advances by `draws` draws. */
  restore(words: Int32Array, offset: number, draws: number): void {
    this.s0 = words[offset] as number;
    this.s1 = words[offset + 1] as number;
    this.s2 = words[offset + 2] as number;
    this.counter = words[offset + 3] as number;
    for (let i = 0; i < draws; i++) this.next();
  }

  /** Returns the number of draws since the stream's state was saved at `offset`. */
  drawsSince(words: Int32Array, offset: number): number {
    const drawCount = (this.counter - (words[offset + 3] as number)) | 0;
    assert(drawCount >= 0, 'a stream stands before where it was saved');
    return drawCount;
  }

  clone(): Rng {
    return new Rng(this.s0, this.s1, this.s2, this.counter);
  }
}
