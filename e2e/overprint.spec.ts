import process from 'node:process';
import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import { Rng } from '../src/base/rng.ts';
import { TOOL_PANEL_IDS } from '../src/scenario/link/viewpoint.ts';
import { TEST_ALL } from '../tests/matrix.ts';
import { expect, open, openMenu, pause, seek } from './helpers.ts';
import { canvasTest as test, expectWholeLabels, fetched } from './labels.ts';

/** No text lies on other text or on a control, whatever is open or was clicked, at any size and in either language. */

/** `OVERPRINT_SEED=2 npm run e2e -- e2e/overprint.spec.ts` draws other visits. */
const SEED = Number(process.env['OVERPRINT_SEED'] ?? 1);

/** Busy moments of each kind of story. */
const STORIES = {
  cluster: ['a-store-dies?t=4.6s', 'store-lost?t=7s', 'stuck-quorum?t=6s', 'split-vote?t=3.6s'],
  spans: ['capture-joins?t=9s'],
  relay: ['fr-vs-leader?t=3s', 'fr-agent-crash?t=4s'],
  views: ['ckpt-view-fails?t=5s', 'ckpt-slow-view?t=6s', 'ckpt-global-vs-partial?t=2s'],
  transactions: ['txn-bank?t=4.5s', 'txn-follow?t=2.2062s', 'txn-locks-move?t=6.3s'],
  histories: ['dr-undo?t=8.5s', 'dr-undo?t=1.5s', 'dr-redo?t=8.5s'],
  log: ['incomplete-log?t=3.2s', 'old-term-entry?t=7s'],
  tide: [
    'resolved-ts?t=7s',
    'slow-capture?t=3.9s',
    'one-lock-holds-all?t=6s',
    'many-changefeeds?t=3s',
    'wrong-remedy?t=4.5s',
  ],
  lease: ['lost-lease?t=4.8s', 'forgotten-lease?t=5.6s'],
  load: ['ycsb-a?t=2s', 'first-light?t=6s'],
  sorter: ['three-streams?t=5.35s'],
  sink: ['mq-consumer?t=7.5s'],
  gate: ['ddl-every-kind?t=6s'],
  alerts: ['alerts-fire?t=8s'],
  clocks: ['hlc-transfer?t=3.6s'],
  copies: ['rawkv-case-1?t=2s', 'h9-cas-order?t=3s'],
  accounts: ['dr-nothing?t=7.2s'],
  reads: ['reads-three-ways?t=4s'],
};

/** Screens that have neither action buttons nor the bottom panel. */
const OTHER_SCREENS = {
  basics: ['1?stop=4', '3?stop=3', '4?stop=2', '4?stop=3', '5?question'].map((at) => `design/basics/${at}`),
  designs: [
    ...['1?stop=3', '3?stop=2', '4?stop=3', '5?stop=3', '6?stop=3'].map((at) => `ticdc/${at}`),
    ...['1?stop=3', '2?stop=3', '3?stop=3'].map((at) => `undo/${at}`),
    ...['2?stop=2', '4?stop=2', '5?question'].map((at) => `follower-replication/${at}`),
    ...['rawkv-cdc/2?stop=4', 'rawkv-cdc/4?stop=2', 'partial-checkpoints/1?stop=4'],
  ].map((step) => `design/${step}`),
  builder: ['new'],
};

/** The least and greatest width, then height, of a phone, a phone on its side, a tablet, a laptop and a desk. */
const WINDOWS = [
  [360, 430, 553, 860],
  [701, 930, 340, 430],
  [600, 1100, 700, 1180],
  [1200, 1400, 600, 800],
  [1440, 1920, 860, 1080],
] as const;

const pick = <T>(rng: Rng, items: readonly T[]): T => must(items[rng.below(items.length)], 'an item');

const LAPTOP = 3;
const AS_OPENED = 'as opened';
/** Matches a label under a message's arrow. That is allowed at a random moment, when a message in flight may cross a word. */
const UNDER_ARROW = /under canvas\.stage-canvas\b/;

