import { execFileSync } from 'node:child_process';
import process from 'node:process';
import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { chooseInMenu, copiedBy, expect, frameOf, momentOf, open, openMenu, test } from './helpers.ts';
import { say, titleOf } from './strings.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const sentence = (page: Page) => page.locator('[data-view=builder] [data-caption]');

async function ran(page: Page): Promise<void> {
  await expect(page.locator('[data-view=builder]')).toHaveAttribute('data-running', 'false', {
    timeout: 60_000,
  });
}

async function click(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await button(page, name).click();
}

async function boxOf(locator: ReturnType<Page['locator']>) {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('not on the page');
  return box;
}

test('five zones with one far away, a bank and Kafka are built with the mouse, and the link runs the same headless @full', async ({
  page,
}) => {
  await open(page, '#/');
  await page.getByRole('link', { name: /Raftide/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: say.header.builder }).click();
  await click(
    page,
    '+ zone',
    '+ zone',
    say.builder.more('replicas'),
    say.builder.more('replicas'),
    say.builder.loads.bank,
    say.builder.targets.kafka,
  );
  await ran(page);

  const slider = await boxOf(page.getByRole('slider', { name: say.builder.distanceOf('AZ 5') }));
  const y = slider.y + slider.height / 2;
  await page.mouse.move(slider.x + 12, y);
  await page.mouse.down();
  await page.mouse.move(slider.x + 12 + ((slider.width - 24) * 8) / 13, y, { steps: 5 });
  await page.mouse.up();
  await expect(sentence(page)).toHaveText(
    'Five zones, up to 60 ms apart, hold six Regions; eight threads run bank transfers; changes go to Kafka.',
  );
  await ran(page);
  await expect(page.locator('[data-curve=former] path').first()).toHaveCSS('stroke-dasharray', '6px, 4px');
  await expect(page.locator('[data-figure=write]')).toContainText('was');

  const plot = await boxOf(page.locator('.builder-plot rect'));
  await button(page, 'kill').hover();
  await page.mouse.down();
  await page.mouse.move(plot.x + plot.width * 0.6, plot.y + 60, { steps: 5 });
  await page.mouse.up();
  await page.getByRole('menuitem', { name: say.offers.kill('store 2') }).click();
  await expect(button(page, /^At 6 s: .*store.2/)).toBeVisible();
  await ran(page);

  const link = await copiedBy(page, button(page, say.header.copyLink));
  const { at, fingerprint } = await momentOf(page);
  expect(at).toBe(10_000_000);
  const frame = await frameOf(page);
  expect(frame.stores.map(({ health }) => health)).toEqual(['up', 'down', 'up', 'up', 'up']);
  expect(frame.targets[0]?.reader?.rows).toBe(60);
  const printed = execFileSync(
    process.execPath,
    ['scripts/raftide.mjs', 'open', link, '--until', '10s', '--json'],
    {
      encoding: 'utf8',
    },
  );
  expect(JSON.parse(printed)).toMatchObject({ fingerprint });

  // A reload loses nothing.
  const address = page.url();
  await page.goto('about:blank');
  await open(page, address);
  expect(await momentOf(page)).toEqual({ at, fingerprint });
});

test('a story is edited by keyboard, what cannot work says why, and undo gives the story back', async ({
  page,
}) => {
  await open(page, '#/a-store-dies?t=9s&look=story');
  await openMenu(page);
  await button(page, say.header.edit).press('Enter');
  await ran(page);
  const story = await momentOf(page);

  await button(page, say.builder.targets.mysql).press('Enter');
  await expect(page.getByText(say.builder.why['needs-tables']).first()).toBeVisible();
  await page.getByRole('slider', { name: say.builder.distanceOf('AZ 3') }).press('End');
  await expect(sentence(page)).toContainText('up to 300 ms apart');
  await button(page, /^At 7 s/).press('Shift+ArrowRight');
  await expect(button(page, /^At 8 s/)).toBeFocused();
  await button(page, /^At 3.8 s/).press('Delete');
  await expect(button(page, /^At 8 s.*Rejected/)).toBeVisible();
  await button(page, 'isolate').press('Enter');
  await page.getByRole('menuitem').first().press('Enter');
  await expect(button(page, /^At 8.8 s/)).toBeVisible();
  await ran(page);
  expect((await axeOn(page).analyze()).violations).toEqual([]);

  for (let i = 0; i < 4; i++) await page.keyboard.press('ControlOrMeta+z');
  await ran(page);
  expect(await momentOf(page)).toEqual(story);
  await click(page, say.builder.watch);
  await expect(page.locator('[data-view=story]')).toBeVisible();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(titleOf('a-store-dies'));
});

