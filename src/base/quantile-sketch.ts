/** Each value below this has its own bin. From here on, each power of two is divided into this many bins. */
const SUB_BINS = 64;
const SUB_BITS = 6;
const UINT32_RANGE = 0x100000000;

/**
 * A compact histogram for the quantiles of many integers. Its bins grow with the value, so that a quantile is off by at most 1/128. It uses
 * only integer arithmetic, so every JavaScript engine finds the same bins.
 */
export class QuantileSketch {
  private bins = new Map<number, number>();
  count = 0;
  /** The exact maximum; 0 while the sketch is empty. */
  max = 0;
  private sum = 0;

  /** The exact mean; null while the sketch is empty. */
  get mean(): number | null {
    return this.count === 0 ? null : this.sum / this.count;
  }

  /** `value` is a whole number ≥ 0; a negative one counts as 0. */
  add(value: number): void {
    const clampedValue = value < 0 ? 0 : value;
    const bin = binOf(clampedValue);
    this.bins.set(bin, (this.bins.get(bin) ?? 0) + 1);
    this.count++;
    this.sum += clampedValue;
    if (clampedValue > this.max) this.max = clampedValue;
  }

  merge(other: QuantileSketch): void {
    for (const [bin, count] of other.bins) this.bins.set(bin, (this.bins.get(bin) ?? 0) + count);
    this.count += other.count;
    this.sum += other.sum;
    if (other.max > this.max) this.max = other.max;
  }

  /** Returns the `percent`-th percentile, rounded to the middle of its bin but at most `max`; null while the sketch is empty. */
  quantile(percent: number): number | null {
    if (this.count === 0) return null;
    const rank = Math.max(1, Math.ceil((this.count * percent) / 100));
    let cumulativeCount = 0;
    for (const bin of [...this.bins.keys()].sort((a, b) => a - b)) {
      cumulativeCount += this.bins.get(bin) ?? 0;
      if (cumulativeCount >= rank) return Math.min(middleOf(bin), this.max);
    }
    return this.max;
  }

  clone(): QuantileSketch {
    const copy = new QuantileSketch();
    copy.bins = new Map(this.bins);
    copy.count = this.count;
    copy.sum = this.sum;
    copy.max = this.max;
    return copy;
  }
}

function binOf(value: number): number {
  if (value < SUB_BINS) return value;
  // Bit shifts work on only 32 bits (71 minutes in µs), so a larger value is halved first. Halving moves it down by `SUB_BINS` bins.
  if (value >= UINT32_RANGE) return binOf(Math.floor(value / 2)) + SUB_BINS;
  const shift = 31 - Math.clz32(value) - SUB_BITS;
  return (shift + 1) * SUB_BINS + ((value >>> shift) & (SUB_BINS - 1));
}

function middleOf(bin: number): number {
  if (bin < SUB_BINS) return bin;
  const shift = Math.floor(bin / SUB_BINS) - 1;
  if (shift > 30) return 2 * middleOf(bin - SUB_BINS);
  const binLowerBound = (SUB_BINS + (bin % SUB_BINS)) * (1 << shift);
  return binLowerBound + Math.floor((1 << shift) / 2);
}
