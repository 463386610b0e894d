import { axeOn } from './axe.ts';
import { expect, frameOf, open, seek, test } from './helpers.ts';
import { ANY_TEXT, say, startingWith } from './strings.ts';

test('a schema change is a gate that names the lag, and opens', async ({ page }) => {
  await open(page, '#/ddl-index-stops-checkpoint?t=5s&look=story');
  await expect(page.getByRole('figure', { name: 'ADD INDEX bank.journal: running' })).toBeVisible();
  await expect(page.locator('.stage-target')).toContainText('; ADD INDEX on bank.journal is running');
  expect((await axeOn(page).analyze()).violations.map(({ id }) => id)).toEqual([]);
  await seek(page, '18s');
  await expect(page.getByRole('figure', { name: 'ADD INDEX bank.journal: running' })).toBeHidden();
  await expect(page.locator('.stage-target')).not.toContainText('ADD INDEX');
});

test('a schema change and a capture that are added by mouse are in the link', async ({ page }) => {
  await open(page, '#/ddl-job-lock?t=1s&look=story');
  await page.getByRole('button', { name: say.pictures.gate.change('bank.accounts') }).click();
  await expect(page.getByRole('menuitem', { name: say.offers.ddl.truncate('accounts') })).toBeDisabled();
  await page.getByRole('menuitem', { name: say.offers.ddl.addColumn('accounts', 'fee') }).click();
  await expect(page.locator('[data-caption]')).toContainText('You ran ADD COLUMN on bank.accounts');
  await page.getByRole('button', { name: /^Capture B/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: startingWith(say.offers.addCapture(ANY_TEXT)) }).click();
  await expect(page.getByRole('button', { name: /^Capture C/ })).toBeVisible();
  await page.evaluate(() => window.raftide.pause());
  const link = await page.evaluate(() => window.raftide.link());
  await page.goto('about:blank');
  await open(page, link.ok ? link.value : '');
  const { captures, tables } = await frameOf(page);
  expect(captures).toHaveLength(3);
  expect(tables?.submitted.tables[0]?.columns.at(-1)?.name).toBe('fee');
});
