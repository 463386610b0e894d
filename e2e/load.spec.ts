import type { Page } from '@playwright/test';
import { openDemo } from '../src/playwright/index.ts';
import { expect, frameOf, freshTest, openAt, pause, seek, test } from './helpers.ts';
import { ANY_TEXT, formEn, say, startingWith } from './strings.ts';

async function skip(page: Page, seconds: number): Promise<void> {
  await page.evaluate(() => window.raftide.idle());
  await pause(page);
  await seek(page, `${(await frameOf(page)).at + seconds * 1e6}us`);
}

async function setLoad(page: Page, factor: string): Promise<void> {
  await page.getByRole('button', { name: startingWith(say.load.name(ANY_TEXT, ANY_TEXT)) }).click();
  await page.getByRole('button', { name: factor, exact: true }).click();
}

test('a visitor raises the load, slows Downstream, and sees the backlog drain', async ({ page }) => {
  const [sentence, bar] = [page.locator('[data-caption]'), page.locator('.stage-target')];
  const downstream = page.locator('label', { hasText: 'Downstream' });
  await openAt(page, 'a-store-dies', '3s');
  await setLoad(page, '× 30');
  await skip(page, 2);
  await expect(sentence).toContainText(/Writes went from 2\d to [67]\d\d per second/);
  await expect(page.locator('.stage-load')).toHaveText(/^× 30 ·[67]\d\d\/s$/);

  await downstream.click();
  await page.getByRole('button', { name: say.offers.labels['slow-disk'] }).click();
  await skip(page, 3);
  await expect(bar).toHaveText(/behind; the backlog is [\d,]+ changes and growing$/);
  await expect(page.locator('.cause-note')).toHaveCount(1);

  await downstream.click();
  await page.getByRole('button', { name: say.offers.labels.speedUp }).click();
  await skip(page, 4);
  await expect(sentence).toContainText(/Catching up took \d\.\d s\./);

  await setLoad(page, 'none');
  await skip(page, 1);
  await expect(page.locator('.stage-load')).toHaveText('0/s');
  await page.getByRole('button', { name: say.timeline.undo, exact: true }).click();
  await expect(page.locator('.stage-load')).toHaveAttribute('data-load', '30');
});

test('the page says why a factor or a form is missing', async ({ page }) => {
  await openAt(page, 'fr-vs-leader', '1s');
  await page.getByRole('button', { name: startingWith(say.load.name(ANY_TEXT, ANY_TEXT)) }).click();
  await expect(page.locator('.load-card')).toContainText(
    'No × 10 or × 30: the page can simulate up to about 1,000 writes per second.',
  );
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  const search = page.getByRole('dialog').getByRole('combobox');
  await search.fill(formEn.kinds.txnBegin[0]);
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText('no bank workload');
  for (const word of ['QPS', 'rate', 'load']) {
    await search.fill(word);
    await expect(page.getByRole('option', { name: /^Set the load …/ })).toBeVisible();
  }
  await page.keyboard.press('Escape');
});

freshTest('the driver sets the load', async ({ page }) => {
  const demo = await openDemo('first-light', { url: './', pace: 0, rate: 5, timeout: '1m', page, at: '3s' });
  expect(await demo.do('setLoad times=10')).toMatch(
    /^You set the load to × 10\. Writes went from \d\d to \d{3} /,
  );
  await expect(demo.do('setLoad times=-1')).rejects.toThrow('expected a whole number from 0 to 100');
});
