/** The playback speeds, in simulated seconds per real second. Consensus takes milliseconds, so most speeds are slow motion. */
export const PLAYBACK_RATES: readonly number[] = [
  0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 100,
];

/** The top playback speed, at which the page plays as fast as the engine can compute. */
export const PLAYBACK_RATE_MAX = 100;

/** Index of the listed speed nearest to `rate` on a logarithmic scale. */
export function nearestRateIndex(rate: number): number {
  let nearestIndex = 0;
  let bestDistance = Infinity;
  PLAYBACK_RATES.forEach((candidate, index) => {
    const distance = candidate > rate ? candidate / rate : rate / candidate;
    if (distance < bestDistance) {
      nearestIndex = index;
      bestDistance = distance;
    }
  });
  return nearestIndex;
}

export function stepPlaybackRate(rate: number, by: number): number {
  const index = Math.min(PLAYBACK_RATES.length - 1, Math.max(0, nearestRateIndex(rate) + by));
  return PLAYBACK_RATES[index] ?? rate;
}
