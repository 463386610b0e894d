import type { Page } from '@playwright/test';
import { expect } from '../helpers.ts';
import { unreadable } from '../unreadable.ts';

/** A phone, an embed, a screen. */
const SCREENS = [
  { width: 390, height: 844 },
  { width: 900, height: 600 },
  { width: 1440, height: 900 },
];

/** The story view as it stands, on each screen and in both themes: nothing may scroll, overlap or be cut. `name` begins the files. */
export async function onAllScreens(page: Page, name: string): Promise<void> {
  for (const size of SCREENS) {
    await page.setViewportSize(size);
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      await page.screenshot({ path: `${name}-${size.width}-${colorScheme}.jpg` });
    }
    const scrolls = await page.evaluate(() =>
      [...document.querySelectorAll('html, main *')]
        .filter((box) => box.tagName === 'HTML' || /auto|scroll/.test(getComputedStyle(box).overflowY))
        .filter((box) => box.scrollHeight > box.clientHeight)
        .map((box) => `${box.className || 'the page'} scrolls by ${box.scrollHeight - box.clientHeight} px`),
    );
    expect.soft([...(await unreadable(page)), ...scrolls], `${name} at ${size.width} px`).toEqual([]);
  }
}
