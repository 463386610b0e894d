import type { Page } from '@playwright/test';
import { act, expect, openAt, openTool, pause, test } from './helpers.ts';
import { say } from './strings.ts';

/** Locates an action's form. These tests find a setting by search, and change it in the running cluster with that form. */

const form = (page: Page) => page.locator('.action-form');
const commands = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action));

async function choose(page: Page, words: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.locator('[cmdk-input]').fill(words);
  await page.keyboard.press('Enter');
}

test('the palette finds a setting by its real name, and the form shows the value in force', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '1s');
  const [name, value] = [
    form(page).getByRole('combobox', { name: 'Setting' }),
    form(page).getByLabel('Value', { exact: true }),
  ];
  await choose(page, 'min-ts-interval');
  await expect(value).toHaveValue('200ms');
  await value.fill('200');
  await form(page).getByLabel('Store').selectOption('2');
  await form(page).locator('[type=submit]').click();
  await expect(form(page).getByRole('alert')).toContainText(
    'expected a value with its unit, from 1ms to 60m',
  );
  await value.fill('1s');
  await form(page).locator('[type=submit]').click();
  await expect(form(page)).toBeHidden();
  await pause(page);
  expect(await commands(page)).toContain('storeConfig name=cdc.min-ts-interval value=1s store=2');

  await choose(page, 'minTsIntervalUs');
  await expect(form(page)).toContainText('Now 200ms; 1s on store 2');
  await name.selectOption('cdc.sink-memory-quota');
  await expect(value).toHaveValue('512MiB');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: say.timeline.undo, exact: true }).first().click();
  await expect.poll(async () => (await commands(page)).join()).not.toContain('storeConfig');

  await act(page, 'pdConfig name=store-limit value=77');
  await page.evaluate(() => window.raftide.seek('1.9s'));
  await choose(page, 'store limit');
  await expect(value).toHaveValue('77');
  await name.selectOption('max-replicas');
  await expect(value).toHaveValue('3');
});

test('the table of timers shows the value in force', async ({ page }) => {
  await openAt(page, 'a-store-dies', '1s', 'timers');
  const table = page.locator('[data-timers-table]');
  await act(page, 'storeConfig name=cdc.min-ts-interval value=700ms');
  await page.evaluate(() => window.raftide.seek('1.5s'));
  await expect(table).toContainText('0.7 s');
  await page.evaluate(() => window.raftide.seek('0.5s'));
  await expect(table).not.toContainText('0.7 s');
});

test('What if? finds a setting by its real name, and starts from its value', async ({ page }) => {
  await openAt(page, 'a-store-dies', '1s');
  const variant = await openTool(page, say.dock.tools.variant);
  await variant.getByLabel(say.compare.what).selectOption('set');
  const input = variant.getByRole('combobox', { name: say.compare.value.set });
  await input.fill('min-ts-interval');
  await variant.getByRole('option', { name: /cdc\.min-ts-interval/ }).click();
  await expect(input).toHaveValue('config.cdc.minTsIntervalUs=200ms');
  await page.keyboard.type('1s');
  await page.keyboard.press('Enter');
  await expect(variant.getByRole('listitem')).toHaveText('config.cdc.minTsIntervalUs=1s');
});
