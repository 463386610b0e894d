import type { Page } from '@playwright/test';
import {
  chooseInMenu,
  copiedBy,
  expect,
  freshTest as test,
  open,
  openMenu,
  openTool,
  openTradeOff,
  pause,
  seek,
} from './helpers.ts';
import { say } from './strings.ts';

const commandsOf = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action.split(' ')[0]));
const regionsOf = (page: Page) =>
  page.evaluate(
    async () =>
      (await window.raftide.frame())?.regions.filter(({ cluster }) => cluster === 'upstream').length,
  );
const builder = (page: Page) => page.locator('[data-view="builder"][data-running="false"]');

async function reload(page: Page): Promise<void> {
  await page.reload();
  await page.waitForFunction(() => 'raftide' in window);
  await page.evaluate(() => window.raftide.ready);
}

async function split(page: Page): Promise<void> {
  await page.locator('[data-verb="split"]').click();
  await expect.poll(() => commandsOf(page)).toContain('splitRegion');
  await pause(page);
}

test('the reader of a link made after a click reads the sentence of its sender @full', async ({
  page,
  context,
}) => {
  await open(page, '#/a-store-dies?t=9s');
  await split(page);
  await seek(page, '4.6s');
  const sentence = page.locator('[data-caption]');
  await expect(sentence).toHaveText(/^Store 3 has crashed\. Regions 3 and 6 have no leader/);
  const reader = await context.newPage();
  await open(reader, await copiedBy(page, page.getByRole('button', { name: say.header.copyLink })));
  await expect(reader.locator('[data-caption]')).toHaveText((await sentence.textContent()) ?? 'nothing');
  await expect(await openTool(reader, say.dock.tools.log)).toContainText(say.log.byScript('kill store 3'));
});

test('a reload keeps every click, the moment and the open tool', async ({ page }) => {
  await open(page, '#/a-store-dies?t=9s');
  await split(page);
  await openTool(page, say.dock.tools.script);
  await seek(page, '9.5s');
  await expect(page).toHaveURL(/t=9\.5s.*tool=script/);
  await reload(page);
  expect(await commandsOf(page)).toEqual(['kill', 'restart', 'splitRegion']);
  await expect(
    page
      .getByRole('list', { name: say.script.commands })
      .getByRole('listitem')
      .filter({ hasText: /yours|test write/ }),
  ).toHaveText([/Split.*yours/, /test-of-region-4.*test write/]);
  await expect(page.locator('.story-time')).toContainText('9.500 s');
});

test('Back leaves the builder for its story, Forward returns with the edits, and a reload keeps both @full', async ({
  page,
}) => {
  await open(page, '#/hlc-transfer?t=1s');
  const regions = (await regionsOf(page)) ?? 0;
  await chooseInMenu(page, say.header.edit);
  await expect(builder(page)).toBeVisible();
  await expect(page).toHaveURL(/[?&]edit\b/);
  const unedited = page.url();
  await page.getByRole('button', { name: say.builder.more('Regions') }).click();
  await expect(page).not.toHaveURL(unedited);
  await expect.poll(() => regionsOf(page)).toBe(regions + 1);
  await expect(builder(page)).toBeVisible();

  await page.goBack();
  await expect(page).toHaveURL(/#\/hlc-transfer\?t=1s$/);
  await expect(page.locator('[data-view="story"] .story-time')).toContainText('1.000 s');
  expect(await regionsOf(page)).toBe(regions);

  await page.goForward();
  await expect(builder(page)).toBeVisible();
  await expect.poll(() => regionsOf(page)).toBe(regions + 1);
  await reload(page);
  await expect(builder(page)).toBeVisible();
  await expect.poll(() => regionsOf(page)).toBe(regions + 1);
});

test('Back always changes something, however often a place was opened', async ({ page }) => {
  await open(page, '#/a-store-dies?t=1s');
  const expectCurves = async (count: number) => {
    await expect(page.locator('[data-view=trade-off]').getByRole('slider')).toHaveCount(count);
    await expect(page).toHaveURL(count === 1 ? /\bvary\b/ : /^(?!.*\bvary\b)/);
  };
  for (const count of [1, 0, 1, 0]) {
    await (count === 1
      ? openTradeOff(page)
      : page.getByRole('button', { name: say.tradeOff.overTime }).click());
    await expectCurves(count);
  }
  for (const count of [1, 0]) {
    await page.goBack();
    await expectCurves(count);
  }
  // That is the dial's run, which is shorter than the story.
  await expect(page).toHaveURL(/#\/run\//);
  await page.goBack();
  await expect(page).toHaveURL(/#\/a-store-dies\?t=1s/);
});

test('a hunt and another story are one step of Back each @full', async ({ page }) => {
  await open(page, '#/a-store-dies?t=9s');
  await split(page);
  await expect(page).toHaveURL(/#\/run\//);
  await (await openMenu(page)).getByRole('button', { name: say.header.hunt }).click();
  await expect(page).toHaveURL(/[?&]hunt\b/);
  await expect(page.locator('[data-view="hunt"]')).toBeVisible();
  await page.goBack();
  await expect(page.locator('[data-caption]')).toHaveText(/^You (asked PD to )?split/);

  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: say.palette.title }).fill('first-light');
  await page.getByRole('option', { name: /first-light/ }).click();
  await expect(page).toHaveURL(/#\/first-light$/);
  await page.goBack();
  await expect(page.locator('[data-caption]')).toHaveText(/^You (asked PD to )?split/);
});
