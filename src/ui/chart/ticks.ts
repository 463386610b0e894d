import { roundUpToNiceNumber } from '../../model/ticks.ts';

/** Returns multiples of a round step from 0 to `top`, which divide that range into at most `count` steps. */
export function linearTicks(top: number, count: number): number[] {
  const step = roundUpToNiceNumber(top / Math.max(1, count));
  return Array.from({ length: Math.floor(top / step) + 1 }, (_, i) => i * step);
}

/** Like `linearTicks`, but without a tick close to `top`, whose label would extend beyond the plot. However low the plot, one tick is above 0. */
export function innerTicks(top: number, count: number): number[] {
  const step = roundUpToNiceNumber(top / Math.max(1, count));
  const length = Math.ceil(top / step - 0.2);
  return length < 2 ? [0, top / 2] : Array.from({ length }, (_, i) => i * step);
}

/** `low` times powers of ten, up to `high`. Decades are skipped so that there are at most `count` steps. */
export function decadeTicks(low: number, high: number, count: number): number[] {
  // 1000 / 0.1 must count as four decades, whatever the rounding.
  const decades = Math.floor(Math.log10(high / low) + 1e-9);
  const decadesPerTick = Math.max(1, Math.ceil(decades / Math.max(1, count)));
  return Array.from(
    { length: Math.floor(decades / decadesPerTick) + 1 },
    (_, i) => low * 10 ** (i * decadesPerTick),
  );
}
