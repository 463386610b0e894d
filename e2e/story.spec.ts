import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { expect, frameOf, freshTest, open, openMenu, pause, seek, test, upstream } from './helpers.ts';
import { say, startingWith, youKilled } from './strings.ts';

const caption = (page: Page) => page.locator('[data-caption]');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function openFirst(page: Page, at: string): Promise<void> {
  await open(page, '#/a-store-dies');
  await pause(page);
  await seek(page, at);
}

/** Clicks a verb, which plays the run, and holds the run again at a later moment. */
async function clickAndSeek(page: Page, verb: RegExp, at: string): Promise<void> {
  await button(page, verb).click();
  await expect(caption(page)).toContainText(/^You /);
  await pause(page);
  await seek(page, at);
}

freshTest('A store dies shows the crash, and what it cost', { tag: '@quick' }, async ({ page }) => {
  await open(page, '#/a-store-dies');
  await pause(page);
  await seek(page, '3.01s');
  await expect(caption(page)).toHaveText('Follow one write to the downstream cluster.');
  await expect(page.getByText(/^put “ok…” at ts 2,564#\d+$/)).toBeVisible();
  await expect(page.locator('.stage-clock')).toHaveText([/^2,\d{3}#\d+$/, /#/, /#/]);
  await expect(page.locator('[data-messages]')).not.toHaveAttribute('data-messages', '0');
  await seek(page, '4.6s');
  await expect(caption(page)).toContainText('Store 3 has crashed. Regions 3 and 6 have no leader');
  await expect(button(page, /^Region \d, store 1, no leader$/)).toHaveCount(2);
  await expect(page.getByText(/^\d writes? waiting$/)).toHaveCount(1);
  await seek(page, '6.5s');
  await expect(page.locator('.stage-pill')).toHaveCount(0);
  await expect(caption(page)).toContainText('Six writes stalled, the slowest for 1.3 s.');
  await expect(page.getByRole('row', { name: /^Stalled writes 6 none$/ })).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(caption(page)).toContainText('two of three votes');
});

test('each verb is answered with its steps and a measured sentence @full', async ({ page }) => {
  await openFirst(page, '10s');
  for (const [verb, steps, sentence] of [
    [
      /^Split Region 4/,
      /applied on store 1 \+[\d.]+ ms/,
      /^You split Region 4\. A test write at that time had to retry and took \d+ ms instead of the normal [\d.]+\.$/,
    ],
    [
      /^Merge 4 into 5/,
      /merge committed \+\d+ ms/,
      /^You merged Region 4 into 5\. A test write at that time had to retry and took [\d.]+ ms instead of the normal [\d.]+\./,
    ],
    [
      /^Transfer leader 4 to store 3/,
      /it becomes leader \+[\d.]+ ms/,
      /^You transferred the leader of Region 4 to store 3\. A test write at that time took .* Writes to Region 4 now take [\d.]+ ms longer/,
    ],
    [
      /^Kill capture B/,
      /its lease expires \+[\d.]+ s/,
      /^You killed capture B\. Writes were unaffected, but the downstream cluster fell [\d.]+ s behind\.$/,
    ],
  ] as const) {
    await clickAndSeek(page, verb, '13.6s');
    await expect(caption(page)).toHaveText(sentence);
    await expect(button(page, steps)).toBeVisible();
    await expect(page.getByRole('columnheader', { name: say.story.table.without })).toBeVisible();
    await button(page, say.timeline.undo).click();
    await expect(caption(page)).toContainText(say.lesson.yourTurn);
    await seek(page, '10s');
  }
});

test('a click ends the script, and Undo takes quick clicks back one by one', async ({ page }) => {
  await openFirst(page, '3s');
  const script = await page.evaluate(() => window.raftide.commands());
  await clickAndSeek(page, startingWith(say.story.verbs.names.kill), '3.3s');
  await clickAndSeek(page, /^Split/, '8s');
  await expect(caption(page)).toContainText(/^You split Region 4/);
  expect(await page.evaluate(() => window.raftide.commands())).toHaveLength(2);
  expect((await frameOf(page)).stores.map(({ health }) => health)).not.toContain('down');
  const offers = page.locator('.story-history');
  await offers.getByRole('button', { name: say.timeline.undo }).click();
  expect(await page.evaluate(() => window.raftide.commands())).toHaveLength(1);
  await offers.getByRole('button', { name: say.timeline.undo }).click();
  expect(await page.evaluate(() => window.raftide.commands())).toEqual(script);
  await offers.getByRole('button', { name: say.timeline.redo }).click();
  expect(await page.evaluate(() => window.raftide.commands())).toHaveLength(1);
});

test('clicks during slow motion all act, and the last gets the answer', async ({ page }) => {
  await openFirst(page, '10s');
  for (const verb of [startingWith(say.story.verbs.names.move), /^Split/, /^Merge/])
    await button(page, verb).click();
  await expect(caption(page)).toContainText(/^You merged Region 4 into 5\./);
  await pause(page);
  await seek(page, '13s');
  await expect(page.getByRole('columnheader', { name: 'Since your action' })).toBeVisible();
  const commands = await page.evaluate(() => window.raftide.commands());
  expect(
    commands
      .map(({ action }) => action.split(' ')[0])
      .filter((kind) => kind !== 'put')
      .slice(-3),
  ).toEqual(['transferLeader', 'splitRegion', 'mergeRegion']);
});

test('a split is a cut in place, and a merge closes a seam', async ({ page }) => {
  await openFirst(page, '10s');
  const edges = async () => {
    const heads = await button(page, /^Region \d+, keys from/).all();
    return Promise.all(heads.map(async (head) => Math.round((await head.boundingBox())?.x ?? 0)));
  };
  const before = await edges();
  await clickAndSeek(page, /^Split/, '12s');
  const cut = await edges();
  expect(cut.toSpliced(4, 1)).toEqual(before);
  await clickAndSeek(page, /^Merge/, '14s');
  expect(await edges()).toEqual(cut.toSpliced(5, 1));
});

test('a click chooses the target of the verbs, and a second one opens its menu', async ({ page }) => {
  await openFirst(page, '10s');
  const follower = button(page, /^Region 2, store 1/);
  await follower.click();
  await expect(button(page, /^Split Region 2/)).toBeVisible();
  await expect(button(page, /^Transfer leader 2 to store 1/)).toBeVisible();
  await button(page, /^Capture A, owner/).click();
  await expect(button(page, /^Kill capture A/)).toBeVisible();
  await expect(button(page, /^Split Region 2/)).toBeVisible();
  await button(page, /^store 2$/).click();
  await button(page, /^store 2$/).click();
  await page.getByRole('menuitem', { name: startingWith(say.offers.kill('store 2')) }).click();
  await expect(caption(page)).toContainText(youKilled('store 2'));
  await button(page, 'restart store 2').click();
  await expect(caption(page)).toContainText(say.story.actions.restarted('store 2'));
});

test('the keyboard reaches the stage in one stop, and moves within it by arrows', async ({ page }) => {
  await openFirst(page, '10s');
  await expect(page.locator('[data-spot][tabindex="0"]')).toHaveCount(1);
  await button(page, /^Region 4, keys/).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowRight');
  await expect(button(page, /^Region 5, store 1/)).toBeFocused();
  await page.keyboard.press('Enter');
  await page.getByRole('menu').press('Escape');
  await button(page, /^Split Region 5/).press('Enter');
  await expect(caption(page)).toContainText('split Region 5');
});

test('a verb that cannot work stays in place and says why', async ({ page }) => {
  await open(page, '#/rawkv-case-1?t=1s&look=story');
  await expect(button(page, /^Transfer leader only one replica/)).toBeDisabled();
  await open(page, '#/hot-region?t=2s&look=story');
  await button(page, /^Kill capture none here/).click({ force: true });
  await expect(page.getByText('Kill capture is unavailable')).toBeVisible();
});

test('the clocks can be switched to HLC, and a new leader then compares its own with its Region', async ({
  page,
}) => {
  await openFirst(page, '10s');
  await (await openMenu(page)).getByRole('button', { name: /^HLC/ }).click();
  await page.keyboard.press('Escape');
  await expect(page.locator('.stage-clock-kind').first()).toContainText('HLC');
  await expect(page.getByText('Each store runs its own clock, starting from PD’s time.')).toBeVisible();
  await expect(caption(page)).toContainText(say.lesson.yourTurn);
  expect((await frameOf(page)).at).toBe(10_000_000);
  await clickAndSeek(page, startingWith(say.story.verbs.names.move), '12s');
  await expect(button(page, /^its HLC is past the Region’s max ts/)).toBeVisible();
});

test('dragging the timeline seeks, and a step seeks to its moment', async ({ page }) => {
  await openFirst(page, '6.5s');
  await button(page, /^it requests votes/).click();
  await expect(button(page, /^Region 6, store 1, candidate/)).toBeVisible();
  const box = await page.locator('.stage [data-seeker]').boundingBox();
  await page.mouse.click((box?.x ?? 0) + 10, (box?.y ?? 0) + 50);
  await expect.poll(async () => (await frameOf(page)).at).toBeLessThan(2_500_000);
  expect(upstream(await frameOf(page)).map(({ leader }) => leader)).not.toContain(0);
});

test('with reduced motion, Next takes the place of slow motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openFirst(page, '4.5s');
  await page.getByRole('button', { name: say.story.transport.next, exact: true }).click();
  await expect(page.locator('[aria-current=step]')).toContainText(say.story.steps.timesOut(1));
  await expect(
    page.getByRole('combobox', { name: say.story.transport.speed }).locator(':checked'),
  ).toHaveText(say.story.transport.at(0.25));
});

test('after a recovery the page shows what was lost, not a lag', async ({ page }) => {
  await open(page, '#/dr-undo?t=13s&look=story');
  const { recovery } = await page.evaluate(() => window.raftide.report());
  await expect(page.locator('.stage-target')).toHaveText(
    `${((recovery?.rpoMs ?? 0) / 1_000).toFixed(1)} s lost: ${recovery?.lostTxns} transactions`,
  );
});

for (const [name, width, height] of [
  ['a screen', 1440, 900],
  ['a laptop', 1366, 768],
  ['an embed', 900, 600],
  ['a phone', 390, 844],
] as const)
  test(`on ${name} all verbs are in sight, and nothing scrolls or is inaccessible`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openFirst(page, '4.6s');
    for (const verb of [
      /^Split/,
      /^Merge/,
      startingWith(say.story.verbs.names.move),
      startingWith(say.story.verbs.names.kill),
    ])
      await expect(button(page, verb)).toBeInViewport({ ratio: 1 });
    const overflow = await page
      .getByRole('main')
      .evaluate((main) => [main.scrollWidth - main.clientWidth, main.scrollHeight - main.clientHeight]);
    expect(overflow).toEqual([0, 0]);
    const { violations } = await axeOn(page).analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    await expect((await openMenu(page)).getByRole('button', { name: /^HLC/ })).toBeInViewport({ ratio: 1 });
  });
