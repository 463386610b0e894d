// @module-tag long

import { expect, test } from 'vitest';
import type { Destination } from './destinations.ts';
import type { HealthSample } from './health.ts';
import { recoveredAt, usualOf, type RecoveryCriteria } from './recovered.ts';

const [STEP, S] = [100_000, 1_000_000];
const THRESHOLDS = { electionUs: S, waitsUs: 200_000 };
const lag = (seconds: number) => ({ lagsUs: new Map([['cf-1', seconds * S]]) });
const waits = (kind: 'passing' | 'lasting') => ({ waits: new Map([['cf-1', kind]]) });

const MYSQL = { downstream: 'mysql://mysql-1', startKey: '', endKey: 'm', tables: ['bank.accounts'] };
const destination = (change: Partial<Destination> = {}) => ({
  destinations: new Map([['cf-1', { ...MYSQL, ...change }]]),
});
/** Returns the latency fields for writes that take `factor` times the normal 3 ms from 4 s on. */
const slowedBy =
  (factor: number): Change =>
  (t) =>
    t > 4 && { slowestUs: 4_000 * factor, totalLatencyUs: 300_000 * (4 + factor * (t - 4)) };

type Change = (t: number) => Partial<HealthSample> | false;
const SAME: Change = () => false;

/** Returns 14 s of health samples with 100 writes a second and a lag of 1 s. `change` overrides fields, by the time in seconds. */
function samplesOf(change: Change): HealthSample[] {
  return Array.from({ length: 140 }, (_, i) => ({
    at: (i + 1) * STEP,
    ...lag(1),
    answered: 10 * (i + 1),
    ended: 10 * (i + 1),
    totalLatencyUs: 30_000 * (i + 1),
    ...destination(),
    load: 1,
    offlineStores: [],
    failed: 0,
    slowestUs: 4_000,
    hasOutage: false,
    shortRegions: 0,
    waits: new Map(),
    ...change((i + 1) / 10),
  }));
}

/** Returns when a run recovers after a remedy at 4 s, in seconds. */
function recoveryOf(own: Change, reference = SAME, more: Partial<RecoveryCriteria> = {}, hasLocks = false) {
  const usual = usualOf(samplesOf(reference), THRESHOLDS, hasLocks);
  const criteria = {
    usual,
    electionUs: S,
    untouched: samplesOf(SAME),
    leftOut: [],
    judgedByWaits: [],
    ...more,
  };
  const at = recoveredAt(samplesOf(own), 4 * S, false, criteria);
  return at && at / S;
}

test.each<[string, Change, number | null]>([
  ['nothing happens', SAME, 4],
  ['the lag comes down', (t) => t > 4 && t < 6 && lag(3), 6],
  ['the lag grows only after a while', (t) => t > 5 && t < 7 && lag(3), 7],
  ['a lag within the margin', () => lag(1.5), 4],
  ['a lag just beyond it', () => lag(1.501), null],
  ['a relapse', (t) => (t === 5 || t === 9) && { slowestUs: S }, 9.1],
  ['too late to have lasted', (t) => t > 4 && t < 12 && lag(3), null],
  ['half of the writes', (t) => t > 4 && { answered: 400 + 50 * (t - 4) }, null],
  ['a lag that creeps up', (t) => t > 4 && lag(1 + 0.045 * (t - 4)), null],
  ['a removed changefeed', (t) => t > 4 && { lagsUs: new Map() }, null],
  ['another downstream', (t) => t > 4 && destination({ downstream: 'blackhole://' }), null],
  ['fewer keys', (t) => t > 4 && destination({ endKey: 'g' }), null],
  ['more keys', (t) => t > 4 && destination({ endKey: '' }), 4],
  ['fewer tables', (t) => t > 4 && destination({ tables: [] }), null],
  ['a pause of the load', (t) => t > 4 && t < 8 && { load: 0 }, 8],
  ['writes that take three times as long', slowedBy(3), 4],
  ['writes that take ten times as long', slowedBy(10), null],
  ['a failed write', (t) => t >= 8 && { failed: 1 }, 8.1],
  ['an outage that no write meets', (t) => t < 7 && { hasOutage: true }, 7],
  ['a wait for somebody', () => waits('lasting'), null],
  ['a wait that passes', () => waits('passing'), 4],
])('recovery from 4 s on: %s', (_, change, expectedS) => {
  expect(recoveryOf(change)).toBe(expectedS);
});

test('what the reference does at the same moment is usual, and not what it does at another', () => {
  const spikeAt =
    (second: number): Change =>
    (t) =>
      t === second && { ...lag(3), slowestUs: S, hasOutage: true };
  expect([recoveryOf(spikeAt(9), spikeAt(9)), recoveryOf(spikeAt(9), spikeAt(2))]).toEqual([4, 9.1]);
});

test('teeth of the lag that are longer than the window need not line up', () => {
  const teeth =
    (shift: number): Change =>
    (t) =>
      lag(1 + ((t + shift) % 5));
  const late: Change = (t) => teeth(t > 6 ? 2 : 0)(t);
  expect(recoveryOf(late, teeth(0))).toBe(4);
});

test('under a load with locks, a slow write is usual if the reference has one at any time', () => {
  const slowAt =
    (second: number): Change =>
    (t) =>
      t === second && { slowestUs: S };
  expect([false, true].map((hasLocks) => recoveryOf(slowAt(10), slowAt(2), {}, hasLocks))).toEqual([10.1, 4]);
});

test('a light load may dip by chance', () => {
  const light =
    (dip: number): Change =>
    (t) => ({ answered: 7 * t - (t > 8 ? dip : 0) });
  expect(recoveryOf(light(15), light(0))).toBe(4);
});

test('what is ill in the reference too is judged by its waits, or left out', () => {
  const ill: Change = () => ({ ...lag(9), ...waits('lasting') });
  const draining: Change = (t) => t < 7 && waits('passing');
  expect(recoveryOf(draining, ill, { judgedByWaits: ['cf-1'] })).toBe(7);
  expect(recoveryOf(ill, ill, { judgedByWaits: ['cf-1'] })).toBeNull();
  expect(recoveryOf(ill, ill, { leftOut: ['cf-1'] })).toBe(4);
});
