import { must } from '../../base/assert.ts';
import type { Rng } from '../../base/rng.ts';

/**
 * YCSB's choice of records (`ScrambledZipfianGenerator`), without powers and logarithms, whose last bit differs between JavaScript engines.
 * The weights 1/i^0.99 are computed with `+ − × ÷` alone, which every engine rounds alike. Draws are looked up in a table of their
 * cumulative sums, as integers.
 */

/** The exclusive upper bound of a random draw, which is an integer. */
const DRAW_RANGE = 1_073_741_824;
/** Σ 1/i^0.99 over the 10¹⁰ ranks that YCSB's scrambled generator draws from. */
const ZETA_OF_ALL_RANKS = 26.46902820178302;
/** The number of ranks in the table. Later ranks are so rare that their hashes spread them evenly. */
const TABLE_RANK_COUNT = 10_000;

/**
 * Returns a table whose entry `i` is the total weight of ranks 0 … i. The weights are scaled so that a total of `of` becomes `DRAW_RANGE`. If
 * `of` is null, the total of all `ranks` does.
 */
function cumulative(ranks: number, of: number | null): Int32Array {
  const cumulativeWeights = new Float64Array(ranks);
  let sum = 0;
  let root = 1;
  for (let i = 1; i <= ranks; i++) {
    root = hundredthRoot(i, root);
    sum += root / i;
    cumulativeWeights[i - 1] = sum;
  }
  const totalWeight = of ?? sum;
  return Int32Array.from(cumulativeWeights, (each) => Math.floor((each / totalWeight) * DRAW_RANGE));
}

/** Returns `x^(1/100)`, by Newton's method from a guess below it. The weight 1/i^0.99 is that root of i, divided by i. */
function hundredthRoot(x: number, guess: number): number {
  let y = guess;
  for (let step = 0; step < 8; step++) {
    const y99 = ninetyNinth(y);
    const next = y - (y99 * y - x) / (100 * y99);
    if (next === y) break;
    y = next;
  }
  return y;
}

function ninetyNinth(y: number): number {
  const y2 = y * y;
  const y3 = y2 * y;
  const y6 = y3 * y3;
  const y12 = y6 * y6;
  const y24 = y12 * y12;
  const y48 = y24 * y24;
  return y48 * y48 * y3;
}

/** Returns the index of the first entry above `draw`. */
function find(table: Int32Array, end: number, draw: number): number {
  let low = 0;
  let high = end - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((table[middle] as number) > draw) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * A Zipfian distribution whose popular records are scattered by a hash. The first rank gets 3.78 % of the draws, for any number of records.
 */
export class ScrambledZipfian {
  private readonly table = cumulative(TABLE_RANK_COUNT, ZETA_OF_ALL_RANKS);
  private readonly records: number;

  constructor(records: number) {
    this.records = records;
  }

  /** Returns a random record number. It always consumes two random draws. */
  next(rng: Rng): number {
    const draw = rng.below(DRAW_RANGE);
    const uniformRecord = rng.below(this.records);
    if (draw >= must(this.table[TABLE_RANK_COUNT - 1], 'last rank')) return uniformRecord;
    return hashOf(find(this.table, TABLE_RANK_COUNT, draw)).modulo(this.records);
  }
}

/** A distribution in which the most recently inserted records are the most popular (workload D). */
export class SkewedLatest {
  private readonly table: Int32Array;

  constructor(recordsMax: number) {
    this.table = cumulative(recordsMax, null);
  }

  /** Returns a random record number below `count`. */
  next(count: number, rng: Rng): number {
    const rankCount = Math.min(count, this.table.length);
    const draw = rng.below(must(this.table[rankCount - 1], 'weight'));
    return count - 1 - find(this.table, rankCount, draw);
  }
}

const TWO32 = 4_294_967_296;

/** A 63-bit integer, stored as its high and low words. */
export class Hash63 {
  private readonly high: number;
  private readonly low: number;

  constructor(high: number, low: number) {
    this.high = high;
    this.low = low;
  }

  /** Returns the hash modulo `n`. The result is exact for `n` up to 2²⁰. */
  modulo(n: number): number {
    return ((this.high % n) * (TWO32 % n) + this.low) % n;
  }

  decimal(): string {
    let { high, low } = this;
    let digits = '';
    do {
      const rest = (high % 10) * TWO32 + low;
      high = Math.floor(high / 10);
      low = Math.floor(rest / 10);
      digits = String(rest % 10) + digits;
    } while (high + low > 0);
    return digits;
  }
}

/** Returns YCSB's `fnvhash64`: the absolute value of the FNV-1a hash of the eight bytes of `value`, lowest first. */
export function hashOf(value: number): Hash63 {
  let high = 0xcbf29ce4;
  let low = 0x84222325;
  let rest = value;
  for (let i = 0; i < 8; i++) {
    low = (low ^ (rest & 0xff)) >>> 0;
    rest = Math.floor(rest / 256);
    // Multiply by the FNV prime, 2⁴⁰ + 435, modulo 2⁶⁴.
    const product = low * 435;
    high = (high * 435 + Math.floor(product / TWO32) + ((low << 8) >>> 0)) % TWO32;
    low = product % TWO32;
  }
  if (high < 0x80000000) return new Hash63(high, low);
  const negatedLow = low === 0 ? 0 : TWO32 - low;
  return new Hash63((TWO32 - high - (low === 0 ? 0 : 1)) % 0x80000000, negatedLow);
}
