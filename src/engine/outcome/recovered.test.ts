import { expect, test } from 'vitest';
import type { HealthSample } from './health.ts';
import { recoveredAt, usualLagLimitUs } from './recovered.ts';
import { usualBefore } from './usual.ts';

const [STEP, S] = [100_000, 1_000_000];
const THRESHOLDS = { electionUs: S, waitsUs: 200_000, lagUs: 3 * S };
const lag = (seconds: number) => ({ lagsUs: new Map([['cf-1', seconds * S]]) });

/** Returns 14 s of samples with 100 writes a second and a lag of 1 s, except for what `change` says of each time in seconds. */
function samplesOf(change: (t: number) => Partial<HealthSample> | false): HealthSample[] {
  return Array.from({ length: 140 }, (_, i) => ({
    ...{ at: (i + 1) * STEP, ...lag(1), answered: 10 * (i + 1), failed: 0, withoutServiceUs: 0 },
    ...{ slowestUs: 4_000, hasReadGap: false, load: 1, ...change((i + 1) / 10) },
  }));
}

test.each<[string, Parameters<typeof samplesOf>[0], number | null]>([
  ['nothing happens', () => false, 4],
  ['the lag comes down', (t) => t > 4 && t < 6 && lag(3), 6],
  ['the lag grows only after a while', (t) => t > 5 && t < 7 && lag(3), 7],
  ['a relapse', (t) => (t === 5 || t === 9) && { slowestUs: S }, 9.1],
  ['too late to have lasted', (t) => t > 4 && t < 12 && lag(3), null],
  ['half of the writes', (t) => t > 4 && { answered: 400 + 50 * (t - 4) }, null],
  ['a lag that creeps up', (t) => t > 4 && lag(1 + 0.07 * (t - 4)), null],
  ['a removed changefeed', (t) => t > 4 && { lagsUs: new Map() }, null],
  ['a failed write', (t) => t >= 8 && { failed: 1 }, 8.1],
])('recovery from 4 s on: %s', (_, change, expectedS) => {
  const samples = samplesOf(change);
  const usual = usualBefore(samples, 4 * S, THRESHOLDS, () => true);
  const criteria = {
    usual,
    electionUs: S,
    untouched: samplesOf(() => false),
    lagLimitsUs: new Map([['cf-1', usualLagLimitUs(S, S)]]),
  };
  expect(recoveredAt(samples, 4 * S, false, criteria)).toBe(expectedS && Math.round(expectedS * S));
});

test('a burst of writes and a spike of the lag are not usual', () => {
  const samples = samplesOf((t) => t >= 2 && { answered: 100 * t + 500, ...lag(t === 3 ? 9 : 1) });
  expect(usualBefore(samples, 4 * S, THRESHOLDS, () => true)).toMatchObject({
    ...lag(1),
    ratePerLoad: expect.closeTo(100) as unknown,
  });
});
