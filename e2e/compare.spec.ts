import { axeOn } from './axe.ts';
import { expect, expectWorkersAtRest, linkOf, open, openAt, openTool, test } from './helpers.ts';

test('a run is compared with itself without a rule: verdicts, one time axis, differences first, by keys alone @full', async ({
  page,
}) => {
  await openAt(page, 'rawkv-case-3-3-transfer', '0.5s');
  await page.keyboard.press('v');
  const variant = page.getByRole('tabpanel', { name: 'Compare' });
  await variant.getByLabel('What the variant does differently').selectOption('set');
  await variant.getByLabel('Setting').focus();
  await page.keyboard.type('config.net.crossAzUs=9000');
  await page.keyboard.press('Enter');
  await expect(variant.getByRole('listitem')).toContainText('config.net.crossAzUs=9000');
  await variant.getByLabel('Up to').fill('1s');
  await variant.getByRole('button', { name: 'Compare', exact: true }).press('Enter');
  const figures = variant.getByRole('region', { name: 'Figures of one pair of runs' });
  await expect(figures).toBeVisible({ timeout: 60_000 });
  // Three times the latency between zones: writes take longer, and that is said before what stayed the same.
  const write = figures.getByRole('row', { name: /^write · p50, ms/ });
  await expect(write).toBeVisible();
  await expect(variant.locator('[data-effects]')).toContainText(
    /^The variant is worse in 3 of 3 pairs of runs: .*writes take/,
  );
  await expect(variant.locator('[data-result]')).toHaveText([
    /^OK · \d+ checks held$/,
    /^OK · \d+ checks held$/,
  ]);
  // Both runs are read at the page's one playhead.
  await page.keyboard.press('Home');
  await expect(variant.getByText('nothing yet', { exact: true })).toHaveCount(2);
  expect((await axeOn(page).include('[role=tabpanel]').analyze()).violations).toEqual([]);

  const link = await linkOf(page);
  expect(link).toContain('vs=--set%20config.net.crossAzUs%3D9000');
  await page.goto('about:blank');
  await open(page, link);
  await expect(page.getByRole('tabpanel', { name: 'Compare' }).getByRole('listitem')).toContainText(
    'config.net.crossAzUs=9000',
  );
  await expect(page.getByRole('region', { name: 'Figures of one pair of runs' })).toBeVisible({
    timeout: 60_000,
  });
});

test('what cannot be is said at once, and closing ends the work', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  const variant = await openTool(page, 'Compare');
  await expect(variant.getByRole('button', { name: 'Compare', exact: true })).toBeDisabled();
  await variant.getByLabel('What the variant does differently').selectOption('set');
  await variant.getByLabel('Setting').fill('config.nonsense=1');
  await variant.getByRole('button', { name: 'Add' }).click();
  await expect(variant.getByRole('alert')).toContainText('config.nonsense');
  await variant.getByLabel('What the variant does differently').selectOption('off');
  await variant.getByRole('button', { name: 'Add' }).click();
  await variant.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(variant.getByRole('button', { name: 'Stop' })).toBeVisible();
  await expect.poll(() => page.workers().length).toBe(3);
  await page.keyboard.press('Escape');
  await expect(variant).toHaveCount(0);
  await expectWorkersAtRest(page);
});

test('one click runs the example, and the first differences are seen without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openAt(page, 'a-store-dies', '1.5s');
  const tool = await openTool(page, 'Compare');
  await tool.getByRole('button', { name: 'What if every disk were 20 ms slower?' }).click();
  await expect(tool.locator('[data-effects]')).toBeInViewport({ timeout: 60_000 });
  await expect(tool.locator('[data-effects]')).toContainText(/worse.*writes take/);
  await expect(tool.locator('tr[title]').nth(11)).toBeInViewport({ ratio: 0.9 });
  const atPlayhead = tool.getByRole('table', { name: 'Both runs at the playhead' });
  await expect(atPlayhead).toContainText('write p99');
  await expect(atPlayhead).not.toContainText('bytes');

  await tool.getByLabel('What the variant does differently').selectOption('seed');
  const seed = tool.getByRole('textbox', { name: 'Seed' });
  await seed.fill('many');
  await seed.press('Enter');
  await expect(tool.getByRole('alert')).toContainText('seed');
  await expect(seed).toHaveValue('many');
  await seed.fill('77');
  await seed.press('Enter');
  await expect(tool.getByRole('listitem')).toHaveText([/fsyncUs/, 'seed=77']);
});

test('the example of a story about a rule goes without it, by keys alone, and can be had again', async ({
  page,
}) => {
  await openAt(page, 'h1-transfer-without-flush', '1s');
  const tool = await openTool(page, 'Compare');
  const example = tool.getByRole('button', { name: 'What breaks without R-FLUSH-LEADER?' });
  await example.press('Enter');
  await expect(tool.locator('[data-effects]')).toContainText('causality is violated');
  await expect(tool.getByRole('button', { name: 'Compare', exact: true })).toBeFocused();
  await tool.getByRole('button', { name: 'Remove without R-FLUSH-LEADER' }).click();
  await example.click();
  await expect(tool.locator('[data-effects]')).toContainText('causality is violated');
});
