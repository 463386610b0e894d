import type { Page } from '@playwright/test';
import { expect, freshTest, openAt, seek, test, thing } from './helpers.ts';

const TAKE_OUT = /^Scale in store 1/;
const TOO_FEW = 'would leave 2 stores for 3 replicas';

const item = (page: Page, name: RegExp) => page.getByRole('menuitem', { name });
const openMenuOfStore = (page: Page) =>
  thing(page, /^store 1\b/)
    .first()
    .click({ button: 'right' });
const rowsOf = (page: Page) =>
  page
    .getByRole('menuitem')
    .evaluateAll((all) =>
      all.map((row) => [row.firstChild?.textContent, JSON.stringify(row.getBoundingClientRect())]),
    );

/** Keeps the page's questions about offers from the worker, until the returned function is called. */
async function holdVerdicts(page: Page): Promise<() => Promise<void>> {
  const release = await page.evaluateHandle(() => {
    const post = Reflect.get(Worker.prototype, 'postMessage');
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function (message: { path?: string[] }) {
      if (message.path?.[0] === 'impossible') held.push(() => post.call(this, message));
      else post.call(this, message);
    };
    return () => {
      Worker.prototype.postMessage = post;
      for (const send of held) send();
    };
  });
  return () => release.evaluate((send) => send());
}

freshTest(
  'a menu opens before the engine answers, and its rows stay put as verdicts change',
  async ({ page }) => {
    await openAt(page, 'a-store-dies', '2s', 'log');
    const release = await holdVerdicts(page);
    await openMenuOfStore(page);
    await item(page, TAKE_OUT).click();
    await expect(page.locator('[data-toast]')).toContainText(TOO_FEW);

    await openMenuOfStore(page);
    await item(page, TAKE_OUT).hover();
    const rows = await rowsOf(page);
    await release();
    await expect(item(page, TAKE_OUT)).toBeDisabled();
    await expect(item(page, TAKE_OUT)).toContainText(TOO_FEW);
    await expect(item(page, /^Restart store 1/)).toHaveCount(0);
    expect(await rowsOf(page)).toEqual(rows);

    await page.evaluate(() => window.raftide.do('kill process=store-1'));
    await expect(item(page, /^Kill store 1/)).toContainText('store 1 is already down');
    expect(await rowsOf(page)).toEqual(rows);

    // Playing passes the same kill again.
    await seek(page, '1.9s');
    await expect(item(page, /^Kill store 1/)).toBeEnabled();
    await page.evaluate(() => window.raftide.play());
    await expect(item(page, /^Kill store 1/)).toBeDisabled();
    expect(await rowsOf(page)).toEqual(rows);
  },
);

test('the palette gives the reason of the engine', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2s', 'log');
  await page.keyboard.press('ControlOrMeta+k');
  const option = page.getByRole('option', { name: TAKE_OUT });
  await expect(option).toBeDisabled();
  await expect(option).toContainText(TOO_FEW);
  await page.keyboard.press('Escape');
});

test('the palette lists an action of the selected store once', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2s', 'log');
  await page.evaluate(() => window.raftide.select('store:1'));
  await page.keyboard.press('ControlOrMeta+k');
  await page.locator('[cmdk-input]').fill('Scale in store 1');
  await expect(page.getByRole('option', { name: TAKE_OUT }).first()).toBeVisible();
  expect(await page.getByRole('option', { name: TAKE_OUT }).count()).toBe(1);
  await page.keyboard.press('Escape');
});
