import type { Page } from '@playwright/test';
import { expect, open, openAt, freshTest as test } from './helpers.ts';
import { LEARNING_PATHS, quizQuestionAt } from '../src/scenario/library/path-runs.ts';
import { expectStop } from './lessons.ts';
import { say } from './strings.ts';

const sentence = (page: Page) => page.evaluate(() => window.raftide.sentence());
const moment = (page: Page) => page.evaluate(() => window.raftide.moment());

async function present(page: Page, story: string, at: string): Promise<void> {
  await openAt(page, story, at);
  await page.keyboard.press('f');
  await expect(page.locator('[data-talk]')).toBeVisible();
}

test('in full screen PageDown plays to the next sentence and PageUp goes back, wherever the focus is @full', async ({
  page,
}) => {
  await present(page, 'h1-transfer-without-flush', '2.9s');
  await page.locator('.stage-head').first().click();
  const first = await sentence(page);
  // With the clock held, the motion waits for the test.
  await page.evaluate(() => window.raftide.stepClock(0));
  await page.keyboard.press('PageDown');
  await expect.poll(() => moment(page)).toMatchObject({ playing: true, at: 2_900_000 });
  expect(await sentence(page)).toBe(first);
  await page.evaluate(() => window.raftide.stepClock(null));
  await expect.poll(() => moment(page), { timeout: 30_000 }).toMatchObject({ playing: false });
  const second = await sentence(page);
  expect(second).not.toBe(first);

  // The transport hides while the pointer rests.
  await page.mouse.move(400, 300);
  await page.getByRole('combobox', { name: say.story.transport.speed }).focus();
  await page.keyboard.press('PageUp');
  await expect(page.locator('[data-caption]')).toHaveText(first);

  // A second press during the motion skips it.
  await page.evaluate(() => window.raftide.stepClock(0));
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-caption]')).toHaveText(second);
});

test('in full screen the period blanks the screen, and B closes what it opened', async ({ page }) => {
  await present(page, 'h1-transfer-without-flush', '1s');
  const blank = page.locator('[data-blank]');
  for (const key of ['.', 'PageDown']) {
    await page.keyboard.press('.');
    await expect(blank).toBeInViewport({ ratio: 1 });
    await page.keyboard.press(key);
    await expect(blank).toHaveCount(0);
    expect(await moment(page)).toMatchObject({ at: 1_000_000, playing: false });
  }

  await page.keyboard.press('ControlOrMeta+k');
  await page.locator('[cmdk-input]:focus').pressSequentially('1.5s');
  await expect(page.locator('[cmdk-input]')).toHaveValue('1.5s');
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.locator('[cmdk-input]')).toHaveCount(0);

  await page.keyboard.press('b');
  await expect(page.locator('[data-view=story]')).toHaveCount(0);
  await page.keyboard.press('b');
  await expect(page.locator('[data-view=story]')).toBeVisible();

  await page.keyboard.press('.');
  await page.evaluate(() => document.exitFullscreen());
  await expect(blank).toHaveCount(0);
  await page.keyboard.press('.');
  await expect.poll(async () => (await moment(page)).at).toBeGreaterThan(1_000_000);
});

test('the remote alone presents a path, and then its curve @full', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/design/undo');
  await page.keyboard.press('f');
  await page.waitForFunction(() => document.fullscreenElement !== null);
  const pressAt = async (step: number, stop: number, key: string) => {
    await expect(page.locator('[data-path]')).toHaveAttribute('data-path-step', String(step + 1));
    await expectStop(page, stop);
    await page.keyboard.press(key);
  };
  for (const [step, { stops }] of LEARNING_PATHS.undo.entries()) {
    for (const [index, { id }] of stops.entries()) {
      if (quizQuestionAt({ design: 'undo', step: step + 1 })?.before === id)
        await pressAt(step, index, 'PageDown');
      await pressAt(step, index + 1, 'PageDown');
    }
    if (step > 0) continue;
    await pressAt(1, 1, 'PageUp');
    await pressAt(0, stops.length, 'PageDown');
  }
  await expect.poll(() => moment(page)).toMatchObject({ playing: true });
  await page.keyboard.press('PageDown');
  const slider = page.locator('[data-view=trade-off]').getByRole('slider');
  const point = Number(await slider.inputValue());
  await page.keyboard.press(point === 0 ? 'PageDown' : 'PageUp');
  await expect(slider).toHaveValue(String(Math.abs(point - 1)));
});
