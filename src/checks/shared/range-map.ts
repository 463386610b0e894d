/**
 * Maps every key of the key space to a comparable value (a claim), stored as ranges. Boundaries are encoded keys in ascending order;
 * `claims[i]` holds from `starts[i]` up to the next one. There are about as many ranges as Regions, so arrays are fast enough.
 */
export class RangeMap<T> {
  private startKeys: string[] = [''];
  private claims: (T | null)[] = [null];

  /** Returns the value of the range that contains `key`, or null if that range has none. */
  get(key: string): T | null {
    return this.claims[this.floor(key)] ?? null;
  }

  /**
   * Sets the value `claim` on the parts of the key range `[startKey, endKey)` that have no value, or for which `stronger(claim, held)` is
   * true. An empty `endKey` is unbounded.
   */
  raise(startKey: string, endKey: string, claim: T, stronger: (claim: T, held: T) => boolean): void {
    if (endKey !== '' && endKey <= startKey) return;
    const startIndex = this.cut(startKey);
    const end = endKey === '' ? this.startKeys.length : this.cut(endKey);
    for (let i = startIndex; i < end; i++) {
      const currentClaim = this.claims[i] ?? null;
      if (currentClaim === null || stronger(claim, currentClaim)) this.claims[i] = claim;
    }
    this.join(startIndex, end);
  }

  clone(): RangeMap<T> {
    const copy = new RangeMap<T>();
    copy.startKeys = this.startKeys.slice();
    copy.claims = this.claims.slice();
    return copy;
  }

  private floor(key: string): number {
    let low = 0;
    let high = this.startKeys.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.startKeys[middle] as string) <= key) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Returns the position of the range boundary at `key`, and inserts the boundary if it is missing. */
  private cut(key: string): number {
    const index = this.floor(key);
    if (this.startKeys[index] === key) return index;
    this.startKeys.splice(index + 1, 0, key);
    this.claims.splice(index + 1, 0, this.claims[index] ?? null);
    return index + 1;
  }

  /** Merges neighbouring ranges with equal values, at the boundary positions in `[begin, end]`. */
  private join(begin: number, end: number): void {
    for (let i = end < this.startKeys.length ? end : this.startKeys.length - 1; i >= begin && i > 0; i--) {
      if (this.claims[i] === this.claims[i - 1]) {
        this.startKeys.splice(i, 1);
        this.claims.splice(i, 1);
      }
    }
  }
}
