import { expect, test, vi } from 'vitest';
import {
  DISPLAY_CHOICE_URL_PARAMS,
  nonDefaultDisplayChoices,
  DEFAULT_DISPLAY_CHOICES,
} from '../../src/scenario/link/display-choices.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { chooseStoryViewContents } from '../../src/ui/state/story-view-contents.ts';
import { goToLessonStop } from '../../src/ui/state/lesson-moves.ts';
import { exitLessonToFullView } from '../../src/ui/state/lesson.ts';
import { openTradeOffPlot } from '../../src/ui/state/open-trade-off.ts';
import { rerun, rerunWithTimerPreset } from '../../src/ui/state/rerun.ts';
import { OTHER_CHOICES } from './other-choices.ts';
import { openTab, valueOf, type TestTab } from './tab.ts';

async function chosenTab(link = '#/h5-merge-without-flush?t=0.2s'): Promise<TestTab> {
  const tab = await openTab(link);
  tab.store.setState(OTHER_CHOICES);
  tab.controller.select('store:2');
  return tab;
}

test.each<[string, (tab: TestTab) => Promise<unknown>]>([
  ['a rule', ({ controller }) => rerun(controller, () => ({ rules: { off: ['R-PREVOTE'] } }))],
  [
    'the clocks',
    ({ controller }) =>
      rerun(controller, ({ config }) => ({
        config: { ...config, causalTs: { ...config.causalTs, generation: 'hlc' } },
      })),
  ],
  ['the timers', ({ controller }) => rerunWithTimerPreset(controller, 'real')],
  [
    'a trade-off’s point',
    (tab) => openTradeOffPlot(tab, { vary: '--over config.net.crossAzUs=1ms,2ms --until 4s' }),
  ],
])('switching %s keeps every choice', async (_, rebuild) => {
  const tab = await chosenTab();
  const { scenario } = tab.state;
  await rebuild(tab);
  expect(tab.state.scenario).not.toEqual(scenario);
  expect([nonDefaultDisplayChoices(tab.state), tab.state.selection]).toEqual([OTHER_CHOICES, 'store:2']);
});

test('switching the timers there and back returns to the same moment, although idle time is skipped', async () => {
  const tab = await openTab('#/one-write?t=0.1s');
  await tab.openDocument(
    valueOf(
      parseScenario({
        v: 2,
        id: 'idle',
        timers: 'fast',
        workload: [{ kind: 'mixed', id: 'load', threads: 1, thinkUs: '1s' }],
      }),
    ),
    {
      at: 4_000_000,
      selection: null,
    },
  );
  await rerunWithTimerPreset(tab.controller, 'real');
  await tab.settled();
  expect(tab.state.cursor).toBe(30_000_000);
  await rerunWithTimerPreset(tab.controller, 'watchable');
  await tab.settled();
  expect(tab.state.cursor).toBe(4_000_000);
});

test.each(['#/one-write?t=0.2s', '#/design/rawkv-cdc/1?look=story&t=0.2s'])(
  'a link and a reload of %s keep every choice',
  async (link) => {
    const tab = await openTab(link);
    for (const [key, value] of Object.entries(OTHER_CHOICES)) {
      const { href } = tab.address;
      tab.store.setState({ [key]: value });
      await vi.waitUntil(() => tab.address.href !== href, { interval: 1, timeout: 30_000 });
    }
    for (const again of [tab.address.href, await tab.link()])
      expect(nonDefaultDisplayChoices((await openTab(again)).state)).toEqual(OTHER_CHOICES);
    expect(tab.browser.earlier).toEqual([]);
  },
);

test('a lesson has its author’s choices, also after its reader has made others', async () => {
  const reader = await openTab(await (await chosenTab()).lessonLink());
  expect(nonDefaultDisplayChoices(reader.state)).toEqual(OTHER_CHOICES);
  exitLessonToFullView(reader.store);
  reader.store.setState(DEFAULT_DISPLAY_CHOICES);
  await goToLessonStop(reader.controller, 0);
  expect(nonDefaultDisplayChoices(reader.state)).toEqual(OTHER_CHOICES);
});

test('another story starts without them, and Back returns to them', async () => {
  const tab = await chosenTab();
  await tab.address.remember();
  await tab.opener.openStory('one-write');
  expect(tab.state).toMatchObject(DEFAULT_DISPLAY_CHOICES);
  expect(nonDefaultDisplayChoices((await openTab(tab.browser.earlier.at(-1) ?? '')).state)).toEqual(
    OTHER_CHOICES,
  );
});

test('a changefeed or a Region that the run lacks gives way to the default', async () => {
  const { state } = await openTab('#/first-light?t=0.2s&changefeed=none&log=99');
  expect(state.scenario && chooseStoryViewContents(state.scenario, state.frame, state).changefeed).toBe(
    'cf-1',
  );
  expect([state.openLog, state.banner]).toEqual([null, '']);
});

test('malformed choices are left out, and named', async () => {
  const { state } = await openTab(
    `#/one-write?${DISPLAY_CHOICE_URL_PARAMS.map((name) => `${name}=%3Cb`).join('&')}`,
  );
  expect(state).toMatchObject({
    ...DEFAULT_DISPLAY_CHOICES,
    banner: expect.stringContaining(DISPLAY_CHOICE_URL_PARAMS.join(', ')),
  });
});
