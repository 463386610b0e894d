import { expect, open, pause, seek, test } from './helpers.ts';

const caption = '[data-caption]';

for (const [name, width, height, letters] of [
  ['1080p', 1920, 1080, 65],
  ['4K', 3840, 2160, 130],
] as const)
  test(`on a stage at ${name} the last row reads along, and arrows go from caption to caption`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await open(page, '');
    await pause(page);
    await seek(page, '4.4s');
    await page.keyboard.press('f');
    await expect(page.locator('.story-header')).toBeHidden();
    const size = () =>
      page.locator(caption).evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    await expect.poll(size).toBeGreaterThan(letters);
    await expect(page.locator('.story-offers')).toBeHidden();
    await page.keyboard.press('ArrowRight');
    await expect(page.locator(caption)).toContainText('wants to lead');
    await page.keyboard.press('ArrowRight');
    await expect(page.locator(caption)).toContainText('and none was lost');
    await page.keyboard.press('ArrowLeft');
    await expect(page.locator(caption)).toContainText('It has them.');
    await page.mouse.move(300, 300);
    await page.mouse.move(320, 320);
    await expect(page.locator('.story-offers')).toBeVisible();
    const cut = await page.evaluate(() =>
      [...document.querySelectorAll('.story-zone-title strong, .story-cell, .story-caption')]
        .filter((element) => element.scrollHeight > element.clientHeight + 2)
        .map((element) => element.textContent),
    );
    expect(cut).toEqual([]);
  });

test('votes are seen being given, in slow motion, and then time goes on as before', async ({ page }) => {
  await open(page, '');
  await pause(page);
  await seek(page, '4.65s');
  await page.evaluate(() => window.raftide.play());
  await expect(page.locator('.story-time')).toContainText('600 times slower');
  await expect(page.getByRole('button', { name: /^Region \d, store \d, 1 of 2 votes$/ })).toHaveCount(1);
  await expect(page.locator('.story-time')).toContainText('4 times slower');
});
