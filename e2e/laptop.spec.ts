import { quizQuestionAt } from '../src/scenario/library/path-runs.ts';
import { LEARNING_PATH_IDS, stepHref, stepsOfLearningPath } from '../src/scenario/library/paths.ts';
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

for (const [story, chart, ...moments] of partOf([
  ['dr-undo', 'rpo', 3, 7, 10],
  ['ycsb-a', 'latency', 1.5, 30],
  ['capture-joins', 'lag', 3, 20],
  ['ckpt-global-vs-partial', 'view-age', 3, 22],
  ['fr-vs-leader', 'cross-zone-traffic', 1.5, 6],
] as const))
  test(`a laptop shows all of ${story}, with its table`, async ({ page }) => {
    await open(page, `#/${story}?t=0.1s`);
    await expect(page.locator(`[data-chart=${chart}]`)).toBeVisible();
    for (const at of moments) {
      await seek(page, at);
      await expectFit(page, true);
    }
  });

for (const place of partOf(LEARNING_PATH_IDS.flatMap(stepsOfLearningPath).filter(quizQuestionAt), 10))
  test(`a laptop shows all of the question of ${stepHref(place)}, and its reply`, async ({ page }) => {
    await open(page, `${stepHref(place)}?question`);
    await expect(page.locator('[data-stop] .lesson-options')).toBeVisible();
    await expectFit(page, false);
    await page.locator('.lesson-options button').nth(1).click();
    await expect(page.locator('[data-verdict]')).toBeInViewport({ ratio: 1 });
    await expectFit(page, false);
  });
