import type { Page } from '@playwright/test';
import { act, expect, frameOf, open, openAt, openMenu, painted, seek, test, thing } from './helpers.ts';
import { ANY_NUMBER, ANY_TEXT, containing, say, startingWith } from './strings.ts';

const cell = (page: Page, region: number, store: number) =>
  page.locator(`.stage [data-ref="peer:${region}@${store}"]`);
const marks = (page: Page) => page.locator('.stage [data-mark]');
const entries = (page: Page, store: number) =>
  page.getByRole('list', { name: new RegExp(`on store ${store}$`) });

test('a countdown leads to its end, and Run until takes a time @full', async ({ page }) => {
  await openAt(page, 'store-lost', '4.5s');
  const countdown = page.locator('.cause-note[data-mark=timer]').filter({ hasText: 'marks it Down' });
  const card = page.getByRole('dialog', { name: say.until.title });
  await countdown.last().click();
  await card.getByRole('button', { name: say.until.go }).click();
  await expect(countdown).toHaveCount(0);

  await page.keyboard.press('u');
  await card.getByRole('radio', { name: say.until.time }).check();
  await card.getByRole('textbox').fill('2h');
  await page.keyboard.press('Enter');
  await expect(card.getByRole('alert')).toContainText(say.until.badTime);
  await card.getByRole('textbox').fill('1 min');
  await card.getByRole('button', { name: say.until.skip }).click();
  await expect.poll(async () => (await frameOf(page)).at, { timeout: 60_000 }).toBe(60_000_000);
});

test('an election shows its timers, then its count, and the stage is calm again', async ({ page }) => {
  await openAt(page, 'a-store-dies', '3.7s');
  await painted(page);
  await expect(marks(page)).toHaveCount(0);
  await seek(page, '4.5s');
  await expect(cell(page, 6, 1)).toHaveAccessibleDescription(say.causes.timers.election.long('0.25 s'));
  await expect(cell(page, 6, 1).locator('[data-first]')).toBeVisible();
  await expect(cell(page, 6, 2).locator('[data-mark=timer]:not([data-first])')).toBeVisible();
  await expect(page.locator('.stage-target')).toContainText('; store 3 is down');
  await seek(page, '4.85s');
  await expect(cell(page, 6, 1)).toHaveAccessibleDescription('leader, term 7: 2 of 3');
  await expect(cell(page, 6, 1).locator('[data-dot=yes]')).toHaveCount(2);
  await expect(cell(page, 6, 2)).toHaveAccessibleDescription('voted for store 1');
  await seek(page, '6.5s');
  await expect(marks(page)).toHaveCount(0);
});

test('a refused vote has its reason at the voter, beside the logs and the slow link', async ({ page }) => {
  await open(page, '#/incomplete-log?t=3.2s');
  await expect(cell(page, 1, 2)).toContainText(say.course.scene.refusals.log);
  await expect(cell(page, 1, 3)).toContainText(say.causes.count.tally(1, 2, 3));
  await expect(entries(page, 2)).toContainText('Entry 8, a=second: on disk, committed');
  await expect(entries(page, 3).locator('[data-state=missing]')).toHaveCount(1);
  await expect(page.locator('[data-mark=fault]')).toContainText([say.causes.faults.slowLink('1.3 s')]);
  await (await openMenu(page)).getByRole('button', { name: '中文' }).click();
  await expect(cell(page, 1, 2)).toContainText('拒绝：我的日志更新');
});

test('a visitor’s own stalled disks open a log, and it closes when they are healed', async ({ page }) => {
  await openAt(page, 'first-light', '2s', 'script');
  for (const store of [2, 3])
    expect(await act(page, `fault id=d${store} fault=stall-disk process=store-${store}`)).toBe('');
  await seek(page, '2.8s');
  await expect(marks(page).filter({ hasText: say.causes.faults.diskStalls })).toHaveCount(2);
  await expect(page.locator('.log-entries')).toHaveCount(3);
  await expect(page.locator('.log-entry[data-state=memory]').first()).toBeVisible();
  for (const store of [2, 3]) expect(await act(page, `heal id=d${store}`)).toBe('');
  await seek(page, '5.5s');
  // A store's slow score takes much longer to fall than to rise.
  await expect(marks(page).filter({ hasNotText: /slow score|leaders evicted/ })).toHaveCount(0);
});

test('the mouse opens and closes the log of any Region', async ({ page }) => {
  await open(page, '#/first-light?t=3s');
  await thing(page, startingWith(say.story.stage.regionName(2, ANY_TEXT, ANY_TEXT))).click();
  await page.getByRole('button', { name: say.causes.log.open }).click();
  await expect(page.getByRole('list', { name: /^The log of Region 2/ })).toHaveCount(3);
  await expect(page.locator('[data-mark=told]').first()).toBeVisible();
  await page.getByRole('button', { name: say.causes.log.close }).click();
  await expect(marks(page)).toHaveCount(0);
});

test('a log opens among bins, and an idle one says where it ends @full', async ({ page }) => {
  await open(page, '#/huge?t=1s');
  await thing(page, startingWith(say.story.stage.regionName(500, ANY_TEXT, ANY_TEXT))).click();
  await page.getByRole('button', { name: say.causes.log.open }).click();
  await expect(page.locator('[data-mark=log]').filter({ hasText: /ends at entry \d/ })).toHaveCount(3);
  expect(await act(page, 'transferLeader region=500 store=27')).toBe('');
  await seek(page, '1.3s');
  await expect(page.getByRole('list', { name: /^The log of Region 500/ })).toHaveCount(3);
});

