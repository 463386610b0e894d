/** Returns the median: the mean of the two middle values if their number is even, and 0 for no values. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upperMedian = sorted[middle] ?? 0;
  return sorted.length % 2 === 1 ? upperMedian : ((sorted[middle - 1] ?? 0) + upperMedian) / 2;
}
