import type { Page } from '@playwright/test';
import { CHAPTERS } from '../src/scenario/library/chapters.ts';
import { partOf } from '../tests/matrix.ts';
import { axeOn } from './axe.ts';
import { copiedBy, expect, frameOf, freshTest, open, test } from './helpers.ts';
import { expectStop, goButton } from './lessons.ts';

/** For each chapter: the right option, a wrong one, and words from the reply to it. */
const GUESSES: readonly (readonly [right: string, wrong: string, reply: string])[] = [
  ['It is answered as usual', 'It waits for the leader’s disk', 'just one of three'],
  ['About a second', 'One heartbeat', 'might only be late'],
  ['All of it', 'Half', 'a split moves nothing'],
  ['Just above v1', 'The true time', 'only PD knows'],
  ['It is held back from the copy', 'It is copied as usual', 'Region 1 is healthy'],
  ['At the checkpoint', 'After the last row that arrived', 'nobody has recorded'],
  ['Yes, for a while', 'No: they are atomic', 'repeats old transfers'],
  ['A wrong sum', 'Everything', 'The copy follows later'],
  ['Not at all', 'By that hop', 'have no vote'],
  ['They keep a growing log', 'They notice nothing', 'needs every change'],
];

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function expectSound(page: Page): Promise<void> {
  const { violations } = await axeOn(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

const NUMBERED = [...GUESSES.entries()];

for (const [where, size, isRight, played] of [
  ['wide, guessing right', { width: 1440, height: 900 }, true, partOf(NUMBERED)],
  ['on a phone, guessing wrong', { width: 390, height: 844 }, false, partOf(NUMBERED, 10)],
] as const)
  test(`chapters are played to their end: ${where} @full`, async ({ page }) => {
    test.setTimeout(600_000);
    await page.setViewportSize(size);
    // Without slow motion, and without painting sixty pictures a second.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, '#/course/1');
    // Chapters that are left out count as finished, so that the last one ends the course.
    const leftOut = CHAPTERS.filter((_, i) => played.every(([index]) => index !== i)).map(({ id }) => id);
    await page.evaluate((ids) => localStorage.setItem('raftide.course', ids), leftOut.join(' '));
    const heading = page.getByRole('heading', { level: 1 });
    let shown = 0;
    const parts = page.getByRole('navigation', { name: 'Parts of the chapter' });
    for (const [index, [right, wrong, reply]] of played) {
      if (index !== shown) await open(page, `#/course/${index + 1}`);
      await expect(heading).toContainText(`${index + 1}/10`);
      await parts.getByRole('button', { name: 'Predict' }).click();
      const guess = page.getByRole('group', { name: 'Your guess' });
      await guess.getByRole('button', { name: isRight ? right : wrong, exact: true }).click();
      await expect(page.locator('[data-verdict]')).toContainText(
        isRight ? /^Right\. .*\d/ : new RegExp(`^Not quite\\. .*${reply}.*\\d`),
        { timeout: 60_000 },
      );
      await expect(guess.getByRole('button', { name: /^right answer/ })).toHaveText([right]);
      if (index === 0 || index === 3) await expectSound(page);
      await press(page, 'Your turn');
      await press(page, 'Do it for me');
      await expect(page.getByRole('button', { name: 'Do it for me' })).toHaveCount(0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(size.width);
      await press(page, 'Now break a rule');
      await expect(page.locator('[data-caption]')).toContainText('Without the rule', { timeout: 60_000 });
      await page.getByRole('link', { name: index < 9 ? 'Next chapter' : 'Finish the course' }).click();
      shown = index + 1;
      if (shown < GUESSES.length) await expect(heading).toContainText(`${shown + 1}/10`);
      else await expect(page.getByRole('dialog')).toContainText('You have finished all ten chapters.');
    }
  });

freshTest('a chapter waits at its question, has a link, and is remembered @full', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('raftide.course', 'write leader'));
  await open(page, '#/course/9');
  await expectStop(page, 1);
  await page.getByRole('slider').press('End');
  await press(page, 'To the question');
  await expect(page.getByRole('group', { name: 'Your guess' })).toBeVisible();
  await expectStop(page, 1);
  await page.keyboard.press('ArrowRight');
  expect((await frameOf(page)).at).toBe(3_000_000);
  expect(await copiedBy(page, page.getByRole('button', { name: 'Copy link' }))).toMatch(
    /#\/course\/9\?part=predict&r=[\w.-]+$/,
  );
  await page.keyboard.press('g');
  await page.getByRole('link', { name: 'Continue with chapter 3' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('3/10');
  await page.goto('./#/course/11');
  await expect(page.getByText('expected a chapter from 1 to 10')).toBeVisible();
});

async function enter(page: Page, chapter: number, part: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, `#/course/${chapter}`);
  await page
    .getByRole('navigation', { name: 'Parts of the chapter' })
    .getByRole('button', { name: part })
    .click();
}

for (const [chapter, telling] of [
  [4, /^HLC$/],
  [7, /^sent twice$/],
  [7, /Magenta: applied twice/],
  [10, /^all views commit together$/],
] as const)
  test(`chapter ${chapter} hides “${telling.source}” until the guess @full`, async ({ page }) => {
    await enter(page, chapter, 'Predict');
    const options = page.getByRole('group', { name: 'Your guess' }).getByRole('button');
    await expect(options.first()).toBeVisible();
    const words = page.locator('main').getByText(telling).first();
    const explore = page.locator('[data-lesson-explore]');
    await expectStop(page, 1);
    await explore.click();
    await expect(words).toBeAttached();
    await expect(words).toBeHidden();
    await explore.click();
    await options.first().click();
    await expectStop(page, 1);
    await explore.click();
    await expect(words).toBeVisible();
  });

test('in chapter 1 a write waits for two stalled disks, and not for one', async ({ page }) => {
  await enter(page, 1, 'Do');
  const disk = (store: number) => page.getByRole('button', { name: `Stall the disk of store ${store}` });
  const newest = page.locator('.write-request').last();
  const count = page.locator('.write-count');
  await expect(page.getByRole('button', { name: 'Write a=4' })).toBeVisible();
  await disk(1).click();
  await expect(disk(1)).toHaveAttribute('aria-pressed', 'true');
  await press(page, 'Write a=4');
  await expect(newest).toHaveText(/^put a=4 OK in \d\.\d\sms$/);
  await expect(count).toContainText('2 of 3 disks');
  await expect(page.getByRole('region', { name: 'Store 1' })).toContainText('a=4 in memory');
  await expect(page.getByRole('button', { name: 'Do it for me' })).toBeVisible();

  await disk(3).click();
  await expect(disk(3)).toHaveAttribute('aria-pressed', 'true');
  await press(page, 'Write a=5');
  // The run stops by itself, a little after each click.
  await expect(newest).toHaveText(/^put a=5 waits 150\sms$/);
  await expect(count).toContainText('1 of 3 disks');
  await expect(page.getByText('With two disks stalled, a write waits.')).toBeVisible();
  await expectSound(page);

  await disk(3).click();
  await expect(newest).toHaveText(/^put a=5 OK in \d{2,3}\sms$/);
  await press(page, 'Now break a rule');
  await expect(page.getByRole('region', { name: 'Without it' })).toContainText('a=4', { timeout: 60_000 });
});

test('a chapter waits at its introduction, and its button leads to the question', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/course/1');
  await expectStop(page, 1);
  await expect(page.locator('[data-caption]')).toContainText('Follow a write');
  for (let stop = 2; (await goButton(page).textContent()) !== 'To the question'; stop++) {
    await goButton(page).click();
    await expectStop(page, stop);
  }
  await expect(page.locator('.write-request').first()).toContainText('put a=1');
  await goButton(page).click();
  await press(page, 'It is answered as usual');
  await expect(page.locator('[data-verdict]')).toContainText('Right.');
  await expect(goButton(page)).toBeFocused();
});

test('the chapter on zones leads on to the stories of reads', async ({ page }) => {
  await open(page, '#/course/9');
  await page
    .getByRole('navigation', { name: 'Parts of the chapter' })
    .getByRole('button', { name: 'Break' })
    .click();
  await page.getByRole('link', { name: 'Three ways to read from far away' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Three ways to read from far away');
  await expect(page.locator('.course-panel')).toHaveCount(0);
});
