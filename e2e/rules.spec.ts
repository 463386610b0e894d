import { expect, frameOf, linkOf, open, openAt, openTool, test, until } from './helpers.ts';
import { ANY_NUMBER, containing, say } from './strings.ts';

test('a rule switched off on the page is caught by the check that guards it, and the link carries it @full', async ({
  page,
  context,
}) => {
  await openAt(page, 'first-light', '1s');
  await openTool(page, say.dock.tools.rules);
  await page.getByRole('searchbox', { name: say.rules.filter }).fill('R-SORT');
  await page.getByRole('switch', { name: 'R-SORT', exact: true }).click();
  await expect(page.getByRole('button', { name: containing(say.header.rulesOff(1)) })).toBeVisible();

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
  await page.getByRole('tab', { name: say.dock.tools.checks }).click();
  await expect(page.getByRole('tabpanel')).toContainText(containing(say.checks.violated(String(ANY_NUMBER))));

  const link = await linkOf(page);
  const other = await context.newPage();
  await open(other, link);
  const seen = await frameOf(page);
  // Half a minute of the run is computed first.
  await expect.poll(async () => (await frameOf(other)).at, { timeout: 60_000 }).toBe(seen.at);
  expect(await frameOf(other)).toEqual(seen);
  await expect(other.getByRole('tab', { name: 'Checks: Invariant violated' })).toBeVisible();
});
