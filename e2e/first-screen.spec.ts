import type { Page } from '@playwright/test';
import { expect, frameOf, freshTest, openAt, openMenu, pause, seek, test } from './helpers.ts';
import { expectWholeLabels, watchCanvases } from './labels.ts';
import { ANY_NUMBER, ANY_TEXT, containing, say, youKilled } from './strings.ts';

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
];

const diagram = (page: Page) => page.locator('[data-view=map]');

for (const [language, words] of [
  ['en', [/^AZ 1$/, /^HLC$/, /^Watermarks$/]],
  ['zh', [/^(可用区|AZ) 1$/, /^HLC$/, /^水位$/]],
] as const)
  freshTest(
    `the first screen names its AZs, HLCs and watermarks, and a first click raises no notice (${language})`,
    { tag: '@quick' },
    async ({ page }) => {
      await page.addInitScript((id) => localStorage.setItem('raftide.language', id), language);
      await watchCanvases(page);
      await page.goto('./');
      await page.locator('.story-watch').waitFor();
      await pause(page);
      expect(await page.evaluate(() => window.raftide.commands())).toEqual([]);
      for (const size of SIZES) {
        await page.setViewportSize(size);
        await seek(page, '3.32s');
        for (const word of words)
          await expect(diagram(page).getByText(word).first()).toBeInViewport({ ratio: 1 });
        await expectWholeLabels(page, `${size.width}`);
        await page.locator('[data-verb=split]').click();
        await expect(page.locator('.story-watch')).toHaveCount(0);
        await pause(page);
        expect(await page.locator('[data-toast]').count()).toBe(0);
        await page.evaluate(() => window.raftide.undo());
      }
      await page.locator('.story-watch').click();
      await expect(page).toHaveURL(/#\/a-store-dies/);
    },
  );

test('a click that ends a built-in script raises no notice', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2.5s');
  await page.locator('[data-verb=kill]').click();
  await expect(page.locator('[data-caption]')).toContainText(containing(youKilled(ANY_TEXT)));
  expect(await page.evaluate(() => window.raftide.commands())).toHaveLength(1);
  expect(await page.locator('[data-toast]').count()).toBe(0);
});

test('a clock, a watermark and a message explain themselves under the pointer', async ({ page }) => {
  await openAt(page, 'healthy-cluster', '3.32s');
  const tooltip = page.getByRole('tooltip');
  await expect(page.locator('.stage-clock-kind')).toHaveText(['HLC↑100 ms', 'HLC', 'HLC']);
  await expect(page.locator('.stage-span[data-lit]')).toHaveText(say.story.stage.slowestSpan('(−∞, g)'));
  await page.locator('.stage-clock').first().hover();
  await expect(tooltip).toContainText(say.story.clocks.of.hlc('store 1'));
  await page.locator('.stage-water').hover({ position: { x: 10, y: 10 } });
  await expect(tooltip).toContainText(/^Resolved ts of Region 12,964 ms, logical \d/);
  await page.locator('.stage-arrow').first().hover();
  await expect(tooltip).toContainText(new RegExp(`^Msg\\w+ · term ${(await frameOf(page)).peers[0]?.term}`));
});

test('with the TSO cache, a new leader’s flush is shown, and the legend stays', async ({ page }) => {
  await openAt(page, 'healthy-cluster', '3.32s');
  await page.getByRole('button', { name: say.story.clocks.names['batch-tso'] }).click();
  await expect(page.locator('.stage-clock-kind')).toHaveText([
    containing(say.story.clocks.cached(ANY_NUMBER)),
    /cached/,
    /cached/,
  ]);
  await page.locator('[data-verb=move]').click();
  await expect(page.locator('[data-caption]')).toContainText(/^You /);
  await pause(page);
  await seek(page, '3.5s');
  await expect(page.locator('.stage-clock-kind')).toHaveText([/cached/, say.story.clocks.flushed, /cached/]);
  await expect(diagram(page).getByText(say.story.legend.vote)).toBeVisible();
});

test('a run from a link offers Explain this screen, in Menu if the header is narrow', async ({ page }) => {
  await openAt(page, 'wrong-remedy', '4.5s');
  await expect(page.locator('[data-explain]')).toBeVisible();
  await page.setViewportSize({ width: 390, height: 844 });
  await (await openMenu(page)).getByRole('button', { name: say.header.explain }).click();
  await expect(page).toHaveURL(/#\/explain/);
});
