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
  const endedWrites = writes
    .flatMap(({ at, until }) => (until === null ? [] : { at: until, us: until - at }))
    .sort((a, b) => a.at - b.at);
  const slowestPoints = new Map<number, LagPoint & { readonly index: number }>();
  for (const [index, point] of endedWrites.entries()) {
    const bucket = Math.floor(point.at / bucketUs);
    if (point.us > (slowestPoints.get(bucket)?.us ?? -1)) slowestPoints.set(bucket, { ...point, index });
  }
  return [...slowestPoints.values()].flatMap(({ index, ...peak }, i, peaks) => {
    const next = peaks[i + 1];
    if (next === undefined) return peak;
    const pointsBetween = endedWrites.slice(index + 1, next.index);
    const isLonePeak = (point: LagPoint) => pointsBetween.every(({ us }) => LONE_PEAK * us < point.us);
    const peakBasePoints = pointsBetween.filter(
      (_, j) => (j === 0 && isLonePeak(peak)) || (j === pointsBetween.length - 1 && isLonePeak(next)),
    );
    return [peak, ...peakBasePoints];
  });
}
