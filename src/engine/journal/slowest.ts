import type { LagPoint, WriteRow } from '../../model/journal.ts';

/**
 * In the chart of slowest writes, a write is an isolated peak if it took this many times as long as every write up to the next plotted
 * point.
 */
const LONE_PEAK = 1.5;

/**
 * Returns the points of a line through the slowest writes: the slowest that ended in each interval of `bucketUs`. It also includes the
 * writes right before and after an isolated peak, since a slope to the next point would suggest that the writes under it were slow.
 */
export function slowestWritesCurve(
  writes: readonly Pick<WriteRow, 'at' | 'until'>[],
  bucketUs: number,
): LagPoint[] {
  const ended = writes
    .flatMap(({ at, until }) => (until === null ? [] : { at: until, us: until - at }))
    .sort((a, b) => a.at - b.at);
  const slowest = new Map<number, LagPoint & { readonly index: number }>();
  for (const [index, point] of ended.entries()) {
    const bucket = Math.floor(point.at / bucketUs);
    if (point.us > (slowest.get(bucket)?.us ?? -1)) slowest.set(bucket, { ...point, index });
  }
  return [...slowest.values()].flatMap(({ index, ...peak }, i, peaks) => {
    const next = peaks[i + 1];
    if (next === undefined) return peak;
    const between = ended.slice(index + 1, next.index);
    const isLone = (point: LagPoint) => between.every(({ us }) => LONE_PEAK * us < point.us);
    const feet = between.filter(
      (_, j) => (j === 0 && isLone(peak)) || (j === between.length - 1 && isLone(next)),
    );
    return [peak, ...feet];
  });
}
