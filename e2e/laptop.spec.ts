import { partOf, TEST_ALL } from '../tests/matrix.ts';
import { expect, open, painted, scrollOf, seek, test } from './helpers.ts';
import type { Page } from '@playwright/test';

const SIZES = [
  { width: 1366, height: 650 },
  ...(TEST_ALL
    ? [
        { width: 1280, height: 720 },
        { width: 1536, height: 730 },
      ]
    : []),
];

async function expectFit(page: Page, hasTable: boolean): Promise<void> {
  for (const size of SIZES) {
    await page.setViewportSize(size);
    await painted(page);
    expect.soft(await scrollOf(page), `${page.url()} at ${size.width}`).toBeLessThanOrEqual(1);
    if (hasTable) await expect(page.locator('table[data-design]')).toBeInViewport({ ratio: 0.97 });
  }
}

for (const [story, ...moments] of partOf([
  ['dr-undo', 3, 7, 10],
  ['ycsb-a', 1.5, 30],
  ['capture-joins', 3, 20],
  ['ckpt-global-vs-partial', 3, 22],
  ['fr-vs-leader', 1.5, 6],
] as const))
  test(`a laptop shows all of ${story}, with its table`, async ({ page }) => {
    await open(page, `#/${story}?t=0.1s`);
    for (const at of moments) {
      await seek(page, at);
      await expectFit(page, true);
    }
  });

for (const number of partOf([6, 1, 2, 3, 4, 5, 7, 8, 9, 10], 10))
  test(`a laptop shows all of chapter ${number}`, async ({ page }) => {
    await open(page, `#/course/${number}`);
    for (const [index, part] of [
      '[data-stop] .lesson-track',
      '[data-stop] .lesson-options',
      '[data-part=do]',
    ].entries()) {
      await page.locator('.course-parts button').nth(index).click();
      await expect(page.locator(part)).toBeVisible();
      await page.evaluate(() => window.raftide.pause());
      await expectFit(page, false);
    }
  });
