import type { Page } from '@playwright/test';
import { expect, freshTest as test, open, painted, pause } from './helpers.ts';

const WIDTHS = [1440, 1200, 1024, 900, 700, 560, 390];

/** Resizes the window, and describes the header in the first frame after that and a few frames later. */
async function resized(page: Page, width: number) {
  const watcher = await page.evaluateHandle(() => {
    const header = document.querySelector<HTMLElement>('.page-header')!;
    const title = header.querySelector('h1')!;
    const describe = () => `${header.innerText} ${header.offsetHeight}`;
    const watch = async () => {
      await new Promise((resolve) => addEventListener('resize', resolve, { once: true }));
      await new Promise(requestAnimationFrame);
      const first = describe();
      let laterChanges = 0;
      const observer = new MutationObserver(() => laterChanges++);
      observer.observe(header, { subtree: true, childList: true });
      for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
      observer.disconnect();
      const overflowPx = header.scrollWidth - header.clientWidth;
      return { first, last: describe(), laterChanges, overflowPx, titlePx: title.offsetWidth };
    };
    return { seen: watch() };
  });
  await page.setViewportSize({ width, height: 800 });
  return watcher.evaluate(({ seen }) => seen);
}

for (const hash of ['#/ddl-every-kind?t=1s', '#/design/undo/2', '#/new'])
  test(`the header of ${hash} fits longer labels at once, and stays still`, async ({ page }) => {
    await page.setViewportSize({ width: 1500, height: 800 });
    await open(page, hash);
    await pause(page);
    await page.addStyleTag({ content: '.page-header :is(button, select) { letter-spacing: 0.15em }' });
    await painted(page);
    const byWidth = new Map<number, string>();
    for (const width of [...WIDTHS, ...WIDTHS.toReversed().slice(1)]) {
      const { first, last, laterChanges, overflowPx, titlePx } = await resized(page, width);
      expect({ width, last, laterChanges, overflowPx }).toEqual({
        width,
        last: first,
        laterChanges: 0,
        overflowPx: 0,
      });
      expect(titlePx).toBeGreaterThan(60);
      // The header is the same whether the window grew or shrank to this width.
      expect(last).toBe(byWidth.get(width) ?? last);
      byWidth.set(width, last);
    }
    expect(byWidth.get(390)).not.toBe(byWidth.get(1440));
  });

test('a control of the header keeps the focus when it moves to the second row', async ({ page }) => {
  await open(page, '#/new');
  const button = page.getByRole('button', { name: 'Show the JSON' });
  await button.focus();
  await resized(page, 700);
  await expect(button).toBeFocused();
  expect((await button.boundingBox())?.y).toBeGreaterThan(47);
});
