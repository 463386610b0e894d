import { expect, test, vi } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { testFrame } from '../../src/ui/base/testing.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { awaitsBrokenRuleRuns } from '../../src/ui/state/broken-rule-runs.ts';
import { describeEntity } from '../../src/ui/state/describe.ts';
import { pressLessonSwitch } from '../../src/ui/state/lesson-exercise.ts';
import { goToLessonStop, openLessonAtTime } from '../../src/ui/state/lesson-moves.ts';
import { timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { showBrokenRule } from '../../src/ui/state/navigate.ts';
import { loadedTestPage } from '../../src/ui/state/testing.ts';
import { openTab } from './tab.ts';

/** The conditions under which the page's state waits, stops or goes on. */

test('the achieved speed is simulated time over real time', async () => {
  const { controller, host, store } = await loadedTestPage();
  await host.frame(5_000);
  controller.play(2);
  for (let i = 0; i < 80; i++) await host.frame(20);
  expect(store.getState().achievedRate).toBeCloseTo(2, 1);
});

test('Why it broke waits for its pair of runs, once the run is ready', async () => {
  const { store } = await loadedTestPage();
  showBrokenRule(store, 'R-PREVOTE');
  expect(awaitsBrokenRuleRuns(store.getState())).toBe(true);
  expect(awaitsBrokenRuleRuns({ ...store.getState(), pairedRule: 'R-PREVOTE' })).toBe(false);
});

test('a replica’s card counts votes only while it campaigns', () => {
  const frame = testFrame();
  const linesAs = (role: 'candidate' | 'follower' | 'leader') => {
    const peer = { ...must(frame.peers[0], 'a peer'), role, votesGranted: 1, votesNeeded: 2 };
    return describeEntity({ ...frame, peers: [peer] }, `peer:${peer.region}@${peer.store}`)?.lines.join();
  };
  expect(linesAs('candidate')).toContain('vote');
  expect(linesAs('follower')).not.toContain('vote');
  expect(linesAs('leader')).not.toContain('vote');
});

test('a paused page stops measuring a click as soon as a seek is pending', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  const measure = tab.engine.experiment.bind(tab.engine);
  let calls = 0;
  vi.spyOn(tab.engine, 'experiment').mockImplementation(async (...args) => {
    if (++calls === 5) tab.store.setState({ pendingSeek: { from: 0, to: 0, at: 0 } });
    const state = calls > 20 ? null : await measure(...args);
    return state && { ...state, closedAt: null, reached: 0 };
  });
  const clicked = applyClickedAction(tab.controller, { do: 'kill', process: 'store-3' });
  tab.controller.pause();
  await clicked;
  await vi.waitUntil(() => calls >= 5, { interval: 1, timeout: 30_000 });
  await new Promise((resolve) => setImmediate(resolve));
  expect(calls).toBe(5);
});

test('a lesson that is closed does not search for its stops', async () => {
  const tab = await openTab('#/hlc-split?look=lesson');
  const lesson = must(tab.state.lesson, 'a lesson');
  tab.store.setState({ lesson: { ...lesson, isOpen: false, times: { ...lesson.times, reached: 0 } } });
  const search = vi.spyOn(tab.engine, 'findCaptions');
  await openLessonAtTime(tab.controller, US_PER_S / 7);
  expect(search).not.toHaveBeenCalled();
});

test('a press of a lesson’s switch lets the run play on', async () => {
  const tab = await openTab('#/design/basics/1');
  const stops = timedLessonStopsOf(must(tab.state.lesson, 'a lesson'));
  const index = stops.findIndex(({ switches }) => switches !== undefined);
  await goToLessonStop(tab.controller, index);
  await pressLessonSwitch(tab.controller, must(stops[index]?.switches?.[0], 'a switch'));
  await tab.frame();
  expect(tab.state.playing).toBe(true);
});
