import { axeOn } from './axe.ts';
import { expect, open, pause, seek, test } from './helpers.ts';
import { unreadable } from './unreadable.ts';

const caption = '[data-caption]';

test('a first visit sees a store die, and what that cost', { tag: '@quick' }, async ({ page }) => {
  await open(page, '');
  await pause(page);
  await expect(page.getByRole('button', { name: 'A store dies' })).toBeVisible();
  await seek(page, '4.4s');
  await expect(page.locator(caption)).toContainText('Store 3 has died. It led Regions');
  await expect(page.getByRole('button', { name: /^Region \d, store 1, no leader$/ }).first()).toBeVisible();
  await expect(page.getByText('✕ Store 3 is down')).toBeVisible();
  await expect(page.locator('.story-store[data-state=down]')).toHaveCSS('border-top-style', 'dashed');
  await seek(page, '6s');
  await expect(page.locator(caption)).toContainText('and none was lost');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator(caption)).toContainText('It has them.');
});

test('who acts is answered, and the script ends', { tag: '@quick' }, async ({ page }) => {
  await open(page, '');
  await pause(page);
  await seek(page, '3s');
  await page.getByRole('button', { name: /^Kill store \d$/ }).click();
  await pause(page);
  await seek(page, '3.6s');
  await expect(page.locator(caption)).toContainText(/^You killed store \d\. It led Region/);
  // The script would have killed and started store 3 by now.
  await seek(page, '8s');
  await expect(page.getByRole('button', { name: /^Start store \d again$/ })).toHaveCount(1);
  await page.evaluate(() => window.raftide.pause());
  await page.keyboard.press('Control+z');
  await expect(page.getByRole('button', { name: /^Start store \d again$/ })).toHaveCount(0);
});

test('a click on the map opens what can be done, and all instruments are one key away', async ({ page }) => {
  await open(page, '');
  await pause(page);
  await page.getByRole('button', { name: /^Region 1, store 1/ }).click();
  await expect(page.getByRole('menuitem', { name: /store 1/ }).first()).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('p');
  await expect(page.getByRole('tab', { name: 'Log' })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('tab', { name: 'Log' })).toBeVisible();
});

test('a phone names the stores, and says what cells and bars mean', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '');
  await pause(page);
  await seek(page, '4.4s');
  for (const words of ['store 1', 'Data centre 3', '✕ Store 3 is down', 'leads', 'no leader'])
    await expect(page.locator('.story-map').getByText(words, { exact: true }).first()).toBeVisible();
  await expect(page.getByText('one that waits')).toBeVisible();
  expect(await unreadable(page)).toEqual([]);
});

for (const [name, width, height] of [
  ['a screen', 1440, 900],
  ['an embed', 900, 600],
  ['a phone', 390, 844],
] as const)
  test(`nothing scrolls or is inaccessible on ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, '');
    await pause(page);
    await seek(page, '4.4s');
    const overflow = await page.evaluate(() => ({
      x: document.documentElement.scrollWidth - window.innerWidth,
      y: document.documentElement.scrollHeight - window.innerHeight,
    }));
    expect(overflow).toEqual({ x: 0, y: 0 });
    const { violations } = await axeOn(page).analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
  });
