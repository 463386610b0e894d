import type { Page } from '@playwright/test';
import { must } from '../src/base/assert.ts';
import { partOf } from '../tests/matrix.ts';
import { axeOn } from './axe.ts';
import { demoOn } from './demo.ts';
import { expect, freshTest, linkOf, momentOf, open, openAt, openTool, painted, test } from './helpers.ts';
import { canvasTest, expectWholeLabels } from './labels.ts';
import { containing, say, startingWith } from './strings.ts';

const table = (page: Page) => page.locator('.stage-below').getByRole('table', { name: say.range.table });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const selected = async (page: Page) => (await page.evaluate(() => window.raftide.range()))?.selected;

/** A point of the chart, in shares of its width and height. The playhead stands at 0.74 of the width. */
async function pointAt(page: Page, across: number, down = 0.3) {
  const seeker = page.locator('.stage [data-seeker]');
  await seeker.scrollIntoViewIfNeeded();
  const { x, y, width, height } = must(await seeker.boundingBox(), 'the chart');
  return { x: x + across * width, y: y + down * height };
}

async function drag(page: Page, from: number, to: number): Promise<void> {
  const [start, end] = [await pointAt(page, from), await pointAt(page, to)];
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move(end.x, end.y, { steps: 3 });
  await page.mouse.up();
}

test('the mouse reads a write, measures an outage, zooms to it and back, and a click still seeks', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '6.07s');
  await painted(page);
  await drag(page, 0.15, 0.62);
  expect((await momentOf(page)).at).toBe(6_070_000);
  await expect(
    table(page)
      .getByRole('row', { name: /^Median/ })
      .getByRole('cell'),
  ).toHaveText([/^3\.\d ms · 1\.3 s\*$/, /^3\.\d ms · \d\.\d ms\*$/]);
  const range = must(await selected(page), 'a range');
  await expect(table(page)).toContainText(`The slowest of only ${range.latencyCount} and`);
  expect((await axeOn(page).include('.stage').analyze()).violations).toEqual([]);

  await button(page, say.range.zoomIn).click();
  await expect.poll(async () => (await momentOf(page)).at).toBe(range.to);
  expect(await linkOf(page)).toMatch(/&range=([\d.s-]+)&zoom=\1/);
  const middle = await pointAt(page, 0.37, 0.98);
  await page.mouse.click(middle.x, middle.y);
  await expect.poll(async () => (await momentOf(page)).at).toBeCloseTo((range.from + range.to) / 2, -5);

  const tip = page.getByRole('tooltip');
  await expect(async () => {
    // The writes that wait climb towards the playhead.
    for (let down = 0.05; (await tip.count()) === 0 && down < 0.5; down += 0.02)
      await pointAt(page, 0.365, down).then(({ x, y }) => page.mouse.move(x, y));
    await expect(tip).toHaveText(/^\d+ ms · still waiting · put \S+\nsent at \d\.\d{3} s · \w+ retr/, {
      timeout: 1_000,
    });
  }).toPass();

  await button(page, say.range.zoomOut).click();
  await button(page, say.range.clear).click();
  await expect(table(page)).toHaveCount(0);
  expect(await linkOf(page)).not.toMatch(/range=|zoom=/);
});

test('a tooltip has two lines, and stays on its curve when the chart changes under a resting mouse', async ({
  page,
}) => {
  await open(page, '#/a-store-dies?t=5.5s&range=3.8s-5.5s&zoom=3.8s-5.5s');
  await painted(page);
  const [tip, ring] = [page.getByRole('tooltip'), page.locator('.chart-ring')];
  let point = await pointAt(page, 0.2, 0.7);
  for (let down = 0.7; (await tip.count()) === 0 && down < 1; down += 0.03) {
    point = await pointAt(page, 0.2, down);
    await page.mouse.move(point.x, point.y);
  }
  expect((await tip.innerText()).split('\n')).toHaveLength(2);
  await page.mouse.down();
  await page.mouse.up();
  await expect.poll(async () => (await momentOf(page)).at).toBeLessThan(4_500_000);
  await painted(page);
  const places = () => ring.evaluateAll((rings) => rings.map(({ style }) => `${style.left} ${style.top}`));
  const atRest = await places();
  await page.mouse.move(0, 0);
  await expect(ring).toHaveCount(0);
  await page.mouse.move(point.x, point.y);
  await painted(page);
  expect(await places()).toEqual(atRest);
});

for (const link of ['a-store-dies?t=4.9s', 'fr-vs-leader?t=4.9s'])
  test(`the buttons of a range lie over no plot in ${link}`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await open(page, `#/${link}&range=4s-4.9s&zoom=3s-4.9s`);
    const chart = must(await page.locator('.stage [data-seeker]').boundingBox(), 'the chart');
    for (const name of [say.range.zoomOut, say.range.zoomIn, say.range.clear]) {
      const { y, height } = must(await button(page, name).boundingBox(), name);
      expect(y + height).toBeLessThanOrEqual(chart.y);
    }
  });

