import type { Locator, Page } from '@playwright/test';
import {
  choose,
  chooseInTimers,
  expect,
  frameOf,
  inspector,
  leaderName,
  openAt,
  openTool,
  painted,
  test,
  thing,
  until,
} from './helpers.ts';
import { ANY_NUMBER, say, startingWith } from './strings.ts';

/** What the stage, the chart and Servers show to whoever examines a run with the mouse. */

/** The pixels that the stage's canvas has under a part of the page. */
async function pixelsUnder(page: Page, part: Locator): Promise<string> {
  await painted(page);
  return part.evaluate((element) => {
    const canvas = document.querySelector<HTMLCanvasElement>('.stage canvas');
    if (canvas === null) throw new Error('no canvas');
    const [all, box] = [canvas.getBoundingClientRect(), element.getBoundingClientRect()];
    const piece = Object.assign(document.createElement('canvas'), { width: box.width, height: box.height });
    piece.getContext('2d')?.drawImage(canvas, all.left - box.left, all.top - box.top, all.width, all.height);
    return piece.toDataURL();
  });
}

const chartOf = (page: Page) => pixelsUnder(page, page.locator('.stage [data-seeker]'));

test('with the dock open a cell has its term, commit index and timer, and a card under the pointer', async ({
  page,
}) => {
  await openAt(page, 'first-light', '3s');
  const leader = thing(page, leaderName(2));
  const follower = thing(page, /^Region 2, store \d, follower/);
  await expect(leader).toHaveText(/^leader term \d+$/);
  await page.getByRole('button', { name: say.dock.title, exact: true }).click();
  const peer = (await frameOf(page)).peers.find(({ region, role }) => region === 2 && role === 'leader');
  await expect(leader).toContainText(`t${peer?.term} #${peer?.commit}`);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect(leader).toContainText(`term ${peer?.term}, index ${peer?.commit}`);
  await expect(follower.locator('.stage-detail svg')).toBeVisible();

  const card = page.locator('[data-hover-card]');
  await leader.hover();
  await expect(card).toContainText(`term ${peer?.term} · log ${peer?.last}`);
  await thing(page, /^store 1$/).hover();
  await expect(card).toContainText(/raft log \d+ · apply \d+/);
  await page.mouse.move(0, 0);
  await expect(card).toHaveCount(0);
});

test('Servers has the cards of each zone, of the second cluster and of the links', async ({ page }) => {
  await openAt(page, 'first-light', '6s');
  const servers = await openTool(page, say.dock.tools.servers);
  const zone = servers.getByRole('region', { name: 'AZ 1' });
  const store = zone.getByRole('button', { name: /^store 1, up/ });
  await expect(store).toContainText(/raft log \d+ · apply \d+ · cdc \d+.*fsync/);
  await expect(zone.getByRole('button', { name: /^capture A, up/ })).toContainText('Replicating');
  await expect(servers.getByRole('button', { name: /^pd-\d, up/ })).toHaveCount(3);
  await expect(
    servers.getByRole('button', { name: /^pd-\d, up/ }).filter({ hasText: /owner capture [AB]/ }),
  ).toHaveCount(1);
  await expect(servers.getByRole('button', { name: /downstream cluster/i })).toBeAttached();
  const link = servers.getByRole('button', { name: /^link AZ 1 to AZ 2/ });
  await expect(link).toContainText(/messages\/s.*\$[\d.,]+\/month/);

  await store.click();
  await expect(inspector(page).getByRole('heading').first()).toHaveText('Store 1');
  await expect(thing(page, /^store 1$/)).toHaveAttribute('aria-pressed', 'true');
  await choose(page, link, say.offers.cutLink('AZ 1 – AZ 2'));
  await until(page, 'the cut', ({ faults }) => faults.length === 1);
  await expect(link).toHaveAccessibleName(/, partitioned$/);
});

