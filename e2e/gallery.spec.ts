import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../src/scenario/library/designs.ts';
import { axeOn } from './axe.ts';
import { act, chooseInTimers, copiedBy, copyLink, expect, open, openAt, test } from './helpers.ts';
import { ANY_NUMBER, bugsEn, exactly, say, startingWith, titleOf } from './strings.ts';

test('the gallery opens on its search, which gives one ranked list', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('g');
  const gallery = page.getByRole('dialog', { name: say.stories.title });
  const search = gallery.getByRole('searchbox', { name: say.stories.search });
  await expect(search).toBeFocused();
  await expect(gallery.getByRole('link', { name: say.course.begin })).toBeVisible();
  await search.fill('Kafka');
  await expect(
    gallery.getByRole('button', { name: /^Kafka sink: duplicates.*Beginner · \d+ s$/ }),
  ).toBeVisible();
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await search.fill('zzz');
  await expect(gallery.getByRole('status')).toHaveText(say.stories.found(0));
  await search.fill('rolling restart');
  await expect(gallery.getByText(/an action rollingRestart/)).toBeVisible();
  await search.fill('tikv#12573');
  await search.press('Enter');
  await expect(gallery).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(titleOf('h2-flush-too-late'));
  // The key that opens the gallery is not typed into it.
  await page.keyboard.press('g');
  await expect(search).toHaveValue('');
});

test('the list shows one topic, the real bugs or the stories of a design', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('g');
  const gallery = page.getByRole('dialog', { name: say.stories.title });
  const rows = gallery.locator('[data-story]');
  await expect(rows.first()).toContainText('There is no script');
  await gallery.getByRole('button', { name: startingWith(say.stories.bugs) }).click();
  await expect(rows.first()).toContainText(/[a-z]#\d+/);
  // Rows out of view are not drawn.
  await expect(rows.last().locator('figure')).toHaveCount(0);
  await gallery.getByRole('button', { name: say.stories.storiesOf(say.stories.designs.undo.name) }).click();
  await expect(rows).toHaveCount(PUBLISHED_DESIGNS.undo.stories.length);
  await expect(rows.first()).toHaveAttribute('data-story', 'dr-undo');
  await expect(rows.first()).toBeInViewport();
});

test('a real bug opens on its broken run, names its report, and leads to its fix and to the next bug', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const report = (name: string) => page.getByRole('banner').getByRole('link', { name });
  const broken = page.locator('[data-view=breaking]');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/course');
  await button(startingWith(say.stories.bugs)).click();
  await page.locator('[data-story=late-heartbeat]').click();
  await expect(broken).toContainText('R-READ-CTX-UNIQUE');
  await expect(report('etcd#20418')).toHaveAttribute('href', 'https://github.com/etcd-io/etcd/issues/20418');
  await expect(report('etcd#20418')).toBeInViewport({ ratio: 1 });
  const link = await copiedBy(page, copyLink(page));

  await button(bugsEn.playFixed).click();
  await expect(button(say.timeline.pause)).toBeVisible();
  await expect(report('etcd#20418')).toBeVisible();
  await page.goBack();
  await button(bugsEn.next).click();
  await expect(broken).toContainText('R-NO-EARLY-VOTE');
  await page.goBack();
  await expect(broken).toContainText('R-READ-CTX-UNIQUE');
  await page.goBack();
  await expect(button(startingWith(say.stories.bugs))).toBeVisible();

  await button(startingWith(say.stories.bugs)).click();
  await page.locator('[data-story=stuck-quorum]').click();
  await expect(page.getByRole('note')).toContainText('no failing run for this bug: the issue is still open');
  await button(bugsEn.next).click();
  await expect(report('tiflow#9582')).toBeVisible();

  await open(page, link);
  await expect(broken).toContainText('R-READ-CTX-UNIQUE');
  await expect(broken.getByRole('button').filter({ hasText: /^(Back|Play with|Next)/ })).toHaveText([
    bugsEn.playFixed,
    bugsEn.next,
  ]);
  await expect(report('etcd#20418')).toBeVisible();

  // A run that the visitor has changed keeps its way back.
  await page.keyboard.press('Escape');
  await act(page, 'put key=z value=1');
  await page.keyboard.press('b');
  await expect(button(say.breaking.back)).toBeVisible();
});

test('two clicks open each design, and the header names its source @full', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openAt(page, 'first-light', '0.1s');
  for (const design of PUBLISHED_DESIGN_IDS) {
    await page.getByRole('banner').getByRole('button', { name: say.header.lessons }).click();
    await page.locator(`[data-design="${design}"]`).click();
    await expect(page).toHaveURL(new RegExp(`#/${PUBLISHED_DESIGNS[design].stories[0]}`));
    await expect(page.getByRole('banner')).toContainText(PUBLISHED_DESIGNS[design].source.name);
  }
});

test('on a phone the header has Stories, and the search is in view above the cards', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '0.1s');
  await page.getByRole('banner').getByRole('button', { name: say.header.lessons }).click();
  await expect(page.getByRole('searchbox')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('searchbox')).toHaveAttribute('placeholder', /^Search \d+ scenarios$/);
  const cards = page.locator('[data-design]');
  const [first, second] = [await cards.nth(0).boundingBox(), await cards.nth(1).boundingBox()];
  expect(second?.x).toBe(first?.x);
  expect(second?.y).toBeGreaterThan((first?.y ?? 0) + (first?.height ?? 0));
});

test('the palette finds stories as the gallery does', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: say.palette.title }).fill('partial recovery');
  await expect(page.getByRole('option').nth(1)).toContainText('ckpt-view-fails');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#\/ckpt-view-fails/);
});

test('the timers switch leads to the settings that differ from production', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await expect(page.getByRole('button', { name: say.timers.buttons.watchable })).toBeVisible();
  await chooseInTimers(page, say.timers.about);
  await page
    .locator('[data-view=timers]')
    .getByText(exactly(say.timers.all(ANY_NUMBER)))
    .click();
  await expect(
    page.locator('[data-view=timers]').getByRole('row', { name: 'raft.tickUs 100 ms 1.00 s' }),
  ).toBeVisible();
});
