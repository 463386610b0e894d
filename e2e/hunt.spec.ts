import { spawnSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import type { HuntReport } from '../src/cli/hunt/report.ts';
import { COVERAGE_POINT_IDS } from '../src/model/coverage-points.ts';
import { decodeLink } from '../src/scenario/link/codec.ts';
import { axeOn } from './axe.ts';
import { expect, expectWorkersAtRest, freshTest, open, openMenu, openTool, seek, test } from './helpers.ts';
import { expectWholeLabels, watchCanvases } from './labels.ts';
import { say } from './strings.ts';

const RULE = 'R-VOTE-LOG-CHECK';
const LONG = { timeout: 150_000 };

const screen = (page: Page) => page.locator('[data-view=hunt]');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

/** The page leaves one core to itself. */
async function withWorkers(page: Page, workers: number): Promise<void> {
  await page.addInitScript((cores) => {
    Object.defineProperty(Navigator.prototype, 'hardwareConcurrency', { get: () => cores });
  }, workers + 1);
}

/** Waits until the find is shrunk, and copies its link. */
async function linkOfFind(page: Page): Promise<string> {
  await expect(page.locator('[data-caption]')).toContainText('enough.', LONG);
  await page.bringToFront();
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await button(page, say.header.copyLink).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('#/');
  return copied();
}

function reportOf(...flags: string[]): HuntReport {
  const args = ['scripts/raftide.mjs', 'hunt', ...flags, '--jobs', '1', '--json'];
  return JSON.parse(spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout) as HuntReport;
}

freshTest(
  'a hunt finds the same failure with one worker and with three, and its runs can be watched @full',
  async ({ page, context }) => {
    await withWorkers(page, 1);
    await open(page, '#/first-light');
    await openTool(page, say.dock.tools.rules);
    await button(page, `More for ${RULE}`).click();
    await page.getByRole('menuitem', { name: say.header.hunt }).click();
    const link = await linkOfFind(page);
    await expect(page.locator('.hunt-dots [data-outcome=failed]')).toHaveCount(1);
    await expect(page.locator('.hunt-steps [data-is=kept]').first()).toBeVisible();
    await expect(page.locator('.hunt-picture :is(.receipt, .subject-frame > *)').first()).toBeVisible();
    await expect(screen(page)).toContainText(say.hunt.damage.control);
    const future = button(page, /^From 0\.000 s, \d+ of 12 continuations fail/);
    await expect(future).toBeVisible(LONG);
    await page.keyboard.press('Escape');
    await expect(screen(page)).toHaveAttribute('data-phase', 'done');
    expect((await axeOn(page).analyze()).violations.map(({ id }) => id)).toEqual([]);
    await expectWorkersAtRest(page);

    await future.click();
    await button(page, say.header.backToHunt).click();
    await button(page, say.hunt.watch).click();
    await expect(page.locator('[data-view=breaking] [data-caption]')).toContainText('Without the rule', LONG);
    await expect(page.locator('[data-view=breaking]')).toContainText(RULE);

    const other = await context.newPage();
    await withWorkers(other, 3);
    await other.goto(`./#/hunt/${RULE}`);
    expect(await linkOfFind(other)).toBe(link);
    await other.goto('about:blank');
    await open(other, link);
    await seek(other, '1h');
    expect(await other.evaluate(async () => (await window.raftide.report()).ok)).toBe(false);
  },
);

freshTest(
  'a find that nobody would notice is followed by its harm, which can be watched @full',
  async ({ page }) => {
    await page.goto('./#/hunt/R-FLUSH-LEADER');
    await expect(screen(page)).toContainText(say.hunt.damage.unnoticed, LONG);
    const harm = page.getByRole('region', { name: say.hunt.harm.name });
    await expect(harm).toContainText('Yes. In another run', LONG);
    expect((await axeOn(page).analyze()).violations.map(({ id }) => id)).toEqual([]);
    await button(page, say.hunt.harm.watch).click();
    await expect(page.locator('[data-view=breaking] [data-caption]')).toContainText('Without the rule', LONG);
    await expect(page.locator('[data-view=breaking]')).toContainText('R-FLUSH-LEADER');
    await button(page, say.header.backToHunt).click();
    await expect(harm).toContainText('Yes. In another run');
  },
);

freshTest(
  'on a laptop the picture of the damage keeps its rows apart above the search for harm',
  async ({ page }) => {
    await watchCanvases(page);
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.goto('./#/hunt/R-FLUSH-LEADER');
    await expect(page.getByRole('region', { name: say.hunt.harm.name })).toBeVisible(LONG);
    await expect(page.locator('.hunt-picture')).toContainText('Store 3');
    await button(page, say.hunt.stop).click();
    await expectWholeLabels(page, 'the hunt');
  },
);

freshTest('a hunt for the harm that is stopped does not say that it found none @full', async ({ page }) => {
  await page.goto('./#/hunt/R-PREVOTE');
  const harm = page.getByRole('region', { name: say.hunt.harm.name });
  await expect(harm).toContainText('so far', LONG);
  await button(page, say.hunt.stop).click();
  await expect(harm).toContainText('was stopped after');
  await expect(screen(page)).toContainText(say.hunt.futures.stopped);
});

test('a hunt in the open scenario can be stopped, says that it proves nothing, and takes a lag as its goal', async ({
  page,
}) => {
  await open(page, '#/resolved-ts');
  await (await openMenu(page)).getByRole('button', { name: say.header.hunt }).click();
  await expect(page.locator('.hunt-dots button').first()).toBeVisible(LONG);
  await button(page, say.hunt.stop).click();
  await expect(page.locator('[data-caption]')).toContainText('That does not prove it is safe.');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByLabel(say.hunt.goal.name).selectOption('checkpoint');
  await expect(page.locator('.hunt-damage')).toHaveText('checkpoint lag above 5 s', LONG);
  expect(await screen(page).evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  await button(page, say.breaking.back).click();
  await expect(screen(page)).toHaveCount(0);
  await expectWorkersAtRest(page);
});

freshTest(
  'a hunt in random scenarios runs races, counts its marks across a stop, and keeps its place @full',
  async ({ page }) => {
    await open(page, '#/first-light');
    await (await openMenu(page)).getByRole('button', { name: say.header.hunt }).click();
    await page.getByLabel(say.hunt.search.where).selectOption(say.hunt.search.drawn);
    await expect(page).toHaveURL(/#\/hunt\?r=[\w.-]+$/);
    await expect(button(page, 'Run 1, based on drawn-race: passes')).toBeVisible(LONG);
    const dots = page.locator('.hunt-dots button');
    const marks = page.getByRole('region', { name: say.hunt.marks.name });
    await expect(marks.getByRole('region', { name: say.hunt.marks.missed })).toBeHidden();
    await button(page, say.hunt.marks.show).click();
    const stopAfter = async (runs: number) => {
      await expect(dots.nth(runs)).toBeVisible(LONG);
      await button(page, say.hunt.stop).click();
      await expect(screen(page)).toHaveAttribute('data-phase', 'done');
      const count = await dots.count();
      const judged = await page.locator('.hunt-dots [data-outcome=clean]').count();
      const missed = await marks
        .getByRole('region', { name: say.hunt.marks.missed })
        .getByRole('listitem')
        .allTextContents();
      const reached = COVERAGE_POINT_IDS.length - missed.length;
      await expect(marks).toContainText(
        `${judged} of ${count} runs fully checked, ${reached} of ${COVERAGE_POINT_IDS.length} coverage points reached`,
      );
      await expect(marks.locator('[data-reached]')).toHaveCount(reached);
      return { count, missed };
    };
    const first = await stopAfter(2);
    expect(first.missed).toContain('raft.leader-forced');
    expect(first.missed.length).toBeLessThan(COVERAGE_POINT_IDS.length);
    await button(page, say.hunt.huntOn).click();
    const second = await stopAfter(first.count);
    expect(first.missed).toEqual(expect.arrayContaining(second.missed));
    expect((await axeOn(page).analyze()).violations.map(({ id }) => id)).toEqual([]);

    await dots.first().click();
    await expect(page.getByRole('heading', { name: 'A race generated by a hunt' })).toBeVisible();
    await expect(page).toHaveURL(/#\/run\//);
    await page.goBack();
    await expect(dots).toHaveCount(second.count);
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await screen(page).evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  },
);

freshTest(
  'in random scenarios the page finds what the command finds with the same seed @full',
  async ({ page }) => {
    const { found } = reportOf('--goal', 'lag write 5s', '--seed', '2');
    await page.goto('./#/hunt');
    await page.getByLabel(say.hunt.goal.name).selectOption('write');
    await page.getByLabel(say.hunt.search.seed).fill('2');
    // Node and the browser deflate the same document to different bytes.
    const documentOf = async (link = '') => {
      const decoded = await decodeLink(link);
      if (!decoded.ok) throw new Error(decoded.error);
      return decoded.value.doc;
    };
    expect(await documentOf(await linkOfFind(page))).toEqual(await documentOf(found?.link));
  },
);

test('a hunt without a find leads to the known failure of its rule, and back', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('./#/hunt/R-RELAY-TERM');
  await expect(page.getByRole('progressbar', { name: /^[1-9]\d*% of the budget used/ })).toBeVisible();
  await expect(page.locator('.hunt-dots button').first()).toBeInViewport({ ratio: 0.9 });
  await expect(button(page, say.hunt.watchKnown)).toBeVisible();
  await button(page, say.hunt.stop).click();
  await expect(page.locator('[data-caption]')).toContainText(say.hunt.known);
  await button(page, say.hunt.watchKnown).click();
  await expect(page.locator('.fork-card[data-role=step]')).toBeVisible();
  await button(page, say.header.backToHunt).click();
  await expect(button(page, say.hunt.watchKnown)).toBeVisible();
});

freshTest(
  'Now break it shrinks the run shown, also after a reload, and with a rule that is off by default',
  async ({ page }) => {
    await withWorkers(page, 1);
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.goto('./#/one-write?break=R-FENCE');
    await button(page, say.hunt.shrinkThis).click();
    const expectFind = async () => {
      await expect(button(page, 'Run 1, based on zombie-writer: fails')).toBeInViewport({ ratio: 0.9 });
      await expect(screen(page)).toContainText('The scenario already fails.');
      await expect(screen(page)).toContainText(say.hunt.damage.control);
    };
    await expectFind();
    await page.reload();
    await expectFind();
    await page.goBack();
    await expect(button(page, say.hunt.shrinkThis)).toBeVisible();
  },
);