test('a click on the chart’s title adds curves, or shows the whole run', async ({ page }) => {
  await openAt(page, 'first-light', '20s');
  const plain = await chartOf(page);
  await page.getByRole('button', { name: say.story.chart.latency }).click();
  const card = page.getByRole('dialog', { name: say.latency.choose });
  for (const name of [
    say.series['write-p50'],
    say.series['write-p99'],
    say.series['pre-propose-p99'],
    say.series['cdc-p50'],
    say.series['cdc-p99'],
    say.series['resolved-ts-lag'],
    say.latency.wholeRun,
  ]) {
    const box = card.getByRole('checkbox', { name });
    await box.check();
    await expect.poll(async () => (await chartOf(page)) === plain, name).toBe(false);
    await box.uncheck();
    await expect.poll(async () => (await chartOf(page)) === plain, name).toBe(true);
  }
});

test('a variant’s curves are drawn into the chart, until it is removed', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  const variant = await openTool(page, say.dock.tools.variant);
  const plain = await chartOf(page);
  await variant.getByLabel(say.compare.what).selectOption('set');
  await variant.getByRole('combobox', { name: say.compare.value.set }).fill('config.net.crossAzUs=9000');
  await variant.getByRole('button', { name: say.compare.add }).click();
  await variant.getByLabel(say.compare.until).fill('2s');
  await variant.getByRole('button', { name: say.tradeOff.card.run, exact: true }).click();
  await expect(variant.locator('[data-effects]')).toBeAttached({ timeout: 60_000 });
  await expect.poll(async () => (await chartOf(page)) === plain).toBe(false);
  await variant.getByRole('button', { name: /^Remove config/ }).click();
  await expect.poll(async () => (await chartOf(page)) === plain).toBe(true);
});

test('the tide stands beside a subject’s picture, and the stage beside the board of views @full', async ({
  page,
}) => {
  const shows = page.getByRole('group', { name: say.story.stage.shows });
  const tide = page.locator('[data-view=tide]');
  for (const [story, plain, own] of [
    ['mq-consumer', say.story.stage.tide, say.story.stage.picture],
    ['ckpt-slow-view', say.story.stage.plain, say.story.stage.board],
  ] as const) {
    await page.goto('about:blank');
    await openAt(page, story, '2s');
    await expect(shows.getByRole('button', { name: own })).toHaveAttribute('aria-pressed', 'true');
    await expect(
      page.locator(own === say.story.stage.picture ? '.stage-subject' : '.story-board-head'),
    ).toBeVisible();
    await expect(tide).toHaveCount(0);
    await shows.getByRole('button', { name: plain }).click();
    await expect(own === say.story.stage.picture ? tide : thing(page, /^store 1$/)).toBeVisible();
    await shows.getByRole('button', { name: own }).click();
    await expect(tide).toHaveCount(0);
  }
});

test('the first tab is the verdict with the number of alerts, and Checks lists them @full', async ({
  page,
}) => {
  await openAt(page, 'alerts-fire', '1s');
  const verdict = page.getByRole('tab').first();
  await expect(verdict).toHaveAccessibleName(/^Checks: OK · \d+ checks passed$/);
  await until(page, 'an alert', ({ alerts }) => alerts.length > 0, 30, 2);
  await expect(verdict).toHaveAccessibleName(/\d+ alerts?$/);
  await verdict.click();
  const checks = page.getByRole('tabpanel', { name: say.dock.tools.checks });
  await expect(checks).toContainText(say.checks.alerts);
});

test('the inspector lists every setting that differs from production', async ({ page }) => {
  await openAt(page, 'first-light', '0.5s');
  await chooseInTimers(page, say.timers.about);
  await page
    .locator('[data-view=timers]')
    .getByText(startingWith(say.timers.all(ANY_NUMBER)))
    .click();
  await expect(page.locator('[data-view=timers]').getByRole('cell', { name: 'raft.tickUs' })).toBeVisible();
});
