import { expect, frameOf, open, pause, seek, test, until } from './helpers.ts';

test('a rule switched off on the page is caught by the check that guards it, and the link carries it', async ({
  page,
  context,
}) => {
  await open(page);
  await pause(page);
  await page.getByRole('button', { name: 'Rules' }).click();
  await page.getByRole('searchbox', { name: 'Find a rule' }).fill('R-SORT');
  await page.getByRole('switch', { name: 'R-SORT', exact: true }).click();
  await page.getByRole('button', { name: 'Run with these rules' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await pause(page);

  const violated = await until(
    page,
    'a violation',
    (frame) => frame.checks.some((check) => check.violations > 0),
    60,
    2,
  );
  const broken = violated.checks.filter((check) => check.violations > 0).map((check) => check.id);
  expect(broken).toContain('checkpoint-soundness');
  await expect(page.getByRole('button', { name: 'Promise broken' })).toBeVisible();
  await page.getByRole('tab', { name: 'Checks' }).click();
  await expect(page.getByRole('tabpanel')).toContainText(/violated \d+ ×/);

  // It began to play when the rules changed, and a picture lasts until the next event.
  await pause(page);
  await seek(page, (await frameOf(page)).at / 1e6);
  const link = await page.evaluate(async () => {
    const made = await window.raftide.link();
    return made.ok ? made.value : made.error;
  });
  const other = await context.newPage();
  await open(other, link);
  const seen = await frameOf(page);
  // Half a minute of the run is computed first.
  await expect.poll(async () => (await frameOf(other)).at, { timeout: 60_000 }).toBe(seen.at);
  expect(await frameOf(other)).toEqual(seen);
  await expect(other.getByRole('button', { name: 'Promise broken' })).toBeVisible();
});
