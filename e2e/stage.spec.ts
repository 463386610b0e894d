import { partOf } from '../tests/matrix.ts';
import { expect, open, pause, seek, freshTest } from './helpers.ts';
import { badLabels } from './labels.ts';
import { say, startingWith } from './strings.ts';

const caption = '[data-caption]';

for (const [name, width, height, letters] of partOf([
  ['1080p', 1920, 1080, 65],
  ['4K', 3840, 2160, 130],
] as const))
  freshTest(
    `in a talk at ${name} the last row reads along, and arrows go from sentence to sentence @full`,
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await open(page, '#/a-store-dies');
      await pause(page);
      await seek(page, '4.4s');
      await page.keyboard.press('f');
      await expect(page.locator('.page-header')).toBeHidden();
      const size = () =>
        page.locator(caption).evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
      await expect.poll(size).toBeGreaterThan(letters);
      await expect(page.locator('.story-play')).toBeHidden();
      await expect(page.getByRole('tablist')).toBeHidden();
      await expect(
        page.getByRole('button', { name: startingWith(say.timers.names.watchable) }),
      ).toBeVisible();
      await page.keyboard.press('ArrowRight');
      await expect(page.locator(caption)).toContainText('needs two of three votes');
      await page.keyboard.press('ArrowRight');
      await expect(page.locator(caption)).toContainText('No writes were lost');
      await page.keyboard.press('ArrowLeft');
      await expect(page.locator(caption)).toContainText('needs two of three votes');
      await page.mouse.move(300, 300);
      await page.mouse.move(320, 320);
      await expect(page.locator('.story-play')).toBeVisible();
      expect(await badLabels(page)).toEqual([]);
    },
  );

freshTest('a vote plays in slow motion, and then time goes on as before @full', async ({ page }) => {
  await open(page, '#/a-store-dies');
  await pause(page);
  await seek(page, '4.65s');
  const speed = page.getByRole('combobox', { name: say.story.transport.speed }).locator(':checked');
  const current = page.locator('[aria-current=step]');
  // Polling could miss a state that lasts a second, so the page notes each one.
  await page.evaluate(() => {
    const note = () => performance.mark(document.querySelector('.story-time :checked')?.textContent ?? '');
    new MutationObserver(note).observe(document.body, { subtree: true, characterData: true });
    return window.raftide.play();
  });
  await expect(current).toContainText(say.story.steps.caughtUp, { timeout: 40_000 });
  await expect(speed).toHaveText(say.story.transport.at(0.25));
  const seen = await page.evaluate(() => performance.getEntriesByType('mark').map(({ name }) => name));
  expect(seen).toContainEqual(expect.stringMatching(/^1\/\d{3} speed$/));
});