test('on a phone a cluster grows from nothing, with the chart in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/new');
  await page.getByLabel(say.builder.startFrom).selectOption(say.builder.emptyCluster);
  await expect(sentence(page)).toHaveText(
    'One zone holds one Region; there is no load; there is no changefeed.',
  );
  await click(
    page,
    '+ zone',
    say.builder.more('replicas'),
    say.builder.loads.mixed,
    '+ changefeed',
    say.builder.eachPair,
  );
  await page.getByRole('spinbutton', { name: 'AZ 1 ↔ AZ 2' }).fill('25');
  await page.keyboard.press('Escape');
  await expect(sentence(page)).toContainText('Two zones, up to 25 ms apart');
  await ran(page);
  await expect(page.locator('[data-figure=write] b')).toHaveText(/^2\d ms$/);
  await expect(page.locator('.builder-plot')).toBeInViewport();
  expect(
    await page.locator('[data-view=builder]').evaluate((main) => main.scrollWidth - main.clientWidth),
  ).toBe(0);

  await click(page, say.builder.addCaption);
  await page.getByRole('textbox', { name: say.author.name }).fill('Two sites');
  await page.getByRole('textbox', { name: say.author.name }).press('Escape');
  await expect(page.getByRole('heading', { name: 'Two sites' })).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();
  await click(page, say.builder.more('Regions'), say.builder.showJson);
  await expect(page.getByRole('textbox')).toHaveValue(/"title": "Two sites"[^]*"roundTripUs": 25000/);
});

test('a reader is added, set, moved and removed with the mouse, and brings its bank @full', async ({
  page,
}) => {
  await open(page, '#/new');
  const far = page.getByRole('slider', { name: say.builder.distanceOf('AZ 3') });
  await far.fill('6');
  await click(page, '+ reader in AZ 3');
  await expect(page.locator('[data-toast]')).toContainText('changed the Region boundaries and the load');
  await expect(sentence(page)).toContainText('eight threads run bank transfers alongside one reader');
  const readerIn = (zone: string) =>
    page.getByRole('listitem', { name: zone }).getByRole('button', { name: /^reader a/ });
  await readerIn('AZ 3').click();
  const latency = page.locator('[data-figure=latency] b');
  await ran(page);
  await expect(latency).toHaveText(/^\d\d ms$/);
  await click(page, say.builder.reader.replicas['closest-replicas']);
  const slider = page.getByRole('slider', { name: say.builder.reader.asOf });
  const { width, height } = await boxOf(slider);
  await slider.click({ position: { x: (width * 4) / 9, y: height / 2 } });
  await ran(page);
  await expect(latency).toHaveText(/^0\.\d ms$/);
  await page.getByRole('switch', { name: /bounded/ }).click();
  await page.getByRole('combobox', { name: say.builder.reader.runsIn }).selectOption('AZ 2');
  await expect(readerIn('AZ 2')).toHaveText('reader a reads from the nearest replica, at most 2 s ago');
  await expect(page.getByRole('dialog', { name: say.builder.reader.name('a') })).toBeVisible();
  await ran(page);
  expect((await axeOn(page).analyze()).violations).toEqual([]);
  expect((await frameOf(page)).outcome.reads?.answered).toBeGreaterThan(100);

  await button(page, say.builder.loads.mixed).click({ force: true });
  await expect(page.getByText(say.builder.why['readers-need-bank']).first()).toBeVisible();
  await click(page, say.builder.remove(say.builder.reader.name('a')), say.builder.loads.mixed);
  await expect(sentence(page)).toContainText('eight threads use RawKV;');
});

