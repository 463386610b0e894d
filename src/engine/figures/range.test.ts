import { expect, test } from 'vitest';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { commandAt, engineCoreAdvancedTo, NO_CHANGEFEED, tinyScenario } from '../causes/testing.ts';

/** Measures a range of a run at 2 s, which had ten puts, one every 100 ms from 150 ms on, and a get at 330 ms. */
function measure(fromMs: number, toMs: number) {
  const puts = Array.from({ length: 10 }, (_, i) => commandAt((150 + 100 * i) * MS, 'put key=a value=v'));
  const commands = puts.toSpliced(2, 0, commandAt(330 * MS, 'get key=a'));
  return engineCoreAdvancedTo({ ...tinyScenario(NO_CHANGEFEED), commands }, 2 * S).measureRange({
    from: fromMs * MS,
    to: toMs * MS,
  });
}

test('a range has the writes and reads that were answered in it, and their rates', () => {
  expect(measure(200, 700)).toMatchObject({
    answered: 5,
    failed: 0,
    waiting: 0,
    writesPerS: 10,
    readsPerS: 2,
    isExact: true,
  });
});

test('it ends at the run’s cursor, and one beyond that has no rates', () => {
  expect(measure(1_000, 9_000)).toMatchObject({ from: S, to: 2 * S, writesPerS: 1 });
  expect(measure(3_000, 9_000)).toMatchObject({ from: 2 * S, to: 2 * S, writesPerS: null, readsPerS: null });
});

test('its traffic is that between its first sample and its last, and unknown with fewer than two', () => {
  const { crossZoneBytes } = measure(200, 1_100);
  expect(crossZoneBytes).toBeGreaterThan(0);
  expect([measure(110, 1_190), measure(210, 390)].map((each) => each.crossZoneBytes)).toEqual([
    crossZoneBytes,
    null,
  ]);
});
