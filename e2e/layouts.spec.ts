import type { Page } from '@playwright/test';
import {
  chooseInMenu,
  copiedBy,
  copyLink,
  expect,
  frameOf,
  freshTest as test,
  open,
  seek,
} from './helpers.ts';
import { ANY_NUMBER, say, startingWith } from './strings.ts';

const cell = (page: Page, column: number, failure: string) =>
  page.locator(`[data-column="${column}"] [data-failure="${failure}"]`);
const sentence = (page: Page) => page.locator('.layouts [data-caption]');

test('the presets are there without a run, and a cell is watched with its figures', async ({ page }) => {
  // Spare workers of earlier tests may still rest on the shared page.
  const workers = Math.max(1, page.workers().length);
  await page.goto('#/layouts');
  await expect(sentence(page)).toContainText('Only Three cities, 2-2-1 survives a city outage');
  await expect(page.locator('.layouts [data-waiting]')).toHaveCount(0);
  expect(page.workers().length).toBeLessThanOrEqual(workers);
  await expect(cell(page, 0, 'city:a')).toContainText(say.layouts.cell.remedies['start-over']);
  await page.getByRole('button', { name: startingWith(say.layouts.rows.zone) }).click();
  await cell(page, 1, 'zone:a1').click();
  const first = page.locator('.layouts-detail li').first();
  const stopS = Number(/(\d+)\ss without writes/.exec(await first.innerText())?.[1]);
  await first.getByRole('button', { name: startingWith(say.layouts.watch) }).click();
  await expect(page.locator('[data-view=map]')).toBeVisible();
  await seek(page, '70s');
  expect(Math.round((await frameOf(page)).outcome.service.withoutServiceMs / 1_000)).toBe(stopS);
  await page.goBack();
  await expect(sentence(page)).toContainText('Only Three cities');
  await expect(first).toBeInViewport();
  await first.getByRole('button', { name: startingWith(say.layouts.watch) }).click();
  await expect(page.locator('[data-view=map]')).toBeVisible();
});

test('a layout of the builder is run beside two presets, and its link opens elsewhere @full', async ({
  page,
  browser,
}) => {
  await open(page, '#/new');
  await page.getByRole('button', { name: say.layouts.open }).click();
  await expect(sentence(page)).toContainText('Running');
  await page.getByRole('button', { name: say.timeline.edit.cancel }).click();
  await expect(sentence(page)).toHaveText(startingWith(say.layouts.stopped(ANY_NUMBER, ANY_NUMBER)));
  await page.getByRole('button', { name: say.layouts.resume }).click();
  await expect(page.getByRole('progressbar', { name: /of \d+ runs/ })).toBeVisible();
  await expect(cell(page, 2, 'city:a')).toContainText('without writes');
  const link = await copiedBy(page, copyLink(page));
  expect(link).toMatch(/#\/layouts\?of=v2\.[\w-]+,three-zones,three-cities&r=[\w.-]+$/);
  await page.close();
  const other = await (await browser.newContext()).newPage();
  await other.goto(link);
  await expect(other.locator('[data-column="0"] [data-failure^="city:"]')).toContainText(
    say.layouts.cell.remedies.switch,
    { timeout: 60_000 },
  );
  await other.context().close();
});

test('the menu leads there, columns are changed, and a phone shows one failure at a time @full', async ({
  page,
}) => {
  await open(page);
  await page.getByRole('button', { name: say.header.menu }).click();
  await page.getByRole('button', { name: say.header.layouts }).click();
  await page.getByRole('button', { name: 'Change: Three cities, 2-2-1' }).click();
  await page.getByRole('menuitem', { name: say.layouts.change.remove }).click();
  await page.getByRole('button', { name: say.layouts.loads.raw }).click();
  await expect(page).toHaveURL(
    /#\/layouts\?of=three-zones,two-cities-2-2-1,standby-redo&load=raw&r=[\w.-]+$/,
  );
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('.layouts-cell')).toHaveCount(3);
  await page.getByRole('button', { name: say.layouts.previous }).click();
  await expect(page.locator('.layouts-pager')).toContainText(say.layouts.rows.zone);
  expect(await page.locator('.layouts').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
});

test('a pasted cluster is asked for its cities @full', async ({ page }) => {
  await open(page, '');
  await chooseInMenu(page, say.header.inspect);
  await page.getByRole('button', { name: say.paste.example }).click();
  await page.getByRole('button', { name: say.paste.whatIf }).first().click();
  await page.getByRole('button', { name: say.layouts.open }).click();
  const dialog = page.getByRole('dialog', { name: say.layouts.places.title });
  await dialog.getByRole('combobox').last().selectOption('City B');
  await dialog.getByLabel(say.layouts.places.roundTrip('A', 'B')).fill('45');
  await dialog.getByRole('button', { name: say.layouts.open }).click();
  await expect(page.locator('[data-column="0"] .layouts-map')).toContainText('45 ms');
  await expect(page.locator('[data-column="0"] [data-row="write"]')).toContainText(/\d\sms from A/, {
    timeout: 60_000,
  });
});

test('the footer leads to published results, whose runs can be watched @full', async ({ page }) => {
  await page.goto('#/layouts');
  await page.getByRole('button', { name: say.published.title }).click();
  await page.getByRole('button', { name: 'Watch: A store is killed' }).click();
  await expect(page.locator('[data-view=map]')).toBeVisible();
  await seek(page, '15s');
  expect((await frameOf(page)).stores.map(({ health }) => health)).toEqual(['down', 'up', 'up']);
});
