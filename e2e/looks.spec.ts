import type { Page } from '@playwright/test';
import { act, copiedBy, expect, frameOf, open, pause, seek, test } from './helpers.ts';

const look = (page: Page, name: 'Story' | 'Instruments') => page.getByRole('button', { name, exact: true });
const expectLook = (page: Page, name: 'Story' | 'Instruments') =>
  expect(look(page, name)).toHaveAttribute('aria-pressed', 'true');

async function chooseStory(page: Page, title: string): Promise<void> {
  await page.getByRole('heading', { level: 1 }).getByRole('button').click();
  await page.getByRole('dialog').getByText(title, { exact: true }).first().click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
}

for (const width of [1440, 390])
  test(`a pointer gets to the instruments and back at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await open(page, '');
    await look(page, 'Instruments').click();
    await expect(page.getByRole('tab', { name: 'Log' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Copy link' })).toBeInViewport({ ratio: 1 });
    await look(page, 'Story').click();
    await expect(page.locator('[data-view=story]')).toBeVisible();
  });

test('a copied link opens in its look, whatever the recipient chose before', async ({ page }) => {
  await open(page, '');
  await pause(page);
  const link = await copiedBy(page, page.getByRole('button', { name: 'Copy link' }));
  await look(page, 'Instruments').click();
  await page.reload();
  await expectLook(page, 'Instruments');
  await page.goto('about:blank');
  await open(page, link);
  await expectLook(page, 'Story');
});

test('a link without a look opens in the instruments, as it always did', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s');
  await expectLook(page, 'Instruments');
});

test('the cluster is drawn after a streaming story, and a reload keeps the look', async ({ page }) => {
  await open(page, '');
  await chooseStory(page, 'One slow view holds back all others');
  await chooseStory(page, 'A store dies');
  await expect(page.getByRole('button', { name: /^Region \d, store \d/ })).toHaveCount(18);
  await page.reload();
  await expectLook(page, 'Story');
});

test('Inspect opens the inspector without leaving the story', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s&look=story');
  await page.getByRole('button', { name: /^Region 1, store 1/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Inspect' }).click();
  await expect(page.getByRole('heading', { name: /Region 1/ })).toBeVisible();
  await expectLook(page, 'Story');
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await expect(page.getByRole('tab', { name: 'Inspector' })).toHaveCount(0);
});

test('a finished run offers nothing that it would refuse', async ({ page }) => {
  await open(page, '#/rawkv-case-3-3-transfer?t=0s&look=story');
  await seek(page, '600s');
  await expect(page.getByRole('button', { name: /^Kill/, disabled: false })).toHaveCount(0);
  await page
    .getByRole('button', { name: /^Region \d+, store 1/ })
    .first()
    .click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: /^Split.*the run has ended/ }).first()).toBeVisible();
  await expect(page.getByRole('menuitem', { disabled: false })).toHaveText(['Inspect', 'All actions…']);
});

test('a cut zone is known by the kind of its fault, not by its id', async ({ page }) => {
  await open(page, '#/a-store-dies?t=2.5s&look=story');
  expect(await act(page, 'fault id=mine fault=partition-az az=az-2')).toBe('');
  await seek(page, '3s');
  await expect(page.locator('[data-caption]')).toContainText('You cut off zone 2');
  await page.getByRole('button', { name: /reconnect/i }).click();
  await expect.poll(async () => (await frameOf(page)).faults).toEqual([]);
});
