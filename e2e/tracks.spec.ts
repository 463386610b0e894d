import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { openDemo } from '../src/playwright/index.ts';
import { axeOn } from './axe.ts';
import { expect, frameOf, inspector, linkOf, open, openAt, openTool, test } from './helpers.ts';
import { say, tracksEn } from './strings.ts';

const S = 1_000_000;
const tool = (page: Page) => page.locator('.tracks-tool');
const plot = (page: Page) => page.locator('.tracks-plot');
const button = (page: Page, name: string) => tool(page).getByRole('button', { name, exact: true });
const highlighted = (page: Page) =>
  page
    .locator('[data-track][data-highlighted]')
    .evaluateAll((all) => all.map(({ dataset }) => dataset['track']));

/** Waits until the Timeline is drawn, and returns its range. */
async function rangeOf(page: Page): Promise<{ from: number; to: number }> {
  await expect(tool(page)).toHaveAttribute('aria-busy', 'false');
  const [from = NaN, to = NaN] = ((await tool(page).getAttribute('data-range')) ?? '').split('-').map(Number);
  return { from, to };
}

/** Opens a run in which store 3, the leader of Regions 3 and 6, dies at 3.75 s. */
async function openIncident(page: Page, view = 'tracks=2s-8s'): Promise<void> {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, `#/a-store-dies?t=8s&tool=tracks&${view}`);
  await rangeOf(page);
}

/** Returns the point of a time in a track, `share` of the way down. */
async function pointIn(page: Page, track: string, at: number, share = 0.8): Promise<[x: number, y: number]> {
  const { from, to } = await rangeOf(page);
  const [row, area] = [
    await page.locator(`[data-track="${track}"]`).boundingBox(),
    await plot(page).boundingBox(),
  ];
  const width = Number(await plot(page).getAttribute('data-width'));
  return [
    (area?.x ?? NaN) + ((at - from) / (to - from)) * width,
    (row?.y ?? NaN) + share * (row?.height ?? NaN),
  ];
}

test(
  'the wheel zooms around the pointer, a drag pans, and a link keeps the zoom',
  { tag: '@quick' },
  async ({ page }) => {
    await openIncident(page);
    const [x, y] = await pointIn(page, 'region:3', 4.2 * S);
    await page.mouse.move(x, y);
    await expect(page.locator('.tracks-tooltip')).toContainText(/No leader.*3\.750000 s/s);
    await page.mouse.wheel(0, -250);
    await expect.poll(async () => (await rangeOf(page)).to).toBeLessThan(7 * S);
    const zoomed = await rangeOf(page);
    expect(zoomed.to - zoomed.from).toBe(3 * S);
    expect(Math.abs((await pointIn(page, 'region:3', 4.2 * S))[0] - x)).toBeLessThan(2);

    const [end] = await pointIn(page, 'region:3', 5.2 * S);
    await page.mouse.down();
    await page.mouse.move(end, y, { steps: 3 });
    await page.mouse.up();
    await expect
      .poll(async () => Math.abs((await rangeOf(page)).from - (zoomed.from - S)))
      .toBeLessThan(10_000);
    expect((await frameOf(page)).at).toBe(8 * S);

    const panned = await rangeOf(page);
    await expect.poll(() => linkOf(page)).toContain(`tracks=${panned.from / S}s-`);
    const link = await linkOf(page);
    await page.goto('about:blank');
    await open(page, link);
    expect(await rangeOf(page)).toEqual(panned);
    await button(page, tracksEn.wholeRun).click();
    expect(await rangeOf(page)).toEqual({ from: 0, to: 8 * S });
  },
);

test('two fingers zoom', async ({ page }) => {
  await openIncident(page);
  const [x, y] = await pointIn(page, 'region:2', 5 * S);
  const session = await page.context().newCDPSession(page);
  const fingers = (apart: number) => [-1, 1].map((side) => ({ x: x + side * apart, y, id: side + 1 }));
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(50) });
  for (const apart of [70, 100])
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(apart) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await session.detach();
  await expect.poll(async () => Math.round((await rangeOf(page)).from / (S / 10))).toBe(35);
  expect(Math.round((await rangeOf(page)).to / (S / 10))).toBe(65);
  expect((await frameOf(page)).at).toBe(8 * S);
});

test('a click on a spike of the lag highlights its causes, and explains it', async ({ page }) => {
  await openIncident(page);
  await page.mouse.click(...(await pointIn(page, 'changefeed:cf-1', 4.9 * S, 0.4)));
  await expect
    .poll(() => highlighted(page))
    .toEqual(expect.arrayContaining(['region:3', 'region:6', 'store:3']));
  expect(await highlighted(page)).not.toContain('region:1');
  await expect(inspector(page)).toContainText('Store 3 is down');

  await page.locator('[data-track="region:1"]').click();
  await expect.poll(() => highlighted(page)).toEqual(['region:1']);
  await page.evaluate(() => window.raftide.select('store:2'));
  await expect.poll(() => highlighted(page)).toEqual(['store:2']);
});

