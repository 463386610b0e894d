import type { Rng } from '../base/rng.ts';

/**
 * Quantiles of the exponential distribution with mean 1000, at (i + ½) / 64. An integer table is used instead of a logarithm, because
 * transcendental functions differ in the last bit between JavaScript engines.
 */
const EXPONENTIAL_QUANTILES = [
  8, 24, 40, 56, 73, 90, 107, 125, 143, 161, 179, 198, 217, 237, 257, 277, 298, 319, 341, 363, 386, 409, 433,
  458, 483, 508, 535, 562, 589, 618, 647, 678, 709, 741, 774, 809, 845, 882, 920, 960, 1002, 1045, 1091, 1138,
  1188, 1241, 1297, 1356, 1418, 1485, 1556, 1633, 1717, 1808, 1908, 2019, 2144, 2287, 2454, 2655, 2906, 3243,
  3753, 4852,
];

/**
 * Returns an integer that is about exponentially distributed with the given `mean`, in any unit: one of 64 quantiles. Always takes exactly
 * one random draw.
 */
export function exponential(rng: Rng, mean: number): number {
  const quantile = EXPONENTIAL_QUANTILES[rng.next() >>> 26] as number;
  return Math.floor((quantile * mean) / 1000);
}
