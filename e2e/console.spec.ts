import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { expect, openAt, openTool, test } from './helpers.ts';
import { say, startingWith } from './strings.ts';

/** Opens the console: what is typed there is sent, and its answer awaited. */
async function openConsole(page: Page) {
  await openTool(page, say.dock.tools.console);
  const line = page.getByRole('textbox', { name: say.console.line });
  const answers = page.getByRole('log', { name: say.console.answers });
  const type = async (words: string) => {
    await line.fill(words);
    await line.press('Enter');
    await page.evaluate(() => window.raftide.idle());
    for (let i = 0; i < 3; i++) await page.evaluate(() => window.raftide.step('tick'));
    await page.evaluate(() => window.raftide.idle());
  };
  return { line, answers, type };
}

test('keys are put, read, swapped and deleted by hand, and the cluster answers', async ({ page }) => {
  await openAt(page, 'first-light', '3s');
  const { line, answers, type } = await openConsole(page);
  await type('put key=hand value=made');
  await expect(answers).toContainText('ok, version');
  await type('get key=hand');
  await expect(answers).toContainText('"made", version');
  await type('cas key=hand expected=other value=no');
  await expect(answers).toContainText('not swapped: the current value is "made"');
  await type('delete key=hand');
  await type('put key=hand value=x store=9');
  await expect(answers).toContainText('StoreNotMatch: there is no store 9');

  await line.fill('putt key=a');
  await line.press('Enter');
  await expect(page.getByRole('alert').first()).toContainText('putt is not a key-value operation');
  await line.press('ArrowUp');
  await expect(line).toHaveValue('put key=hand value=x store=9');
  await line.press('ArrowUp');
  await expect(line).toHaveValue('delete key=hand');

  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
});

test('what the cluster never takes is refused with the real error’s name', async ({ page }) => {
  await openAt(page, 'first-light', '3s');
  const { answers, type } = await openConsole(page);
  await type('put key=hand value=x bytes=8388609');
  await expect(answers).toContainText('RaftEntryTooLarge: the entry has at least 8388609 bytes');
  await type(`put key=${'k'.repeat(8_193)} value=x`);
  await expect(answers).toContainText('KeyTooLarge: the key has 8193 bytes, the limit is 8192');
  await type('put key=t1_r1 value=x');
  await expect(answers).toContainText('InvalidKeyMode: raw_put in storage API V2');
  // An empty key is legal.
  await type('put key="" value=x');
  await expect(answers).toContainText('ok, version');
});

test('the example runs once for a double click, and leaves a paused run paused', async ({ page }) => {
  await openAt(page, 'first-light', '3s');
  const { answers } = await openConsole(page);
  await answers.getByRole('button', { name: startingWith(say.console.examples.raw) }).dblclick();
  await expect(answers.getByRole('button')).toHaveText([/ok, version/, /"v1", version/, /NotLeader/]);
  await expect(answers.getByRole('button').first()).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-caption]')).toContainText('Result: NotLeader');
  expect(await page.evaluate(async () => (await window.raftide.moment()).playing)).toBe(false);
});

test('in a bank the example is a transfer, and such lines can be typed', async ({ page }) => {
  await openAt(page, 'txn-bank', '1s');
  const { answers, line, type } = await openConsole(page);
  await answers.getByRole('button', { name: startingWith(say.console.examples.bank) }).press('Enter');
  await expect(answers.getByRole('button')).toHaveText([/begun at/, /ok, 2 rows/, /committed at/]);
  await expect(answers).toBeFocused();
  await type('txnBegin txn=other');
  await expect(line).toHaveValue('');
  await expect(answers.getByRole('button').last()).toHaveText(/txn=other.*begun at/);
});
