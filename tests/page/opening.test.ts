// @module-tag long

import { expect, test, vi } from 'vitest';
import { guessInitialScreen, runToOpenFromUrl, releaseNamedInLink } from '../../src/app/address.ts';
import { applyClickedAction } from '../../src/ui/state/apply-click.ts';
import { goToLessonStop, scrubLessonTo } from '../../src/ui/state/lesson-moves.ts';
import { exitLessonToFullView } from '../../src/ui/state/lesson.ts';
import { openBuilder, openFailureHunt, showBrokenRule } from '../../src/ui/state/navigate.ts';
import { showTool } from '../../src/ui/state/tools.ts';
import { openTab, valueOf, type TestTab } from './tab.ts';

const LESSON = '#/hlc-split?look=lesson';
const PUT = { do: 'put', key: 'z', value: '1' } as const;
const atStop = (index: number) => ({ lesson: { isOpen: true, move: null, index }, playing: false });
const SOON = { interval: 5, timeout: 30_000 };

test.each<[string, object]>([
  ['', { scenario: { id: 'healthy-cluster' }, playing: true }],
  ['#/one-write', { playing: true, cursor: 0, lesson: null, tool: null, dialog: null }],
  [
    '#/one-write?t=0.3s&sel=store:1&tool=rules',
    { playing: false, cursor: 300_000, selection: 'store:1', tool: 'rules' },
  ],
  ['#/one-write?t=0&look=instruments', { tool: 'log', lesson: null }],
  ['#/one-write?t=0&r=0.4.0', { linkRelease: { release: '0.4.0' }, linkNote: 'may-differ' }],
  ['#/one-write?edit', { screen: { kind: 'builder' } }],
  ['#/one-write?hunt', { screen: { kind: 'hunt' } }],
  ['#/hunt/R-PREVOTE', { screen: { kind: 'hunt', request: { rule: 'R-PREVOTE' } }, cursor: 0 }],
  ['#/layouts', { screen: { kind: 'layouts' }, playing: false }],
  ['#/course', { screen: { kind: 'course' }, dialog: 'stories', playing: false }],
  ['#/course/1', { screen: { kind: 'path', design: 'basics' }, ...atStop(0) }],
  [
    '#/design/basics/1?question',
    { screen: { kind: 'path' }, lesson: { isAsking: true, move: null, index: 3 } },
  ],
  [
    '#/design/basics/2?question',
    { screen: { kind: 'path' }, lesson: { isAsking: false, move: null, index: 0 } },
  ],
  [
    '#/no-such-story',
    { scenario: { id: 'healthy-cluster' }, banner: expect.stringContaining('no-such-story') },
  ],
  ['#/explain', { lesson: { explainsScreen: true, isOpen: true, index: 0 } }],
  [LESSON, atStop(0)],
  [`${LESSON}&stop=2`, atStop(1)],
  [`${LESSON}&stop=99`, atStop(4)],
  [`${LESSON}&t=3.5s`, { lesson: { isOpen: false, index: 2 }, cursor: 3_500_000 }],
  ['#/hlc-split?look=story&t=1s&stop=4', { lesson: { isOpen: false, index: 3 }, cursor: 1_000_000 }],
  ['#/design/rawkv-cdc/3?stop=2', { screen: { kind: 'path', step: 3 }, ...atStop(1) }],
  ['#/design/rawkv-cdc/3?tool=log', { screen: { kind: 'path' }, lesson: { isOpen: false }, tool: 'log' }],
])('%s opens as %j', async (link, expected) => {
  const { state, address, browser } = await openTab(link);
  expect(state).toMatchObject({
    screen: { kind: 'run' },
    banner: '',
    linkRelease: null,
    navigation: { status: 'open' },
    ...expected,
  });
  expect([new URL(address.href).hash, browser.earlier]).toEqual([link, []]);
});

test('an address alone tells its first screen and its release', async () => {
  const links = ['#/course', '#/course/1', '#/layouts', '#/new', '#/one-write?edit', '#/one-write', ''];
  expect(links.map((link) => guessInitialScreen(link).kind)).toEqual([
    'course',
    'run',
    'layouts',
    'builder',
    'builder',
    'run',
    'run',
  ]);
  expect(await Promise.all(['#/unknown?r=9.0.0', '#/one-write'].map(releaseNamedInLink))).toEqual([
    '9.0.0',
    undefined,
  ]);
});

test('an embedded tool has no lesson, and keeps the view that its host chose', async () => {
  const tab = await openTab(`${LESSON}&tool=rules&stage=sorter`, { embed: 'log', tool: 'log' });
  expect(tab.state).toMatchObject({ lesson: null, tool: 'log', stageView: 'own' });
});

