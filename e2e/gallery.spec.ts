import { axeOn } from './axe.ts';
import { expect, inspector, openAt, test } from './helpers.ts';

test('the gallery finds stories by known words and by topic, and opens one', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('g');
  const gallery = page.getByRole('dialog', { name: 'Stories' });
  await expect(gallery.getByRole('link', { name: 'Begin the course' })).toBeVisible();
  // Cards out of view are not drawn.
  await expect(gallery.locator('[data-thumbnail="nemesis-tikv"] figure')).toHaveCount(0);
  const search = gallery.getByRole('searchbox', { name: 'Find a story' });
  await search.fill('Kafka');
  await expect(
    gallery.getByRole('button', { name: /^Kafka sink: duplicates.*Beginner · \d+ s$/ }),
  ).toBeVisible();
  await gallery.getByRole('button', { name: 'Timestamps', exact: true }).click();
  await expect(gallery.getByRole('status')).toHaveText('0 stories');
  await gallery.getByRole('button', { name: 'All', exact: true }).click();
  await search.fill('whoever adds all accounts');
  await expect(gallery.getByRole('status')).toHaveText('1 story');
  const card = gallery.getByRole('button', { name: /^Percolator transactions/ });
  await card.scrollIntoViewIfNeeded();
  await expect(card.locator('figure')).toBeVisible();
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await card.press('Enter');
  await expect(gallery).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'Percolator transactions' })).toBeVisible();
});

test('below 600 px the cards stand under each other', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('g');
  const cards = page.getByRole('dialog').getByRole('region', { name: 'First steps' }).getByRole('listitem');
  const [first, second] = [await cards.nth(0).boundingBox(), await cards.nth(1).boundingBox()];
  expect(second?.x).toBe(first?.x);
  expect(second?.y).toBeGreaterThan((first?.y ?? 0) + (first?.height ?? 0));
});

test('the timers switch leads to the settings that differ from production', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await expect(page.getByRole('button', { name: /^Fast/, pressed: true })).toBeVisible();
  await page.getByRole('button', { name: 'Timers', exact: true }).click();
  await inspector(page)
    .getByText(/^All \d+ settings that differ from production$/)
    .click();
  await expect(inspector(page).getByRole('row', { name: 'raft.tickUs 100 ms 1.00 s' })).toBeVisible();
});
