import { DESIGN_IDS, DESIGNS } from '../src/scenario/library/designs.ts';
import { axeOn } from './axe.ts';
import { chooseInTimers, expect, inspector, openAt, test } from './helpers.ts';

test('the gallery opens on its search, which gives one ranked list', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('g');
  const gallery = page.getByRole('dialog', { name: 'Stories' });
  const search = gallery.getByRole('searchbox', { name: 'Find a story' });
  await expect(search).toBeFocused();
  await expect(gallery.getByRole('link', { name: 'Begin the course' })).toBeVisible();
  await search.fill('Kafka');
  await expect(
    gallery.getByRole('button', { name: /^Kafka sink: duplicates.*Beginner · \d+ s$/ }),
  ).toBeVisible();
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await search.fill('zzz');
  await expect(gallery.getByRole('status')).toHaveText('0 stories');
  await search.fill('rolling restart');
  await expect(gallery.getByText(/an action rollingRestart/)).toBeVisible();
  await search.fill('tikv#12573');
  await search.press('Enter');
  await expect(gallery).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('A write slips in before the flush');
  // The key that opens the gallery is not typed into it.
  await page.keyboard.press('g');
  await expect(search).toHaveValue('');
});

test('the list shows one topic, the real bugs or the stories of a design', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('g');
  const gallery = page.getByRole('dialog', { name: 'Stories' });
  const rows = gallery.locator('[data-story]');
  await expect(rows.first()).toContainText('loses one of its stores');
  await gallery.getByRole('button', { name: /^Real bugs/ }).click();
  await expect(rows.first()).toContainText(/[a-z]#\d+/);
  // Rows out of view are not drawn.
  await expect(rows.last().locator('figure')).toHaveCount(0);
  await gallery.getByRole('button', { name: 'Its stories: Undo recovery' }).click();
  await expect(rows).toHaveCount(DESIGNS.undo.stories.length);
  await expect(rows.first()).toHaveAttribute('data-story', 'dr-undo');
  await expect(rows.first()).toBeInViewport();
});

test('two clicks open each design, and the header names its source @full', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openAt(page, 'first-light', '0.1s');
  for (const design of DESIGN_IDS) {
    await page.getByRole('banner').getByRole('button', { name: 'Lessons' }).click();
    await page.locator(`[data-design="${design}"]`).click();
    await expect(page).toHaveURL(new RegExp(`#/${DESIGNS[design].stories[0]}`));
    await expect(page.getByRole('banner')).toContainText(DESIGNS[design].source.name);
  }
});

test('on a phone the header has Stories, and the search is in view above the cards', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '0.1s');
  await page.getByRole('banner').getByRole('button', { name: 'Lessons' }).click();
  await expect(page.getByRole('searchbox')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('searchbox')).toHaveAttribute('placeholder', /^Search \d+ stories$/);
  const cards = page.locator('[data-design]');
  const [first, second] = [await cards.nth(0).boundingBox(), await cards.nth(1).boundingBox()];
  expect(second?.x).toBe(first?.x);
  expect(second?.y).toBeGreaterThan((first?.y ?? 0) + (first?.height ?? 0));
});

test('the palette finds stories as the gallery does', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands' }).fill('partial recovery');
  await expect(page.getByRole('option').first()).toContainText('ckpt-view-fails');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/ckpt-view-fails/);
});

test('the timers switch leads to the settings that differ from production', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await expect(page.getByRole('button', { name: 'Fast timers' })).toBeVisible();
  await chooseInTimers(page, 'What the timers are');
  await inspector(page)
    .getByText(/^All \d+ settings that differ from production$/)
    .click();
  await expect(inspector(page).getByRole('row', { name: 'raft.tickUs 100 ms 1.00 s' })).toBeVisible();
});
