import { expect, open, openMenu, freshTest as test } from './helpers.ts';
import { ANY_TEXT, exactly, say, zh } from './strings.ts';

test('the stage and the dock speak Chinese on demand, the choice is kept, and English comes back', async ({
  page,
}) => {
  await open(page);
  await (await openMenu(page)).getByRole('button', { name: '中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
  await expect(page.getByRole('button', { name: zh.header.copyLink })).toBeVisible();
  await expect(page.getByRole('region', { name: exactly(zh.story.map(ANY_TEXT)) })).toBeVisible();
  await expect(page.getByRole('tab', { name: zh.dock.tools.log })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('button', { name: zh.header.copyLink })).toBeEnabled();
  await page.getByRole('button', { name: zh.header.menu }).click();
  await page.getByRole('button', { name: 'English' }).click();
  await expect(page.getByRole('button', { name: say.header.copyLink })).toBeVisible();
});