test.each([
  ['#/design/rawkv-cdc/1', { lesson: { isOpen: false } }],
  ['#/design/rawkv-cdc/1?stop=2', atStop(1)],
  ['#/one-write?edit', { screen: { kind: 'run' }, playing: false }],
])('a script that loads %s gets %j', async (link, expected) => {
  const tab = await openTab('#/hlc-split');
  await tab.opener.openForScript(valueOf(await runToOpenFromUrl(link)), tab.controller);
  expect([tab.state, tab.browser.earlier]).toMatchObject([expected, []]);
  expect(tab.address.href).toContain(link.split('?')[0]);
});

test('a story keeps its short address until it is touched, and then a reload keeps the clicks, the moment and the tool', async () => {
  const tab = await openTab('#/hlc-split');
  await tab.frame();
  expect(await tab.addressAtRest()).toMatch(/#\/hlc-split$/);
  tab.controller.pause();
  await tab.controller.seek(500_000);
  expect(await tab.addressAtRest()).toContain('t=0.5s');
  showTool(tab.controller, 'log');
  await expect.poll(() => tab.address.href, SOON).toContain('tool=log');
  await applyClickedAction(tab.controller, PUT);
  await expect.poll(() => tab.address.href, SOON).toContain('#/run/');
  await tab.controller.seek(700_000);
  await expect.poll(() => tab.address.href, SOON).toContain('t=0.7s');
  expect((await openTab(tab.address.href)).state).toMatchObject({
    commands: tab.state.commands,
    cursor: 700_000,
    tool: 'log',
  });
  expect(tab.browser.earlier).toEqual([]);
});

test.each<[string, (tab: TestTab) => unknown, entries: number]>([
  ['edit', ({ store }) => openBuilder(store, 'open-run'), 1],
  ['#/hunt/R-SORT', ({ store }) => openFailureHunt(store, { rule: 'R-SORT' }), 1],
  ['#/one-write', ({ opener }) => opener.openStory('one-write'), 1],
  ['#/design/rawkv-cdc/1?t=', ({ opener }) => opener.openStep({ design: 'rawkv-cdc', step: 1 }, 1), 1],
  ['break=R-RMT-SPLIT', ({ store }) => showBrokenRule(store, 'R-RMT-SPLIT'), 0],
])('going to %s changes the address and the history', async (part, go, entries) => {
  const tab = await openTab('#/hlc-split?t=0.1s');
  await go(tab);
  await expect.poll(() => tab.address.href, SOON).toContain(part);
  expect(tab.browser.earlier).toHaveLength(entries);
});

test('a lesson plays to its next stop, and its address follows', async () => {
  const tab = await openTab(LESSON);
  const moving = goToLessonStop(tab.controller, 1, 'play');
  await vi.waitUntil(() => tab.state.playing, { interval: 1, timeout: 30_000 });
  let frames = 0;
  for (; tab.state.playing; frames++) await tab.frame();
  await moving;
  expect(frames, 'a motion of about 4 s').toSatisfy((count: number) => count > 15 && count < 50);
  expect(tab.state).toMatchObject(atStop(1));
  await expect.poll(() => tab.address.href, SOON).toContain('look=lesson&stop=2');
  const { cursor } = tab.state;
  expect((await openTab(`${LESSON}&t=${cursor}us`)).state).toMatchObject(atStop(1));
  await scrubLessonTo(tab.controller, 0.5);
  expect(tab.state).toMatchObject({ cursor: Math.round(cursor / 2), lesson: { isOpen: true } });
  exitLessonToFullView(tab.store);
  await expect.poll(() => tab.address.href, SOON).toContain('look=story&stop=2');
});

test('leaving Explain early returns to the visitor’s run', async () => {
  const tab = await openTab('#/a-store-dies?t=0.3s&tool=log&whole=true');
  await applyClickedAction(tab.controller, PUT);
  const { commands, history } = tab.state;
  await tab.opener.explainScreen();
  expect(tab.state).toMatchObject({ ...atStop(0), tool: null, showsWholeRun: false });
  tab.state.lesson?.returnToRun?.();
  await vi.waitUntil(() => tab.state.tool === 'log', { interval: 5, timeout: 30_000 });
  expect(tab.state).toMatchObject({ commands, history, lesson: null, cursor: 300_000, showsWholeRun: true });
});

test('a link that is followed again while it opens adds one entry to the history', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  for (let clicks = 0; clicks < 2; clicks++) tab.openFragment('#/hlc-split?t=0.1s');
  await expect.poll(() => tab.state.navigation.status, SOON).toBe('open');
  showTool(tab.controller, 'log');
  await expect.poll(() => tab.address.href, SOON).toContain('tool=log');
  expect(tab.browser.earlier).toHaveLength(1);
});

test('a link that is copied while paused at 0 s opens paused, at the same speed', async () => {
  const sender = await openTab('#/one-write?t=0');
  sender.controller.setRate(2);
  await sender.settled();
  const reader = await openTab(await sender.link());
  expect(reader.store.getState()).toMatchObject({ playing: false, cursor: 0, rate: 2 });
});
