import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import { openDemo } from '../src/playwright/index.ts';
import { DESIGN_IDS } from '../src/scenario/library/designs.ts';
import { PATH_STEPS, stepAt, stepHref } from '../src/scenario/library/paths.ts';
import { expect, frameOf, freshTest, linkOf, open, openAt, pause, scrollOf, seek, test } from './helpers.ts';
import { expectWholeLabels, fetched, SCREENS, watchCanvases } from './labels.ts';

const panel = (page: Page) => page.locator('[data-path]');
const moment = (page: Page) => page.evaluate(() => window.raftide.moment());

test('a card leads along its path, where a step pauses at its end, a verb lifts that, and Again restores it', async ({
  page,
}) => {
  await page.goto('./#/course');
  await page.locator('[data-path-open=ticdc]').click();
  await expect(panel(page)).toHaveAttribute('data-path-step', '1');
  await page.locator('[data-path-next]').click();
  await expect(page.locator('[data-picture=sorter]')).toBeVisible();
  await seek(page, 5.25);
  await expect.poll(() => moment(page)).toMatchObject({ at: 5_350_000, playing: false });
  await expect(page.locator('[data-change=coming]')).toHaveCount(3);
  expect(await linkOf(page)).toContain('#/design/ticdc/2?');

  await page.getByRole('button', { name: 'Again' }).click();
  await expect.poll(async () => (await moment(page)).at).toBeLessThan(4e6);
  await pause(page);
  await seek(page, 5.3);
  await page.locator('[data-verb=kill]').click();
  await expect.poll(async () => (await moment(page)).at).toBeGreaterThan(5_400_000);
  await expect(page.locator('[data-picture=sorter]')).toContainText('no running capture');
  expect(await linkOf(page)).toContain('#/run/');

  await page.goBack();
  await expect(panel(page)).toHaveAttribute('data-path-step', '1');
});

test('the sorter opens from a capture of the first screen', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2.5s');
  await page.locator('[data-ref="process:capture-a"]').first().click();
  await page.getByRole('button', { name: 'Sorter' }).click();
  const { gateTs } = (await frameOf(page)).captures[0] ?? {};
  await expect(page.locator('[data-picture=sorter]')).toHaveAttribute('data-watermark', String(gateTs));
  await page.getByRole('button', { name: 'Tide' }).click();
  await expect(page.locator('[data-view=tide]')).toBeVisible();
});

freshTest('a demo opens a step, and undo shows each of its inverses in turn', async ({ page }) => {
  const demo = await openDemo('#/design/undo/3', { page, url: './', pace: 0 });
  await expect(page.locator('[data-picture=histories]')).toHaveAttribute('data-torn', '10');
  await expect(page.locator('[data-ref="store:2"]')).toBeVisible();
  for (const [at, done] of [
    ['7.203s', 0],
    ['7.211s', 2],
    ['7.3s', 4],
  ] as const) {
    await demo.seek(at);
    await expect(page.locator('[data-inverse=done]')).toHaveCount(done);
  }
});

test('on a phone, a max ts tag keeps its name, and covers no clock’s reading @full', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/design/rawkv-cdc/1');
  const broken = page.locator('[data-side=broken]');
  await expect(broken.locator('[data-max-ts]')).toHaveCount(3);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(broken.locator('[data-max-ts]')).toHaveCount(2);
  await expect(broken.getByText(/3\.0.s behind/)).toBeVisible();
  await page.goto('./#/design/rawkv-cdc/3');
  await expect(broken.locator('[data-max-ts]')).toHaveText([/max ts/, /max ts/, /max ts/]);
});

freshTest('a step can be embedded @full', async ({ page }) => {
  await page.goto('./?embed=v1&view=story#/design/rawkv-cdc/2');
  await expect(page.locator('[data-max-ts]')).toHaveCount(3);
  await page.locator('[data-path-next]').click();
  await expect(page.locator('[data-side=broken]')).toBeVisible();
});

test('Next and verbs out of turn leave the last step that was asked for @full', async ({ page }) => {
  await open(page, '#/design/undo/2');
  await page.locator('[data-verb=disaster]').click();
  await page
    .locator('.course-parts button')
    .evaluateAll((all: HTMLElement[]) => [4, 3, 0, 2].forEach((i) => all[i]?.click()));
  await expect(panel(page)).toHaveAttribute('data-path-step', '3');
  await expect.poll(() => moment(page), { timeout: 45_000 }).toMatchObject({ at: 7_400_000, playing: false });
  await expect(page.locator('[data-inverse=done]')).toHaveCount(4);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(async () => (await moment(page)).at).toBeGreaterThan(7_400_000);
});

for (const design of DESIGN_IDS)
  for (const language of ['en', 'zh'])
    freshTest(`every step of ${design} is whole at three sizes (${language}) @full`, async ({ page }) => {
      test.slow();
      await page.addInitScript((id) => localStorage.setItem('raftide.language', id), language);
      await watchCanvases(page);
      for (let step = 1; step <= PATH_STEPS; step++) {
        const spec = must(stepAt({ design, step }), 'a step');
        // With reduced motion, the two runs of a rule are drawn at their end at once.
        await page.emulateMedia({ reducedMotion: 'rule' in spec ? 'reduce' : 'no-preference' });
        await page.goto(`./${stepHref({ design, step })}`);
        await expect(panel(page)).toHaveAttribute('data-path-step', String(step));
        await expect(
          page.locator('rule' in spec ? '[data-side=broken]' : '[data-verb]').first(),
        ).toBeVisible();
        await pause(page);
        if ('story' in spec) await seek(page, (spec.to ?? 25e6) / 1e6);
        if (step === PATH_STEPS) await expect(page.locator('.story-ending strong')).not.toBeEmpty();
        await fetched(page);
        for (const size of SCREENS) {
          const where = `step ${step} at ${size.width}`;
          await page.setViewportSize(size);
          await expectWholeLabels(page, where);
          if (size.width > 390) expect.soft(await scrollOf(page), where).toBeLessThanOrEqual(1);
          expect
            .soft(await page.evaluate(() => document.documentElement.scrollWidth), where)
            .toBe(size.width);
        }
      }
    });
