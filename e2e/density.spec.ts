import { expect, inspector, leaderName, openAt, openTool, test, thing } from './helpers.ts';
import { ANY_NUMBER, ANY_TEXT, exactly, say, startingWith } from './strings.ts';

test('a selection narrows Log and Messages to it, and a chip shows everything again', async ({ page }) => {
  await openAt(page, 'first-light', '3s');
  const log = await openTool(page, say.dock.tools.log);
  const lines = log.getByRole('log').getByRole('button');
  const others = lines.filter({ hasText: /Region [13-6]\b/ });
  await expect(others.first()).toBeAttached();
  await thing(page, leaderName(2)).click();
  const own = page.getByRole('group', { name: say.dock.narrowed }).getByRole('button', { name: 'Region 2' });
  await expect(own).toHaveAttribute('aria-pressed', 'true');
  await expect(others).toHaveCount(0);
  await expect(lines.filter({ hasText: 'Region 2' }).first()).toBeAttached();
  await log.getByRole('button', { name: say.log.wholeCluster, exact: true }).click();
  await expect(others.first()).toBeAttached();
  await own.click();
  await expect(others).toHaveCount(0);

  const messages = await openTool(page, say.dock.tools.messages);
  const lanes = messages.locator('[data-ref^="process:"]');
  await expect(own).toHaveAttribute('aria-pressed', 'true');
  await expect(lanes.first()).toBeVisible();
  const narrowed = await lanes.count();
  await messages.getByRole('button', { name: say.spacetime.all }).click();
  await expect.poll(() => lanes.count()).toBeGreaterThan(narrowed);
});

test('the more Regions a cluster has, the less is said of each, and each can still be chosen @full', async ({
  page,
}) => {
  const stage = page.getByRole('region', { name: exactly(say.story.map(ANY_TEXT)) });
  const heads = stage.getByRole('button', {
    name: startingWith(say.story.stage.regionName(ANY_NUMBER, ANY_TEXT, ANY_TEXT)),
  });
  await openAt(page, 'first-light', '3s', 'log');
  await expect(stage.getByRole('button', { name: /^Region \d+, store/ })).toHaveCount(6 * 3);
  await expect(heads.first()).toHaveText('Region 1 (−∞, e)');

  // A thousand are marks of a few pixels. The chosen one and its neighbours have columns, so the keyboard walks from one to the next.
  await page.goto('about:blank');
  await openAt(page, 'huge', '1s', 'log');
  await expect(heads).toHaveCount(3);
  const title = inspector(page).getByRole('heading').first();
  const chosen = stage.locator('.stage-head[data-state=chosen]');
  const first = await chosen.getAttribute('data-ref');
  await chosen.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await page.getByRole('menu').press('Escape');
  await expect(chosen).toBeFocused();
  await expect(chosen).not.toHaveAttribute('data-ref', first ?? '');
  await expect(title).toHaveText(/^Region \d+$/);

  const before = await title.textContent();
  const band = await stage.locator('.stage-band').first().boundingBox();
  if (band === null) throw new Error('no zone');
  await page.mouse.click(band.x + band.width - 30, band.y + band.height / 2);
  await expect(title).not.toHaveText(before ?? '');
  await expect(title).toHaveText(/^Region \d+$/);
  await expect(chosen).toHaveAccessibleName(new RegExp(`^${await title.textContent()}, keys`));

  const servers = await openTool(page, say.dock.tools.servers);
  await expect(servers.getByRole('button', { name: /^store \d+/ })).toHaveCount(30);
});
