import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { expect, freshTest, openAt, test } from './helpers.ts';
import { say } from './strings.ts';

const more = (page: Page) => page.locator('.story-verb[data-more]');
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name });
const lastLine = (page: Page) => page.locator('.offer-in-full');
const commands = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action));

async function expectWhole(page: Page): Promise<void> {
  const menu = page.getByRole('menu');
  await expect(menu).toBeInViewport({ ratio: 1 });
  const hidden = await menu.evaluate((box) => [
    box.scrollWidth - box.clientWidth,
    box.scrollHeight - box.clientHeight,
  ]);
  expect(hidden).toEqual([0, 0]);
}

for (const height of [768, 650])
  for (const story of ['first-light', 'dr-undo', 'fr-2-2-1'])
    test(`More does not scroll in ${story} at 1366 × ${height}`, async ({ page }) => {
      await page.setViewportSize({ width: 1366, height });
      await openAt(page, story, '1s');
      await more(page).click();
      await expect(item(page, /^Kill store/)).toBeVisible();
      await expectWhole(page);
    });

test('the arrow keys reach every action of More, and a refused one says why', async ({ page }) => {
  await openAt(page, 'first-light', '3s');
  await more(page).press('Enter');
  const items = page.getByRole('menuitem');
  await expect(item(page, /^Scale in store 1/)).toBeDisabled();
  expect((await axeOn(page).include('[role=menu]').analyze()).violations).toEqual([]);
  await expect(items).toHaveCount(23);
  for (const [i, each] of (await items.all()).entries()) {
    await expect(each).toBeFocused();
    await page.keyboard.press(i % 2 === 0 ? 'ArrowDown' : 'ArrowRight');
  }
  await page.keyboard.type('sc');
  await expect(lastLine(page)).toContainText('would leave 2 stores for 3 replicas');
  await page.keyboard.press('Enter');
  await page.keyboard.press('ArrowLeft');
  await expect(lastLine(page)).toHaveText(say.offers.pause('store 1'));
  await page.keyboard.press('Enter');
  await expect.poll(() => commands(page)).toContain('pause process=store-1');
  await expect(more(page)).toBeFocused();
});

freshTest.describe('on a phone', () => {
  freshTest.use({ viewport: { width: 390, height: 844 }, hasTouch: true });
  freshTest('More is seen whole, and a tap acts or says why not', async ({ page }) => {
    await openAt(page, 'first-light', '3s');
    await more(page).tap();
    await expect(item(page, /^Scale in store 1/)).toBeDisabled();
    await expectWhole(page);
    await item(page, /^Scale in store 1/).tap({ force: true });
    await expect(lastLine(page)).toContainText('would leave 2 stores for 3 replicas');
    await item(page, 'Transfer leader of Region 4 to store 3').tap();
    await expect.poll(() => commands(page)).toContain('transferLeader region=4 store=3');
  });
});
