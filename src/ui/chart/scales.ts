import { clamp } from '../base/geometry.ts';

/** A value that follows its target smoothly, so that a scale does not jump. */
export class Eased {
  private value: number | null = null;

  /** `elapsedMs` is the viewer's time since the last call; null takes the target at once. */
  towards(target: number, elapsedMs: number | null, halfLifeMs = 110): number {
    const share = elapsedMs === null ? 1 : 1 - 0.5 ** (elapsedMs / halfLifeMs);
    this.value = this.value === null ? target : this.value + (target - this.value) * share;
    return this.value;
  }
}

/** The smallest of 1, 2 and 5 times a power of ten that is at least `value`. */
export function roundUp(value: number, steps: readonly number[] = [1, 2, 5]): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return ([...steps, 10].find((step) => step * power >= value) ?? 10) * power;
}

/** The tide's depth, with water left below the worst lag. */
export function depthFor(worstUs: number): number {
  return roundUp(Math.max(500_000, worstUs * 1.22), [1, 2, 3, 5, 8]);
}

/** Latencies are linear while they are alike, and logarithmic once a write waits. */
export interface LatencyRange {
  readonly isLog: boolean;
  readonly linearTopUs: number;
  readonly logBottomUs: number;
  readonly logTopUs: number;
}

export function latencyRangeOf(medianUs: number, slowestUs: number): LatencyRange {
  const isLog = slowestUs > 5 * medianUs;
  return {
    isLog,
    linearTopUs: roundUp(Math.max(1.7 * medianUs, isLog ? 0 : 1.25 * slowestUs), [1, 2, 3, 4, 6, 8]),
    logBottomUs: 10 ** Math.floor(Math.log10(medianUs / 1.5)),
    logTopUs: roundUp(Math.max(2.2 * slowestUs, 30 * medianUs), [1, 3]),
  };
}

/** How high a latency stands, 0 … 1. `logShare` blends the two scales while one turns into the other. */
export function heightOf(us: number, range: Omit<LatencyRange, 'isLog'>, logShare: number): number {
  const linear = Math.min(1.05, us / range.linearTopUs);
  const log = Math.log(Math.max(us, 1) / range.logBottomUs) / Math.log(range.logTopUs / range.logBottomUs);
  return clamp(linear + (log - linear) * logShare, 0, 1.05);
}

/** Multiples of a round step, at most about `count` of them, from 0 to below `top`. */
export function ticksTo(top: number, count: number): number[] {
  const step = roundUp(top / Math.max(1, count));
  return Array.from({ length: Math.ceil(top / step - 0.2) }, (_, i) => i * step);
}

export function latencyTicks(range: LatencyRange, count: number): number[] {
  if (!range.isLog) return ticksTo(range.linearTopUs, count).slice(1);
  const decades = Math.ceil(Math.log10(range.logTopUs / range.logBottomUs)) - 1;
  const every = Math.ceil(decades / Math.max(1, count - 1));
  return Array.from(
    { length: Math.floor(decades / every) },
    (_, i) => range.logBottomUs * 10 ** ((i + 1) * every),
  );
}
