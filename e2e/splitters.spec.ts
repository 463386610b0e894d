import type { Page } from '@playwright/test';
import { copyLink, expect, openAt, test, typeIntoPalette } from './helpers.ts';
import { say } from './strings.ts';

const heightOf = async (page: Page, part: string): Promise<number> =>
  (await page.locator(part).boundingBox())?.height ?? 0;
const splitter = (page: Page) => page.getByRole('separator', { name: say.dock.height });

test('the dock is resized by pointer and by keys, within bounds, and stays so after a reload @full', async ({
  page,
}) => {
  await openAt(page, 'first-light', '3s', 'log');
  const dock = () => heightOf(page, '.dock');
  const edge = splitter(page);
  const before = await dock();
  const stageBefore = await heightOf(page, '.stage');
  const line = await edge.boundingBox();
  if (line === null) throw new Error('no splitter');
  const y = line.y + line.height / 2;
  await page.mouse.move(400, y);
  await page.mouse.down();
  await page.mouse.move(420, y - 60, { steps: 5 });
  await page.mouse.up();
  await expect.poll(dock).toBeCloseTo(before + 60, -1);
  await expect.poll(() => heightOf(page, '.stage')).toBeLessThan(stageBefore);

  const dragged = await dock();
  await edge.focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Shift+ArrowUp');
  await expect.poll(dock).toBe(dragged + 80);
  await page.keyboard.press('End');
  const most = Number(await edge.getAttribute('aria-valuemax'));
  await page.keyboard.press('ArrowUp');
  await expect(edge).toHaveAttribute('aria-valuenow', String(most));
  await expect(page.locator('[data-caption]')).toBeInViewport({ ratio: 0.999 });
  await expect(page.getByRole('button', { name: say.timeline.play, exact: true })).toBeInViewport({
    ratio: 0.999,
  });

  await page.reload();
  await expect(copyLink(page)).toBeEnabled();
  await expect.poll(dock).toBe(most);

  await typeIntoPalette(page, say.dock.resetHeight);
  await expect.poll(dock).toBe(before);
});

test('Enter and a double click restore the usual height', async ({ page }) => {
  await openAt(page, 'first-light', '3s', 'log');
  const edge = splitter(page);
  const usual = (await edge.getAttribute('aria-valuenow')) ?? '';
  await edge.focus();
  await page.keyboard.press('ArrowUp');
  await expect(edge).not.toHaveAttribute('aria-valuenow', usual);
  await page.keyboard.press('Enter');
  await expect(edge).toHaveAttribute('aria-valuenow', usual);
  await page.keyboard.press('Home');
  await expect(edge).toHaveAttribute('aria-valuenow', (await edge.getAttribute('aria-valuemin')) ?? '');
  await edge.dblclick();
  await expect(edge).toHaveAttribute('aria-valuenow', usual);
});