test('the keyboard selects a range, Log shows its lines, and Escape clears it', async ({ page }) => {
  await openAt(page, 'a-store-dies', '4.8s');
  await page.keyboard.press('3');
  await expect(page.getByRole('slider', { name: say.story.chart.timeline })).toBeFocused();
  for (const key of ['Left', 'Left', 'Left', 'Right']) await page.keyboard.press(`Shift+Arrow${key}`);
  await expect(table(page).getByRole('columnheader')).toHaveText([
    containing(say.range.selected),
    '4.6–4.8 s',
    '4.4–4.6 s',
  ]);
  await expect(table(page).getByRole('row', { name: startingWith(say.range.rows.unanswered) })).toBeVisible();
  const log = await openTool(page, say.dock.tools.log);
  await expect(log.getByRole('log').getByRole('button').first()).toHaveText(/^4\.[67]\d\d s/);
  // Even in a window only 740 px high, the range's buttons must stay visible together with its table.
  await page.setViewportSize({ width: 1366, height: 740 });
  await painted(page);
  await page.locator('.story-body').evaluate((body) => body.scrollTo(0, body.scrollHeight));
  await expect(button(page, say.range.zoomIn)).toBeInViewport({ ratio: 0.95 });
  await page.keyboard.press('Escape');
  await expect(table(page)).toHaveCount(0);
  await expect(log).toBeVisible();
});

test('the chart’s card has the figures of what is in view, as the driver reads them', async ({ page }) => {
  const demo = await demoOn(page, '#/a-store-dies?t=6.07s');
  await demo.selectRange('1s', '2s');
  // The driver has waited for the table, so this does not.
  expect(await table(page).isVisible()).toBe(true);
  await page.keyboard.press('Escape');
  await button(page, say.story.chart.latency).click();
  const card = page.getByRole('dialog');
  await expect(card.getByRole('row', { name: /^Median/ })).toContainText('1.3 s');
  await card.getByRole('button', { name: say.range.select }).click();
  await expect(table(page)).toContainText('–6.07');

  const { selected: later, before } = await demo.selectRange('6s', '7s', { zoom: true });
  expect([later.to, before?.from, (await momentOf(page)).at]).toEqual([7_000_000, 5_000_000, 7_000_000]);
  await expect(table(page).getByRole('cell').first()).toHaveText(`${later.answered} · ${later.answered}`);
  await expect(demo.selectRange('2s', '1s')).rejects.toThrow(
    'selectRange: range: expected an end at least 1 ms after',
  );
});

test('opening a tool at a story’s end keeps the whole run in the chart', async ({ page }) => {
  await openAt(page, 'rawkv-case-3-1-split', '60s');
  await expect(page.locator('.story-ending')).toBeVisible();
  await openTool(page, say.dock.tools.checks);
  await button(page, say.story.chart.latency).click();
  await expect(page.getByRole('dialog').getByRole('columnheader').last()).toHaveText(/^0–/);
});

for (const [story, row] of partOf([
  ['ckpt-global-vs-partial?t=6s', /^partial: /],
  ['dr-undo?t=5s', /^At risk/],
  ['fr-vs-leader?t=3s', /^Cross-AZ per write/],
  ['capture-joins?t=6s', /^Median lag/],
  ['ycsb-a?t=3s', /^CDC p99/],
] as const))
  canvasTest(`a laptop has room for the range of ${story}, with its own figures`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await open(page, `#/${story}`);
    await painted(page);
    await drag(page, 0.12, 0.24);
    await expect(table(page).getByRole('row', { name: row })).toContainText(/\d/);
    await expect(table(page)).toBeInViewport({ ratio: 0.99 });
    // The value under the pointer may cover a label.
    await page.mouse.move(0, 0);
    await expectWholeLabels(page, story);
  });

freshTest.describe('on a phone', () => {
  freshTest.use({ viewport: { width: 390, height: 844 }, hasTouch: true });
  freshTest('a finger selects a range, and its table comes into view', async ({ page }) => {
    await openAt(page, 'a-store-dies', '6.07s');
    await painted(page);
    const session = await page.context().newCDPSession(page);
    for (const [type, across] of [
      ['touchStart', 0.15],
      ['touchMove', 0.4],
      ['touchMove', 0.62],
    ] as const)
      await session.send('Input.dispatchTouchEvent', { type, touchPoints: [await pointAt(page, across)] });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(table(page)).toContainText('1.3 s');
    await expect(table(page)).toBeInViewport({ ratio: 0.99 });
    await button(page, say.range.zoomIn).tap();
    await expect(button(page, say.range.zoomOut)).toBeInViewport();
  });
});
