import { expect, open, test } from './helpers.ts';

test('the verbs stay on screen in a low window', async ({ page }) => {
  await open(page, '#/a-store-dies?t=2s&look=story');
  for (const size of [
    { width: 375, height: 553 },
    { width: 844, height: 340 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.locator('[data-verb=kill]')).toBeInViewport({ ratio: 0.99 });
  }
});

test('on a phone, Kill capture brings the lag plot into view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 720 });
  await open(page, '#/a-store-dies?t=2s&look=story');
  const hiddenBelowPx = () =>
    page.locator('.story-body').evaluate((body) => body.scrollHeight - body.clientHeight - body.scrollTop);
  await expect.poll(hiddenBelowPx).toBeGreaterThan(30);
  await page.locator('[data-verb=kill]').click();
  await expect.poll(hiddenBelowPx).toBeLessThan(12);
});

test('on a phone, a lesson shows its result with the rule, and names both histories @full', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 720 });
  await page.goto('./#/design/undo/4?stop=4');
  const safe = page.locator('[data-side=safe]');
  await expect(safe).toBeInViewport({ ratio: 0.9 });
  await expect(safe).toContainText(/Upstream.*Downstream/s);
});