test('the line of a stuck tide ends at a lock in another Region', async ({ page }) => {
  await open(page, '#/one-lock-holds-all?t=6s');
  await expect(cell(page, 4, 1)).toHaveAccessibleDescription('lock on “x”: held for 3.8 s');
  await expect(page.locator('.stage-target')).toContainText('; the apply worker on store 1 is stalled');
});

test('of the views that are late, one is marked as the cause', async ({ page }) => {
  await open(page, '#/ckpt-slow-view?t=8s');
  await expect(page.locator('.streams-card[data-late]')).toHaveCount(5);
  await expect(page.locator('.streams-card[data-holds]')).toHaveCount(1);
});

test('the session timer of a dead capture stands in its lane, and the bar names it', async ({ page }) => {
  await open(page, '#/capture-joins?t=9s');
  const timer = await page.locator('.cause-note[data-mark=timer]').boundingBox();
  const lane = await thing(page, 'Capture B, down').boundingBox();
  const middle = (timer?.y ?? 0) + (timer?.height ?? 0) / 2 - (lane?.y ?? Infinity);
  expect(middle).toBeGreaterThan(0);
  expect(middle).toBeLessThan(lane?.height ?? 0);
  await expect(page.locator('.stage-target')).toContainText('; capture B is down');
});

test('views keep their names on a crowded board', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 760 });
  await open(page, '#/nemesis-streaming?t=4s');
  await expect(page.locator('[data-crowded] .streams-name b').first()).toBeVisible();
});

test('a wrong read in a visitor’s own run has a receipt, and none before it happens', async ({ page }) => {
  await openAt(page, 'forgotten-lease', '1s');
  await page.keyboard.press('b');
  await page.locator('.fork-harm').click();
  await expect(page.locator('[data-view=breaking]')).toHaveCount(0);
  const receipt = page.getByRole('group', { name: say.receipt.wrong });
  await expect(receipt).toContainText(/acknowledged a=new.*≠.*a=old/);
  await seek(page, '3s');
  await expect(receipt).toHaveCount(0);
});

test('on a phone the note of a drained capture stands in its lane, with its words', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '2s', 'script');
  expect(await act(page, 'drainCapture process=capture-b')).toBe('');
  await seek(page, '5s');
  const words = marks(page).getByText(say.causes.drained, { exact: true });
  await expect(words).toBeVisible();
  const [note, lane] = [await words.boundingBox(), await page.locator('.stage-lane').nth(1).boundingBox()];
  if (note === null || lane === null) throw new Error('the note or the lane is not drawn');
  expect(note.y).toBeGreaterThanOrEqual(lane.y);
  expect(note.y + note.height).toBeLessThanOrEqual(lane.y + lane.height);
});

test('a replica that has applied a merge before its leader has the new Region', async ({ page }) => {
  await open(page, '#/merged-away?t=2.6s');
  await expect(cell(page, 2, 3)).toContainText(say.causes.ahead(2));
});

test('a story’s failed merge is no longer told once the second attempt has succeeded', async ({ page }) => {
  await open(page, '#/merge-generations?t=3.94s');
  await expect(page.locator('[data-caption]')).toContainText('In the second attempt');
  await expect(page.locator('.story-caveat')).toHaveCount(0);
});

test('a slow score is shown after a long stall, and not after a short one', async ({ page }) => {
  await open(page, '#/slow-disk-evicted?t=3.3s');
  await expect(marks(page).filter({ hasText: 'slow score' })).toHaveCount(1);
  await open(page, '#/one-write?t=3.3s');
  await expect(marks(page).filter({ hasText: say.causes.faults.diskStalls })).toHaveCount(2);
  await expect(marks(page).filter({ hasText: 'slow score' })).toHaveCount(0);
});

test('an unapplied merge opens the Log and cuts the lane, until the stores go on', async ({ page }) => {
  await openAt(page, 'merged-away', '2.35s');
  await expect(entries(page, 1).locator('[data-unapplied]').last()).toContainText('CommitMerge');
  await expect(entries(page, 3).locator('[data-change]:not([data-unapplied])')).toBeVisible();
  await expect(page.locator('[data-subscription=ended]')).toContainText('EpochNotMatch');
  await seek(page, '5s');
  await expect(page.locator('[data-subscription], [data-unapplied]')).toHaveCount(0);
});

test('messages wait behind a cut, and after a long one the links are seen to reconnect', async ({ page }) => {
  await openAt(page, 'a-store-dies', '0.1s');
  expect(await act(page, 'fault id=cut fault=partition-az az=az-2')).toBe('');
  await seek(page, '0.4s');
  await expect(
    page.locator('.stage').getByText(containing(say.causes.faults.waiting(ANY_NUMBER))),
  ).toBeVisible();
  await seek(page, '3.45s');
  expect(await act(page, 'heal id=cut')).toBe('');
  await seek(page, '3.451s');
  const notes = page.locator('.stage').getByText(say.causes.reconnecting, { exact: true });
  await expect(notes.first()).toBeVisible();
  await seek(page, '3.8s');
  await expect(notes).toHaveCount(0);
});

test('a store that hears its leader again shows no unanswered pre-vote', async ({ page }) => {
  await open(page, '#/first-light?t=3s');
  expect(await act(page, 'fault id=c fault=partition-az az=az-3')).toBe('');
  await seek(page, '5s');
  await expect(cell(page, 1, 3)).toContainText(say.causes.count.rounds['pre-vote']);
  expect(await act(page, 'heal id=c')).toBe('');
  await seek(page, '5.4s');
  await expect(cell(page, 1, 3)).not.toContainText(say.causes.count.rounds['pre-vote']);
});
