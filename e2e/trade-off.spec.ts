import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';

import { varyCsv, type VaryReport } from '../src/scenario/trade-off/report.ts';
import { openDemo } from '../src/playwright/index.ts';
import { decodeLink } from '../src/scenario/link/codec.ts';
import { TRADE_OFF_DIAL_IDS } from '../src/scenario/trade-off/dials.ts';
import { demoOn } from './demo.ts';
import {
  expect,
  expectWorkersAtRest,
  freshTest,
  linkOf,
  momentOf,
  open,
  openAt,
  openTool,
  openTradeOff,
  painted,
  scrollOf,
  seek,
  test,
} from './helpers.ts';
import { expectWholeLabels, SCREENS, watchCanvases } from './labels.ts';
import { say } from './strings.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const sentence = (page: Page) => page.locator('[data-caption]');
const chart = (page: Page) => page.locator('[data-view=trade-off]');

async function openRun(page: Page) {
  const link = await decodeLink(await linkOf(page));
  return must(link.ok ? link.value.doc : null, 'a run');
}

/** Shares of the slider's width. The button stays down. */
async function drag(page: Page, shares: readonly number[]): Promise<void> {
  const { x, y, width, height } = must(await chart(page).getByRole('slider').boundingBox(), 'a slider');
  for (const [i, share] of shares.entries()) {
    await page.mouse.move(x + share * width, y + height / 2);
    if (i === 0) await page.mouse.down();
  }
}

test('Trade-off shows a dial, the sentence follows a drag, and Back restores the original', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '4.5s');
  await openTradeOff(page);
  await expect(sentence(page)).toContainText(
    'timeout of 1 s, a store crash makes writes unavailable for 1.4 s',
  );
  await drag(page, [0.5, 0.1, 0.7]);
  await expect(sentence(page)).toContainText('timeout of 2 s');
  await page.mouse.up();
  await page.keyboard.press('ArrowRight');
  await button(page, say.tradeOff.overTime).click();
  expect((await openRun(page)).config.raft.tickUs).toBe(500_000);
  expect((await momentOf(page)).at).toBe(4_500_000);
  await page.goBack();
  // Poll, since the page has no run while the original scenario opens, and asking for its link then throws.
  await expect(async () => expect((await openRun(page)).config.raft.tickUs).toBe(100_000)).toPass();
});

test('choosing the chosen point again keeps its curve open, and whole at 200 % zoom', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 470 });
  const demo = await demoOn(page, '#/fr-vs-leader?t=0.2s&vary');
  await expect(sentence(page)).toContainText('agents reduce');
  await expectWholeLabels(page, 'the curve');
  expect(await demo.point('2')).toContain('agents reduce');
  // Make the window taller, so that it has room for the table.
  await page.setViewportSize({ width: 960, height: 700 });
  const dot = button(page, '2 · by agents · Median replica lag · 1.7 ms');
  for (const control of [dot, button(page, 'by agents')]) {
    await control.press('Enter');
    await page.evaluate(() => window.raftide.idle());
    await expect(dot).toHaveAttribute('aria-pressed', 'true');
  }
});

test('after Kill capture the form proposes the lease, and a link restores the curve', async ({ page }) => {
  await openAt(page, 'a-store-dies', '3s');
  await page.locator('[data-verb=kill]').click();
  await openTool(page, say.dock.tools.range);
  await expect(page.getByRole('combobox', { name: say.tradeOff.card.vary })).toHaveValue(
    'config.ticdc.sessionTtlUs',
  );
  await page.getByLabel(say.tradeOff.card.values).fill('3s, 3s');
  await expect(page.getByRole('alert')).toContainText('3s is given twice');
  await page.getByLabel(say.tradeOff.card.values).fill('3s, 20s');
  await button(page, say.tradeOff.card.run).click();
  await painted(page);
  await expect(sentence(page)).toContainText(/lag is 3\.\d.s with your action and 1\.\d.s without/);
  await page.locator('[data-point="own:20s"][data-status=unfinished]').first().click();
  await open(page, new URL(await linkOf(page)).hash);
  await expect(sentence(page)).toContainText(/at 20.s, the run ended too early.*capture B/, {
    timeout: 60_000,
  });
  await page.locator('[data-verb=split]').click();
  await expect(chart(page)).toHaveCount(0);
});

