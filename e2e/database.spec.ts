import { expect, openAt, seek, freshTest as test, thing } from './helpers.ts';
import { say } from './strings.ts';

test('SQLite is fetched when a database is inspected, and its answers follow the run', async ({ page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  const sqlite = () => fetched.filter((url) => /sqlite|sql-wasm/.test(url));
  await openAt(page, 'sql-sink', '4s');
  expect(sqlite()).toEqual([]);
  await thing(page, /^mysql-1: /).click();
  await page.getByRole('toolbar').getByRole('button', { name: say.menu.inspect }).click();
  const box = page.locator('[data-view=database]');
  await expect(box.getByRole('cell', { name: '4000' })).toBeVisible();
  expect(sqlite().length).toBeGreaterThan(0);

  await seek(page, '0.5s');
  await expect(box.getByRole('cell', { name: 'NULL' })).toBeVisible();
  await seek(page, '9s');
  await expect(box.getByRole('cell', { name: /^40\d\d$|^39\d\d$/ })).toBeVisible();

  const query = box.getByRole('textbox', { name: say.database.query });
  // Two columns of one name must leave no cell behind in the next answer.
  await query.fill('SELECT 7 AS a, 8 AS a');
  await query.press('Enter');
  await expect(box.getByRole('cell')).toHaveText(['7', '8']);
  await query.fill('SELECT id FROM bank.accounts WHERE id < 3');
  await query.press('Enter');
  await expect(box.getByRole('row')).toHaveText(['id', '0', '1', '2']);
  await query.fill('DELETE FROM bank.accounts');
  await query.press('Enter');
  await expect(box).toContainText('attempt to write a readonly database');
  await query.fill('WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n');
  await query.press('Enter');
  await expect(box).toContainText('no answer within 2 s: stopped');
  await query.fill('BEGIN');
  await query.press('Enter');
  await expect(box).not.toContainText('stopped');
  await seek(page, '10s');
  await query.fill('SELECT count(*) AS accounts FROM bank.accounts');
  await query.press('Enter');
  await expect(box.getByRole('row')).toHaveText(['accounts', '40']);
});
