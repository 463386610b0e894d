// @module-tag long

import { expect, test } from 'vitest';
import { timeUntilWholeUs } from '../../model/shortage.ts';
import { US_PER_S as S } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { simulateTradeOffPoint } from '../figures/trade-off-point.ts';
import { engineOf, storyOf } from '../testing.ts';

const KILL = { at: 1.5 * S, do: 'kill', process: 'store-3' } as const;

/** Plays a cluster of four Regions with a max-store-down-time of 4 s, in which store 3 dies at 1.5 s. */
function lost(...commands: ScenarioCommand[]) {
  const scenario = storyOf('store-lost', { workload: [], untilUs: 10 * S, commands: [KILL, ...commands] });
  const engine = engineOf(scenario);
  engine.advance(1.4 * S);
  const onStore3 = engine.frame().regions.filter(({ stores }) => stores.includes(3)).length;
  expect(engine.frame().shortage).toBeNull();
  engine.advance(10 * S);
  return { engine, onStore3, wholeAfterMs: simulateTradeOffPoint(scenario)[0]?.figures.wholeAfterMs };
}

test('the time until all are whole runs from the first shortage in a range to the end of the last', () => {
  const shortage = (since: number, until: number | null) => ({
    since,
    until,
    regions: 0,
    stores: [],
    isRepaired: false,
  });
  const all = [shortage(2, 4), shortage(6, 7), shortage(9, null)];
  const ranges = [
    [0, 1],
    [0, 5],
    [3, 8],
    [4, 5],
    [0, 3],
    [8, 20],
  ] as const;
  expect(ranges.map(([from, to]) => timeUntilWholeUs(all, from, to))).toEqual([0, 2, 4, 0, null, null]);
});

test('a lost store’s Regions are short until PD has waited max-store-down-time and repaired them', () => {
  const { engine, onStore3, wholeAfterMs } = lost();
  // PD counts from the store's last heartbeat, up to 0.5 s before its death.
  expect(wholeAfterMs).toBeGreaterThan(3_500);
  expect(wholeAfterMs).toBeLessThan(5_500);
  expect(engine.frame().shortage).toMatchObject({ regions: 0, isRepaired: true });
  expect(Math.max(...engine.series(0, engine.at, 100).values['short-regions'])).toBe(onStore3);
  engine.seek(3 * S);
  expect(engine.frame().shortage).toMatchObject({ until: null, regions: onStore3 });
});

test('a store that returns ends the shortage, but not as a repair', () => {
  const { engine, wholeAfterMs } = lost({ ...KILL, at: 2.5 * S, do: 'restart' });
  expect(wholeAfterMs).toBe(1_000);
  expect(engine.frame().shortage?.isRepaired).toBe(false);
});

test('a repair that has not ended has no time', () => {
  expect(
    lost({ at: 2 * S, do: 'pdConfig', name: 'max-store-down-time', value: '30m' }).wholeAfterMs,
  ).toBeNull();
});
