import { axeOn } from './axe.ts';
import { expect, expectWorkersAtRest, linkOf, open, openAt, openTool, test } from './helpers.ts';
import { ANY_NUMBER, exactly, say } from './strings.ts';

test('a run is compared with itself without a rule: verdicts and figures, by keys alone @full', async ({
  page,
}) => {
  await openAt(page, 'rawkv-case-3-3-transfer', '0.5s');
  await page.keyboard.press('v');
  const variant = page.getByRole('tabpanel', { name: say.dock.whatIf });
  await variant.getByLabel(say.compare.what).selectOption('set');
  await variant.getByRole('combobox', { name: say.compare.value.set }).focus();
  await page.keyboard.type('config.net.crossAzUs=9000');
  await page.keyboard.press('Enter');
  await expect(variant.getByRole('listitem')).toContainText('config.net.crossAzUs=9000');
  await variant.getByLabel(say.compare.until).fill('1s');
  await variant.getByRole('button', { name: say.tradeOff.card.run, exact: true }).press('Enter');
  const figures = variant.getByRole('table');
  await expect(figures).toBeVisible({ timeout: 60_000 });
  await expect(variant.locator('[data-effects]')).toContainText(
    /^The variant is worse in 3 of 3 pairs of runs: the median write takes/,
  );
  await expect(variant.locator('[data-result]')).toHaveText([
    exactly(say.outcome.ok(ANY_NUMBER)),
    exactly(say.outcome.ok(ANY_NUMBER)),
  ]);
  expect((await axeOn(page).include('[role=tabpanel]').analyze()).violations).toEqual([]);

  const link = await linkOf(page);
  expect(link).toContain('vs=--set%20config.net.crossAzUs%3D9000');
  await page.goto('about:blank');
  await open(page, link);
  await expect(page.getByRole('tabpanel', { name: say.dock.whatIf }).getByRole('listitem')).toContainText(
    'config.net.crossAzUs=9000',
  );
  await expect(page.getByRole('tabpanel').getByRole('table')).toBeVisible({
    timeout: 60_000,
  });
});

test('what cannot be is said at once, and Cancel ends the work', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  const variant = await openTool(page, say.dock.tools.variant);
  await expect(variant.getByRole('button', { name: say.tradeOff.card.run, exact: true })).toBeDisabled();
  await variant.getByLabel(say.compare.what).selectOption('set');
  await variant.getByRole('combobox', { name: say.compare.value.set }).fill('config.nonsense=1');
  await variant.getByRole('button', { name: say.compare.add }).click();
  await expect(variant.getByRole('alert')).toContainText('config.nonsense');
  await variant.getByLabel(say.compare.what).selectOption('off');
  await variant.getByRole('button', { name: say.compare.add }).click();
  await variant.getByRole('button', { name: say.tradeOff.card.run, exact: true }).click();
  await expect(variant.getByRole('button', { name: say.timeline.edit.cancel })).toBeVisible();
  await expect.poll(() => page.workers().length).toBe(3);
  await variant.getByRole('button', { name: say.timeline.edit.cancel }).click();
  await expectWorkersAtRest(page);
});

test('one click runs the example, which outlasts a closed dock, fits it, and follows the chart’s range', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openAt(page, 'a-store-dies', '1.5s');
  const tool = await openTool(page, say.dock.tools.variant);
  await tool.getByRole('button', { name: say.compare.example.slowDisks(20) }).click();
  await page.getByRole('button', { name: say.dock.title, exact: true }).click();
  await expect(tool).toHaveCount(0);
  await page.keyboard.press('v');
  await expect(tool.locator('[data-effects]')).toContainText(/worse.*the median write takes/, {
    timeout: 60_000,
  });
  const medians = tool.getByRole('row', { name: /^Median/ }).getByRole('cell');
  await expect(medians).toHaveCount(2);
  for (const cell of await medians.allInnerTexts())
    await expect(tool.locator('[data-effects]')).toContainText(cell.split(/\s/)[0] ?? '');
  const heads = tool.getByRole('columnheader');
  await expect(heads).toHaveText(['0–6 s', say.compare.sides.a, say.compare.sides.b]);
  expect(await tool.locator('[data-view]').evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  await page.evaluate(() => window.raftide.selectRange({ from: 1, to: 1.5 }));
  await expect(heads.first()).toHaveText('1–1.5 s');
  await expect(medians).toHaveText([/^3\.\d ms/, /^[23]\d ms/]);

  await tool.getByLabel(say.compare.what).selectOption('seed');
  const seed = tool.getByRole('textbox', { name: say.compare.value.seed });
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
  const tool = await openTool(page, say.dock.tools.variant);
  const example = tool.getByRole('button', { name: say.compare.example.off('R-FLUSH-LEADER') });
  await example.press('Enter');
  await expect(tool.locator('[data-effects]')).toContainText('causality is violated');
  await expect(tool.getByRole('button', { name: say.tradeOff.card.run, exact: true })).toBeFocused();
  await tool
    .getByRole('button', { name: say.compare.remove(say.compare.changes.off('R-FLUSH-LEADER')) })
    .click();
  await example.click();
  await expect(tool.locator('[data-effects]')).toContainText('causality is violated');
});

test('a variant opens as a run of its own, and Back returns to the original', async ({ page }) => {
  await openAt(page, 'a-store-dies', '1.5s');
  const tool = await openTool(page, say.dock.tools.variant);
  await tool.locator('[data-example]').click();
  const original = page.url().split('?')[0];
  await tool.getByRole('button', { name: say.compare.openVariant }).click({ timeout: 60_000 });
  await expect(page).toHaveURL(/#\/run\//);
  await page.goBack();
  await expect.poll(() => page.url().split('?')[0]).toBe(original);
});
