import type { Demo } from '../../src/playwright/index.ts';
import { expect } from '../helpers.ts';
import { badLabels } from '../labels.ts';

/** A phone, an embed, a screen. */
const SCREENS = [
  { width: 390, height: 844 },
  { width: 900, height: 600 },
  { width: 1440, height: 900 },
];

/** The page as it stands, on each screen and in both themes: nothing may scroll, overlap or be cut. `name` begins the files. */
export async function onAllScreens(demo: Demo, name: string): Promise<void> {
  const { page } = demo;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const size of SCREENS) {
    for (const theme of ['dark', 'light'] as const) {
      await demo.show({ size, theme });
      await demo.picture(`${name}-${size.width}-${theme}.jpg`);
    }
    const scrolls = await page.evaluate(() =>
      [...document.querySelectorAll('html, main *')]
        .filter((box) => box.tagName === 'HTML' || /auto|scroll/.test(getComputedStyle(box).overflowY))
        .filter((box) => box.scrollHeight > box.clientHeight)
        .map((box) => `${box.className || 'the page'} scrolls by ${box.scrollHeight - box.clientHeight} px`),
    );
    expect.soft([...(await badLabels(page, 'body')), ...scrolls], `${name} at ${size.width} px`).toEqual([]);
  }
}
