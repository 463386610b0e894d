import type { Page } from '@playwright/test';
import { PUBLISHED_DESIGN_IDS } from '../src/scenario/library/designs.ts';
import { SCREEN_TOUR_LESSON } from '../src/scenario/library/lessons/this-screen.ts';
import { linkWithPayload } from '../src/scenario/testing.ts';
import { expect, frameOf, freshTest, momentOf, open, openAt, pause, test } from './helpers.ts';
import { expectWholeLabels, watchCanvases } from './labels.ts';
import { expectStop, goButton } from './lessons.ts';
import { ANY_TEXT, containing, say, youKilled } from './strings.ts';

const SIZES = [
  { width: 1440, height: 800 },
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
];

const explain = (page: Page) => page.locator('[data-explain]');
const commandsOf = (page: Page) => page.evaluate(() => window.raftide.commands());

test('the first screen names TiKV, and offers its lesson and the designs among few controls', async ({
  page,
}) => {
  await openAt(page, 'healthy-cluster', '3s');
  await expect(page.locator('.dock-destinations > button')).toHaveText([
    say.stories.fiveDesigns,
    say.stories.bugs,
    say.header.builder,
    say.header.layouts,
  ]);
  for (const size of SIZES.toReversed()) {
    await page.setViewportSize(size);
    await expectWholeLabels(page, `${size.width}`);
    await expect(page.locator('[data-caption]')).toContainText('TiKV');
    await expect(explain(page)).toBeInViewport({ ratio: 1 });
    const controls =
      ':is(a, button, select, input, [role=slider]):not([data-spot], .term, .sr-only, .sr-only *):visible';
    expect(await page.locator(controls).count()).toBeLessThanOrEqual(30);
  }
  await page.getByRole('button', { name: say.stories.bugs }).click();
  await expect(page.getByRole('heading', { name: say.stories.bugs })).toBeInViewport();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: say.stories.fiveDesigns }).click();
  await expect(page.locator('[data-path-open]')).toHaveCount(PUBLISHED_DESIGN_IDS.length);
  await page.getByRole('link', { name: say.stories.designs.undo.name }).click();
  await expect(page.locator('[data-path]')).toHaveAttribute('data-path', 'undo');
});

test('leaving the lesson early returns to the visitor’s run, with their clicks', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2.5s');
  const script = await commandsOf(page);
  await page.locator('[data-verb=kill]').click();
  await expect(page.locator('[data-caption]')).toContainText(containing(youKilled(ANY_TEXT)));
  await pause(page);
  await expect(page.locator('[data-toast]')).toHaveCount(0);
  const [moment, commands] = [await momentOf(page), await commandsOf(page)];
  const visit = async (leave: () => Promise<unknown>) => {
    await explain(page).click();
    await expectStop(page, 1);
    await goButton(page).dblclick();
    await expect(page).toHaveURL(/#\/explain\?.*stop=2/);
    await leave();
    await expect(page.locator('[data-caption]')).toContainText(containing(youKilled(ANY_TEXT)));
    expect([await momentOf(page), await commandsOf(page)]).toEqual([moment, commands]);
  };
  await visit(() => page.getByRole('button', { name: say.lesson.leave }).click());
  await page.evaluate(() => window.raftide.undo());
  expect(await commandsOf(page)).toEqual(script);
  await page.evaluate(() => window.raftide.redo());
  await page.evaluate((us) => window.raftide.seek(`${us}us`), moment.at);
  await visit(() => page.goBack());
});

for (const [language, colorScheme, letters] of [
  ['en', 'light', /^[^\p{Script=Han}]+$/u],
  ['zh', 'dark', /\p{Script=Han}/u],
] as const)
  freshTest(
    `every stop shows its subject, and the last hands the cluster over (${language}) @full`,
    async ({ page }) => {
      await page.addInitScript((id) => localStorage.setItem('raftide.language', id), language);
      await page.emulateMedia({ reducedMotion: 'reduce', colorScheme });
      await watchCanvases(page);
      await page.goto('./#/explain');
      for (const [index, { id }] of SCREEN_TOUR_LESSON.stops.entries()) {
        await expectStop(page, index + 1);
        await expect(page.locator('[data-caption]')).toHaveText(letters);
        for (const size of SIZES) {
          await page.setViewportSize(size);
          await expectWholeLabels(page, `${id} at ${size.width}`);
          await expect(page.locator('[data-pointed]').first(), id).toBeInViewport({ ratio: 0.9 });
        }
        await goButton(page).click();
      }
      expect(await page.evaluate(() => window.raftide.moment())).toMatchObject({ playing: true });
      await page.locator('[data-verb=kill]').click();
      await pause(page);
      expect((await frameOf(page)).captures.map(({ health }) => health).toSorted()).toEqual(['down', 'up']);
    },
  );

test('an author’s stop shows the chart only while it points at it', async ({ page }) => {
  const beats = ['stage:chart', 'region:1'].map((points, i) => ({
    id: `b${i}`,
    on: { at: `${i + 1}s` },
    caption: 'Look **here**.',
    points,
  }));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(
    page,
    `${await linkWithPayload(JSON.stringify({ fp: '', doc: { v: 1, id: 'mine', beats } }))}?look=lesson`,
  );
  await expect(page.locator('[data-chart] [data-pointed]')).toBeInViewport();
  await goButton(page).click();
  await expectStop(page, 2);
  await expect(page.locator('[data-chart]')).toHaveCount(0);
});