test('cities are built with the mouse, with their replicas and leaders', async ({ page }) => {
  await open(page, '#/new');
  await page.getByLabel(say.builder.startFrom).selectOption(say.builder.emptyCluster);
  await click(page, '+ zone', '+ zone', '+ city');
  await page.getByRole('combobox', { name: say.builder.cityOf('AZ 3') }).selectOption('City B');
  await click(
    page,
    say.builder.more(say.builder.replicasIn('City A')),
    say.builder.more(say.builder.replicasIn('City B')),
    say.builder.loads.mixed,
  );
  await page.getByRole('combobox', { name: say.builder.leadersIn }).selectOption('City B');
  await page.getByRole('slider', { name: say.builder.distanceOf('City B') }).fill('8');
  await expect(sentence(page)).toContainText('Four zones, up to 60 ms apart');
  await ran(page);
  // To the leader in B, and from there to a voter in A.
  await expect(page.locator('[data-figure=write] b')).toHaveText(/^12\d ms$/);
  await expect(page.locator('[data-figure=cities] b')).toHaveText(/ kB\/s$/);
  expect((await axeOn(page).analyze()).violations).toEqual([]);
});

test('a standby’s first city is lost, and writes stop until a person switches @full', async ({ page }) => {
  await open(page, '#/new');
  await page.getByLabel(say.builder.startFrom).selectOption(say.layouts.presets['standby-redo']);
  await expect(page.getByRole('listitem', { name: 'City B' })).toContainText(say.builder.secondCluster(3));
  await click(page, 'kill');
  await page.getByRole('menuitem', { name: say.builder.lose('City A') }).click({ timeout: 60_000 });
  await ran(page);
  await expect(page.locator('[data-figure=gap] b')).toHaveText(say.builder.notOver);
  await click(page, 'repair');
  await page.getByRole('menuitem', { name: /redo/ }).click({ timeout: 60_000 });
  await ran(page);
  await expect(page.locator('[data-figure=gap] b')).toHaveText(/^[\d.]+ s$/);
  await expect(page.locator('[data-figure=lost] b')).toHaveText(/^[1-9]\d*$/);
});

test('a story of reads opens with its readers and commands, and runs the same', async ({ page }) => {
  await open(page, '#/reads-too-old?t=9s&look=story');
  const story = await momentOf(page);
  await chooseInMenu(page, say.header.edit);
  await ran(page);
  expect(await momentOf(page)).toEqual(story);
  await expect(button(page, 'reader far reads from the nearest replica, 1.5 s ago')).toBeVisible();
  await expect(button(page, 'At 6 s: let reader far read as of 5 s ago')).toBeVisible();
});

test('an edit says what else it removed, and which command it made impossible', async ({ page }) => {
  await open(page, '#/new');
  await ran(page);
  await click(page, 'split');
  await page
    .getByRole('menuitem', { name: /Region 6/ })
    .first()
    .click();
  await click(page, say.builder.fewer('Regions'));
  await expect(page.locator('[data-toast]')).toContainText(/made “split Region 6 .* impossible/);
  await expect(page.locator('.builder-change [data-refused]')).toBeVisible();
  await click(page, say.builder.targets.kafka);
  await expect(page.locator('[data-toast]')).toContainText('That also removed the downstream cluster.');
});

test('a long preview is drawn as it comes, can be stopped, and does not hold up Watch it @full', async ({
  page,
}) => {
  await open(page, '#/new');
  await ran(page);
  const runForAnHour = async () => {
    while ((await button(page, say.builder.runLonger).getAttribute('aria-disabled')) !== 'true')
      await click(page, say.builder.runLonger);
    await expect(page.locator('.builder-change')).toContainText(/of 3,?600.s · \d+ (s|min) left/);
  };
  await runForAnHour();
  await expect(page.locator('[data-view=builder]')).toHaveAttribute('data-stale', 'false');
  await expect(page.locator('[data-figure=write] b')).toBeVisible();
  await click(page, say.waiting.stop);
  await ran(page);
  expect((await momentOf(page)).at).toBeLessThan(3_600_000_000);
  await runForAnHour();
  await click(page, say.builder.watch);
  await expect(page.getByRole('button', { name: say.timeline.pause, exact: true })).toBeVisible();
});

test('in a low window no zone lies on the next', async ({ page }) => {
  await open(page, '#/new');
  const zones = page.locator('.builder-zone');
  await expect(zones).toHaveCount(4);
  for (const width of [1366, 950]) {
    await page.setViewportSize({ width, height: 650 });
    const boxes = await zones.evaluateAll((all) =>
      all.map((each) => each.getBoundingClientRect().toJSON() as DOMRect),
    );
    const gaps = boxes.slice(1).map(({ top }, i) => top - (boxes[i]?.bottom ?? 0));
    expect(Math.min(...gaps), `at ${width} px`).toBeGreaterThan(2);
  }
});
