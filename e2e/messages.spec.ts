import type { Page } from '@playwright/test';
import {
  expect,
  frameOf,
  inspector,
  linkOf,
  open,
  openAt,
  painted,
  seek,
  test,
  typeIntoPalette,
} from './helpers.ts';
import { chooseByKeys, tabTo } from './keys.ts';
import { say, startingWith } from './strings.ts';

/** Steps until raft messages are on their way and selects the first with the keys; gives its number. */
async function catchRaftMessage(page: Page): Promise<number> {
  await openAt(page, 'first-light', '1.5s', 'messages');
  for (let i = 0; i < 200; i++) {
    const frame = await frameOf(page);
    if (frame.flights.some((row) => row.family === 'raft' && !row.doomed && row.dueAt > frame.at)) break;
    await page.keyboard.press('m');
  }
  for (let i = 0; i < 60; i++) {
    await page.keyboard.press(']');
    await painted(page);
    const number = await inspector(page)
      .getByRole('definition')
      .filter({ hasText: /^number/ })
      .textContent();
    const id = Number(number?.replace(/\D/g, ''));
    const frame = await frameOf(page);
    const row = frame.flights.find((each) => Math.floor(each.id) === id);
    if (row?.family === 'raft' && row.dueAt > frame.at) return id;
  }
  throw new Error('no raft message on its way');
}

const actions = (page: Page) => inspector(page).getByRole('button', { name: say.story.verbs.title });

test('a message is chosen by keys alone and dropped from its menu; the link replays it @full', async ({
  page,
}) => {
  const message = await catchRaftMessage(page);
  await expect(inspector(page)).toContainText(/store \d → store \d/i);
  await tabTo(page, actions(page));
  await chooseByKeys(page, say.offers.dropMessage);
  await page.evaluate(() => window.raftide.idle());
  const isDoomed = (rows: Awaited<ReturnType<typeof frameOf>>) =>
    rows.flights.filter((row) => Math.floor(row.id) === message).map((row) => row.doomed);
  expect(isDoomed(await frameOf(page))).toContain(true);
  await expect(inspector(page).getByText('no: dropped in transit').last()).toBeVisible();
  const { fingerprint, at } = await frameOf(page);
  const link = await linkOf(page);
  await page.goto('about:blank');
  await open(page, link);
  const again = await frameOf(page);
  expect([again.fingerprint, again.at]).toEqual([fingerprint, at]);
  expect(isDoomed(again)).toContain(true);
});

test('a message is delayed from the inspector, and repeated through the palette', async ({ page }) => {
  const message = await catchRaftMessage(page);
  const dueAt = async () =>
    (await frameOf(page)).flights.find((row) => Math.floor(row.id) === message)?.dueAt ?? 0;
  const before = await dueAt();
  await actions(page).click();
  await page.getByRole('menuitem', { name: say.offers.delayMessage('20 ms') }).click();
  await page.evaluate(() => window.raftide.idle());
  expect(await dueAt()).toBe(before + 20_000);
  const { flightsTotal } = await frameOf(page);
  await typeIntoPalette(page, say.offers.duplicateMessage);
  expect((await frameOf(page)).flightsTotal).toBe(flightsTotal + 1);
});

test('what has arrived stays in the inspector with the reason why nothing can be done', async ({ page }) => {
  await catchRaftMessage(page);
  await seek(page, (await frameOf(page)).at / 1e6 + 1);
  await actions(page).click();
  const drop = page.getByRole('menuitem', { name: startingWith(say.offers.dropMessage) });
  await expect(drop).toHaveAttribute('aria-disabled', 'true');
  await expect(drop).toContainText('is not in flight');
});

test('a long touch on a message selects it and opens its menu, as a right click does', async ({ page }) => {
  await openAt(page, 'two-feeds', '3s', 'log');
  const arrow = page.locator('.stage-arrow[data-ref]').first();
  await arrow.dispatchEvent('pointerdown', { pointerType: 'touch' });
  await expect(page.getByRole('menuitem', { name: say.offers.dropMessage })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(inspector(page)).toContainText(/^Message/);
});
