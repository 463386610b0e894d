import { expect, open, openMenu, freshTest as test } from './helpers.ts';

test('the stage and the dock speak Chinese on demand, the choice is kept, and English comes back', async ({
  page,
}) => {
  await open(page);
  await (await openMenu(page)).getByRole('button', { name: '中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
  await expect(page.getByRole('button', { name: '复制链接' })).toBeVisible();
  await expect(page.getByRole('region', { name: /的 store 与 Region$/ })).toBeVisible();
  await expect(page.getByRole('tab', { name: '日志' })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('button', { name: '复制链接' })).toBeEnabled();
  await page.getByRole('button', { name: '菜单' }).click();
  await page.getByRole('button', { name: 'English' }).click();
  await expect(page.getByRole('button', { name: 'Copy link' })).toBeVisible();
});
