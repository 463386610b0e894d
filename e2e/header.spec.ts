import type { Page } from '@playwright/test';
import { expect, freshTest as test, open, painted, pause } from './helpers.ts';
import { say } from './strings.ts';

const WIDTHS = [1440, 1200, 1024, 900, 700, 560, 390];

/** Resizes the window, and watches the header in the frames after that. `looks` has each different state that was painted. */
async function resized(page: Page, width: number) {
  const watcher = await page.evaluateHandle(() => {
    const header = document.querySelector<HTMLElement>('.page-header')!;
    const title = header.querySelector('h1')!;
    const describe = () => `${header.innerText} ${header.offsetHeight}`;
    const watch = async () => {
      await new Promise((resolve) => addEventListener('resize', resolve, { once: true }));
      await new Promise(requestAnimationFrame);
      const looks = new Set([describe()]);
      // Chromium loads the fonts again when the window crosses a breakpoint, and each load rightly starts one more fit.
      let [fits, fontLoads] = [0, 0];
      document.fonts.addEventListener('loadingdone', () => fontLoads++);
      const observer = new MutationObserver(() => fits++);
      observer.observe(header, { subtree: true, childList: true });
      for (let i = 0; i < 5; i++) {
        await new Promise(requestAnimationFrame);
        looks.add(describe());
      }
      observer.disconnect();
      const overflowPx = header.scrollWidth - header.clientWidth;
      return { looks: [...looks], isStill: fits <= fontLoads, overflowPx, titlePx: title.offsetWidth };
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
    const byWidth = new Map<number, string | undefined>();
    for (const width of [...WIDTHS, ...WIDTHS.toReversed().slice(1)]) {
      const { titlePx, ...seen } = await resized(page, width);
      // The header is the same whether the window grew or shrank to this width.
      const look = byWidth.get(width) ?? seen.looks[0];
      expect(seen, `at ${width} px`).toEqual({ looks: [look], isStill: true, overflowPx: 0 });
      expect(titlePx).toBeGreaterThan(60);
      byWidth.set(width, look);
    }
    expect(byWidth.get(390)).not.toBe(byWidth.get(1440));
  });

test('a control of the header keeps the focus when it moves to the second row', async ({ page }) => {
  await open(page, '#/new');
  const button = page.getByRole('button', { name: say.builder.showJson });
  await button.focus();
  await resized(page, 700);
  await expect(button).toBeFocused();
  expect((await button.boundingBox())?.y).toBeGreaterThan(47);
});
