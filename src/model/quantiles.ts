import type { QuantileSketch } from '../base/quantile-sketch.ts';
import { US_PER_MS } from './time.ts';

export interface Quantiles {
  readonly count: number;
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

/** Returns the quantiles, in ms, of a sketch of microseconds; null if the sketch is empty. */
export function quantilesOf(sketch: QuantileSketch): Quantiles | null {
  const quantileMs = (percent: number): number => (sketch.quantile(percent) ?? 0) / US_PER_MS;
  if (sketch.count === 0) return null;
  return {
    count: sketch.count,
    p50Ms: quantileMs(50),
    p95Ms: quantileMs(95),
    p99Ms: quantileMs(99),
    maxMs: sketch.max / US_PER_MS,
  };
}
