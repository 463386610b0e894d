import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { expect, openAt, openTool, test } from './helpers.ts';
import { say } from './strings.ts';

test('what was written can be taken along, and each changefeed has its card', async ({ page }) => {
  await openAt(page, 'many-changefeeds', '4s');
  await page.getByRole('button', { name: /^kafka-1: / }).click();
  const servers = await openTool(page, say.dock.tools.servers);
  for (const id of ['cf-queue', 'cf-files', 'cf-sql'])
    await expect(servers.getByText(id).first()).toBeVisible();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: say.written.take }).click();
  const file = await download;
  expect(file.suggestedFilename()).toBe('many-changefeeds.zip');
  const files = unzipSync(readFileSync(await file.path()));
  const paths = Object.keys(files).toSorted();
  expect(paths).toContain('mysql-1/statements.sql');
  expect(paths.some((path) => path.startsWith('kafka-1/'))).toBe(true);
  expect(paths.some((path) => path.startsWith('s3/'))).toBe(true);
  expect(strFromU8(files['mysql-1/statements.sql'] ?? new Uint8Array())).toContain('CREATE TABLE');
});

test('an alert is shown while it fires, with the text of its rule', async ({ page }) => {
  await openAt(page, 'alerts-fire', '25s');
  await page.getByRole('tab', { name: /, 1 alert$/ }).click();
  await expect(page.getByText(/^changes\(tikv_cdc_min_resolved_ts\[1m\]\) < 1 .* for 60 s$/)).toBeVisible();
});
