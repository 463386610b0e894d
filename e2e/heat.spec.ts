import { axeOn } from './axe.ts';
import { expect, frameOf, inspector, openAt, openTool, test } from './helpers.ts';

test('the heatmap tells of each cell by keyboard, and goes to its moment and Region', async ({ page }) => {
  await openAt(page, 'first-light', '20s');
  await openTool(page, 'Heatmap');
  await page.getByRole('button', { name: /^Key range × time/ }).focus();
  await page.keyboard.press('ArrowRight');
  const reported = page.locator('[data-view=heat] [aria-live=polite]');
  await expect(reported).toContainText(/Region \d+/);
  await expect(reported).toContainText(/leader on store \d/);
  const before = await reported.textContent();
  for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowLeft');
  await expect(reported).not.toHaveText(before ?? '');
  await page.keyboard.press('Enter');
  await page.evaluate(() => window.raftide.idle());
  expect((await frameOf(page)).at).toBeLessThan(20_000_000);
  await expect(inspector(page).getByRole('heading').first()).toHaveText(/Region \d+/);

  await page.getByRole('button', { name: 'leader’s store' }).click();
  await expect(page.locator('[data-view=heat] header')).toContainText('store 2');
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
});