/** Judges the page in windows of `count` different kinds, from the kind `first` on. */
async function expectReadable(
  page: Page,
  rng: Rng,
  what: string,
  count: number,
  first = rng.below(WINDOWS.length),
): Promise<void> {
  await fetched(page);
  const stride = 1 + rng.below(WINDOWS.length - 1);
  for (let i = 0; i < count; i++) {
    const [w0, w1, h0, h1] = must(WINDOWS[(first + stride * i) % WINDOWS.length], 'a window');
    const [width, height] = [rng.between(w0, w1), rng.between(h0, h1)];
    await page.setViewportSize({ width, height });
    // The tables in the bottom panel may shorten their cells with an ellipsis.
    await expectWholeLabels(page, `${what}, at ${width} × ${height}`, {
      shortened: '.dock',
      ...(what !== AS_OPENED && { allowed: UNDER_ARROW }),
    });
  }
}

async function switchToChinese(page: Page): Promise<void> {
  // A missing font draws the same narrow placeholder for every character, and any label would fit.
  const hasFont = await page.evaluate(() => {
    const ruler = document.createElement('canvas').getContext('2d');
    const [low, tall] = ['一', '国'].map((each) => ruler?.measureText(each).actualBoundingBoxAscent);
    return low !== tall;
  });
  const missing = 'no Chinese font is installed (Debian: fonts-noto-cjk)';
  test.skip(!hasFont && process.env['NEEDS_PROGRAMS'] === undefined, missing);
  expect(hasFont, missing).toBe(true);
  await (await openMenu(page)).getByRole('button', { name: '中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
}

/** A notice lies over the header on purpose. */
async function closeNotices(page: Page): Promise<void> {
  await page
    .locator('[data-toast] button:last-child')
    .evaluateAll((all: HTMLElement[]) => all.forEach((each) => each.click()));
}

/** Clicks an action button, if one is enabled, and goes on to some moment of its effects. */
async function click(page: Page, rng: Rng): Promise<string> {
  const verbs = page.locator('[data-verb]:not([aria-disabled=true])');
  const [choice, afterS] = [rng.below(12), pick(rng, [0.005, 0.7, 2.5])];
  const count = await verbs.count();
  if (count === 0) return 'no click';
  const verb = verbs.nth(choice % count);
  const name = await verb.getAttribute('data-verb');
  const { at } = await page.evaluate(() => window.raftide.moment());
  const commands = () => page.evaluate(() => window.raftide.commands());
  const before = await commands();
  await verb.click();
  await page.mouse.move(0, 0);
  await expect.poll(commands).not.toEqual(before);
  await pause(page);
  await seek(page, at / 1e6 + afterS);
  await closeNotices(page);
  return `${afterS} s after ${name}`;
}

for (const [index, [kind, links]] of Object.entries({ ...STORIES, ...OTHER_SCREENS }).entries()) {
  const drawn = pick(Rng.fromSeed(SEED).fork(kind), links);
  for (const link of TEST_ALL ? links : [drawn]) {
    const rng = Rng.fromSeed(SEED).fork(link);
    const isChinese = rng.chance(1, 2);
    test(`no text is overprinted in ${link}${isChinese ? ', in Chinese' : ''}${index % 5 === 0 ? '' : ' @full'}`, async ({
      page,
    }) => {
      await open(page, `#/${link}`);
      if (link.startsWith('design/')) await expect(page.locator('[data-lesson][data-stop]')).toBeVisible();
      await expect(page.locator('main progress')).toHaveCount(0);
      if (isChinese) await switchToChinese(page);
      await expectReadable(page, rng, AS_OPENED, kind in STORIES ? 1 : 5);
      if (!(kind in STORIES)) return;
      const clicked = await click(page, rng);
      await expectReadable(page, rng, clicked, 2, LAPTOP);
      const view = pick(rng, TOOL_PANEL_IDS);
      await page.evaluate((id) => window.raftide.show({ view: id }), view);
      await expectReadable(page, rng, `${clicked}, with ${view}`, 2);
    });
  }
}

test('the longest row of steps has room beside its buttons @full', async ({ page }) => {
  await open(page, '#/capture-joins?t=9s');
  await page.locator('[data-verb=kill-owner]').click();
  await expect(page.locator('.story-steps')).toContainText('crashes');
  await pause(page);
  await seek(page, 15);
  await closeNotices(page);
  for (const width of [1280, 1366]) {
    await page.setViewportSize({ width, height: 650 });
    await expectWholeLabels(page, `${width}`);
  }
});