test('dragging to and fro, then leaving in mid-computation, leaves the last run and no busy worker', async ({
  page,
}) => {
  await openAt(page, 'first-light', '1s');
  await openTool(page, say.dock.tools.range);
  await page.getByRole('combobox', { name: say.tradeOff.card.vary }).fill('value size');
  await page.keyboard.press('Enter');
  await page.getByLabel(say.tradeOff.card.values).fill('100,200,300,400');
  await button(page, say.tradeOff.card.run).click();
  await expect.poll(() => page.workers().length).toBeGreaterThan(1);
  for (const to of [0.9, 0.1, 0.9, 0.6]) {
    await drag(page, [0.4, to]);
    await page.mouse.up();
  }
  await expect(page.locator('[data-status=waiting]').first()).toBeVisible();
  await button(page, say.tradeOff.overTime).click();
  expect((await openRun(page)).workload[0]).toMatchObject({ valueBytes: 300 });
  await expectWorkersAtRest(page);
});

test('a flat line offers the figure that moves, and the form warns of a doubtful list', async ({ page }) => {
  await open(page, `#/one-write?vary=${encodeURIComponent('--over config.net.crossAzUs=2ms,1ms')}`);
  await button(page, say.tradeOff.showFigure).click();
  await expect(page.locator('.chart-title')).toContainText('Median');
  await expect(page.locator('.trade-off-slider')).toHaveText(/1.ms2.ms/);
  await page.locator('.chart-title').click();
  await page.getByLabel(say.tradeOff.card.values).fill('1,2,5ms');
  await expect(page.getByRole('alert')).toContainText('read as 1us | 2us | 5ms');
});

test('a bad link opens its run with a warning', async ({ page }) => {
  await open(page, '#/one-write?t=1s&vary=--over%20nothing%3D1,2');
  await expect(page.getByText('trade-off in this link was ignored: --over nothing=1')).toBeVisible();
  expect((await momentOf(page)).at).toBe(1e6);
});

freshTest(
  'a demo varies and clicks, and the saved points are those of the command @full',
  async ({ page }) => {
    const demo = await openDemo('fr-vs-leader', { page, url: './', pace: 0 });
    await expect(demo.point(1)).rejects.toThrow('no trade-off is shown');
    expect(await demo.vary()).toContain('2 replicas per zone');
    expect(await demo.point(1, 'baseline')).toContain('agents save nothing');
    await expect(demo.vary('--over seed=1')).rejects.toThrow('expected 2 to 12 values');
    const flags = '--over workload.valueBytes=100,1000 --until 1s';
    await demo.vary(flags);
    await demo.point('100');
    const command = ['scripts/raftide.mjs', 'vary', 'fr-vs-leader', ...flags.split(' '), '--json'];
    const expected = JSON.parse(execFileSync(process.execPath, command, { encoding: 'utf8' })) as VaryReport;
    await seek(page, 1);
    expect((await momentOf(page)).fingerprint).toBe(expected.points[0]?.fingerprint);
    await page.locator('.chart-title').click();
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      button(page, say.tradeOff.card.csv).click(),
    ]);
    const withoutLinks = (csv: string) => csv.replaceAll(/http.*/g, '');
    expect(withoutLinks(await readFile(await saved.path(), 'utf8'))).toBe(withoutLinks(varyCsv(expected)));
  },
);

freshTest('the last step of a path leads to its dial, in an embed too @full', async ({ page }) => {
  await page.goto('./?embed=v1&view=story#/design/follower-replication/5');
  await page.locator('[data-lesson-explore]').click();
  await page.locator('[data-path-vary]').click();
  await expect(page.locator('[data-point]')).toHaveCount(20);
});

for (const language of ['en', 'zh'])
  freshTest(`What if? shows each dial whole, at three sizes (${language}) @full`, async ({ page }) => {
    await page.addInitScript((id) => localStorage.setItem('raftide.language', id), language);
    await watchCanvases(page);
    await page.goto('./');
    await page.waitForFunction(() => 'raftide' in window);
    for (const story of TRADE_OFF_DIAL_IDS) {
      await page.evaluate((id) => window.raftide.load(id), story);
      await page.evaluate(() => window.raftide.show({ view: 'range' }));
      await page.locator('.range-form [type=submit]').click();
      await expect(chart(page).getByRole('slider')).toBeAttached();
      expect(await page.locator('[data-status=waiting]').count(), story).toBe(0);
      for (const { width, height } of SCREENS) {
        await page.setViewportSize({ width, height });
        await expectWholeLabels(page, `${story} at ${width}`);
        await expect
          .soft(chart(page).getByRole('table'), `${story} at ${width}`)
          .toBeInViewport({ ratio: 0.98 });
        if (width > 390) expect.soft(await scrollOf(page), `${story} at ${width}`).toBeLessThanOrEqual(1);
      }
    }
  });
