import { expect, open, openAt, openMenu, freshTest as test } from './helpers.ts';
import { expectWholeLabels, fetched, SCREENS, watchCanvases } from './labels.ts';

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

test('no Chinese label of the first screen collides or is cut', async ({ page }) => {
  // A missing font draws the same placeholder for every character.
  const hasFont = await page.evaluate(() => {
    const ruler = document.createElement('canvas').getContext('2d');
    const [low, tall] = ['一', '国'].map((each) => ruler?.measureText(each).actualBoundingBoxAscent);
    return low !== tall;
  });
  const missing = 'no Chinese font is installed (Debian: fonts-noto-cjk)';
  test.skip(!hasFont && process.env['NEEDS_PROGRAMS'] === undefined, missing);
  expect(hasFont, missing).toBe(true);

  await watchCanvases(page);
  await openAt(page, 'a-store-dies', '4.6s');
  await (await openMenu(page)).getByRole('button', { name: '中文' }).click();
  await expect(page.locator('[data-caption]')).toContainText('宕机');
  await fetched(page);
  for (const size of SCREENS) {
    await page.setViewportSize(size);
    await expectWholeLabels(page, `${size.width} px`);
  }
});
