import { expect, test, vi } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { isPressed } from '../../src/scenario/library/lessons/switches.ts';
import type { PublishedDesignId } from '../../src/scenario/library/designs.ts';
import { stepHref } from '../../src/scenario/library/paths.ts';
import { allActionButtonVerbs } from '../../src/ui/actions/action-button-verbs.ts';
import { clickActionButton } from '../../src/ui/actions/click-action-button.ts';
import { canPressLessonSwitch, pressLessonSwitch } from '../../src/ui/state/lesson-exercise.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import { exitLessonToFullView, isRunUnchanged, timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { skipToTime } from '../../src/ui/state/run-to-time.ts';
import { yourTurnOf } from '../stories/your-turn.ts';
import { openTab, type TestTab } from './tab.ts';

/** What happens to a click that is still waiting for the engine when the user clicks something else. */

/** Opens a design's exercise. The default one has a kill switch for each of five stores. `press` counts the switches from 1. */
async function openExercise(design: PublishedDesignId = 'follower-replication') {
  const turn = yourTurnOf(design);
  const tab = await openTab(`${stepHref(turn)}?stop=${turn.stop}`);
  await vi.waitUntil(() => tab.state.lesson?.move === null, { timeout: 60_000 });
  const lesson = must(tab.state.lesson, 'a lesson');
  const switches = timedLessonStopsOf(lesson)[lesson.index]?.switches ?? [];
  return {
    tab,
    startAgain: () => goToLessonStop(tab.controller, lesson.index),
    expectRestored: () => {
      expect(tab.state.lesson).toMatchObject({ isOpen: true, index: lesson.index, move: null, press: null });
      expect(isRunUnchanged(lesson.run, tab.state)).toBe(true);
      expect(tab.state.playing).toBe(false);
    },
    switches,
    press: (nth: number) => pressLessonSwitch(tab.controller, must(switches[nth - 1], 'a switch')),
    downStores: () => tab.state.frame?.stores.filter(({ health }) => health === 'down').map(({ id }) => id),
  };
}

test('each press of a switch sees the effect of the press before it', async () => {
  const { press, downStores } = await openExercise();
  await Promise.all([2, 3, 2].map(press));
  expect(downStores()).toEqual([3]);
});

test('presses that are waiting take effect after the user has left the lesson, and before the page is idle', async () => {
  const { tab, press, downStores } = await openExercise();
  for (const store of [5, 2, 3, 4]) void press(store);
  exitLessonToFullView(tab.store);
  await tab.controller.idle();
  expect(downStores()).toEqual([2, 3, 4, 5]);
  expect(tab.state.lesson).toMatchObject({ isOpen: false, press: null });
});

test('a link includes the presses that are waiting', async () => {
  const { tab, press } = await openExercise();
  for (const store of [2, 3]) void press(store);
  const opened = await openTab(await tab.link());
  expect(opened.state.commands.slice(-2)).toMatchObject([
    { do: 'kill', process: 'store-2' },
    { do: 'kill', process: 'store-3' },
  ]);
});

test('Undo takes back the last press, even if that is still waiting', async () => {
  const { tab, press, downStores } = await openExercise();
  for (const store of [2, 3]) void press(store);
  await tab.undo();
  expect(downStores()).toEqual([2]);
});

test('Start again drops the presses that are waiting', async () => {
  const { tab, press, startAgain, expectRestored } = await openExercise();
  await press(1);
  const act = vi.spyOn(tab.worker, 'act');
  await Promise.all([press(2), press(3), startAgain()]);
  expect(act).not.toHaveBeenCalled();
  expectRestored();
});

test('a switch does nothing while the lesson moves to a stop', async () => {
  const { press, startAgain, expectRestored } = await openExercise('undo');
  await Promise.all([startAgain(), press(1)]);
  expectRestored();
});

test('a press that is waiting does not start playback after its run is closed', async () => {
  const { tab, press } = await openExercise();
  const pressed = press(1);
  tab.controller.close();
  await pressed;
  expect(tab.state.playing).toBe(false);
});

test('Start again stays in the lesson while the engine is carrying out a press', async () => {
  const { tab, press, startAgain, expectRestored } = await openExercise();
  await press(1);
  const startedAgain = Promise.withResolvers<void>();
  const act = tab.worker.act.bind(tab.worker);
  vi.spyOn(tab.worker, 'act').mockImplementationOnce((...args) => {
    startedAgain.resolve(startAgain());
    return act(...args);
  });
  await Promise.all([press(2), startedAgain.promise]);
  expectRestored();
});

test('a switch that cannot act is disabled, and pressing it leaves the run paused and unchanged', async () => {
  const { tab, switches, press } = await openExercise('rawkv-cdc');
  const index = switches.findIndex(({ label }) => label.startsWith('Split'));
  const canSplit = () => canPressLessonSwitch(tab, must(switches[index], 'Split'));
  expect(await canSplit()).toBe(true);
  await press(index + 1);
  await tab.controller.seekBy(US_PER_S);
  tab.controller.pause();
  const { commands, lesson } = tab.state;
  expect(await canSplit()).toBe(false);
  await press(index + 1);
  expect(tab.state).toMatchObject({ commands, playing: false, toasts: [] });
  expect(tab.state.lesson?.press).toBe(lesson?.press);
});

