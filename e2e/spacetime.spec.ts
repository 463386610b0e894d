import { axeOn } from './axe.ts';
import { expect, frameOf, inspector, momentOf, openAt, openTool, test } from './helpers.ts';
import { ANY_TEXT, say, startingWith } from './strings.ts';

test('the space-time diagram shows by keyboard what caused a message, and goes to it', async ({ page }) => {
  await openAt(page, 'first-light', '6.2s&messages=all');
  const { fingerprint } = await momentOf(page);
  await openTool(page, say.dock.tools.messages);
  const diagram = page.getByRole('button', { name: /^Messages\./ });
  await expect(page.getByRole('button', { name: 'Store 1', exact: true })).toBeVisible();
  await page.evaluate(() => window.raftide.idle());
  await diagram.focus();
  const chain = page.locator('[data-view=spacetime] [aria-live=polite]');
  const chosen = chain.getByRole('button').last();
  do await page.keyboard.press('ArrowLeft');
  while (!(await chosen.innerText()).startsWith('append: write'));
  await expect(chain).toContainText(say.spacetime.causes);
  await page.keyboard.press('Enter');
  await page.evaluate(() => window.raftide.idle());
  // The message is in flight at the moment gone to, so the inspector knows all of it.
  const { at, flights } = await frameOf(page);
  expect(at).toBeLessThan(6_200_000);
  expect(flights.length).toBeGreaterThan(0);
  await expect(inspector(page)).toContainText('sent while handling');

  await page.keyboard.press('ArrowUp');
  await expect(chain).toContainText(say.spacetime.causes);
  await page.evaluate(() => window.raftide.seek('6.2s'));
  expect((await momentOf(page)).fingerprint).toBe(fingerprint);
});

test('the diagram shows more or less, hides a process and shows it again @full', async ({ page }) => {
  await openAt(page, 'first-light', '6.2s&messages=all');
  await openTool(page, say.dock.tools.messages);
  await expect(page.getByRole('status', { name: say.spacetime.span('10 ms') })).toBeVisible();
  await page.getByRole('button', { name: say.spacetime.longer }).click();
  await expect(page.getByRole('status', { name: say.spacetime.span('20 ms') })).toBeVisible();
  await page.getByRole('button', { name: 'Store 2', exact: true }).hover();
  await page.getByRole('button', { name: say.spacetime.hide('store 2') }).click();
  await expect(page.getByRole('button', { name: 'Store 2', exact: true })).toHaveCount(0);
  await page.getByRole('button', { name: say.spacetime.unhide('store 2') }).click();
  await expect(page.getByRole('button', { name: 'Store 2', exact: true })).toBeVisible();
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
});

test('the mouse goes from message to message, and chooses which kinds are drawn', async ({ page }) => {
  await openAt(page, 'first-light', '6.2s&messages=all');
  const messages = await openTool(page, say.dock.tools.messages);
  const at = async () => (await momentOf(page)).at;
  await messages.getByRole('button', { name: say.spacetime.later }).click();
  await expect.poll(at).toBeGreaterThan(6_200_000);
  const next = await at();
  await messages.getByRole('button', { name: say.spacetime.earlier }).click();
  await expect.poll(at).toBeLessThan(next);

  const none = messages.getByText(startingWith(say.spacetime.none(ANY_TEXT)));
  await expect(none).toHaveCount(0);
  await messages.getByRole('button', { name: say.spacetime.kinds }).click();
  const kinds = page.getByRole('dialog', { name: say.map.families }).getByRole('checkbox');
  await expect(kinds).toHaveCount(9);
  for (const kind of await kinds.all()) await kind.uncheck();
  await expect(none).toBeVisible();
  for (const kind of await kinds.all()) await kind.check();
  await expect(none).toHaveCount(0);
});
