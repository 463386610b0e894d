// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { countdownsIn } from '../../src/ui/causes/countdowns.ts';
import { waitsForRuleChecker } from '../../src/ui/narration/shortage.ts';
import { loadPauseUntil, runToTime, skipToTime } from '../../src/ui/state/run-to-time.ts';
import { openTab, type TestTab } from './tab.ts';

const frameOf = ({ state }: TestTab) => must(state.frame, 'a frame');
const downTimers = (tab: TestTab) => frameOf(tab).timers.filter(({ what }) => what === 'store-down');
const storeCountdown = (tab: TestTab) =>
  must(
    countdownsIn(frameOf(tab)).find(({ words }) => words.includes('marks it Down')),
    'PD’s countdown',
  );

test('a time after a story’s end is reached, with the whole script', async () => {
  const tab = await openTab('#/one-write?t=0');
  const { commands: script, untilUs } = tab.state;
  await runToTime(tab.controller, untilUs + US_PER_S);
  expect(tab.state.cursor).toBe(untilUs + US_PER_S);
  expect(tab.state.commands.filter((command) => command.do !== 'continueRun')).toEqual(script);
});

test('PD has declared the store down at the end of its countdown, and not just before', async () => {
  const tab = await openTab('#/store-lost?t=4.5s');
  const { endsAt } = storeCountdown(tab);
  await runToTime(tab.controller, endsAt - 50_000);
  expect(downTimers(tab)).toHaveLength(1);
  await runToTime(tab.controller, endsAt);
  expect(downTimers(tab)).toEqual([]);
});

test('a skip pauses the load, brings the same load back in time, and is one step in the link and in Undo', async () => {
  const tab = await openTab('#/store-lost?t=4.5s');
  await tab.controller.act(
    { do: 'pdConfig', name: 'max-store-down-time', value: '30m' },
    { keeps: 'nothing', continues: 'always' },
  );
  await tab.controller.act({ do: 'setLoad', times: 2 });
  await tab.controller.seek(4.6 * US_PER_S);
  await tab.controller.act(must(storeCountdown(tab).shortening, 'a shorter wait'));
  await tab.controller.seek(5 * US_PER_S);
  await tab.controller.act({ do: 'pdScheduler', name: 'rule-checker', state: 'off' });
  const isUnreplaced = () =>
    waitsForRuleChecker(frameOf(tab), {
      ...must(tab.state.scenario, 'a run').config.pd,
      maxStoreDownUs: 60 * US_PER_S,
    });
  await tab.controller.seek(5.5 * US_PER_S);
  expect(isUnreplaced()).toBe(false);
  const before = tab.state.commands;
  const { endsAt } = storeCountdown(tab);
  expect(endsAt).toBeLessThan(65 * US_PER_S);
  expect(loadPauseUntil(tab.state, 10 * US_PER_S)).toBeNull();

  await skipToTime(tab.controller, endsAt);
  expect([tab.state.cursor, downTimers(tab)]).toEqual([endsAt, []]);
  expect(tab.state.commands.slice(before.length)).toMatchObject([{ times: 0 }, { times: 2 }]);
  expect(isUnreplaced()).toBe(true);
  const writesBetween = async (from: number, to: number) =>
    (await tab.controller.ask((engine) => engine.journal(from, to)))?.writes.length;
  expect(await writesBetween(10 * US_PER_S, 50 * US_PER_S)).toBe(0);
  expect(await writesBetween(endsAt - US_PER_S, endsAt)).toBeGreaterThan(0);
  expect(frameOf(await openTab(await tab.link())).fingerprint).toBe(frameOf(tab).fingerprint);
  await tab.undo();
  expect(tab.state.commands).toEqual(before);
});

test('on shortened timeouts, the page says when a possible repair waits for the rule checker', async () => {
  const tab = await openTab('#/store-lost?t=2s');
  await tab.controller.act({ do: 'pdScheduler', name: 'rule-checker', state: 'off' });
  const waitsAt = async (seconds: number) => {
    await tab.controller.seek(seconds * US_PER_S);
    return waitsForRuleChecker(frameOf(tab), must(tab.state.scenario, 'a run').config.pd);
  };
  expect([await waitsAt(4.5), await waitsAt(6.5)]).toEqual([false, true]);
});
