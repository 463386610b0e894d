import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { copiedBy, expect, frameOf, open, test } from './helpers.ts';

/** For each chapter: the right options, and a wrong one. */
const GUESSES: readonly (readonly [right: readonly string[], wrong: string])[] = [
  [['They wait for a second disk'], 'One disk is enough'],
  [['Region 3', 'Region 6'], 'Region 1'],
  [['Where the reads divide in half'], 'Next to its hottest key'],
  [['One after v1'], 'One before v1'],
  [['Those of all Regions'], 'Only those of Region 2'],
  [['At the checkpoint'], 'At the beginning'],
  [['Some arrive twice'], 'Exactly once'],
  [['A wrong sum'], 'Everything'],
  [['About half'], 'Nearly all'],
  [['All of them'], 'Only the slow one'],
];

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function expectSound(page: Page): Promise<void> {
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

for (const [where, size, isRight] of [
  ['wide, guessing right', { width: 1440, height: 900 }, true],
  ['on a phone, guessing wrong', { width: 390, height: 844 }, false],
] as const)
  test(`all ten chapters are played to their end: ${where}`, async ({ page }) => {
    test.setTimeout(600_000);
    await page.setViewportSize(size);
    // Without slow motion, and without painting sixty pictures a second.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, '#/course/1');
    const parts = page.getByRole('navigation', { name: 'Parts of the chapter' });
    for (const [index, [right, wrong]] of GUESSES.entries()) {
      await expect(page.getByRole('heading', { level: 1 })).toContainText(`${index + 1}/10`);
      await parts.getByRole('button', { name: 'Predict' }).click();
      const guess = page.getByRole('group', { name: 'Your guess' });
      for (const name of isRight ? right : [wrong])
        await guess.getByRole('button', { name, exact: true }).click();
      if (right.length > 1) await press(page, 'Run it and see');
      // A short way to the answer is over before it can be skipped.
      await page
        .getByRole('button', { name: 'Skip to the answer' })
        .evaluateAll((buttons) => buttons.forEach((button) => (button as HTMLElement).click()));
      await expect(page.locator('[data-verdict]')).toContainText(
        isRight ? /^Right\. .*\d/ : /^Not quite\. .*\d/,
        { timeout: 60_000 },
      );
      await expect(guess.getByRole('button', { name: /^right answer/ })).toHaveText([...right]);
      if (index === 3) await expectSound(page);
      await press(page, 'Your turn');
      await press(page, 'Do it for me');
      await expect(page.getByRole('button', { name: 'Do it for me' })).toHaveCount(0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(size.width);
      await press(page, 'Now break a rule');
      await expect(page.locator('[data-caption]')).toContainText('Without the rule', { timeout: 60_000 });
      await page.getByRole('link', { name: index < 9 ? 'Next chapter' : 'Finish the course' }).click();
    }
    await expect(page.getByRole('dialog')).toContainText('You have finished all ten chapters.');
  });

test('a chapter waits at its question, has a link, and is remembered', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('raftide.course', 'write leader'));
  await open(page, '#/course/9');
  await expect(page.getByRole('group', { name: 'Your guess' })).toBeVisible();
  expect((await frameOf(page)).at).toBe(450_000);
  expect(await copiedBy(page, page.getByRole('button', { name: 'Copy link' }))).toMatch(/#\/course\/9$/);
  await page.keyboard.press('g');
  await page.getByRole('link', { name: 'Continue with chapter 3' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('3/10');
  await page.goto('./#/course/11');
  await expect(page.getByText('expected a chapter from 1 to 10')).toBeVisible();
});
