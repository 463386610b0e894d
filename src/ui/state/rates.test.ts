import { describe, expect, it } from 'vitest';
import { nearestRateIndex, PLAYBACK_RATES, stepPlaybackRate } from './rates.ts';

describe('rates', () => {
  it('step along the list and stop at its ends', () => {
    expect(stepPlaybackRate(0.2, 1)).toBe(0.5);
    expect(stepPlaybackRate(0.001, -1)).toBe(0.001);
    expect(stepPlaybackRate(100, 1)).toBe(100);
    expect(PLAYBACK_RATES[nearestRateIndex(0.19)]).toBe(0.2);
  });
});
