import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { expect, open, openTool, seek, test } from './helpers.ts';

const RULE = 'R-VOTE-LOG-CHECK';
const LONG = { timeout: 150_000 };

const screen = (page: Page) => page.locator('[data-view=hunt]');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

/** The page leaves one core to itself. */
async function withWorkers(page: Page, workers: number): Promise<void> {
  await page.addInitScript((cores) => {
    Object.defineProperty(Navigator.prototype, 'hardwareConcurrency', { get: () => cores });
  }, workers + 1);
}

/** Waits until the find is shrunk, and copies its link. */
async function linkOfFind(page: Page): Promise<string> {
  await expect(page.locator('[data-caption]')).toContainText('enough.', LONG);
  await page.bringToFront();
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await button(page, 'Copy link').click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('#/');
  return copied();
}

test('a hunt finds the same failure with one worker and with three, and its runs can be watched', async ({
  page,
  context,
}) => {
  test.setTimeout(400_000);
  await withWorkers(page, 1);
  await open(page, '#/first-light');
  await openTool(page, 'Rules');
  await button(page, `More for ${RULE}`).click();
  await page.getByRole('menuitem', { name: 'Find the failure' }).click();
  const link = await linkOfFind(page);
  await expect(page.locator('.hunt-dots [data-outcome=failed]')).toHaveCount(1);
  await expect(page.locator('.hunt-steps [data-is=kept]').first()).toBeVisible();
  await expect(page.locator('.hunt-picture :is(.receipt, .subject-frame > *)').first()).toBeVisible();
  await expect(screen(page)).toContainText('With the rule on, the same steps do no harm.');
  const future = button(page, /^From 0\.000 s, \d+ of 12 futures fail/);
  await expect(future).toBeVisible(LONG);
  await page.keyboard.press('Escape');
  await expect(screen(page)).toHaveAttribute('data-phase', 'done');
  expect((await axeOn(page).analyze()).violations.map(({ id }) => id)).toEqual([]);
  await expect.poll(() => page.workers().length).toBe(1);

  await future.click();
  await button(page, 'Back to the hunt').click();
  await button(page, 'Watch it fail').click();
  await expect(page.locator('[data-view=breaking] [data-caption]')).toContainText('Without the rule', LONG);
  await expect(page.locator('[data-view=breaking]')).toContainText(RULE);

  const other = await context.newPage();
  await withWorkers(other, 3);
  await other.goto(`./#/hunt/${RULE}`);
  expect(await linkOfFind(other)).toBe(link);
  await other.goto('about:blank');
  await open(other, link);
  await seek(other, '1h');
  expect(await other.evaluate(async () => (await window.raftide.report()).ok)).toBe(false);
});

test('a find that nobody would notice is followed by its harm, which can be watched', async ({ page }) => {
  test.setTimeout(300_000);
  await page.goto('./#/hunt/R-FLUSH-LEADER');
  await expect(screen(page)).toContainText('only an internal invariant broke', LONG);
  const harm = page.getByRole('region', { name: 'Can it do harm?' });
  await expect(harm).toContainText('Yes. In another run', LONG);
  expect((await axeOn(page).analyze()).violations.map(({ id }) => id)).toEqual([]);
  await button(page, 'Watch the harm').click();
  await expect(page.locator('[data-view=breaking] [data-caption]')).toContainText('Without the rule', LONG);
  await expect(page.locator('[data-view=breaking]')).toContainText('R-FLUSH-LEADER');
  await button(page, 'Back to the hunt').click();
  await expect(harm).toContainText('Yes. In another run');
});

test('a hunt for the harm that is stopped does not say that it found none', async ({ page }) => {
  test.setTimeout(240_000);
  await page.goto('./#/hunt/R-PREVOTE');
  const harm = page.getByRole('region', { name: 'Can it do harm?' });
  await expect(harm).toContainText('so far', LONG);
  await button(page, 'Stop').click();
  await expect(harm).toContainText('was stopped after');
  await expect(screen(page)).toContainText('stopped before it came to the futures');
});

test('a hunt in the open scenario can be stopped, says that it proves nothing, and takes a lag as its goal', async ({
  page,
}) => {
  test.setTimeout(240_000);
  await open(page, '#/resolved-ts');
  await button(page, 'Find the failure').click();
  await expect(page.locator('.hunt-dots button').first()).toBeVisible(LONG);
  await button(page, 'Stop').click();
  await expect(page.locator('[data-caption]')).toContainText('That proves nothing.');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByLabel('Look for').selectOption('checkpoint');
  await expect(page.locator('.hunt-damage')).toHaveText('checkpoint lag above 5 s', LONG);
  expect(await screen(page).evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  await button(page, 'Back to the story').click();
  await expect(screen(page)).toHaveCount(0);
  await expect.poll(() => page.workers().length).toBe(1);
});
