import type { Page } from '@playwright/test';
import { CHAPTERS, type ChapterId } from '../src/scenario/library/chapters.ts';
import { CHAPTER_STOPS } from '../src/scenario/library/lessons/chapters.ts';
import { partOf } from '../tests/matrix.ts';
import { axeOn } from './axe.ts';
import { copiedBy, expect, frameOf, freshTest, open, test } from './helpers.ts';
import { expectWholeLabels, SCREENS } from './labels.ts';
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

test('a chapter waits at its first stop, and its button leads to the question', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/course/1');
  await expectStop(page, 1);
  await expect(page.locator('[data-caption]')).toContainText('Three servers');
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

/** The figure of each answer that its picture prints as well. The other answers are read from shapes. */
const PRINTED: Partial<Record<ChapterId, RegExp>> = {
  write: /[\d.]+ ms/,
  clock: /(?<=v2 has )[^.]+/,
  capture: /[\d.]+ s behind/,
  sink: /(?<=the sum )[\d,]+/,
  disaster: /(?<=add up to )\d+/,
  zones: /\d+ %/,
  views: /[\d.]+ kB of log/,
};

for (const [index, { id }] of partOf([...CHAPTERS.entries()], 6))
  test(`chapter ${id} draws what its stops and its answer say`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, `#/course/${index + 1}`);
    const pointed = page.locator('[data-pointed]').first();
    for (const [stop, { caption }] of CHAPTER_STOPS[id].entries()) {
      await expectStop(page, stop + 1);
      for (const size of SCREENS.slice(1).reverse()) {
        await page.setViewportSize(size);
        await expect(pointed, caption).toBeInViewport({ ratio: 0.9 });
        await expectWholeLabels(page, `${caption} at ${size.width}`);
      }
      const figure = caption.split('**')[1]?.match(/\d[\d.,]*/)?.[0];
      if (figure !== undefined) await expect(pointed, caption).toContainText(figure);
      await goButton(page).click();
    }
    const printed = PRINTED[id];
    if (printed === undefined) return;
    await page.getByRole('group', { name: 'Your guess' }).getByRole('button').first().click();
    const answer = (await page.locator('[data-verdict]').innerText()).replaceAll(/\s/g, ' ');
    await expect(page.locator('.lesson-picture')).toContainText(printed.exec(answer)?.[0] ?? answer);
  });

for (const [link, sentence] of partOf([
  ['7?stop=3', /^MySQL’s disk has become slow/],
  ['4?part=predict', /^Store 2 is about to lead/],
  ['3?stop=9', /^The bar shows/],
] as const))
  freshTest(`a cold link to chapter ${link} shows no other sentence first`, async ({ page }) => {
    const seen = new Set<string>();
    await page.exposeFunction('noteSentence', (words: string) => seen.add(words));
    await page.addInitScript(`new MutationObserver(() => {
      const words = document.querySelector('[data-caption]')?.textContent;
      if (words) noteSentence(words);
    }).observe(document, { subtree: true, childList: true, characterData: true })`);
    await open(page, `#/course/${link}`);
    await expect(page.locator('[data-stop]')).toBeVisible();
    seen.delete('Building the cluster …');
    expect([...seen]).toEqual([expect.stringMatching(sentence)]);
  });

test('Predict asks again after a guess, and Show everything then waits at the question @full', async ({
  page,
}) => {
  await enter(page, 3, 'Predict');
  await press(page, 'Half');
  await expect(page.locator('[data-verdict]')).toBeVisible();
  await page.getByRole('button', { name: 'Predict' }).click();
  await expect(page.getByRole('button', { name: 'Half', pressed: false })).toBeEnabled();
  await open(page, '#/course/4?stop=2');
  await expectStop(page, 2);
  await press(page, 'Show everything');
  await page.evaluate(() => window.raftide.play());
  await expect.poll(() => page.evaluate(() => window.raftide.moment())).toMatchObject({ at: 3_040_000 });
});
