import type { Page } from '@playwright/test';
import { overlaps } from '../src/ui/base/geometry.ts';
import { axeOn } from './axe.ts';
import { expect, linkOf, open, openAt, pause, seek, test } from './helpers.ts';
import { say } from './strings.ts';

const strip = (page: Page) => page.getByRole('group', { name: say.txn.strip.title });
const locks = (page: Page, name: RegExp) => page.locator('.txn-lock').and(page.getByRole('button', { name }));
const sentence = (page: Page) => page.locator('[data-caption]');

async function more(page: Page, verb: string): Promise<void> {
  await page.locator('[data-more]').click();
  await page.locator(`[data-more-verb=${verb}]`).click();
}

test('a story follows its transaction to the sink, and a click follows another', async ({ page }) => {
  await openAt(page, 'txn-follow', '2.2066s');
  await expect(strip(page)).toContainText(/Following “pay”.*async commit.*waited \d\.\d ms/);
  await expect(page.locator('[data-wait]')).toHaveCount(1);
  await expect(strip(page).locator('[data-step=sink]')).toBeDisabled();
  await expect(page.locator('.txn-carried')).toHaveText('has both rows, but no commit yet');
  await expect(page.locator('.stage-target')).toContainText('are not yet updated by “pay”');
  expect((await axeOn(page).analyze()).violations).toEqual([]);
  await locks(page, /lock in memory of “rent”/).click();
  await seek(page, '3s');
  await expect(strip(page)).toContainText(/Following “rent”.*wait for 5/);
  await expect(strip(page).locator('[data-step=sink]')).toHaveAttribute('data-state', 'done');
  await open(page, await linkOf(page));
  await expect(strip(page)).toContainText('Following “rent”');
});

test('Move leader copies a lock in memory, and a crash wipes one', async ({ page }) => {
  await openAt(page, 'txn-locks-move', '3.1s');
  await expect(locks(page, /on account 9/)).toHaveCount(1);
  await seek(page, '3.5s');
  await expect(locks(page, /on account 9/)).toHaveCount(3);
  await openAt(page, 'txn-lock-lost', '2s');
  await expect(locks(page, /^lost lock/)).toHaveCount(2);
  await expect(locks(page, /in memory.*store 2/)).toHaveCount(0);
});

test('a pill is inspected, locks another row and kills its own client', async ({ page }) => {
  await openAt(page, 'txn-deadlock', '1.8s');
  const choose = async (name: string) => {
    await page
      .getByRole('button', { name: /^Transaction east/ })
      .first()
      .click();
    await page.getByRole('toolbar').getByRole('button', { name }).click();
  };
  await choose(say.txn.labels.lockRow);
  await page.getByLabel('Account', { exact: true }).fill('9');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toContainText('You asked “east” to update account 9');
  await seek(page, '1.9s');
  await choose(say.txn.labels.killClient);
  await expect(sentence(page)).toContainText('You killed client-2');
  await seek(page, '2.3s');
  await expect(sentence(page)).toContainText('3 locks are orphaned');
  await expect(strip(page).locator('[data-end=abandoned]')).toHaveCount(2);
  await choose(say.menu.inspect);
  await expect(page.getByText('the client is down and its locks remain')).toBeVisible();
});

test('a held row makes others wait until it is committed, and one undo takes the click back @full', async ({
  page,
}) => {
  await openAt(page, 'txn-bank', '1.5s');
  await expect(page.locator('.txn-ledger')).toContainText('1000');
  await expect(page.locator('[data-view=tide]')).toBeVisible();
  await more(page, 'hold-row');
  await expect(sentence(page)).toContainText(
    /You opened “hold” to lock account \d\. It acquired its lock after/,
  );
  await pause(page);
  await page.getByRole('button', { name: say.timeline.undo }).click();
  await expect(strip(page)).toHaveCount(0);
  await more(page, 'hold-row');
  await expect(strip(page)).toContainText('hold');
  await page.getByRole('button', { name: say.txn.commit('hold') }).click();
  await expect(sentence(page)).toContainText('It committed after');
});

test('an open transaction is rolled back from its pill, after which a large one can follow', async ({
  page,
}) => {
  await openAt(page, 'txn-deadlock', '1.2s');
  await page.locator('.txn-pill[data-ref="txn:east"]').click();
  await page.getByRole('toolbar').getByRole('button', { name: 'Roll back' }).click();
  await expect(strip(page)).toContainText('rolled back');
  await more(page, 'large-txn');
  await expect(sentence(page)).toContainText(/“large”\. It committed after/);
});

test('the keyboard follows a workload’s transaction', async ({ page }) => {
  await openAt(page, 'txn-bank', '1.5s');
  await page.getByRole('button', { name: say.txn.strip.latest }).press('Enter');
  await expect(strip(page)).toContainText(/Transfer \d→\d.*two-phase commit.*commit primary/);
  await page.getByRole('button', { name: say.txn.strip.stop }).press('Enter');
  await expect(strip(page)).toHaveCount(0);
});

test('one database gets a large transaction in pieces, and the other whole', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'txn-large-sink', '3s');
  await expect(page.locator('.txn-pieces')).toHaveText([
    /mysql-1in \d+ pieces/,
    /mysql-2in a single transaction/,
  ]);
});

test('the label of a wait covers no padlock and no other label @full', async ({ page }) => {
  await openAt(page, 'txn-bank', '1s');
  await more(page, 'hold-row');
  await pause(page);
  await seek(page, '1.3s');
  await expect(page.locator('[data-wait]')).toHaveCount(3);
  const boxesOf = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((all) =>
        all
          .map((each) => each.getBoundingClientRect())
          .map(({ x, y, width, height }) => ({ x, y, w: width, h: height })),
      );
  const labels = await boxesOf('.txn-wait rect');
  const boxes = [...labels, ...(await boxesOf('.txn-lock'))];
  expect(labels).not.toEqual([]);
  expect(labels.filter((label) => boxes.some((box) => box !== label && overlaps(box, label)))).toEqual([]);
});
