import { expect, open, test, thing } from './helpers.ts';
import { say } from './strings.ts';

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

test('on a phone on its side a tool opens with the whole height, and the stage comes back', async ({
  page,
}) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await open(page, '#/a-store-dies?t=2s&tool=log');
  await expect(page.locator('.stage')).toBeHidden();
  for (const part of ['[data-caption]', '.story-play', '.dock-tool'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: say.dock.tall }).click();
  await expect(page.locator('.stage')).toBeVisible();
});

for (const [width, height] of [
  [375, 553],
  [390, 720],
  [844, 390],
] as const)
  test(`at ${width} × ${height} a tap shows what it did, on the stage and in the chart`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, '#/a-store-dies?t=2s&look=story');
    const chartTitle = page.locator('.chart-title');
    const timeline = page.locator('.stage [data-seeker]');
    await page.locator('[data-verb=kill]').click();
    for (const part of [thing(page, /^Capture B/i), thing(page, /^Downstream/), timeline])
      await expect(part).toBeInViewport({ ratio: 0.3 });
    await expect
      .poll(() =>
        page
          .locator('.story-body')
          .evaluate((body) => body.scrollHeight - body.clientHeight - body.scrollTop),
      )
      .toBeLessThan(12);
    await page.locator('[data-verb=move]').click();
    for (const part of [
      page.locator('[data-ref="peer:4@1"]'),
      page.locator('[data-ref="peer:4@3"]'),
      chartTitle,
    ])
      await expect(part).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator('[data-caption]')).toBeInViewport({ ratio: 1 });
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
