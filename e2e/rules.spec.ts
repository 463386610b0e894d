import { expect, frameOf, linkOf, open, openAt, openTool, test, until } from './helpers.ts';

test('a rule switched off on the page is caught by the check that guards it, and the link carries it @full', async ({
  page,
  context,
}) => {
  await openAt(page, 'first-light', '1s');
  await openTool(page, 'Rules');
  await page.getByRole('searchbox', { name: 'Find a rule' }).fill('R-SORT');
  await page.getByRole('switch', { name: 'R-SORT', exact: true }).click();
  await expect(page.getByRole('button', { name: /1 disabled/ })).toBeVisible();

  const violated = await until(
    page,
    'a violation',
    (frame) => frame.checks.some((check) => check.violations > 0),
    60,
    2,
  );
  const broken = violated.checks.filter((check) => check.violations > 0).map((check) => check.id);
  expect(broken).toContain('checkpoint-soundness');
  await expect(page.getByRole('tab', { name: 'Checks: Invariant violated' })).toBeVisible();
  await page.getByRole('tab', { name: 'Checks' }).click();
  await expect(page.getByRole('tabpanel')).toContainText(/violated \d+ ×/);

  const link = await linkOf(page);
  const other = await context.newPage();
  await open(other, link);
  const seen = await frameOf(page);
  // Half a minute of the run is computed first.
  await expect.poll(async () => (await frameOf(other)).at, { timeout: 60_000 }).toBe(seen.at);
  expect(await frameOf(other)).toEqual(seen);
  await expect(other.getByRole('tab', { name: 'Checks: Invariant violated' })).toBeVisible();
});