test('of two switches that replay the run, the later wins, and Start again takes both back', async () => {
  const { tab, switches, press, startAgain, expectRestored } = await openExercise('undo');
  expect(await canPressLessonSwitch(tab, must(switches[0], 'a switch'))).toBe(true);
  await Promise.all([press(1), press(2)]);
  const pressed = switches.map((each) => isPressed(each, tab.state.commands, tab.state.cursor));
  expect(pressed.slice(0, 2)).toEqual([false, true]);
  expect(tab.state).toMatchObject({ playing: true, lesson: { isOpen: true } });
  await Promise.all([press(1), startAgain()]);
  expectRestored();
});

test('a click that is waiting does not act on the scenario that is opened next', async () => {
  const script = (await openTab('#/first-light')).state.commands;
  const tab = await openTab('#/healthy-cluster?t=1s');
  const clicks = [tab.click('split'), tab.click('merge')];
  tab.browser.history.pushState(null, '', '#/first-light?t=1s');
  await Promise.all([...clicks, tab.opener.openAddress()]);
  expect(tab.state).toMatchObject({ commands: script, playing: false });
  await tab.click('split');
  expect(tab.state.commands.at(-1)).toMatchObject({ do: 'splitRegion' });
});

/** Returns the user's actions, without the commands that the page adds to them. */
const actionsIn = ({ state }: TestTab) =>
  state.commands.filter((command) => command.do !== 'continueRun' && command.do !== 'put');
const kindsIn = (tab: TestTab) => actionsIn(tab).map((command) => command.do);

test('Undo takes back the second of two clicks, although that one is still waiting for the first', async () => {
  const tab = await openTab('#/healthy-cluster?t=3s');
  await tab.click('split');
  await Promise.all([tab.click('merge'), tab.undo()]);
  expect(kindsIn(tab)).toEqual(['splitRegion']);
  await tab.redo();
  expect(kindsIn(tab)).toEqual(['splitRegion', 'mergeRegion']);
});

test('a click that is waiting happens at its own time, before a later seek', async () => {
  const tab = await openTab('#/healthy-cluster?t=3s');
  await Promise.all([tab.click('split'), tab.click('merge'), tab.controller.seek(0)]);
  expect(kindsIn(tab)).toEqual(['splitRegion', 'mergeRegion']);
  expect(actionsIn(tab)[1]?.at).toBeGreaterThan(3 * US_PER_S);
  expect(tab.state).toMatchObject({ cursor: 0, toasts: [] });
});

test('Pause takes effect at once after quick clicks, and holds while they are carried out', async () => {
  const tab = await openTab('#/healthy-cluster?t=3s');
  const clicks = (['split', 'merge', 'move', 'kill'] as const).map(tab.click);
  expect(tab.state.playing).toBe(true);
  tab.controller.toggle();
  const playing = new Set([tab.state.playing]);
  tab.store.subscribe((state) => playing.add(state.playing));
  await Promise.all(clicks);
  expect(playing).toEqual(new Set([false]));
  expect(kindsIn(tab)).toEqual(['splitRegion', 'mergeRegion', 'transferLeader', 'kill']);
});

test('selecting another Region does not redirect a click that is waiting', async () => {
  const tab = await openTab('#/healthy-cluster?t=3s');
  tab.controller.select('region:2');
  const clicks = [tab.click('split'), tab.click('move')];
  tab.controller.select('region:1');
  await Promise.all(clicks);
  expect(actionsIn(tab)).toMatchObject([{ region: 2 }, { do: 'transferLeader', region: 2 }]);
});

test('a click kills the capture that the button named, although the button would now choose another', async () => {
  const tab = await openTab('#/capture-joins?t=0');
  const killButton = () =>
    must(
      allActionButtonVerbs(tab.state).find(({ id }) => id === 'kill'),
      'Kill capture',
    );
  await tab.controller.seek(3 * US_PER_S);
  const seen = killButton();
  for (let i = 0; i < 40 && killButton().about[0] === seen.about[0]; i++)
    await tab.controller.seekBy(US_PER_S / 4);
  expect(killButton().action).not.toEqual(seen.action);
  await clickActionButton(tab.controller, seen);
  expect(actionsIn(tab).at(-1)).toMatchObject(must(seen.action, 'an action'));
});

const SKIP_END = 25 * US_PER_S;

test('undoing a skip returns to where the skip began, and Redo skips again, also for the recipient of its link', async () => {
  const sender = await openTab('#/healthy-cluster?t=1s');
  await skipToTime(sender.controller, SKIP_END);
  for (const tab of [await openTab(await sender.link()), sender]) {
    expect(tab.state.cursor).toBe(SKIP_END);
    await tab.undo();
    expect([tab.state.cursor, actionsIn(tab)]).toEqual([US_PER_S, []]);
    await tab.redo();
    expect(tab.state.cursor).toBe(SKIP_END);
  }
});

test('a script’s calls keep their order without being awaited, even across a load', async () => {
  const tab = await openTab('#/healthy-cluster?t=1s');
  const { script: api } = tab;
  const [, , before, , waited, , after] = await Promise.all([
    api.seek('2s'),
    api.do('kill process=store-1'),
    api.commands(),
    api.load('#/healthy-cluster?t=0.5s'),
    api.runUntil('log committed'),
    api.do('kill process=store-2'),
    api.commands(),
  ]);
  expect(before).toEqual([{ at: 2, action: 'kill process=store-1' }]);
  expect(waited.ok).toBe(true);
  expect(after).toMatchObject([
    { at: waited.ok && waited.value.at / US_PER_S, action: 'kill process=store-2' },
  ]);
});