test('the keyboard steps through an election, zooms in on it, and leads to its messages', async ({
  page,
}) => {
  await openIncident(page);
  await plot(page).focus();
  const spoken = tool(page).locator('[aria-live]');
  const pressUntil = async (key: string, text: RegExp) => {
    for (let i = 0; i < 12 && !text.test((await spoken.textContent()) ?? ''); i++)
      await page.keyboard.press(key);
    await expect(spoken).toContainText(text);
  };
  await pressUntil('ArrowDown', /^Region 3 /);
  await page.keyboard.press('ArrowLeft');
  await pressUntil('ArrowLeft', /Leader on store \d, term 7/);
  const electedAt = Math.round(Number(/(\d+\.\d{6}) s/.exec((await spoken.textContent()) ?? '')?.[1]) * S);
  for (let i = 0; i < 8; i++) await page.keyboard.press('+');
  await page.keyboard.press('Enter');
  await page.evaluate(() => window.raftide.idle());
  expect((await frameOf(page)).at).toBe(electedAt);
  expect((await frameOf(page)).regions.find(({ id }) => id === 3)?.leader).not.toBe(0);
  const { from, to } = await rangeOf(page);
  expect([from < electedAt, electedAt < to, to - from < 30_000]).toEqual([true, true, true]);

  await button(page, say.dock.tools.messages).click();
  await expect(page.locator('[data-view=spacetime]')).toBeVisible();
  expect((await page.evaluate(() => window.raftide.range()))?.selected).toMatchObject({ from });
});

test('a drag on the axis selects the page’s range, and the chart’s zoom applies to the Timeline', async ({
  page,
}) => {
  await openIncident(page);
  const [[left], [right]] = [await pointIn(page, 'region:1', 3 * S), await pointIn(page, 'region:1', 6 * S)];
  const y = ((await page.locator('.tracks-pane').boundingBox())?.y ?? NaN) + 8;
  await page.mouse.move(left, y);
  await page.mouse.down();
  await page.mouse.move(right, y, { steps: 3 });
  await page.mouse.up();
  const { from = NaN, to = NaN } = (await page.evaluate(() => window.raftide.range()))?.selected ?? {};
  expect([from, to].map((at) => Math.round(at / (S / 10)))).toEqual([30, 60]);
  await button(page, tracksEn.toRange).click();
  expect(await rangeOf(page)).toEqual({ from, to });
  await page.evaluate(() => window.raftide.selectRange({ from: '4s', to: '5s', zoom: true }));
  await expect(tool(page)).toHaveAttribute('data-range', `${4 * S}-${5 * S}`);
});

test('one click opens the Timeline on an action, and undoing the action takes it off the tracks', async ({
  page,
}) => {
  await openAt(page, 'first-light', '3s');
  await page.locator('[data-verb=split]').click();
  await page.locator('[data-tracks-offer]').click();
  const { from, to } = await rangeOf(page);
  expect([from > 0, from < 3 * S, to > 3.5 * S]).toEqual([true, true, true]);
  await page.evaluate(() => window.raftide.pause().then(() => window.raftide.seek('3.5s')));
  await button(page, tracksEn.forms.table).click();
  const split = tool(page).getByRole('cell', { name: /^Split from Region/ });
  await expect(split).toHaveCount(1);
  await page.evaluate(() => window.raftide.undo());
  await expect(split).toHaveCount(0);
});

test('the table lists the events, the Heatmap explains its cells, and both are accessible', async ({
  page,
}) => {
  await openIncident(page);
  const problems = async () =>
    (await axeOn(page).analyze()).violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`);
  await button(page, tracksEn.forms.table).click();
  const outage = tool(page).getByRole('row', { name: /Region 6.*No leader/ });
  await expect(outage).toContainText('3.750000 s');
  expect(await problems()).toEqual([]);

  await openTool(page, say.dock.tools.heat);
  await tool(page).getByLabel(tracksEn.colorBy, { exact: true }).selectOption('leader');
  await expect.poll(() => linkOf(page)).toMatch(/(?=.*tool=heat)(?=.*color=leader)/);
  await rangeOf(page);
  await plot(page).focus();
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowLeft');
  await expect(tool(page).locator('[aria-live]')).toContainText(
    /Region 1.*Leader on store 1.*lag.*writes\/s/s,
  );
  await page.keyboard.press('Enter');
  await expect(inspector(page).getByRole('heading').first()).toHaveText(/Region 1/);
  expect((await frameOf(page)).at).toBeLessThan(8 * S);
  expect(await problems()).toEqual([]);
});

test('the Timeline is saved as SVG and PNG, and can be embedded', async ({ page }) => {
  await openIncident(page);
  const saved = async (format: string) => {
    const download = page.waitForEvent('download');
    await button(page, tracksEn.save(format)).click();
    return readFileSync(await (await download).path());
  };
  expect(String(await saved('SVG'))).toMatch(/^<svg .*>store 3 is down.*>Capture B<.*Simulated/s);
  expect((await saved('PNG')).readUInt32BE(16)).toBeGreaterThan(2_000);

  await page.goto('./?embed=v1&view=tracks#/a-store-dies?t=8s&tracks=3s-6s');
  expect(await rangeOf(page)).toEqual({ from: 3 * S, to: 6 * S });
  await button(page, tracksEn.forms.map).click();
  await expect(page.locator('[data-view=heat]')).toBeVisible();
});

test('the driver zooms the Timeline, and can still act while that covers the cluster diagram', async ({
  page,
}) => {
  const size = { width: 1366, height: 650 };
  const demo = await openDemo('first-light', {
    page,
    url: './',
    pace: 0,
    rate: 5,
    size,
    at: '3s',
    view: 'tracks',
  });
  await demo.selectRange('1s', '3s', { zoom: true });
  expect(await tool(page).getAttribute('data-range')).toBe(`${S}-${3 * S}`);
  await demo.split({ region: 2, wait: false });
  expect((await demo.raftide.commands()).map(({ action }) => action)).toContainEqual(
    expect.stringMatching(/^splitRegion region=2/),
  );
});
