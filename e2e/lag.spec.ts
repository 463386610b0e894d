import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { act, expect, frameOf, open, openAt, openTool, seek, test } from './helpers.ts';
import { say } from './strings.ts';

/** The stage's bottom bar says how far the target is behind. Its inspector says why. */
async function askWhy(page: Page): Promise<void> {
  await page.locator('.stage-target').click();
  await page.getByRole('toolbar').getByRole('button', { name: say.menu.inspect }).click();
}

test('a dead capture is named as the cause before the lag is large', async ({ page }) => {
  await open(page, '#/mq-consumer?t=5s');
  await askWhy(page);
  await expect(page.locator('[data-blame]')).toContainText(/capture A/i);
  await expect(page.locator('[data-blame]')).not.toContainText('usual');
  // The target's age is another figure than the changefeed's lag, and says what it measures.
  const servers = await openTool(page, say.dock.tools.servers);
  await expect(servers.getByText(/^last watermark [\d.]+ m?s old$/)).toBeVisible();
});

test('a lag is followed from a calm checkpoint down to the person’s own action', async ({ page }) => {
  const blame = page.locator('[data-blame]');
  await openAt(page, 'first-light', '3s');
  await askWhy(page);
  await expect(blame).toContainText('which is normal');
  await expect(blame.getByRole('button')).toHaveCount(0);

  expect(await act(page, 'fault id=cut fault=partition-az az=az-1')).toBe('');
  await seek(page, '4.5s');
  await expect(blame).toContainText('is waiting for a lease to expire: pd-1 is isolated in AZ 1.');
  expect((await axeOn(page).include('[data-blame]').analyze()).violations).toEqual([]);
  await blame.getByRole('button', { name: /^pd-1 / }).click();
  await expect(page.locator('.stage [data-ref="process:pd-1"][aria-pressed=true]')).toHaveCount(1);
  await askWhy(page);
  await blame.getByRole('button', { name: /^your action at 3/ }).click();
  await expect.poll(async () => (await frameOf(page)).at).toBe(3_000_000);
});

test('the chain reaches into the store, and a slow link is shown and not blamed', async ({ page }) => {
  const blame = page.locator('[data-blame]');
  await openAt(page, 'resolved-ts', '6s');
  await askWhy(page);
  expect(await act(page, 'fault id=slow fault=slow-link from=az:az-1 to=az:az-3')).toBe('');
  await seek(page, '7.5s');
  await expect(blame).toContainText(
    'is waiting for a fault to be healed: the apply worker on store 2 is stalled',
  );
  await expect(blame.getByRole('button', { name: /^the lock on/ })).toBeVisible();
  await expect(blame.getByRole('button', { name: /^the scripted action at 5/ })).toBeVisible();
  const servers = await openTool(page, say.dock.tools.servers);
  await expect(servers.getByRole('button', { name: /^link .*slow/ })).toBeAttached();
});

for (const [process, root] of [
  ['capture-b', 'capture B is down'],
  ['pd-1', 'pd-1 is down'],
  ['r-store-101', 'the downstream store is down'],
] as const)
  test(`badge, bar and inspector agree after ${process} is killed`, async ({ page }) => {
    await openAt(page, 'first-light', '3s');
    expect(await act(page, `kill process=${process}`)).toBe('');
    await seek(page, '4s');
    await expect(page.locator('#tab-checks')).toHaveText(say.outcome.waiting['waiter.changefeed']);
    await expect(page.locator('#tab-checks')).toHaveAttribute('data-result', 'ok');
    await expect(page.locator('.stage-target')).toContainText(`behind; ${root}`);
    await askWhy(page);
    await expect(page.locator('[data-blame]')).toContainText(`${root} (since 3.0 s`);
  });
